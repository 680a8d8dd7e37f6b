/** `lab.visitors` on one cluster with three worker nodes. Each test starts from a snapshot with the three-replica shop. */
// @covers src/tools/workstation/visitors
import { afterAll, beforeEach, expect, test } from 'vitest';
import { internalsOf, type AvailabilityPeriod, type VisitTarget } from '#lab';
import { resumedCluster } from '../../student.ts';

const { lab, settle, sh, simulation, powerOff } = await resumedCluster('visitors', { controlPlanes: 1, workers: 3 });
await sh('kubectl create deployment shop --image=nginx:1.27 --replicas=3 --port=80 && kubectl expose deployment shop');
await sh('kubectl rollout status deployment/shop && sleep 2');
const { id: withShop } = await settle(lab.snapshots.take('shop'));

afterAll(() => lab.close());

beforeEach(async () => {
  await settle(lab.visitors.stop());
  await settle(lab.snapshots.restore(withShop));
});

const start = (target: VisitTarget): Promise<void> => settle(lab.visitors.start(target));
const periods = (index = 0): readonly AvailabilityPeriod[] => lab.visitors.record().visits[index]!.periods;
const states = (list = periods()): string[] => list.map(({ state }) => state);
const seconds = ({ fromMs, toMs }: AvailabilityPeriod): number => (toMs - fromMs) / 1_000;
const marks = (): string[] => lab.visitors.record().marks.map(({ what, machine, isEnd }) => `${what} ${machine}${isEnd ? ' ends' : ''}`);

test('losing one of three replicas is one partial period, and measuring leaves no trace', async () => {
  const seen: string[] = [];
  const stops = [
    lab.on('change', () => seen.push('change')),
    lab.on('span', ({ attributes }) => void (/visitors/.test(JSON.stringify(attributes)) && seen.push('span'))),
  ];
  await start({ name: 'shop' });
  await simulation.run(5_000);
  for (const stop of stops) stop();
  expect(seen).toEqual([]);
  expect(await sh('kubectl logs -l app=shop')).not.toContain('GET /');
  expect(lab.visitors.record().visits[0]!.backends).toHaveLength(3);
  await powerOff('worker-1');
  await simulation.run(70_000);
  expect(states()).toEqual(['ok', 'partial', 'ok']);
  expect(seconds(periods()[1]!)).toBeGreaterThan(35);
  expect(periods()[1]).toMatchObject({ error: 'timeout', attempts: periods()[1]!.failures * 3 });
  expect(states(lab.visitors.record().changes)).toEqual(['ok']);
  expect(marks()).toEqual(['power-off worker-1']);
});

test("a drill's visits become rare while all is calm, and frequent again with the next change", async () => {
  const visitsIn = async (ms: number): Promise<number> => {
    const before = periods()[0]!.attempts;
    await simulation.run(ms);
    return periods()[0]!.attempts - before;
  };
  await settle(internalsOf(lab).visitors.visitOnly([{ name: 'shop' }]));
  await simulation.run(20_000);
  expect(await visitsIn(8_000)).toBe(2 * 3);
  await sh('kubectl label node worker-1 changed=yes; sleep 2');
  expect(await visitsIn(8_000)).toBe(8 * 3);
});

test('without a control plane the shop keeps serving, even after the workstation restarts', async () => {
  await start({ name: 'shop' });
  await simulation.run(3_000);
  await powerOff((await lab.machines.list()).find(({ roles }) => roles.includes('control-plane'))!.name);
  await settle(lab.machines.restart('workstation'));
  await simulation.run(15_000);
  // Nothing was measured during the restart.
  expect(states()).toEqual(['ok', 'ok']);
  expect(lab.time.now - periods()[1]!.toMs).toBeLessThan(3_000);
  expect(states(lab.visitors.record().changes)).toEqual(['ok', 'failing']);
});

test('a drain and a rollout of the shop are marked and cost at most a moment', async () => {
  await start({ name: 'shop' });
  await simulation.run(3_000);
  await sh('kubectl drain worker-2 --ignore-daemonsets && kubectl uncordon worker-2');
  await sh('kubectl rollout restart deployment/shop && kubectl rollout status deployment/shop && sleep 4');
  expect(marks()).toEqual(['cordon worker-2', 'cordon worker-2 ends']);
  expect(states()).not.toContain('failing');
  expect(states().at(-1)).toBe('ok');
});

test('visitors follow a Service that is deleted and comes back as another type', async () => {
  await start({ name: 'shop' });
  await sh('sleep 2; kubectl delete service shop; sleep 4');
  await sh('kubectl expose deployment shop --type=NodePort --session-affinity=ClientIP; sleep 6');
  expect(states()).toEqual(['ok', 'failing', 'ok']);
  expect(lab.visitors.record().visits[0]!.backends).toHaveLength(3);
});

