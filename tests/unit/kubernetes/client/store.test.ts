import { describe, expect, it } from 'vitest';
import type { Pod } from '#api';
import { createStore } from '#client';
import { podOf } from './fake-api.ts';

describe('a store', () => {
  it('finds by index what it holds now, not what it held', () => {
    const store = createStore<Pod>();
    store.addIndex('node', (pod) => [pod.spec?.nodeName ?? '']);
    const pod = (name: string, nodeName: string) => podOf(name, { nodeName }) as unknown as Pod;
    store.put(pod('a', 'n1'));
    store.put(pod('b', 'n1'));
    store.put(pod('a', 'n2'));
    expect(store.byIndex('node', 'n1').map(({ metadata }) => metadata.name)).toEqual(['b']);
    store.remove('default/b');
    expect(store.byIndex('node', 'n1')).toEqual([]);
    expect(store.inNamespace('default').length).toBe(1);
    expect(() => store.byIndex('nothing', '')).toThrow('Index with name nothing does not exist');
  });
});
