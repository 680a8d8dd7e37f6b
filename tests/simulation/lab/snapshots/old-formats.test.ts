/** A cluster that was running when an earlier format stored it resumes whole, and then survives a power cut. */
// @covers src/cluster/machines/memory-migrations.ts
// @covers src/tools/provisioning/disk-migrations.ts
// @covers src/os/host/snapshot
// @covers src/os/systemd
import { expect, it } from 'vitest';
import { createSimulation } from '#host/simulated';
import { decodeSnapshot, memoryStore, STORED_FORMAT } from '#lab';
import { simulatedLab } from '#lab/simulated';
import { resumableCluster } from '../../../fixtures/old-clusters/index.ts';
import { atTheKeyboard } from '../../student.ts';
import { travelerAt } from './resumed.ts';

const KINDS = ['stored cluster', 'snapshot'];

async function open(kind: string, { wallMs, state, disks, snapshot }: ReturnType<typeof resumableCluster>) {
  const store = memoryStore();
  const simulation = createSimulation({ seed: 'old', turn: (callback) => void setImmediate(callback), startWallMs: wallMs });
  if (kind === 'stored cluster') {
    await store.save(state);
    for (const [name, image] of Object.entries(disks)) simulation.disk(name).fill(image);
  }
  const origin = kind === 'snapshot' ? { from: decodeSnapshot(snapshot) } : { resume: true };
  const student = travelerAt(await simulatedLab('old', {}, store, { simulation, wallMs, ...origin }));
  await student.settle(student.lab.ready);
  return { ...student, store };
}

it.each(KINDS)('starts the scripts in a %s of format 7 once more, and continues them from then on', async (kind) => {
  const { lab, sh, resume, errors } = await open(kind, resumableCluster('0.4.0'));
  for (let round = 0; round < 2; round++) {
    await sh('sleep 35');
    expect(await sh('cat note.txt; kubectl exec client -- cat /tmp/state; kubectl exec cache -- redis-cli get kept')).toBe(
      'homework\nrunning\nyes\n',
    );
    expect(await sh('kubectl exec counter -- cat /tmp/starts; ssh worker-1 cat /tmp/starts')).toBe('start\n'.repeat(4));
    await resume();
  }
  expect(await sh('kubectl exec client -- wget -qO- web')).toContain('Welcome to nginx');
  expect(await sh('kubectl get pods --no-headers')).toMatch(/^(\S+ +1\/1 +Running +0 .*\n){5}slow.* Completed +0 .*\nweb.* Running +0 /);
  expect(errors).toEqual([]);
  lab.close();
});

it.each(KINDS)('resumes a %s of format 6', async (kind) => {
  const { lab, settle, sh, eventually, run, store } = await open(kind, resumableCluster());
  expect(await sh('cat note.txt; kubectl exec client -- cat /tmp/state')).toBe('homework\nrunning\n');
  expect(await sh('kubectl exec client -- wget -qO- web')).toContain('Welcome to nginx');
  expect(await sh('ssh worker-1 systemctl is-active kubelet containerd')).toBe('active\nactive\n');
  expect(await settle(lab.machines.inspect('worker-1', 'units'))).toEqual([]);
  expect(await sh('ssh load-balancer systemctl show -P NRestarts load-balancer ssh')).toBe('0\n0\n');
  expect(await sh('ssh worker-1 "cat /proc/sys/net/ipv4/ip_nonlocal_bind; id -u daemon"')).toBe('0\n1\n');
  expect(await sh('ssh worker-1 journalctl -u ssh')).toMatch(/ systemd\[1\]: Started ssh\.service.*\n.* ssh\[5\]: Server listening/);
  expect(await sh('ssh worker-1 journalctl -u kubelet')).toMatch(/ kubelet\[3\]: .* Successfully registered node/);
  expect(await sh('kubectl get node worker-1')).toMatch(/ Ready .* v1\.35\./);
  await sh('kubectl create configmap later');
  expect(await sh('ssh control-plane crictl ps -a | grep -c etcd')).toBe('1\n');

  await settle(Promise.all(['load-balancer', 'control-plane', 'worker-1'].map((name) => lab.machines.restart(name))));
  const check = 'sleep 2; kubectl get configmap/later deployment/web && kubectl exec client -- true';
  await eventually('the cluster is back', 90_000, async () => (await run(check)).exitCode === 0);
  expect((await store.load())?.format).toBe(STORED_FORMAT);
  lab.close();
});

it('offers a newer add-on to a stored cluster that resumes', async () => {
  const { lab, sh } = await open('stored cluster', resumableCluster('0.4.0'));
  const claim = 'spec: {storageClassName: disk, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}';
  const pod = 'spec: {containers: [{name: web, image: nginx}], volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]}';
  await sh('kubectl apply -f ~/addons/disks.yaml');
  for (const object of [`kind: PersistentVolumeClaim, ${claim}`, `kind: Pod, ${pod}`])
    await sh(`echo '{apiVersion: v1, metadata: {name: data}, ${object}}' | kubectl apply -f -`);
  await sh('kubectl wait --for=condition=Ready pod/data --timeout=50s');
  expect(await sh('kubectl get volumeattachments')).toMatch(/worker-1 +true/);
  lab.close();
});

it("keeps the routes and the FORWARD chain's policy of format 6", async () => {
  const { wallMs, snapshot } = resumableCluster();
  const dropping = JSON.parse(JSON.stringify(snapshot).replace(/(policy\\":\\")ACCEPT/g, '$1DROP')) as unknown[];
  const simulation = createSimulation({ seed: 'old', turn: (callback) => void setImmediate(callback), startWallMs: wallMs });
  const { lab, settle, sh, run } = atTheKeyboard(
    await simulatedLab('old', {}, memoryStore(), { simulation, wallMs, from: decodeSnapshot(dropping) }),
  );
  await settle(lab.ready);
  expect(await sh('ssh worker-1 ip route')).toMatch(/^10\.244\.\d\.0\/24 via /m);
  const request = 'kubectl exec client -- timeout 3 wget -qO- web';
  expect((await run(request)).exitCode).not.toBe(0);
  await sh('for node in control-plane worker-1; do ssh $node iptables -P FORWARD ACCEPT; done');
  expect(await sh(request)).toContain('Welcome to nginx');
  lab.close();
});
