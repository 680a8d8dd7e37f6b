/** "Why?" explains the failures that the cluster really reports, and doesn't repeat their messages. */
// @covers src/os/host/network/network-stack/port-states.ts
// @covers src/texts/en/failures.ts
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import type { EventObject, PodObject } from '../../../../src/diagnoses/objects.ts';
import { askWhy, type Why } from './ask-why.ts';
import { FAILURES, PREREQUISITES } from './failing-objects.ts';
import { resumedCluster, hereDocument, type Student } from '../../student.ts';
import { undoAfterTest } from '../../undo.ts';

describe('“Why?”', () => {
  let student: Student;
  let events: readonly EventObject[];
  let why: Why;
  let pods: readonly PodObject[];

  async function advance(ms: number): Promise<void> {
    await student.simulation.run(ms);
    why = await askWhy(student);
    events = await student.list('/api/v1/events');
    pods = (await student.list('/api/v1/pods')) as readonly PodObject[];
  }

  const apply = (items: readonly object[]): Promise<string> =>
    student.sh(`${hereDocument('all.json', JSON.stringify({ apiVersion: 'v1', kind: 'List', items }))}\nkubectl apply -f all.json`);

  beforeAll(async () => {
    student = await resumedCluster('why', { controlPlanes: 1, workers: 1 });
    await apply(PREREQUISITES);
    await advance(10_000);
    await apply(FAILURES);
    await advance(70_000);
  });
  beforeEach(() => advance(0));
  afterAll(() => student?.lab.close());

  const POD_CASES: [name: string, explanation: RegExp][] = [
    ['healthy', /^$/],
    ['completed', /^$/],
    ['no-image', /^The image `ngnix` doesn’t exist.*Check the spelling/],
    ['no-tag', /^The registry doesn’t have `nginx:1.999`/],
    ['no-registry', /^The node can’t reach the registry/],
    ['bad-name', /^`NGINX` isn’t a valid image name/],
    ['never-pull', /imagePullPolicy: Never/],
    ['exit-0', /finished without an error.*use a Job/],
    ['exit-1', /exit code 1\. Run `kubectl logs exit-1[ `]/],
    ['exit-126', /couldn’t execute its command/],
    ['exit-127', /couldn’t find its command/],
    ['exit-137', /SIGKILL/],
    ['exit-143', /SIGTERM/],
    ['no-command', /couldn’t find its command/],
    ['failed', /exit code 3\. Run `kubectl logs failed` to see why\.$/],
    ['deadline', /activeDeadlineSeconds/],
    ['init-fails', /`setup` failed with exit code 2\. Run `kubectl logs init-fails -c setup/],
    ['init-hangs', /only after the init container `setup` finishes/],
    ['oom', /OOMKilled.*limit of 50Mi/],
    ['root', /would run as root/],
    ['env-configmap', /the ConfigMap `missing`/],
    ['env-secret', /the Secret `missing`/],
    ['env-key', /the key `size`/],
    ['volume-configmap', /the ConfigMap `missing`/],
    ['volume-secret', /the Secret `missing`/],
    ['volume-key', /the key `size`/],
    ['volume-host', /`hostPath` volume/],
    ['volume-node', /volume isn’t accessible from 1 node/],
    ['no-claim', /the PersistentVolumeClaim `missing`/],
    ['unbound', /^No PersistentVolume matches/],
    ['readiness', /`readinessProbe`.*`\/missing` returns HTTP status 404/],
    ['liveness', /`livenessProbe`(.*nothing is listening on port 81|\.$)/],
    ['startup', /`startupProbe`.*nothing is listening on port 81/],
    ['hook', /`postStart` hook failed/],
    ['evicted', /evicted this pod/],
    ['cpu', /^`cpu` requests 100000m of CPU, but `worker-1` has only \d+m left\./],
    ['selector', /requires a node with `disk=ssd`/],
    ['host-port', /`hostPort` is already in use/],
    ['affinity', /A pod affinity rule excludes/],
    ['anti-affinity', /A pod anti-affinity rule excludes/],
    ['spread', /topology spread constraint/],
    ['gated', /schedulingGates/],
    ['no-scheduler', /`missing`, but no scheduler of that name/],
    ['rejected', /rejected this pod.*OutOfcpu/],
  ];

  // A failing pod alternates between states, such as ErrImagePull and ImagePullBackOff, or Error and CrashLoopBackOff.
  test('explains each pod in every state that it passes through, without quoting an event', async () => {
    for (let second = 0; second < 40; second += 2) {
      await advance(2_000);
      const messages = events.flatMap(({ type, message = '' }) => (type === 'Warning' ? message : []));
      for (const [name, explanation] of POD_CASES) {
        const text = await why('pods', name);
        expect.soft(text, name).toMatch(explanation);
        expect(messages.filter((message) => text.includes(message))).toEqual([]);
      }
    }
  });

  test('suggests a command that shows the log of a crashed container', async () => {
    const [, command = ''] = /`(kubectl logs .*?)`/.exec(await why('pods', 'exit-1')) ?? [];
    expect(await student.sh(command)).toBe('no database\n');
  });

  test('finds nothing wrong with the cluster’s own pods', async () => {
    const own = pods.filter(({ metadata }) => metadata.namespace === 'kube-system');
    expect(new Set(await Promise.all(own.map(({ metadata }) => why('pods', `kube-system/${metadata.name}`))))).toEqual(new Set(['']));
  });

  test.each([
    ['deployments', 'full/web', /needs `pods=1`, but the ResourceQuota `small` allowed `pods=0`.* at the last attempt/],
    ['deployments', 'metered/web', /ResourceQuota `cpu` requires/],
    ['deployments', 'limited/web', /LimitRange/],
    ['deployments', 'strict/web', /Pod Security level, `restricted`/],
    ['deployments', 'guarded/web', /`no-pods` rejects the pods/],
    ['deployments', 'hooked/web', /can’t call the admission webhook `absent.example.com`/],
    ['deployments', 'no-account', /the ServiceAccount `missing`/],
    ['deployments', 'typo', /^The image `ngnix` doesn’t exist.*\nThe rollout hasn’t made progress/],
    ['horizontalpodautoscalers', 'typo', /the metrics API isn’t available/],
    ['jobs', 'gives-up', /^.*exit code 1.*\n.*`backoffLimit`/],
    ['services', 'no-pods', /selects `app=missing`, but no running pod/],
    ['services', 'healthy', /^$/],
    ['services', 'full/elsewhere', /the matching pods are in `default`/],
    ['services', 'full/web', /^A new pod needs/],
    ['services', 'unready', /^The `readinessProbe`.*$/],
    ['services', 'port', /targets port 8080, but `healthy` listens on 80\./],
    ['services', 'port-name', /a port named `web`/],
    ['services', 'protocol', /uses UDP, but the pod’s port 80 uses TCP/],
    ['ingresses', 'no-service', /the Service `missing`, which doesn’t exist/],
    ['ingresses', 'no-port', /port `81`, which the Service `healthy` doesn’t have/],
    ['ingresses', 'no-class', /the IngressClass `missing`/],
    ['ingresses', 'unready', /^The `readinessProbe`/],
    ['poddisruptionbudgets', 'tight', /requires 1 ready pod and has 1/],
    ['rolebindings', 'no-role', /the Role `missing`, which doesn’t exist/],
    ['rolebindings', 'cluster-role', /`view` is a ClusterRole/],
    ['rolebindings', 'elsewhere', /the Role `kube-proxy` is in `kube-system`/],
    ['rolebindings', 'kube-system/kube-proxy', /^$/],
    ['rolebindings', 'kube-system/system::leader-locking-kube-scheduler', /^$/],
    ['clusterrolebindings', 'system:kube-dns', /^$/],
    ['services', 'kubernetes', /^$/],
    ['services', 'kube-system/kube-dns', /^$/],
    ['persistentvolumeclaims', 'no-class', /^The StorageClass `fast` doesn’t exist/],
    ['persistentvolumeclaims', 'no-volume', /^No PersistentVolume matches/],
    ['persistentvolumeclaims', 'unused', /only when a pod uses the claim/],
  ])('explains %s %s', async (plural, path, explanation) => {
    expect(await why(plural, path)).toMatch(explanation);
  });

  test.each([
    [
      'tainted',
      'taint node worker-1 team=a:NoSchedule',
      'taint node worker-1 team-',
      /doesn’t tolerate the taint `team=a:NoSchedule` on `worker-1`/,
    ],
    ['cordoned', 'cordon worker-1', 'uncordon worker-1', /`worker-1` is cordoned/],
  ])('explains a pod whose only node is %s, until the pod runs', async (name, change, undo, explanation) => {
    await student.sh(`kubectl ${change} && kubectl run ${name} --image=nginx:1.27`);
    await advance(2_000);
    expect(await why('pods', name)).toMatch(explanation);
    await student.sh(`kubectl ${undo}`);
    await advance(15_000);
    expect(await why('pods', name)).toBe('');
  });

  test('forgets a failed mount once the ConfigMap exists', async () => {
    await undoAfterTest(student);
    await student.sh('kubectl create configmap missing && kubectl wait --for=condition=Ready pod/volume-configmap --timeout=3m', 180_000);
    await advance(0);
    expect(await why('pods', 'volume-configmap')).toBe('');
  });

  test('explains a node without a pod network, and then without power', async () => {
    await undoAfterTest(student);
    await student.sh("ssh worker-1 'mv /etc/cni/net.d/* /tmp' && sleep 15");
    await student.sh(`kubectl run bound --image=nginx --overrides='{"spec":{"nodeName":"worker-1"}}' && kubectl run late --image=nginx`);
    await advance(5_000);
    expect(await why('nodes', 'worker-1')).toMatch(/^The pod network isn’t working/);
    expect(await why('pods', 'bound')).toMatch(/^The pod network isn’t working/);
    expect(await why('pods', 'late')).toMatch(/`worker-1` is NotReady.*\nThe pod network/);
    await student.powerOff('worker-1');
    await advance(65_000);
    expect(await why('nodes', 'worker-1')).toMatch(/^`worker-1` is powered off/);
    expect(await why('pods', 'healthy')).toMatch(/^`worker-1` is powered off/);
    await student.sh('kubectl delete node worker-1 && kubectl run alone --image=nginx');
    await advance(2_000);
    expect(await why('pods', 'alone')).toMatch(/control-plane:NoSchedule` on `control-plane`/);
  });
});
