/** The texts that a link to an earlier release, or an attempt that was stored on it, gets. */
import { expect, test } from 'vitest';
import { lessonOf, taskOf } from '#lessons';
import { textForRelease } from '../../../../src/lessons/content/earlier-releases.ts';

test('a version is replaced only once, and a patch before its minor version', () => {
  expect(textForRelease('s/v1.36/v1.37/ 1.37.3 1x36', 'upgrade-a-cluster', '1.34')).toBe('s/v1.34/v1.35/ 1.35.7 1x36');
  expect(textForRelease('s/v1.36/v1.37/ 1.37.3', 'upgrade-a-cluster', '1.35')).toBe('s/v1.35/v1.36/ 1.36.3');
});

test.each([
  ['upgrade-a-cluster', '1.35', lessonOf, ['1.36.3']],
  ['upgrade-without-downtime', '1.34', lessonOf, ['1.35.7']],
  ['control-plane-from-binaries', '1.35', lessonOf, ['1.35.7']],
  ['load-balancer-fails', '1.35', lessonOf, ['1.35.7']],
  ['upgrade-to-the-next-minor', '1.34', taskOf, ['1.35.6', '1.35.2', '1.35.4']],
  ['upgrade-to-the-next-patch', '1.33', taskOf, ['1.33.11 1.33.14', '1.33.14 1.33.4', '1.33.14 1.33.8']],
  ['complete-a-control-plane', '1.35', taskOf, ['1.35.7']],
  ['standby-load-balancer', '1.35', taskOf, ['1.35.7']],
])('%s on %s names the same patches as in version 1.1.0, for each seed', async (id, release, read, patches) => {
  for (const language of ['en', 'de'])
    for (const [seed, expected] of patches.entries()) {
      const file = (await read(id, language, seed, release))!;
      const named = new Set(JSON.stringify(file).match(/1\.3\d\.\d+/g));
      expect([file.cluster.kubernetesVersion, [...named].sort().join(' ')]).toEqual([release, expected]);
    }
});
