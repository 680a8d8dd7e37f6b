/** A pod's quality-of-service class follows from the CPU and memory of all its containers. */
import { expect, test } from 'vitest';
import type { PodSpec } from '#api';
import { podQosClass } from '../../../../../src/kubernetes/api/core/pod-qos.ts';

const both = { cpu: '1', memory: '1Gi' };
const guaranteed = { requests: both, limits: both };
const containers = (all: object[]) => all.map((resources, at) => ({ name: `c${at}`, resources }));

test.each([
  ['BestEffort', 'no resources', [{}], []],
  ['BestEffort', 'only other resources', [{ limits: { 'ephemeral-storage': '1Gi' } }], []],
  ['Guaranteed', 'equal requests and limits', [{ requests: { cpu: '1000m', memory: '1024Mi' }, limits: both }], []],
  ['Burstable', 'a request below its limit', [{ requests: { ...both, cpu: '500m' }, limits: both }], []],
  ['Burstable', 'no memory limit', [{ requests: both, limits: { cpu: '1' } }], []],
  ['Burstable', 'a second container without resources', [guaranteed, {}], []],
  ['Burstable', 'an init container without resources', [guaranteed], [{}]],
])('a pod is %s with %s', (qosClass, _, main, init) => {
  expect(podQosClass({ containers: containers(main), initContainers: containers(init) } as PodSpec)).toBe(qosClass);
});
