/** Nodes that are not there: one that dies under its pods, and none at all beside the control plane. */
import { beforeAll, describe, expect, it } from 'vitest';
import { resumedCluster, hereDocument, isRunningAndReady, type ApiObject, type Student, siteDeployment } from '../student.ts';
import { processesOf } from '../control-plane.ts';
import { step } from '../step.ts';

const PODS = '/api/v1/namespaces/default/pods';

describe('a node that fails under its pod', () => {
  let student: Student;
  let pod: ApiObject;
  let node = '';
  const conditionOf = async (name: string): Promise<string> =>
    ((await student.read(`/api/v1/nodes/${name}`))!.status.conditions as { type: string; status: string }[]).find(
      ({ type }) => type === 'Ready',
    )!.status;

  beforeAll(async () => {
    student = await resumedCluster('dead node', { controlPlanes: 1, workers: 2 });
    await student.sh(hereDocument('site.yaml', siteDeployment(1)));
    await student.sh('kubectl apply -f site.yaml');
    await student.eventually('the pod is ready', 30_000, async () => isRunningAndReady((await student.list(PODS))[0]));
    pod = (await student.list(PODS))[0]!;
    node = pod.spec.nodeName as string;
  });

  it.each(['kube-apiserver', 'kube-scheduler', 'kube-controller-manager', 'etcd', 'kubelet'])(
    'leaves the log of %s to be read by whoever looks at the machine',
    async (component) => {
      const { lab, settle } = student;
      const lines = await settle(lab.machines.logs('control-plane', component, 5));
      expect(lines.length).toBeGreaterThan(0);
      if (component !== 'kubelet')
        expect(lines.join('\n')).toBe((await student.sh(`kubectl logs -n kube-system ${component}-control-plane --tail=5`)).trimEnd());
    },
  );

  it('loses the pod to another worker after a power cut, and comes back empty', async () => {
    await student.powerOff(node);
    const deadMs = student.simulation.nowMs;

    await step('is NotReady after the grace period of about 50 seconds, with the taints of an unreachable node', async () => {
      await student.eventually('the node is not ready', 70_000, async () => (await conditionOf(node)) === 'Unknown');
      expect(student.simulation.nowMs - deadMs).toBeGreaterThan(38_000);
      expect(student.simulation.nowMs - deadMs).toBeLessThan(62_000);
      await student.eventually('the node is tainted', 10_000, async () => {
        const taints = ((await student.read(`/api/v1/nodes/${node}`))!.spec.taints ?? []) as { key: string; effect: string }[];
        return ['NoSchedule', 'NoExecute'].every((effect) =>
          taints.some((taint) => taint.key === 'node.kubernetes.io/unreachable' && taint.effect === effect),
        );
      });
      expect(await student.sh('kubectl get nodes')).toMatch(new RegExp(`^${node} +NotReady `, 'm'));
      expect((await student.read(`${PODS}/${pod.metadata.name}`))!.metadata.deletionTimestamp).toBeUndefined();
    });

    await step('has its pod evicted after another 300 seconds and replaced on the other worker', async () => {
      await student.simulation.run(deadMs + 335_000 - student.simulation.nowMs);
      await student.eventually(
        'the pod is being deleted',
        40_000,
        async () => (await student.read(`${PODS}/${pod.metadata.name}`))!.metadata.deletionTimestamp !== undefined,
      );
      expect(student.simulation.nowMs - deadMs).toBeGreaterThan(340_000);
      expect(student.simulation.nowMs - deadMs).toBeLessThan(370_000);
      await student.eventually('another pod is ready', 30_000, async () =>
        (await student.list(PODS)).some((other) => other.metadata.uid !== pod.metadata.uid && isRunningAndReady(other)),
      );
      expect(await student.sh('kubectl get pods')).toMatch(new RegExp(`^${pod.metadata.name} +1/1 +Terminating `, 'm'));
    });

    await step('runs nothing twice when it has power again, and is Ready without the taints', async () => {
      await student.powerOn(node);
      await student.eventually(
        'the old pod is gone',
        60_000,
        async () => (await student.read(`${PODS}/${pod.metadata.name}`)) === undefined,
      );
      await student.eventually('the node is ready', 60_000, async () => (await conditionOf(node)) === 'True');
      await student.eventually(
        'the node has no taints',
        15_000,
        async () => (await student.read(`/api/v1/nodes/${node}`))!.spec.taints === undefined,
      );
      expect(
        student.simulation
          .machine(node)!
          .kernel.processes()
          .filter(({ name }) => name === 'nginx'),
      ).toEqual([]);
      expect(await student.list(PODS)).toHaveLength(1);
    });
  });

  it('is not ready while its kubelet cannot read its configuration, and heals with it', async () => {
    const restart = (from: string, to: string): Promise<string> =>
      student.sh(
        `ssh ${node} "sed -i 's/${from}/${to}/' /var/lib/kubelet/config.yaml; sync; systemctl restart kubelet; sleep 3; journalctl -u kubelet -n 3"`,
      );
    expect(await restart('pki.ca.crt', 'pki\\/no.crt')).toContain('unable to load client CA file /etc/kubernetes/pki/no.crt');
    await student.eventually('the node is not ready', 70_000, async () => (await conditionOf(node)) === 'Unknown');
    await restart('pki.no.crt', 'pki\\/ca.crt');
    await student.eventually('the node is ready', 20_000, async () => (await conditionOf(node)) === 'True');
  });

  it('shows an API server that was broken by its manifest as running soon after it is mended', async () => {
    const edit = (from: string, to: string): Promise<string> =>
      student.sh(`ssh control-plane "sed -i 's/${from}/${to}/' /etc/kubernetes/manifests/kube-apiserver.yaml"`);
    await edit('127.0.0.1:2379', '127.0.0.1:2399');
    await student.simulation.run(60_000);
    expect((await student.attempt('kubectl get nodes', 20_000))?.exitCode).toBe(1);
    await edit('127.0.0.1:2399', '127.0.0.1:2379');
    const mirror = '/api/v1/namespaces/kube-system/pods/kube-apiserver-control-plane';
    await student.eventually('its pod is ready', 40_000, async () => isRunningAndReady(await student.read(mirror)));
  });

  it('stays Ready while containerd restarts, and is NotReady once it has been away for half a minute', async () => {
    await student.sh(`ssh ${node} systemctl stop containerd`);
    await student.simulation.run(20_000);
    expect(await conditionOf(node)).toBe('True');
    await student.eventually('the node is not ready', 20_000, async () => (await conditionOf(node)) === 'False');
    await student.sh(`ssh ${node} systemctl start containerd`);
    await student.eventually('the node is ready', 10_000, async () => (await conditionOf(node)) === 'True');
  });

  it('keeps its containers when only the kubelet dies', async () => {
    const machine = student.simulation.machine('control-plane')!;
    const before = machine.kernel.processes().filter(({ component }) => component === 'kube-apiserver');
    machine.signal('kubelet', 'KILL');
    await student.simulation.run(5_000);
    expect(processesOf(machine, 'kubelet')).toBe(0);
    await student.sh('kubectl get nodes');
    await student.simulation.run(30_000);
    expect(processesOf(machine, 'kubelet')).toBe(1);
    expect(
      machine.kernel
        .processes()
        .filter(({ component }) => component === 'kube-apiserver')
        .map(({ pid }) => pid),
    ).toEqual(before.map(({ pid }) => pid));
  });
});

