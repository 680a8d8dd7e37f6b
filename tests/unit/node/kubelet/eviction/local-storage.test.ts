/** When a pod has stored more on its node than it allows itself, and how that is told. */
import { describe, expect, it } from 'vitest';
import type { Pod } from '#api';
import { exceededLimit, hasStorageLimits, localUsageOf } from '../../../../../src/node/kubelet/eviction/local-storage.ts';
import { createNodeBench, podNamed } from '../node-bench.ts';

const podOf = (emptyDir: object, limit?: string): Pod =>
  ({
    metadata: { name: 'a' },
    spec: {
      volumes: [{ name: 'd', emptyDir }],
      containers: [{ name: 'm', resources: limit ? { limits: { 'ephemeral-storage': limit } } : {} }],
    },
  }) as unknown as Pod;
const usage = (stored: number, logged = 0) => ({ emptyDirs: new Map([['d', stored]]), logs: new Map([['m', logged]]) });

describe('local storage of a pod', () => {
  it.each([
    [podOf({ sizeLimit: '1Mi' }), usage(2 ** 20 + 1), 'Usage of EmptyDir volume "d" exceeds the limit "1Mi". '],
    [podOf({ sizeLimit: '1Mi' }), usage(2 ** 20), undefined],
    [podOf({}), usage(2 ** 40), undefined],
    [podOf({ sizeLimit: '0' }), usage(1), undefined],
    [podOf({}, '1Mi'), usage(0, 2 ** 20), undefined],
    [podOf({}, '1Mi'), usage(2 ** 20, 1), 'Pod ephemeral local storage usage exceeds the total limit of containers 1Mi. '],
    [podOf({ medium: 'Memory' }, '1Mi'), usage(2 ** 30), undefined],
  ])('%#: is held against its limits', (pod, used, message) => {
    expect(exceededLimit(pod, used)).toBe(message);
  });

  it("is limited for each container's logs too", () => {
    const containers = ['m', 'side'].map((name) => ({ name, resources: { limits: { 'ephemeral-storage': '1Mi' } } }));
    expect(exceededLimit(podNamed('a', { containers }), usage(0, 2 ** 20 + 1))).toBe(
      'Container m exceeded its local ephemeral storage limit "1Mi". ',
    );
  });

  it.each([
    [['1Mi', '1Mi'], '2Mi'],
    [['1Mi', undefined], '1Mi'],
  ])('with the container limits %j is limited to %s in total', (limits, total) => {
    const containers = limits.map((limit) => ({ resources: { limits: limit && { 'ephemeral-storage': limit } } }));
    expect(exceededLimit(podNamed('a', { containers }), usage(2 ** 22))).toBe(
      `Pod ephemeral local storage usage exceeds the total limit of containers ${total}. `,
    );
  });

  it('is checked only if the pod has a limit', () => {
    const withInitLimit = podNamed('a', { initContainers: [{ resources: { limits: { 'ephemeral-storage': '1' } } }] });
    expect([podOf({}), podOf({ sizeLimit: '1' }), podOf({}, '1'), withInitLimit].map(hasStorageLimits)).toEqual([false, true, true, true]);
  });

  it('counts the files in emptyDirs and logs, but not what a link points to', async () => {
    const { files, write } = await createNodeBench();
    const directory = '/var/lib/kubelet/pods/uid-a/volumes/kubernetes.io~empty-dir/data';
    write(`${directory}/one`, '123');
    write(`${directory}/deep/two`, '45');
    write('/large', 'x'.repeat(1000));
    files.symlink('/large', `${directory}/link`);
    write('/var/log/pods/default_a_uid-a/main/0.log', '1234');
    const volumes = [
      { name: 'data', emptyDir: {} },
      { name: 'unused', emptyDir: {} },
      { name: 'other', secret: {} },
    ];
    const { emptyDirs, logs } = localUsageOf(files, podNamed('a', { volumes }));
    expect(Object.fromEntries([...emptyDirs, ...logs])).toEqual({ data: 5 + '/large'.length, unused: 0, main: 4 });
  });
});
