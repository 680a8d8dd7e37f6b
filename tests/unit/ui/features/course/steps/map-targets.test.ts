import { expect, it } from 'vitest';
import { goTo, leadsSomewhere } from '../../../../../../src/ui/features/course/steps/map-targets.ts';
import type { Views } from '../../../../../../src/ui/state/context.ts';
import { pageAt } from '../../../state/router/fixtures.ts';

const pods = ['podinfo-0', 'node-exporter-x7k2p', 'volume'].map((name) => [name, { metadata: { name }, spec: {} }] as const);
const views = { panels: [], lab: { machines: new Map(), pods: { items: new Map(pods) } } } as unknown as Views;

it("takes a kind's name for a pod's only if it's the whole name", () => {
  const targets = ['pod', 'node', 'volume', 'podinfo', 'node-exp'];
  expect(targets.filter((target) => leadsSomewhere(target, views))).toEqual(['volume', 'podinfo', 'node-exp']);
});

it.each([
  ['worker-2', '#map/machine/worker-2'],
  ['kubelet', '#map/machine/worker-2/kubelet'],
  ['worker-1/kubelet', '#map/machine/worker-1/kubelet'],
  ['web', '#map/pod/shop/web-1'],
  ['worker-2/web', '#map/pod/shop/web-2'],
  ['view/etcd', '#etcd'],
  ['view/faults', '#map/faults'],
])('leads from a link to %s to %s, and prefers a machine that is on', (target, hash) => {
  const machines = ['off', 'on'].map((power, at) => ({
    name: `worker-${at + 1}`,
    power,
    roles: ['worker'],
    components: [{ name: 'kubelet' }],
  }));
  const web = machines.map(({ name }, at) => ({ metadata: { name: `web-${at + 1}`, namespace: 'shop' }, spec: { nodeName: name } }));
  const lab = { machines: new Map(machines.map((each) => [each.name, each])), pods: { items: new Map(web.entries()) } };
  const page = { ...pageAt('#dashboard'), lab } as unknown as Views;
  goTo(target, page);
  expect(page.router.hash).toBe(hash);
});