describe('a cluster without workers', () => {
  it('is ready, leaves a plain pod Pending with the words of the scheduler, and runs it once the taint is removed', async () => {
    const student = await resumedCluster('no workers', { controlPlanes: 1, workers: 0 });
    await student.sh(
      hereDocument(
        'pod.yaml',
        'apiVersion: v1\nkind: Pod\nmetadata:\n  name: lonely\nspec:\n  containers:\n  - name: web\n    image: nginx:1.27',
      ),
    );
    await student.sh('kubectl apply -f pod.yaml');
    await student.simulation.run(5_000);
    expect(await student.sh('kubectl get pods')).toMatch(/^lonely +0\/1 +Pending +0 /m);
    const text =
      '0/1 nodes are available: 1 node(s) had untolerated taint(s). no new claims to deallocate, preemption: 0/1 nodes are available: 1 Preemption is not helpful for scheduling.';
    const condition = (await student.read(`${PODS}/lonely`))!.status.conditions.find(
      ({ type }: { type: string }) => type === 'PodScheduled',
    );
    expect(condition).toMatchObject({ status: 'False', reason: 'Unschedulable', message: text });
    expect(await student.sh('kubectl get events')).toMatch(
      /Warning +FailedScheduling +pod\/lonely +0\/1 nodes are available: 1 node\(s\) had untolerated taint/,
    );
    await student.sh(`kubectl patch node control-plane --type=json -p '[{"op":"remove","path":"/spec/taints"}]'`);
    await student.eventually('the pod is ready', 30_000, async () => isRunningAndReady(await student.read(`${PODS}/lonely`)));
  });
});
