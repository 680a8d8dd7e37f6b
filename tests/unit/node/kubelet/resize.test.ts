/** What a pod takes on its node, and the plan for an in-place resize. */
import { releaseNamed } from '#releases';
import { describe, expect, it } from 'vitest';
import type { Pod } from '#api';
import { podRequest } from '#rules';
import { planResize, resourcesText } from '../../../../src/node/kubelet/resize.ts';
import { containerOf, exited, FACTS, podOf, podWith, running, runtimeOf, sidecarOf } from './pod-fixtures.ts';

const cpu = (amount: string) => ({ resources: { requests: { cpu: amount } } });

it.each<[string, object, number]>([
  ['the sum of its containers and sidecars', { initContainers: [sidecarOf('s', cpu('200m')), containerOf('i', cpu('100m'))] }, 1_200],
  ['a larger init container', { initContainers: [containerOf('i', cpu('3'))] }, 3_000],
  ['an init container and the sidecars before it', { initContainers: [sidecarOf('s', cpu('200m')), containerOf('i', cpu('3'))] }, 3_200],
  ['its overhead too', { overhead: { cpu: '250m' } }, 1_250],
  ['its pod-level request and its overhead', { ...cpu('2'), overhead: { cpu: '250m' } }, 2_250],
])('a pod requests %s', (_what, spec, millis) => {
  expect(podRequest(podWith(cpu('1'), spec), 'cpu')).toBe(millis);
});

describe('a resize', () => {
  const applied = { annotations: { 'io.kubernetes.container.resources': resourcesText(containerOf('app', cpu('1'))) } };
  const plan = (pod: Pod, others: Pod[] = [], latest = running('app', applied)) =>
    planResize(pod, runtimeOf([latest]), () => others, FACTS.allocatable, releaseNamed('1.35'));

  it.each([
    ["its resources haven't changed", '1', running('app', applied)],
    ['it has exited', '2', exited('app', 1, applied)],
    ['its applied resources are unknown', '2', running('app')],
  ])('leaves a container alone on a full node if %s', (_why, amount, latest) => {
    const pod = podWith(cpu(amount));
    expect(plan(pod, [podWith(cpu('4'))], latest)).toEqual({ pod, toUpdate: [], toRestart: [] });
  });

  it.each<[string, string, object, boolean]>([
    ['cpu', 'NotRequired', cpu('4'), false],
    ['memory', 'RestartContainer', cpu('2'), false],
    ['cpu', 'RestartContainer', cpu('2'), true],
    ['cpu', 'RestartContainer', { resources: { requests: { cpu: '1' }, limits: { cpu: '2' } } }, true],
  ])('with the %s policy %s and %j, restarts the container: %s', (resourceName, restartPolicy, resources, restarts) => {
    const pod = podWith({ ...resources, resizePolicy: [{ resourceName, restartPolicy }] });
    expect(plan(pod)).toEqual({ pod, toUpdate: restarts ? [] : pod.spec!.containers, toRestart: restarts ? ['app'] : [] });
  });

  it.each([
    [{ cpu: '4001m' }, 'Infeasible', 'capacity: cpu, requested: 4001, capacity: 4000'],
    [{ cpu: '4', memory: '9Gi' }, 'Infeasible', 'capacity: memory, requested: 9663676416, capacity: 8589934592'],
    [{ cpu: '3001m' }, 'Deferred', 'resource: cpu, requested: 3001, used: 1000, capacity: 4000'],
  ])('to %j is %s, and keeps the applied resources', (requests, reason, message) => {
    const pod = podOf({ containers: [containerOf('db'), containerOf('app', { resources: { requests } })] });
    const result = plan(pod, [podWith(cpu('1'))]);
    expect(result).toMatchObject({ problem: { reason, message: `Node didn't have enough ${message}` }, toUpdate: [], toRestart: [] });
    expect(result.pod.spec!.containers.map(({ resources }) => resources?.requests)).toEqual([undefined, { cpu: '1' }]);
  });
});
