/** What belongs to a container beside its command: hooks that call others, containers that look into it, paths in its volumes, and its end. */
import { beforeAll, describe, expect, it } from 'vitest';
import { resumedCluster, hereDocument, isRunningAndReady, type ApiObject, type Student } from '../../student.ts';

const AGNHOST = 'registry.k8s.io/e2e-test-images/agnhost:2.53';
const PODS = '/api/v1/namespaces/default/pods';

const podOf = (name: string, container: object, more: { annotations?: object; spec?: object } = {}): object => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, labels: { app: name }, annotations: more.annotations },
  spec: {
    terminationGracePeriodSeconds: 1,
    containers: [{ name: 'main', image: 'busybox:1.36', command: ['sleep', '600'], ...container }],
    ...more.spec,
  },
});

describe('beside its command', () => {
  let student: Student;
  const apply = async (...items: object[]): Promise<void> => {
    await student.sh(hereDocument('pods.json', JSON.stringify({ apiVersion: 'v1', kind: 'List', items })));
    await student.sh('kubectl apply -f pods.json');
  };
  const read = async (name: string): Promise<ApiObject> => (await student.read(`${PODS}/${name}`))!;
  const ready = (...names: string[]): Promise<number> =>
    student.eventually(`${names.join(', ')}: ready`, 60_000, async () => (await Promise.all(names.map(read))).every(isRunningAndReady));

  beforeAll(async () => {
    student = await resumedCluster('pod hooks', { controlPlanes: 1, workers: 1 });
  });

  it('a container has hooks that run a command or send a request, after its start and before its end', async () => {
    await apply(podOf('listener', { image: AGNHOST, command: undefined, args: ['netexec'] }));
    await ready('listener');
    const host = (await read('listener')).status.podIP as string;
    const command = (msg: string): object => ({ exec: { command: ['sh', '-c', `curl -s "http://${host}:8080/echo?msg=${msg}"`] } });
    const request = (msg: string): object => ({ httpGet: { host, port: 8080, path: `/echo?msg=${msg}` } });
    await apply(
      podOf('commands', { image: AGNHOST, lifecycle: { postStart: command('started-exec'), preStop: command('stops-exec') } }),
      podOf('requests', { image: AGNHOST, lifecycle: { postStart: request('started-http'), preStop: request('stops-http') } }),
    );
    await ready('commands', 'requests');
    const heard = async (): Promise<string[]> =>
      [...(await student.sh('kubectl logs listener')).matchAll(/msg=(\S+)/g)].map(([, word]) => word!).sort();
    expect(await heard()).toEqual(['started-exec', 'started-http']);
    await student.sh('kubectl delete pod commands requests');
    expect(await heard()).toEqual(['started-exec', 'started-http', 'stops-exec', 'stops-http']);
  });

  it('a pod takes a second ephemeral container beside the first', async () => {
    await apply(podOf('watched', {}));
    await ready('watched');
    for (const name of ['one', 'two']) await student.sh(`kubectl debug watched --image=busybox:1.36 -c ${name} -- sleep 600`);
    await student.eventually('both run', 20_000, async () => {
      const statuses = ((await read('watched')).status.ephemeralContainerStatuses ?? []) as { state: { running?: object } }[];
      return statuses.length === 2 && statuses.every(({ state }) => state.running !== undefined);
    });
    expect((await read('watched')).spec.ephemeralContainers.map(({ name }: { name: string }) => name)).toEqual(['one', 'two']);
  });

  it('a path in a volume may be made of the environment, but does not lead out of the volume', async () => {
    const named = (value: string): object => ({
      env: [{ name: 'PLACE', value }],
      volumeMounts: [
        { name: 'v', mountPath: '/logs', subPathExpr: '$(PLACE)/of-$(PLACE)' },
        { name: 'v', mountPath: '/all' },
      ],
    });
    const spec = { volumes: [{ name: 'v', emptyDir: {} }] };
    await apply(
      podOf('inside', named('here'), { spec }),
      podOf('absolute', named('/tmp'), { spec }),
      podOf('above', named('..'), { spec }),
    );
    await ready('inside');
    await student.sh('kubectl exec inside -- touch /logs/file');
    expect(await student.sh('kubectl exec inside -- ls /all/here/of-here')).toBe('file\n');
    const waiting = async (name: string): Promise<unknown> => (await read(name)).status.containerStatuses[0].state.waiting;
    expect([await waiting('absolute'), await waiting('above')]).toEqual([
      { reason: 'CreateContainerConfigError', message: 'error SubPath `/tmp/of-/tmp` must not be an absolute path' },
      { reason: 'CreateContainerConfigError', message: "unable to provision SubPath `../of-..`: must not contain '..'" },
    ]);
  });

  it('a container whose path lacks a value starts once the pod has it', async () => {
    const env = [{ name: 'PLACE', valueFrom: { fieldRef: { fieldPath: "metadata.annotations['place']" } } }];
    const volumeMounts = [{ name: 'v', mountPath: '/logs', subPathExpr: '$(PLACE)' }];
    await apply(podOf('late', { env, volumeMounts }, { spec: { volumes: [{ name: 'v', emptyDir: {} }] } }));
    await student.eventually(
      'it waits for the value',
      20_000,
      async () => (await read('late')).status.containerStatuses?.[0].state.waiting?.message === 'missing value for PLACE',
    );
    await student.sh('kubectl annotate pod late place=here');
    await ready('late');
  });

  it('a pod is watched from its making to its end, also one that fails again and again', async () => {
    await student.sh('kubectl get pods -l app=failing --watch --output-watch-events --no-headers > seen & sleep 1');
    await apply(podOf('failing', { command: ['false'] }));
    await student.eventually('it has failed', 20_000, async () => (await read('failing')).status.containerStatuses?.[0].restartCount >= 1);
    await student.sh('kubectl label pod failing also=changed && kubectl delete pod failing');
    const seen = (await student.sh('cat seen'))
      .trim()
      .split('\n')
      .map((line) => line.split(/\s+/)[0]);
    expect([seen[0], seen.at(-1)]).toEqual(['ADDED', 'DELETED']);
    expect(await student.list(`${PODS}?labelSelector=app%3Dfailing`)).toEqual([]);
  });
});
