/** Deployments, ReplicaSets, ReplicationControllers, DaemonSets and StatefulSets as a cluster runs them: whose pods are whose, and how new ones replace old. */
import { beforeAll, describe, expect, it } from 'vitest';
import { resumedCluster, isRunningAndReady, type ApiObject, type Student } from '../../student.ts';
import { apply, conditionOf, neverReady, pod, podsOf, template, workload } from '../../workload.ts';

/** Ready while a file is there that each container has at first. */
const PROBED = {
  readinessProbe: { exec: { command: ['test', '-f', '/usr/share/nginx/html/index.html'] }, periodSeconds: 1, failureThreshold: 1 },
};
const imageOf = ({ spec }: ApiObject): string => spec.containers[0].image;

describe('workloads', () => {
  let student: Student;
  const read = (plural: string, name: string): Promise<ApiObject | undefined> =>
    student.read(`/apis/apps/v1/namespaces/default/${plural}/${name}`);
  const ready = async (app: string): Promise<readonly ApiObject[]> =>
    (await podsOf(student, app)).filter((each) => isRunningAndReady(each) && !each.metadata.deletionTimestamp);
  const names = async (app: string): Promise<string[]> => (await podsOf(student, app)).map(({ metadata }) => metadata.name);
  const untilReady = (app: string, count: number): Promise<number> =>
    student.eventually(
      `${count} of ${app} are ready`,
      60_000,
      async () => (await ready(app)).length === count && (await names(app)).length === count,
    );
  const ownersOf = async (name: string): Promise<unknown> =>
    (await student.read(`/api/v1/namespaces/default/pods/${name}`))!.metadata.ownerReferences;
  const breakPod = (name: string): Promise<string> => student.sh(`kubectl exec ${name} -- mv /usr/share/nginx/html/index.html /tmp/`);
  const mendPod = (name: string): Promise<string> => student.sh(`kubectl exec ${name} -- mv /tmp/index.html /usr/share/nginx/html/`);

  beforeAll(async () => {
    student = await resumedCluster('workloads', { controlPlanes: 1, workers: 2 });
  });

  it.each(['ReplicaSet', 'ReplicationController'])('a %s adopts the pods it selects, lets others go, and serves', async (kind) => {
    const app = kind.toLowerCase();
    const old = { apiVersion: 'v1', spec: { replicas: 2, selector: { app }, template: template(app) } };
    await apply(student, pod(app));
    await apply(student, { ...workload(kind, app, { replicas: 2 }), ...(kind === 'ReplicaSet' ? {} : old) });
    await untilReady(app, 2);
    expect(await ownersOf(app)).toMatchObject([{ kind, name: app, controller: true }]);
    await student.sh(`kubectl expose ${app} ${app} --port=80`);
    await student.eventually('its Service answers', 20_000, async () =>
      (await student.sh(`kubectl get --raw /api/v1/namespaces/default/services/${app}/proxy/ || true`)).includes('Welcome to nginx!'),
    );
    await student.sh(`kubectl label pod ${app} app=other --overwrite`);
    await student.eventually('it is let go', 10_000, async () => (await ownersOf(app)) === undefined);
    await untilReady(app, 2);
    await student.sh(`kubectl delete ${app}/${app} pod/${app} service/${app}`);
  });

  it('a ReplicationController beyond its quota says so until it is small enough', async () => {
    await apply(
      student,
      { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'small' } },
      { apiVersion: 'v1', kind: 'ResourceQuota', metadata: { name: 'two', namespace: 'small' }, spec: { hard: { pods: '2' } } },
      {
        apiVersion: 'v1',
        kind: 'ReplicationController',
        metadata: { name: 'big', namespace: 'small' },
        spec: { replicas: 3, template: template('big') },
      },
    );
    const failure = async (): Promise<string | undefined> =>
      conditionOf(await student.read('/api/v1/namespaces/small/replicationcontrollers/big'), 'ReplicaFailure');
    await student.eventually('it fails', 20_000, async () => (await failure()) === 'True FailedCreate');
    await student.sh('kubectl scale rc big -n small --replicas=2');
    await student.eventually('it is well', 20_000, async () => (await failure()) === undefined);
    await student.sh('kubectl delete namespace small');
  });

  it('a Deployment with Recreate never runs old and new pods together', async () => {
    await apply(student, workload('Deployment', 'anew', { replicas: 2, strategy: { type: 'Recreate' } }));
    await untilReady('anew', 2);
    await student.sh('kubectl set image deployment anew main=httpd');
    const images = new Set<string>();
    await student.eventually('all are new', 60_000, async () => {
      const now = new Set((await podsOf(student, 'anew')).map(imageOf));
      images.add([...now].sort().join(' and '));
      return now.has('httpd') && (await ready('anew')).length === 2;
    });
    expect([...images]).not.toContain('httpd and nginx');
    await student.sh('kubectl delete deployment anew');
  });

  it('a Deployment keeps as many old ReplicaSets as it is told, and turns to the newest template at any time', async () => {
    await apply(student, workload('Deployment', 'rolls', { replicas: 3, revisionHistoryLimit: 1 }));
    await untilReady('rolls', 3);
    // Each before the one before it has finished.
    for (const image of ['nginx:1.999', 'httpd', 'redis']) await student.sh(`kubectl set image deployment rolls main=${image}`);
    await student.sh('kubectl rollout status deployment rolls');
    await untilReady('rolls', 3);
    expect(new Set((await podsOf(student, 'rolls')).map(imageOf))).toEqual(new Set(['redis']));
    const sets = async (): Promise<string> => student.sh("kubectl get rs -l app=rolls -o jsonpath='{.items[*].spec.replicas}'");
    await student.eventually('one old ReplicaSet is left', 20_000, async () => ['0 3', '3 0'].includes(await sets()));
    await student.sh('kubectl delete deployment rolls');
    await student.eventually('all went with it', 20_000, async () => (await sets()) === '' && (await names('rolls')).length === 0);
  });

  it('a DaemonSet replaces pods that were deleted or failed, and follows the labels of nodes', async () => {
    await apply(student, workload('DaemonSet', 'daemon'));
    await untilReady('daemon', 2);
    const [first, second] = await names('daemon');
    await student.sh(`kubectl delete pod ${first}`);
    await student.sh(`kubectl patch pod ${second} --subresource=status -p '{"status":{"phase":"Failed"}}'`);
    await student.eventually('both are replaced', 30_000, async () => {
      const now = await names('daemon');
      return now.length === 2 && !now.includes(first!) && !now.includes(second!);
    });
    await student.sh(`kubectl patch ds daemon -p '{"spec":{"template":{"spec":{"nodeSelector":{"color":"blue"}}}}}'`);
    await student.eventually('none is left', 30_000, async () => (await names('daemon')).length === 0);
    await student.sh('kubectl label node worker-2 color=blue');
    await untilReady('daemon', 1);
    expect((await podsOf(student, 'daemon'))[0]!.spec.nodeName).toBe('worker-2');
    await student.sh('kubectl label node worker-2 color=green --overwrite');
    await student.eventually('it is gone', 30_000, async () => (await names('daemon')).length === 0);
    await student.sh('kubectl label node worker-2 color-');
    await student.sh('kubectl delete ds daemon');
  });

  it('a DaemonSet rolls, keeps its revisions, and rolls back without touching pods that are right already', async () => {
    await apply(student, workload('DaemonSet', 'rolling'));
    await untilReady('rolling', 2);
    await student.sh('kubectl set image ds rolling main=httpd');
    await student.sh('kubectl rollout status ds rolling');
    expect((await podsOf(student, 'rolling')).map(imageOf)).toEqual(['httpd', 'httpd']);
    await student.sh('kubectl set image ds rolling main=nginx:1.999');
    const broken = async (): Promise<boolean> => (await podsOf(student, 'rolling')).some((each) => imageOf(each) === 'nginx:1.999');
    await student.eventually('one is broken', 30_000, broken);
    const [kept] = (await ready('rolling')).map(({ metadata }) => metadata.uid);
    await student.sh('kubectl rollout undo ds rolling');
    await student.eventually('it is as before', 30_000, async () => !(await broken()) && (await ready('rolling')).length === 2);
    expect((await podsOf(student, 'rolling')).map(({ metadata }) => metadata.uid)).toContain(kept);
    const revisions = await student.sh(
      "kubectl get controllerrevisions -l app=rolling --sort-by=.revision -o jsonpath='{.items[*].revision}'",
    );
    expect(revisions).toBe('1 3 4');
    await student.sh('kubectl delete ds rolling');
  });

  it('a StatefulSet grows and shrinks in order, and waits while a pod is not ready; in parallel it does not', async () => {
    await apply(student, workload('StatefulSet', 'ordered', { replicas: 1, serviceName: 'ordered' }, PROBED));
    await untilReady('ordered', 1);
    await breakPod('ordered-0');
    await student.eventually('it is not ready', 10_000, async () => (await ready('ordered')).length === 0);
    await student.sh('kubectl scale sts ordered --replicas=3');
    await student.simulation.run(5_000);
    expect(await names('ordered')).toEqual(['ordered-0']);
    await mendPod('ordered-0');
    await untilReady('ordered', 3);
    for (const name of ['ordered-0', 'ordered-2']) await breakPod(name);
    await student.eventually('two are not ready', 10_000, async () => (await ready('ordered')).length === 1);
    await student.sh('kubectl scale sts ordered --replicas=0');
    await student.simulation.run(5_000);
    expect(await names('ordered')).toEqual(['ordered-0', 'ordered-1', 'ordered-2']);
    await mendPod('ordered-2');
    await student.eventually('all are gone', 30_000, async () => (await names('ordered')).length === 0);
    await apply(student, workload('StatefulSet', 'burst', { replicas: 2, serviceName: 'burst', podManagementPolicy: 'Parallel' }, PROBED));
    await untilReady('burst', 2);
    for (const name of ['burst-0', 'burst-1']) await breakPod(name);
    await student.eventually('none is ready', 10_000, async () => (await ready('burst')).length === 0);
    await student.sh('kubectl scale sts burst --replicas=4');
    await student.eventually('all are there', 20_000, async () => (await names('burst')).length === 4);
    await student.sh('kubectl scale sts burst --replicas=0');
    await student.eventually('all are gone', 20_000, async () => (await names('burst')).length === 0);
    await student.sh('kubectl delete sts ordered burst');
  });

  it('a StatefulSet updates from the highest pod down to its partition, and knows an old template again', async () => {
    const images = async (): Promise<string> => (await podsOf(student, 'phased')).map(imageOf).join(' ');
    const revisions = async (): Promise<string[]> => {
      const { currentRevision, updateRevision } = (await read('statefulsets', 'phased'))!.status;
      return [currentRevision, updateRevision];
    };
    const rollingUpdate = (partition: number): Promise<string> =>
      student.sh(`kubectl patch sts phased -p '{"spec":{"updateStrategy":{"rollingUpdate":{"partition":${partition}}}}}'`);
    await apply(student, workload('StatefulSet', 'phased', { replicas: 3, serviceName: 'phased' }));
    await untilReady('phased', 3);
    const [original] = await revisions();
    await rollingUpdate(2);
    await student.sh('kubectl set image sts phased main=httpd');
    await student.eventually(
      'the canary is there',
      30_000,
      async () => (await images()) === 'nginx nginx httpd' && (await ready('phased')).length === 3,
    );
    expect((await revisions())[0]).toBe(original);
    await student.sh('kubectl delete pod phased-0 phased-2');
    await untilReady('phased', 3);
    expect(await images()).toBe('nginx nginx httpd');
    await rollingUpdate(0);
    await student.eventually(
      'all follow',
      60_000,
      async () => (await images()) === 'httpd httpd httpd' && new Set(await revisions()).size === 1,
    );
    await student.sh('kubectl rollout undo sts phased');
    await student.eventually(
      'all are back',
      60_000,
      async () => (await images()) === 'nginx nginx nginx' && new Set(await revisions()).size === 1,
    );
    expect(await revisions()).toEqual([original, original]);
    await student.sh('kubectl delete sts phased');
  });

  it('a StatefulSet makes a pod again that its node has refused or evicted', async () => {
    await apply(student, workload('StatefulSet', 'evicted', { replicas: 1, serviceName: 'evicted' }));
    await untilReady('evicted', 1);
    const [{ metadata }] = (await podsOf(student, 'evicted')) as [ApiObject];
    await student.sh(`kubectl patch pod evicted-0 --subresource=status -p '{"status":{"phase":"Failed","reason":"Evicted"}}'`);
    await student.eventually('it is another', 30_000, async () =>
      (await ready('evicted')).some((each) => each.metadata.uid !== metadata.uid),
    );
    await student.sh('kubectl delete sts evicted');
  });

  it('a StatefulSet comes up after it is deleted and applied again, or replaced by force, while its pods still end', async () => {
    const isUp = async (): Promise<boolean> => (await student.sh("kubectl get sts tide -o jsonpath='{.status.readyReplicas}'")) === '2';
    await apply(student, workload('StatefulSet', 'tide', { serviceName: 'tide', replicas: 2 }, {}, { terminationGracePeriodSeconds: 30 }));
    await student.eventually('it is up', 60_000, isUp);
    await student.sh('kubectl delete -f objects.json');
    await student.sh('kubectl apply -f objects.json');
    await student.eventually('it is up again', 60_000, isUp);
    await student.sh('kubectl replace --force -f objects.json');
    await student.eventually('it is up once more', 60_000, isUp);
  });

  it('a Deployment shares a change of size among the ReplicaSets of a rollout that is stuck', async () => {
    const sizes = (): Promise<string> =>
      student.sh(
        "kubectl get rs -l app=web --sort-by=.spec.replicas -o jsonpath='{.items[*].spec.replicas} {.items[*].status.readyReplicas}'",
      );
    await student.sh('kubectl create deployment web --image=nginx --replicas=10');
    await student.eventually('it is there', 60_000, async () => (await sizes()) === '10 10');
    await student.sh('kubectl set image deployment web nginx=nginx:1.999');
    await student.eventually('it is stuck', 60_000, async () => (await sizes()) === '5 8 8');
    await student.sh('kubectl scale deployment web --replicas=15');
    await student.eventually('both have grown', 60_000, async () => (await sizes()) === '7 12 12');
    await student.sh('kubectl delete deployment web');
  });

  it.each([
    ['DaemonSet', '0 of 2 updated pods are available'],
    ['Deployment', '0 of 1 updated replicas are available'],
    ['StatefulSet', 'Waiting for 1 pods to be ready'],
  ])("the rollout of a %s waits while its pods aren't ready", async (kind, message) => {
    const name = kind.toLowerCase();
    await apply(student, workload(kind, name, {}, neverReady));
    const { stdout, exitCode } = await student.run(`kubectl rollout status ${name} ${name} --timeout 2s`);
    expect([stdout, exitCode]).toEqual([expect.stringContaining(message), 1]);
  });
});
