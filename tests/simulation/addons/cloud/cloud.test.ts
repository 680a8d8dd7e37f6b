/** A cluster in the lab's cloud: nodes, routes and load balancers. A machine that is gone is played by the lesson. */
// @covers src/cluster/machines/cloud-machines.ts
// @covers src/cluster/machines/outside-routes.ts
// @covers src/tools/provisioning/cloud-manager-objects.ts
import { beforeAll, expect, it } from 'vitest';
import type { StoredLab } from '#lab';
import { bootedCluster, type Student } from '../../student.ts';
import { step } from '../../step.ts';
import { undoAfterTest } from '../../undo.ts';

const CLOUD = 'load-balancer:8774';
let student: Student;
const sh = (line: string) => student.sh(line);
const shows = (line: string, text: string) =>
  student.eventually(`${line}: ${text}`, 60_000, async () => {
    await student.simulation.run(750);
    return (await sh(`${line} 2>&1 || true`)).includes(text);
  });
const patch = (spec: object) => sh(`kubectl patch service web -p '${JSON.stringify({ spec })}'`);
const healthyAre = (...names: string[]) => shows(`curl -s ${CLOUD}/load-balancers | jq -c '.[0].healthy'`, JSON.stringify(names));
const alwaysAnswers = async () =>
  expect(await sh(`for i in 1 2 3 4 5 6; do curl -sSm 1 -o /dev/null -w '%{http_code}' 10.0.100.1; done`)).toBe('200'.repeat(6));

beforeAll(async () => {
  student = await bootedCluster('cloud', { cloudProvider: 'lab', proxyMode: 'nftables' });
});

it('has initialized and routed every node when it is ready', async () => {
  for (const { metadata, spec, status } of await student.list('/api/v1/nodes')) {
    expect(spec.providerID).toBe(`lab:///zone-a/${metadata.name}`);
    expect(metadata.labels).toMatchObject({ 'topology.kubernetes.io/zone': 'zone-a', 'node.kubernetes.io/instance-type': 'lab.standard' });
    expect(status.conditions).toContainEqual(expect.objectContaining({ type: 'NetworkUnavailable', status: 'False' }));
    expect(await sh(`curl -s ${CLOUD}/routes`)).toContain(spec.podCIDR);
  }
  expect(await sh('kubectl -n kube-system get lease cloud-controller-manager')).toContain('control-plane_');
  expect(await sh('ssh worker-1 curl -s localhost:10249/proxyMode')).toContain('nftables');
});

it("a Service's load balancer follows the nodes from its creation to its deletion", async () => {
  await undoAfterTest(student);
  await step('gives a Service an address that the workstation and pods reach', async () => {
    await sh('kubectl run web --image=nginx:1.27 && kubectl expose pod web --port=80 --type=LoadBalancer');
    await shows('curl -sm 1 10.0.100.1', 'nginx');
    expect(await sh('kubectl exec web -- curl -sS 10.0.100.1')).toContain('nginx');
    expect(await sh('kubectl describe service web')).toMatch(/10.0.100.1.*EnsuringLoadBalancer.*EnsuredLoadBalancer/s);
  });

  await step('keeps a new node tainted while the cloud does not answer', async () => {
    await sh('ssh load-balancer systemctl stop lab-cloud');
    const added = student.lab.machines.add({ role: 'worker' });
    await shows('kubectl get node worker-2 -o yaml', '/uninitialized');
    await sh('ssh load-balancer systemctl start lab-cloud');
    await student.settle(added, 60_000, 'worker-2 joins');
    expect(await sh('kubectl get node worker-2 -o yaml')).not.toContain('/uninitialized');
    await healthyAre('worker-1', 'worker-2');
    await alwaysAnswers();
  });

  await step('leads only to nodes with a pod under the policy Local, and never to a dead one', async () => {
    await patch({ externalTrafficPolicy: 'Local' });
    await healthyAre('worker-1');
    await alwaysAnswers();
    expect(await sh('kubectl logs web --tail=1')).toContain('10.0.0.5 ');
    await patch({ externalTrafficPolicy: 'Cluster' });
    await healthyAre('worker-1', 'worker-2');
    await student.powerOff('worker-2');
    expect(await healthyAre('worker-1')).toBeLessThan(8_000);
    await alwaysAnswers();
  });

  await step('taints the Node of a machine that is off, until it is Ready again', async () => {
    await student.simulation.run(50_000);
    await shows('kubectl describe node worker-2', '/shutdown:NoSchedule');
    await shows('kubectl describe node worker-2', '/unreachable:NoExecute');
    await student.powerOn('worker-2');
    await shows(`kubectl get node worker-2 -o 'jsonpath=<{.spec.taints[*].key}>'`, '<>');
  });

  await step('keeps the address when it is saved and loaded', async () => {
    const file = await student.settle(student.lab.save(), 60_000, 'save');
    await student.settle(student.lab.load(file), 120_000, 'load');
    await shows('curl -sm 1 10.0.100.1', 'nginx');
  });

  await step('says why it refuses an order', async () => {
    await patch({ loadBalancerIP: '10.0.0.41' });
    await shows('kubectl describe service web', 'is no free address of 10.0.100.0/24');
    for (const body of ['{', 'null', '{"listeners":[null]}'])
      expect(await sh(`curl -s -X PUT -d '${body}' ${CLOUD}/load-balancers/mine`)).toContain('listeners need');
  });

  await step('takes the balancer down with the type, and before the Service goes', async () => {
    await patch({ type: 'ClusterIP', loadBalancerIP: null });
    await shows(`kubectl get service web -o 'jsonpath=<{.metadata.finalizers[*]}{.status.loadBalancer}>'`, '<{}>');
    await patch({ type: 'LoadBalancer' });
    await shows('kubectl get service web -o yaml', 'load-balancer-cleanup');
    await sh('kubectl delete service web');
    expect(await sh(`curl -s ${CLOUD}/load-balancers`)).toBe('[]\n');
  });
});

it('refuses a new cluster with what the lab does not build', async () => {
  await expect(student.lab.reset({ runtime: 'cri-o' })).rejects.toThrow('runtime: the lab has no "cri-o", only "containerd"');
  await expect(student.lab.reset({ cloudProvider: 'aws' as never })).rejects.toThrow('only "none", "lab"');
});

it('opens a stored cluster without the options that it only names', async () => {
  const spec = { ...student.lab.spec, workers: 0, runtime: 'cri-o' } as const;
  const stored = { format: 1, spec, createdWallMs: 0, lastWallMs: 0, machines: {}, links: {} } as const;
  const nowMs = Math.floor(student.lab.time.now);
  const load = () => Promise.resolve({ ...stored, createdWallMs: nowMs, lastWallMs: nowMs } as StoredLab);
  const old = await bootedCluster('stored', spec, { load, save: () => Promise.resolve() });
  expect(old.lab.spec).toEqual(spec);
  expect(await old.sh('kubectl get daemonsets -A')).not.toContain('cloud');
});
