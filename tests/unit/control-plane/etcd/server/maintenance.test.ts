import { describe, expect, it } from 'vitest';
import { createEtcdCluster } from '../etcd-cluster.ts';

describe('the snapshot stream', () => {
  it('gives the whole state, and counts down to nothing', async () => {
    const cluster = await createEtcdCluster(1, 'stream');
    for (let at = 0; at < 30; at++) await cluster.settle(cluster.client(1).put({ key: `k${at}`, value: 'x'.repeat(3_000) }));
    const read = async (): Promise<{ text: string; remaining: number[] }> => {
      let text = '';
      const remaining: number[] = [];
      for await (const chunk of cluster.client(1).snapshot()) {
        text += chunk.blob;
        remaining.push(chunk.remainingBytes);
      }
      return { text, remaining };
    };
    const { text, remaining } = await cluster.settle(read());
    expect(text.length).toBeGreaterThan(90_000);
    expect(remaining.at(-1)).toBe(0);
    expect(remaining.length).toBeGreaterThan(2);
  });
});
