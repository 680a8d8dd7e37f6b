/** Drives one cluster through every state of the pod's and the container's machine, and compares the states with the API. */
// @covers src/kubernetes/contracts/index.ts
// @covers src/kubernetes/contracts/management.ts
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { ContainerStatus, Pod } from '#api';
import type { management } from '#contracts';
import { containerMachine, podMachine } from '#lifecycle';
import { resumedCluster, hereDocument, type Student } from '../../student.ts';
import { changeDelay, removeTransition } from './mutate.ts';
import { definedStates, SeenStates } from './states.ts';
import { step } from '../../step.ts';

const NODES = ['control-plane', 'worker-1'];
const seen = { pod: new SeenStates('pod'), container: new SeenStates('container') };
let student: Student;

const shell = (script: string, name = 'main'): object => ({ name, image: 'busybox:1.36', command: ['sh', '-c', script] });
const SLEEP = shell('sleep 36000');

async function create(pods: Record<string, object>): Promise<void> {
  const items = Object.entries(pods).map(([name, spec]) => ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name },
    spec: { nodeName: 'worker-1', terminationGracePeriodSeconds: 1, containers: [SLEEP], ...spec },
  }));
  await student.sh(hereDocument('pods.json', JSON.stringify({ apiVersion: 'v1', kind: 'List', items })));
  await student.sh('kubectl create -f pods.json');
}

async function lifecycles(): Promise<management.Lifecycle[]> {
  const lists = await student.settle(Promise.all(NODES.map((node) => student.lab.machines.lifecycles(node))));
  const found = lists.flat().filter(({ kind }) => kind === 'pod' || kind === 'container');
  seen.pod.add(found);
  seen.container.add(found);
  return found;
}

const lifecycleOf = async (name: string): Promise<management.Lifecycle | undefined> =>
  (await lifecycles()).find((lifecycle) => lifecycle.name === `default/${name}`);
const reaches = (name: string, state: string | undefined): Promise<number> =>
  student.eventually(`${name} is ${state}`, 90_000, async () => (await lifecycleOf(name))?.state === state);
const statusOf = async (name: string): Promise<NonNullable<Pod['status']>> =>
  ((await student.read(`/api/v1/namespaces/default/pods/${name}`)) as unknown as Pod).status!;
const restartsOf = async (name: string): Promise<number> => (await statusOf(name)).containerStatuses![0]!.restartCount;

function podStatesFor({ metadata, status }: Pod): RegExp {
  if (metadata.deletionTimestamp) return /^terminating$/;
  if (status?.phase !== 'Running') return new RegExp(`^${status?.phase?.toLowerCase()}`);
  return status.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True') ? /^running\.ready$/ : /^running\.unready$/;
}

function containerStatesFor({ state }: ContainerStatus): RegExp {
  if (state?.running) return /^(running|stopping)$/;
  if (state?.terminated) return /^(exited|back-off)$/;
  if (state?.waiting?.reason === 'CrashLoopBackOff') return /^back-off$/;
  return /^(ErrImagePull|ImagePullBackOff)$/.test(state?.waiting?.reason ?? '') ? /^pull-back-off$/ : /^waiting$/;
}

async function disagreements(): Promise<string[]> {
  const pods = (await student.list('/api/v1/pods')) as unknown as readonly Pod[];
  const found = await lifecycles();
  const expected = new Map<string, RegExp>();
  for (const pod of pods) {
    const name = `${pod.metadata.namespace}/${pod.metadata.name}`;
    const { initContainerStatuses = [], containerStatuses = [], ephemeralContainerStatuses = [] } = pod.status ?? {};
    expected.set(name, podStatesFor(pod));
    // A rejected pod has no container statuses.
    for (const container of pod.spec!.containers) expected.set(`${name}/${container.name}`, /^waiting$/);
    for (const status of [...initContainerStatuses, ...containerStatuses, ...ephemeralContainerStatuses])
      expected.set(`${name}/${status.name}`, containerStatesFor(status));
  }
  const wrong = found.filter(({ name, state }) => !expected.get(name)?.test(state)).map(({ name, state }) => `${name} is ${state}`);
  const miscounted = [...expected.keys()].filter((name) => found.filter((lifecycle) => lifecycle.name === name).length !== 1);
  return [...wrong, ...miscounted.map((name) => `${name} is not listed exactly once`)];
}

