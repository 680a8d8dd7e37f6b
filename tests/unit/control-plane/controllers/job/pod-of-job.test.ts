import { expect, it } from 'vitest';
import { podOf } from '../../../../../src/control-plane/controllers/job/pod-of-job.ts';
import { labels, templateOf } from '../workloads/bench.ts';
import { exited, FAILURES, INDEX, jobOf, jobPod, ofIndex, onExit42, TRACKING } from './fixtures.ts';

it('adds only the tracking finalizer to a pod without an index', () => {
  const { metadata, spec } = podOf(jobOf(), undefined, undefined);
  expect([metadata.generateName, metadata.finalizers, metadata.labels, spec]).toEqual(['web-', [TRACKING], labels, templateOf().spec]);
});

it('gives a pod its index as name, label, annotation and hostname, and as a variable unless a container sets that', () => {
  const own = { name: 'JOB_COMPLETION_INDEX', value: '7' };
  const added = { name: 'JOB_COMPLETION_INDEX', valueFrom: { fieldRef: { fieldPath: `metadata.labels['${INDEX}']` } } };
  const template = templateOf('busybox', {
    hostname: 'replaced',
    initContainers: [
      { name: 'a', env: [own] },
      { name: 'b', env: [{ name: 'OTHER' }] },
    ],
  });
  const { metadata, spec } = podOf(jobOf({ template }), 2, undefined);
  expect([metadata.generateName, metadata.labels, metadata.annotations]).toEqual(['web-2-', { ...labels, [INDEX]: '2' }, { [INDEX]: '2' }]);
  expect(spec).toMatchObject({
    hostname: 'web-2',
    initContainers: [{ env: [own] }, { env: [{ name: 'OTHER' }, added] }],
    containers: [{ env: [added] }],
  });
});

it("shortens a long Job name, so that the index stays in the pod's name", () => {
  expect(podOf(jobOf({}, {}, { name: 'a'.repeat(60) }), 12, undefined).metadata.generateName).toBe(`${'a'.repeat(54)}-12-`);
});

it.each([
  ['no earlier pod', undefined, '0'],
  ['a failure', jobPod('a', 'Failed', { ...ofIndex(0, 2), ...exited(1) }), '3'],
  ['an ignored failure', jobPod('a', 'Failed', { ...ofIndex(0, 2), ...exited(42) }), '2'],
])('with backoffLimitPerIndex, carries over the failure count after %s', (_title, replaced, count) => {
  expect(podOf(jobOf({ backoffLimitPerIndex: 5, ...onExit42('Ignore') }), 0, replaced).metadata.annotations?.[FAILURES]).toBe(count);
});
