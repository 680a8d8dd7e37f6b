import { beforeAll, describe, expect, it } from 'vitest';
import { controlPlane, everyFile } from '../control-plane.ts';

describe('kubeadm', () => {
  let site: Awaited<ReturnType<typeof controlPlane>>;
  beforeAll(async () => {
    site = await controlPlane();
  });

  it('reset asks, and keeps what there is unless the answer is yes', async () => {
    const before = everyFile(site.machine.files);
    const { code, text } = await site.run('reset', 'n\n');
    expect(text).toContain('[reset] Are you sure you want to proceed? [y/N]: ');
    expect(code).toBe(1);
    expect(everyFile(site.machine.files)).toEqual(before);
  });
});