test('headless Services, Redis and NetworkPolicies', async () => {
  await sh('kubectl expose deployment shop --name=headless --cluster-ip=None');
  await sh('kubectl run redis --image=redis --port=6379 --expose && kubectl wait --for=condition=Ready pod/redis');
  const policy =
    '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: closed}, spec: {podSelector: {matchLabels: {run: redis}}}}';
  await sh(`kubectl apply -f - <<EOF\n---\n${policy}\nEOF\nsleep 3`);
  await start({ name: 'headless' });
  await start({ name: 'redis' });
  await start({ name: 'redis', port: 6379, ignoresPolicies: true });
  await start({ name: 'kubernetes' });
  await simulation.run(5_000);
  expect([0, 1, 2, 3].map((index) => periods(index).map(({ state, error }) => error ?? state))).toEqual([
    ['ok'],
    ['blocked by a NetworkPolicy'],
    ['ok'],
    ['ok'],
  ]);
});

test('an Ingress is visited through its controller', async () => {
  await sh("kubectl create ingress shop --rule='shop.test/*=shop:80'");
  await expect(start({ kind: 'Ingress', name: 'shop' })).rejects.toThrow('no Ingress controller serves the Ingress default/shop');
  await sh(
    'kubectl apply -f addons/ingress.yaml && kubectl rollout status -n ingress-nginx deployment/ingress-nginx-controller && sleep 3',
  );
  await sh("kubectl create ingress secure --rule='secure.test/*=shop:80,tls=missing' && sleep 2");
  await start({ kind: 'Ingress', name: 'shop' });
  await start({ kind: 'Ingress', name: 'secure' });
  await sh('sleep 3; kubectl scale deployment shop --replicas=0; sleep 12');
  for (const index of [0, 1]) {
    expect(periods(index)[0]!.state).toBe('ok');
    expect(periods(index).at(-1)).toMatchObject({ state: 'failing', error: 'HTTP 503' });
  }
});

test('targets that cannot be visited are refused', async () => {
  await sh('kubectl create service externalname far --external-name=far.test; kubectl expose deployment shop --name=udp --protocol=UDP');
  await expect(start({ name: 'far' })).rejects.toThrow('ExternalName');
  await expect(start({ name: 'udp' })).rejects.toThrow('has no TCP port');
  await expect(start({ name: 'none' })).rejects.toThrow("the Service default/none doesn't exist");
  await expect(start({ name: 'shop', port: 81 })).rejects.toMatchObject({
    fact: { what: 'not-visitable', problem: 'no TCP port', target: { kind: 'Service', namespace: 'default', name: 'shop', port: 81 } },
  });
  await expect(start({ name: 'shop', path: 'x' })).rejects.toThrow('starts with /');
  expect(lab.visitors.isOn).toBe(false);
});

test('a restore cuts the record back and drops a target that is gone', async () => {
  await start({ name: 'shop' });
  await simulation.run(3_000);
  const { id } = await settle(lab.snapshots.take());
  await sh('kubectl expose deployment shop --name=later');
  await start({ name: 'later' });
  await settle(lab.faults.begin('isolate', { machine: 'worker-3' }));
  await simulation.run(6_000);
  expect(states()).toEqual(['ok', 'partial']);
  expect(marks()).toEqual(['isolate worker-3']);
  await settle(lab.snapshots.restore(id));
  await simulation.run(6_000);
  expect(lab.visitors.record().visits.map(({ target }) => target.name)).toEqual(['shop']);
  expect([states(), states(lab.visitors.record().changes), marks()]).toEqual([['ok'], ['ok'], []]);
  expect(lab.time.now - periods()[0]!.toMs).toBeLessThan(3_000);
});

test('a restore brings back an outage that an earlier restore took away', async () => {
  await start({ name: 'shop' });
  await simulation.run(3_000);
  const before = await settle(lab.snapshots.take());
  await settle(lab.faults.begin('isolate', { machine: 'worker-3' }));
  await simulation.run(6_000);
  const during = await settle(lab.snapshots.take());
  await settle(lab.snapshots.restore(before.id));
  await settle(lab.snapshots.restore(during.id));
  expect([states(), marks()]).toEqual([['ok', 'partial'], ['isolate worker-3']]);
});

test('with a Local traffic policy, a node is used again when it comes back', async () => {
  await sh(`kubectl patch service shop -p '{"spec":{"type":"NodePort","externalTrafficPolicy":"Local"}}' && sleep 2`);
  await start({ name: 'shop' });
  await settle(lab.machines.freeze('worker-3'));
  await simulation.run(6_000);
  expect(lab.visitors.record().visits[0]!.backends).toHaveLength(2);
  await settle(lab.machines.thaw('worker-3'));
  await simulation.run(5_000);
  expect(lab.visitors.record().visits[0]!.backends).toHaveLength(3);
  expect([states(), marks()]).toEqual([['ok'], ['freeze-machine worker-3', 'freeze-machine worker-3 ends']]);
});

test('resuming a component is marked only if it was frozen', async () => {
  await start({ name: 'shop' });
  for (const action of ['thaw', 'freeze', 'thaw', 'thaw'] as const) await settle(lab.machines[action]('worker-3', 'kubelet'));
  expect(marks()).toEqual(['freeze worker-3', 'freeze worker-3 ends']);
});

