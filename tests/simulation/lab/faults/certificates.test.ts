/** The faults that expire certificates or skew a clock, and the cure that the Kubernetes documentation describes. */
// @covers src/tools/kubeadm/commands/certs.ts
// @covers src/tools/provisioning/certificates
import { beforeAll, describe, expect, it } from 'vitest';
import { bootedCluster, type Student } from '../../student.ts';

const DAY_MS = 24 * 60 * 60 * 1_000;
const KUBELET_PEM = '/var/lib/kubelet/pki/kubelet-client-current.pem';
const RESTART_STATIC_PODS = 'cd /etc/kubernetes; mv manifests/*.yaml /root; sleep 25; mv /root/*.yaml manifests';

const expiredOn = ({ lab }: Student): string[] => lab.faults.list().flatMap((each) => (each.kind === 'certificates' ? [each.machine] : []));

async function reload({ lab, settle }: Student): Promise<void> {
  await settle(lab.load(await lab.save()));
}

/** Scheduler, controller manager, kubelets, DNS and the API server's way to the kubelets all work. */
async function expectWorking(student: Student, name: string): Promise<void> {
  await student.eventually('the API server answers', 120_000, async () => (await student.run('kubectl get nodes')).exitCode === 0);
  await student.sh(`kubectl create deployment ${name} --image=nginx:1.27 && kubectl rollout status deployment/${name}`, 180_000);
  await student.sh(`kubectl wait --for=condition=Ready nodes --all --timeout=60s`, 90_000);
  const lookUp = `kubectl exec deployment/${name} -- getent hosts kubernetes.default`;
  await student.eventually('DNS answers', 60_000, async () => (await student.run(lookUp)).exitCode === 0);
  expect((await student.list('/api/v1/nodes')).length).toBeGreaterThan(1);
}

async function cureByHand(student: Student, holders: readonly string[], kubeletsRun = true): Promise<void> {
  for (const machine of holders) {
    expect(await student.sh(`ssh ${machine} kubeadm certs renew all`)).toContain('Done renewing certificates');
    await student.sh(`ssh ${machine} '${RESTART_STATIC_PODS}'`);
  }
  await student.sh('ssh control-plane cat /etc/kubernetes/admin.conf > ~/.kube/config && sleep 2');
  expect(expiredOn(student)).toEqual(['control-plane', 'worker-1']);
  for (const node of ['control-plane', 'worker-1']) {
    await student.sh(`ssh control-plane kubeadm kubeconfig user --org system:nodes --client-name system:node:${node} > kubelet.conf`);
    await student.sh(`ssh ${node} 'rm /var/lib/kubelet/pki/kubelet-client*; cat > /etc/kubernetes/kubelet.conf' < kubelet.conf`);
    await student.sh('sleep 2');
    if (kubeletsRun) expect(expiredOn(student)).toContain(node);
    await student.sh(`ssh ${node} systemctl restart kubelet && sleep 2`);
  }
  expect(expiredOn(student)).toEqual([]);
}

