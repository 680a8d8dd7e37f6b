/** The component machine in a running cluster. */
// @covers src/cluster/machines/components.ts
// @covers src/kubernetes/client/component.ts
import { beforeAll, describe, expect, it } from 'vitest';
import { componentMachine } from '#lifecycle';
import { bootedCluster, type Student } from '../../student.ts';
import { LifecycleWatcher } from './lifecycle-watcher.ts';
import { changeDelay } from './mutate.ts';
import { definedStates } from './states.ts';
import { step } from '../../step.ts';
import { undoAfterTest } from '../../undo.ts';

const PLANE = 'control-plane';
const WORKER = 'worker-1';

describe('the component machine', () => {
  let student: Student;
  let watcher: LifecycleWatcher;
  const kubeletActivity = async (): Promise<string> => (await student.sh(`ssh ${WORKER} systemctl is-active kubelet || true`)).trim();

  beforeAll(async () => {
    student = await bootedCluster('component', { controlPlanes: 1, workers: 1 });
    watcher = new LifecycleWatcher(student, 'component');
  });

  it('has exactly one actor for each component on the map', async () => {
    for (const { name, components } of await student.lab.machines.list())
      if (name === PLANE || name === WORKER)
        expect((await watcher.list(name)).map((each) => each.name).sort()).toEqual(components.map((each) => each.name).sort());
    expect((await watcher.list(PLANE)).map(({ name }) => name)).toEqual(
      expect.arrayContaining([
        'etcd',
        'kube-apiserver',
        'kube-scheduler',
        'kube-controller-manager',
        'kubelet',
        'containerd',
        'kube-proxy',
      ]),
    );
  });

  it('keeps CoreDNS running while one of two replicas on a node is left', async () => {
    const selected = '-n kube-system -l k8s-app=kube-dns';
    await student.sh(`kubectl cordon ${PLANE} && kubectl delete pods ${selected} && kubectl wait --for=condition=Ready pods ${selected}`);
    const before = await watcher.history(WORKER, 'coredns');
    await student.sh(`kubectl delete -n kube-system $(kubectl get pods ${selected} -o name | head -n 1)`);
    expect(await watcher.history(WORKER, 'coredns')).toEqual(before);
    expect(await watcher.shown(WORKER, 'coredns')).toBe('running');
  });

  it('restarts a killed unit after RestartSec', async () => {
    await watcher.signal('kill', WORKER, 'kubelet');
    expect(await watcher.shown(WORKER, 'kubelet')).toBe('back-off');
    expect((await watcher.get(WORKER, 'kubelet'))?.delay?.ms).toBe(10_000);
    await student.simulation.run(8_000);
    expect(await kubeletActivity()).toBe('activating');
    await student.simulation.run(2_000);
    expect(await kubeletActivity()).toBe('active');
  });

  it('restarts it sooner when the delay of the machine is changed', async () => {
    changeDelay(componentMachine, 'restartDelay', 1_000);
    await watcher.signal('kill', WORKER, 'kubelet');
    await student.simulation.run(1_500);
    expect(await kubeletActivity()).toBe('active');
  });

  it('goes through every state', async () => {
    await undoAfterTest(student);

    await step('cancels the restart when the unit is stopped', async () => {
      await watcher.signal('kill', WORKER, 'kubelet');
      await student.sh(`ssh ${WORKER} systemctl stop kubelet`);
      await student.simulation.run(11_000);
      expect([await kubeletActivity(), await watcher.shown(WORKER, 'kubelet')]).toEqual(['inactive', 'stopped']);
    });

    await step('follows the process of a pod while the kubelet is down', async () => {
      await watcher.signal('freeze', WORKER, 'kube-proxy');
      expect(await watcher.shown(WORKER, 'kube-proxy')).toBe('frozen');
      await watcher.signal('kill', WORKER, 'kube-proxy');
      expect(await watcher.shown(WORKER, 'kube-proxy')).toBe('exited');
      await watcher.signal('start', WORKER, 'kubelet');
      await watcher.until(WORKER, 'kube-proxy', 'running');
    });

    await step('stops a frozen unit once it is thawed, and leaves a unit with Restart=no failed', async () => {
      for (const verb of ['freeze', 'stop', 'thaw'] as const) await watcher.signal(verb, WORKER, 'kubelet');
      await watcher.until(WORKER, 'kubelet', 'stopped');
      expect((await watcher.history(WORKER, 'kubelet')).slice(-2)).toEqual(['frozen THAW stopping', 'stopping EXITED stopped']);
      const edit = 'sed -i s/Restart=always/Restart=no/ /usr/lib/systemd/system/kubelet.service';
      await student.sh(`ssh ${WORKER} '${edit} && systemctl daemon-reload && systemctl start kubelet'`);
      await watcher.signal('kill', WORKER, 'kubelet');
      await watcher.until(WORKER, 'kubelet', 'failed');
      expect(await kubeletActivity()).toBe('failed');
    });

    await step('follows the container of a static pod into its back-off, until the manifest is removed', async () => {
      const manifest = '/etc/kubernetes/manifests/kube-scheduler.yaml';
      await student.sh(`ssh ${PLANE} sudo sed -i s/--leader-elect=true/--no-such-flag/ ${manifest}`);
      await watcher.until(PLANE, 'kube-scheduler', 'back-off');
      const all = await student.settle(student.lab.machines.lifecycles(PLANE));
      expect(all.find(({ name }) => name === `kube-system/kube-scheduler-${PLANE}/kube-scheduler`)?.state).toBe('back-off');
      expect((await watcher.get(PLANE, 'kube-scheduler'))?.delay?.ms).toBe(10_000);
      await student.sh(`ssh ${PLANE} sudo rm ${manifest}`);
      await watcher.until(PLANE, 'kube-scheduler', 'exited');
      expect((await watcher.history(PLANE, 'kube-scheduler')).at(-1)).toBe('back-off BACK_OFF_CANCELED exited');
    });

    await step('follows the readiness of the API server, and has then been in every state', async () => {
      await watcher.signal('freeze', PLANE, 'etcd');
      await watcher.until(PLANE, 'kube-apiserver', 'unready');
      await watcher.signal('thaw', PLANE, 'etcd');
      await watcher.until(PLANE, 'kube-apiserver', 'running');
      expect(watcher.seen.sorted).toEqual(definedStates(componentMachine));
    });
  });
});
