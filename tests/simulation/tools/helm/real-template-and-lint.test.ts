/** `helm template` and `helm lint` print what the real Helm printed for the lines of helm-cases.yaml. */
// @covers src/stdlib/yaml/encoding.ts
import { afterAll, beforeAll, expect, test } from 'vitest';
import { bootedCluster, type Student } from '../../student.ts';
import { CASE_NAMES, readRecording, runCase } from '../../../real/helm-cases.ts';
import { RECORDED_RELEASE } from '../../../real/helm-template.ts';

let student: Student;
beforeAll(async () => {
  student = await bootedCluster('helm-cases', { kubernetesVersion: RECORDED_RELEASE, controlPlanes: 1, workers: 0 });
});
afterAll(() => student.lab.close());

test.each(CASE_NAMES)('the output equals the recording: %s', async (name) => {
  expect(await runCase(student, name)).toEqual(readRecording()[name]);
});