/** The kubelet gets a few seconds to report. */
async function expectAgreement(): Promise<void> {
  for (let tries = 0; tries < 10 && (await disagreements()).length > 0; tries++) await student.simulation.run(500);
  expect(await disagreements()).toEqual([]);
}

beforeAll(async () => {
  student = await resumedCluster('pod lifecycles', { controlPlanes: 1, workers: 1 });
});
afterAll(() => student.lab.close());

describe('the machines of pods and containers', () => {
  it('go through every state', async () => {
    await step('agree with the API for every pod of the cluster', async () => {
      await create({
        ready: { initContainers: [shell('true', 'init'), { ...shell('sleep 36000', 'sidecar'), restartPolicy: 'Always' }] },
        crashing: { containers: [shell('exit 3')] },
        missing: { containers: [{ name: 'main', image: 'nginx:no-such-tag' }] },
        initializing: { initContainers: [shell('sleep 36000', 'init')] },
        mounting: { volumes: [{ name: 'settings', configMap: { name: 'absent' } }] },
        done: { restartPolicy: 'Never', containers: [shell('true')] },
        broken: { restartPolicy: 'Never', containers: [shell('false')] },
        rejected: { containers: [{ ...SLEEP, resources: { requests: { cpu: '900' } } }] },
      });
      await reaches('ready', 'running.ready');
      await reaches('crashing/main', 'back-off');
      await reaches('missing/main', 'pull-back-off');
      await reaches('done', 'succeeded');
      await reaches('broken', 'failed');
      await expectAgreement();
      expect(await lifecycleOf('initializing')).toMatchObject({ state: 'pending.initializing' });
      expect(await lifecycleOf('mounting')).toMatchObject({ state: 'pending.mounting' });
      expect((await lifecycleOf('rejected'))!.transitions).toMatchObject([{ to: 'failed', detail: { reason: 'OutOfcpu' } }]);
    });

    await step('double the delay between restarts', async () => {
      await student.eventually('the third restart', 90_000, async () => (await restartsOf('crashing')) === 3);
      await reaches('crashing/main', 'back-off');
      expect((await lifecycleOf('crashing/main'))!.transitions.slice(-2)).toMatchObject([
        { to: 'exited', detail: { exitCode: 3, reason: 'Error' } },
        { to: 'back-off', detail: { delayMs: 40_000 } },
      ]);
    });

    await step('clear the back-off when the image changes', async () => {
      await student.sh('kubectl set image pod/missing main=nginx:1.27');
      await reaches('missing', 'running.ready');
      expect((await lifecycleOf('missing/main'))!.transitions).toContainEqual(
        expect.objectContaining({ from: 'pull-back-off', event: 'IMAGE_CHANGED' }),
      );
    });

    await step('request the restart again after it has failed at the pull', async () => {
      await student.sh('kubectl set image pod/missing main=nginx:no-such-tag');
      await reaches('missing/main', 'pull-back-off');
      await student.simulation.run(12_000);
      const { transitions } = (await lifecycleOf('missing/main'))!;
      expect(transitions.slice(-4).map(({ to }) => to)).toEqual(['exited', 'waiting', 'pulling', 'pull-back-off']);
      expect(transitions.at(-4)!.from).toBe('pull-back-off');
      await student.sh('kubectl set image pod/missing main=nginx:1.27');
      await reaches('missing', 'running.ready');
    });

    await step('are rebuilt from the runtime when the kubelet restarts', async () => {
      const restarts = await restartsOf('crashing');
      await student.sh('ssh worker-1 sudo systemctl restart kubelet');
      await student.simulation.run(5_000);
      await expectAgreement();
      expect(await restartsOf('crashing')).toBe(restarts + 1);
      expect(await restartsOf('ready')).toBe(0);
      expect((await lifecycleOf('ready/main'))!.transitions).toMatchObject([{ from: 'waiting', to: 'running' }]);
    });

    for (const verb of ['stopp', 'rmp -f'])
      await step(`recover from crictl ${verb}`, async () => {
        const before = (await statusOf('ready')).containerStatuses![0]!.containerID;
        await student.sh(`ssh worker-1 'sudo crictl ${verb} $(sudo crictl pods --name ready --state ready -q)'`);
        await student.eventually('a new container is ready', 90_000, async () => {
          const { containerID, ready } = (await statusOf('ready')).containerStatuses![0]!;
          return ready && containerID !== before;
        });
        await expectAgreement();
      });

    await step('agree with the API for the pod of a Job, a pod past its deadline and an ephemeral container', async () => {
      await create({ overdue: { activeDeadlineSeconds: 5 } });
      await student.sh('kubectl create job once --image=busybox:1.36 -- true');
      await student.sh('kubectl debug ready --image=busybox:1.36 --container=debugger --profile=general -- sleep 36000');
      await student.sh('kubectl wait --for=condition=Complete job/once');
      const jobPod = await student.sh('kubectl get pods -l job-name=once -o jsonpath={.items[0].metadata.name}');
      await reaches(jobPod.trim(), 'succeeded');
      await reaches('ready/debugger', 'running');
      await reaches('overdue', 'failed');
      await expectAgreement();
      expect(await statusOf('overdue')).toMatchObject({ phase: 'Failed', reason: 'DeadlineExceeded' });
      expect((await statusOf('ready')).ephemeralContainerStatuses).toMatchObject([{ name: 'debugger', state: { running: {} } }]);
    });

    await step('belong to the new pod when a name is reused, and stop with their pod', async () => {
      await create({ reused: { terminationGracePeriodSeconds: 60, containers: [shell('trap "" TERM; sleep 36000')] } });
      await reaches('reused', 'running.ready');
      await student.sh('kubectl delete pod reused --wait=false');
      await reaches('reused/main', 'stopping');
      await expectAgreement();
      await student.sh('kubectl delete pod reused --force');
      await create({ reused: {} });
      await reaches('reused', 'running.ready');
      await expectAgreement();
      await student.sh('kubectl delete pods --all');
      await expectAgreement();
    });

    await step('wait for the network of a node that has no CNI configuration', async () => {
      await student.sh(`ssh worker-1 'sudo mv /etc/cni/net.d /etc/cni/saved && sudo systemctl restart kubelet'`);
      await create({ offline: {} });
      await reaches('offline', 'pending.network');
      await student.sh(`ssh worker-1 'sudo mkdir -p /etc/cni/net.d && sudo cp /etc/cni/saved/* /etc/cni/net.d/'`);
      await reaches('offline', 'running.ready');
    });

    await step('have been in every state that they define', () => {
      expect(seen.pod.sorted).toEqual(definedStates(podMachine));
      expect(seen.container.sorted).toEqual(definedStates(containerMachine));
    });
  });

  it('decide the phase: without STARTED, a pod stays Pending', async () => {
    removeTransition(podMachine, 'pending', 'STARTED');
    await create({ stuck: {} });
    await reaches('stuck/main', 'running');
    await student.simulation.run(2_000);
    expect(await statusOf('stuck')).toMatchObject({ phase: 'Pending', containerStatuses: [{ started: true }] });
    await student.sh('kubectl delete pod stuck --force');
  });

  it('decide when a container restarts: a shorter crashBackOff restarts it more often', async () => {
    changeDelay(containerMachine, 'crashBackOff', 1_000);
    await create({ quick: { containers: [shell('exit 1')] } });
    await student.simulation.run(15_000);
    // The real delays allow two restarts in this time.
    expect(await restartsOf('quick')).toBeGreaterThan(4);
    await student.sh('kubectl delete pods --all');
  });

  it('restart only the sidecar when its image changes', async () => {
    await create({ proxied: { initContainers: [{ ...shell('sleep 36000', 'sidecar'), restartPolicy: 'Always' }] } });
    await reaches('proxied', 'running.ready');
    await student.sh('kubectl set image pod/proxied sidecar=busybox:1.37');
    await student.eventually('the new image is running', 30_000, async () => {
      const { image, state, restartCount } = (await statusOf('proxied')).initContainerStatuses![0]!;
      return image.endsWith('busybox:1.37') && !!state?.running && restartCount === 1;
    });
    expect(await restartsOf('proxied')).toBe(0);
  });
});
