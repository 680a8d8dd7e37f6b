// @covers src/kubernetes/api/core/pod-resize.ts
import { describe, expect, it } from 'vitest';
import { beforeUpdate } from '#api';
import { applyMergePatch } from '#apimachinery';
import { releaseNamed } from '#releases';
import { context, create, decoded, kindNamed, pod, workload } from './pod-fixtures.ts';

/** Creates an object, patches it, and returns the fields of the errors. */
function update(name: string, spec: object, patch: object, subresource?: string, release = context.release): string[] {
  const kind = kindNamed(name);
  const old = create(name, spec).object;
  const object = decoded(kind, applyMergePatch(old, patch));
  const through = kind.subresources.find((each) => each.name === subresource);
  return beforeUpdate(kind, object, old, { ...context, release }, through).map(({ field }) => field);
}
const job = { template: { spec: pod({ restartPolicy: 'Never' }) } };

describe('an update', () => {
  const gated = pod({ schedulingGates: [{ name: 'a' }], nodeSelector: { disk: 'ssd' } });
  const sized = (limits: object): object => pod({}, { resources: { requests: { cpu: '1', memory: '1Mi' }, limits } });
  it.each<[string, string, object, object, string | undefined, string[]]>([
    ['narrows a gated pod', 'Pod', gated, { spec: { nodeSelector: { zone: 'a' } } }, undefined, []],
    ['moves a gated pod', 'Pod', gated, { spec: { nodeSelector: { disk: 'hdd' } } }, undefined, ['spec.nodeSelector']],
    ['adds a gate', 'Pod', pod(), { spec: { schedulingGates: [{ name: 'a' }] } }, undefined, ['spec.schedulingGates[0].name']],
    [
      'adds an invalid probe',
      'Pod',
      pod(),
      { spec: pod({}, { readinessProbe: {} }) },
      undefined,
      ['spec.containers[0].readinessProbe', 'spec'],
    ],
    ['raises a memory limit', 'Pod', sized({ memory: '2Mi' }), { spec: sized({ memory: '3Mi' }) }, 'resize', []],
    ['lowers a memory limit', 'Pod', sized({ memory: '3Mi' }), { spec: sized({ memory: '2Mi' }) }, 'resize', []],
    ['changes the QoS class', 'Pod', pod(), { spec: sized({}) }, 'resize', ['spec']],
    ['gives a pod a bad address', 'Pod', pod(), { status: { podIP: 'web' } }, 'status', ['status.podIPs[0]']],
    [
      'has more ready replicas than replicas',
      'Deployment',
      workload(),
      { status: { readyReplicas: 1 } },
      'status',
      ['status.readyReplicas'],
    ],
    ['has a negative counter', 'DaemonSet', workload(), { status: { numberReady: -1 } }, 'status', ['status.numberReady']],
    ['has more ready pods than active ones', 'Job', job, { status: { ready: 1 } }, 'status', ['status.ready']],
  ])('that %s', (_, kind, spec, patch, subresource, fields) => {
    expect(update(kind, spec, patch, subresource)).toEqual(fields);
  });

  it('that lowers a memory limit is refused before 1.34', () => {
    const fields = update('Pod', sized({ memory: '3Mi' }), { spec: sized({ memory: '2Mi' }) }, 'resize', releaseNamed('1.33'));
    expect(fields).toEqual(['spec.containers[0].resources.limits[memory]']);
  });
});

describe('a new workload', () => {
  it.each<[string, object, string[]]>([
    ['StatefulSet', { ...workload(), serviceName: 'My_Service' }, ['spec.serviceName']],
    ['Deployment', workload(pod({}, { image: ' web' })), []],
    ['Job', { ...job, managedBy: 'app' }, ['spec.managedBy']],
    ['Job', { template: { ...job.template, metadata: { labels: { 'job-name': 'other' } } } }, ['spec.template.metadata.labels[job-name]']],
  ])('%s %j has errors in %j', (kind, spec, fields) => {
    expect(create(kind, spec).fields).toEqual(fields);
  });
});