test('undoing the deletion of a Service leaves no outage, and a load stops the visitors', async () => {
  await start({ name: 'shop' });
  await simulation.run(3_000);
  const { id } = await settle(lab.snapshots.take());
  await sh('kubectl delete service shop; sleep 3');
  expect(states()).toEqual(['ok', 'failing']);
  await settle(lab.snapshots.restore(id));
  await simulation.run(4_000);
  expect(states()).toEqual(['ok']);
  await settle(lab.load(await settle(lab.save())));
  expect(lab.visitors.isOn).toBe(false);
  expect(lab.visitors.record()).toEqual({ visits: [], changes: [], marks: [] });
});

test("the record stays on the lab's clock while the workstation's is skewed", async () => {
  await start({ name: 'shop' });
  await simulation.run(3_000);
  await settle(lab.faults.begin('skew-clock', { machine: 'workstation' }));
  await simulation.run(3_000);
  await settle(lab.faults.end('skew-clock', { machine: 'workstation' }));
  await simulation.run(3_000);
  const { changes } = lab.visitors.record();
  expect([states(), states(changes)]).toEqual([['ok'], ['ok', 'failing', 'ok']]);
  expect(Math.abs(lab.time.now - periods()[0]!.toMs)).toBeLessThan(2_000);
  expect(seconds(periods()[0]!)).toBeGreaterThan(6);
  expect(changes[1]!.error).toMatch(/certificate has expired or is not yet valid$/);
});

test("a policy for Namespaces isn't an outage, and the object that the visitors write can't be deleted", async () => {
  const head = 'apiVersion: admissionregistration.k8s.io/v1, metadata: {name: owned}, kind: ValidatingAdmissionPolicy';
  const rule = '{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [namespaces]}';
  const policy = `{${head}, spec: {matchConstraints: {resourceRules: [${rule}]}, validations: [{expression: "false"}]}}`;
  const binding = `{${head}Binding, spec: {policyName: owned, validationActions: [Deny]}}`;
  await sh(`kubectl apply -f - <<EOF\n---\n${policy}\n---\n${binding}\nEOF\nsleep 2`);
  await expect(sh('kubectl create namespace other')).rejects.toThrow('denied request');
  await expect(sh('kubectl delete priorityclass system-node-critical')).rejects.toThrow('system priority class and cannot be deleted');
  await start({ name: 'shop' });
  await simulation.run(3_000);
  expect(states(lab.visitors.record().changes)).toEqual(['ok']);
});

test("other images don't log visits either, and visits leave no connections open", async () => {
  const images = {
    echo: 'hashicorp/http-echo --port=5678',
    httpd: 'httpd --port=80',
    hello: 'gcr.io/google-samples/hello-app:1.0 --port=8080',
  };
  for (const [name, image] of Object.entries(images)) await sh(`kubectl run ${name} --expose --image=${image}`);
  await sh('kubectl wait --for=condition=Ready pods --all && sleep 2');
  const logs = (): Promise<string> => sh('kubectl logs -l run');
  const connections = async (): Promise<number> => (await settle(lab.machines.counts('workstation'))).connections;
  const logged = await logs();
  for (const name of Object.keys(images)) await start({ name });
  await simulation.run(3_200);
  const open = await connections();
  await simulation.run(5_000);
  expect(await connections()).toBe(open);
  expect([0, 1, 2].map((index) => states(periods(index)))).toEqual([['ok'], ['ok'], ['ok']]);
  expect(await logs()).toBe(logged);
});

test.each([
  { probe: undefined, expected: ['ok', 'failing', 'ok'] },
  { probe: { httpGet: { port: 80 }, periodSeconds: 1 }, expected: ['ok'] },
])('a rollout to a slow server with the readiness probe $probe is $expected', async ({ probe, expected }) => {
  await sh('kubectl scale deployment shop --replicas=1 && sleep 2');
  await start({ name: 'shop' });
  const container = { name: 'nginx', command: ['sh', '-c', 'sleep 4; exec nginx -g "daemon off;"'], readinessProbe: probe };
  await sh(`sleep 2; kubectl patch deployment shop -p '${JSON.stringify({ spec: { template: { spec: { containers: [container] } } } })}'`);
  await simulation.run(9_000);
  expect(states()).toEqual(expected);
});

test('a node that is cut off from the control plane sends visitors to pods that are gone, and a reset stops the visitors', async () => {
  const controlPlane = (await lab.machines.list()).find(({ roles }) => roles.includes('control-plane'))!.name;
  await start({ name: 'shop' });
  await settle(lab.network.link('worker-1', controlPlane, { down: true }));
  await settle(lab.network.link(controlPlane, 'worker-1', { down: true }));
  await sh('kubectl delete pods -l app=shop --wait=false; sleep 10');
  expect(periods().at(-1)!.state).toBe('partial');
  await settle(lab.reset());
  expect([lab.visitors.isOn, lab.visitors.record().visits]).toEqual([false, []]);
});
