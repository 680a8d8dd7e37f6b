/**
 * Helm prints and stores what the real one did on a real control plane.
 * `npm run test:real -- --record --only helm-server --version 1.34` records that.
 */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { SERVER_SCENARIOS } from '../../../real/helm-server-steps.ts';
import { bootForServerScenarios, labTranscript, recordedTranscript } from '../../../real/helm-server.ts';
import type { Student } from '../../student.ts';

let student: Student;
beforeAll(async () => {
  student = await bootForServerScenarios();
});
afterAll(() => student.lab.close());

test.each(Object.keys(SERVER_SCENARIOS))('the scenario "%s" equals its recording', async (name) => {
  expect(await labTranscript(student, name)).toBe(recordedTranscript(name));
});
