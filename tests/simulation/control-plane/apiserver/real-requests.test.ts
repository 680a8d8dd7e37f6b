/** Replays the recorded responses of a real API server against the lab. It needs no binaries. */
// @covers src/kubernetes/api
// @covers src/kubernetes/api/batch/cronjob.ts
// @covers src/kubernetes/api/core/persistentvolume.ts
// @covers src/kubernetes/api/core/persistentvolumeclaim.ts
// @covers src/kubernetes/api/core/replicationcontroller.ts
// @covers src/kubernetes/api/core/secret.ts
// @covers src/kubernetes/api/error-wording.ts
// @covers src/kubernetes/api/flowcontrol/flowschema.ts
// @covers src/kubernetes/api/flowcontrol/prioritylevelconfiguration.ts
// @covers src/kubernetes/api/networking/ingress.ts
// @covers src/kubernetes/api/networking/networkpolicy.ts
// @covers src/kubernetes/apimachinery
import { expect, test } from 'vitest';
import { listDifferences, readDifferences, replaySample } from '../../../real/sample.ts';

test.each(['1.33', '1.34'] as const)('the lab responds like the real API server %s, except in the listed cases', async (version) => {
  const results = await replaySample(version);
  expect(results.length).toBeGreaterThan(500);
  const hint = '`npm run test:real -- --version X.Y --replay` shows the differences, and `--update` rewrites their list';
  expect(listDifferences(results), hint).toEqual(readDifferences(version));
});