describe('with stacked etcd', () => {
  let student: Student;
  beforeAll(async () => {
    student = await bootedCluster('expiry', { controlPlanes: 1, workers: 1 });
    await student.sh('kubectl run web --image=nginx:1.27 && kubectl wait --for=condition=Ready pod/web');
  });

  it('expired certificates stop kubectl but not the pods, and the documented cure ends the fault', async () => {
    const containers = await student.sh('ssh worker-1 crictl ps -q');
    await student.settle(student.lab.faults.begin('expire-certificates'));
    expect((await student.run('kubectl get nodes')).stderr).toContain('x509: certificate has expired or is not yet valid');
    await student.simulation.run(60_000);
    expect((await student.run('kubectl get nodes')).stderr).toContain('x509: certificate has expired or is not yet valid');
    expect(expiredOn(student)).toEqual(['control-plane', 'worker-1', 'workstation']);
    expect(await student.sh('ssh worker-1 crictl ps -q')).toBe(containers);
    const table = await student.sh('ssh control-plane kubeadm certs check-expiration');
    expect(table.match(/<invalid>/g)).toHaveLength(11);
    expect(table).toMatch(/\nca +.* 9y /);
    await cureByHand(student, ['control-plane']);
    await expectWorking(student, 'cured');
    await student.sh(`ssh worker-1 openssl x509 -in ${KUBELET_PEM} -noout -checkend 86400`);
  });

  it("if the kubelets' certificates stay valid, renewing and restarting the control plane is enough", async () => {
    await student.settle(student.lab.faults.begin('expire-control-plane-certificates'));
    expect(expiredOn(student)).toEqual(['control-plane', 'workstation']);
    await student.simulation.run(60_000);
    expect((await student.run('kubectl get nodes')).stderr).toContain('x509: certificate has expired or is not yet valid');
    expect((await student.sh('ssh control-plane kubeadm certs check-expiration')).match(/<invalid>/g)).toHaveLength(11);
    await student.sh(`ssh control-plane 'kubeadm certs renew all; ${RESTART_STATIC_PODS}'`);
    await student.sh('ssh control-plane cat /etc/kubernetes/admin.conf > ~/.kube/config && sleep 2');
    expect(expiredOn(student)).toEqual([]);
    await student.simulation.run(120_000);
    await expectWorking(student, 'renewed');
  });

  it('the fault outlives saving and loading, also on a machine that was off, and can be healed', async () => {
    await student.sh('ssh worker-1 sync');
    await student.powerOff('worker-1');
    await student.settle(student.lab.faults.begin('expire-certificates', { machine: 'control-plane' }));
    await reload(student);
    await expect(student.lab.ready).rejects.toThrow('certificates have expired');
    await student.powerOn('worker-1');
    await student.simulation.run(90_000);
    expect(expiredOn(student)).toEqual(['control-plane', 'worker-1', 'workstation']);
    expect((await student.run(`ssh worker-1 openssl x509 -in ${KUBELET_PEM} -noout -checkend 0`)).stdout).toContain('will expire');
    expect((await student.run('kubectl get nodes')).exitCode).toBe(1);
    await student.settle(student.lab.faults.end('expire-certificates'));
    expect(student.lab.faults.list()).toEqual([]);
    await expectWorking(student, 'healed');
  });

  it.each(['control-plane', 'worker-1'])('the cluster works again once the clock of %s is corrected', async (machine) => {
    await student.settle(student.lab.faults.begin('skew-clock', { machine }));
    expect(student.lab.faults.list()).toEqual([{ kind: 'clock', machine, skewMs: 400 * DAY_MS }]);
    expect(await student.sh(`ssh ${machine} date +%Y`)).toBe('2027\n');
    await student.simulation.run(120_000);
    await student.settle(student.lab.faults.end('skew-clock', { machine }));
    await expectWorking(student, `after-${machine}`);
  });

  it('ssh works whatever the clocks show, and what was renewed by a wrong clock is reissued at the next start', async () => {
    for (const name of ['control-plane', 'worker-1', 'workstation']) await student.settle(student.lab.machines.skew(name, 400 * DAY_MS));
    expect(await student.sh('ssh control-plane kubeadm certs check-expiration')).toMatch(/apiserver +.*<invalid>/);
    await student.sh('ssh control-plane kubeadm certs renew all && ssh control-plane cat /etc/kubernetes/admin.conf > ~/.kube/config');
    for (const days of [-4_000, 8_000]) {
      await student.settle(student.lab.machines.skew('worker-1', days * DAY_MS));
      expect(await student.sh('ssh worker-1 hostname')).toBe('worker-1\n');
    }
    await reload(student);
    await student.settle(student.lab.ready);
    expect(student.lab.faults.list()).toEqual([]);
    expect(await student.sh('ssh control-plane kubeadm certs check-expiration')).toMatch(/apiserver +.* 364d /);
  });
});

it('with external etcd, the cure also works after a cold start', async () => {
  const student = await bootedCluster('expiry', { topology: 'external', controlPlanes: 1, etcdMembers: 1, workers: 1 });
  await student.settle(student.lab.machines.expireCertificates());
  await reload(student);
  await student.simulation.run(60_000);
  expect(await student.sh('ssh control-plane kubeadm certs check-expiration')).toMatch(/apiserver-etcd-client .* 364d +etcd-ca +yes/);
  expect(await student.sh('ssh worker-1 journalctl -u kubelet -n 9')).toMatch(/bootstrap client certificate in \S+ is expired/);
  await cureByHand(student, ['etcd-1', 'control-plane'], false);
  await expectWorking(student, 'cured');
});
