/** The dashboard's "Why?" explains the failures that the cluster really reports, and doesn't repeat their messages. */
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { AnyObject, ShownObject } from '../../src/ui/features/inspect/dashboard/context.ts';
import { podsOf } from '../../src/ui/features/inspect/dashboard/pods-of.ts';
import { resourceOf, watchPath } from '../../src/ui/features/inspect/dashboard/resources.ts';
import { causesOf } from '../../src/ui/features/inspect/dashboard/why.ts';
import type { EventObject, PodObject } from '../../src/ui/model/objects.ts';
import { FAILURES, PREREQUISITES } from './failing-objects.ts';
import { BOOT_LIMIT_MS, resumedCluster, hereDocument, type Student } from './student.ts';

describe('“Why?”', () => {
  let student: Student;
  let events: readonly EventObject[];
  let pods: readonly PodObject[];

  async function advance(ms: number): Promise<void> {
    await student.simulation.run(ms);
    events = await student.list('/api/v1/events');
    pods = (await student.list('/api/v1/pods')) as readonly PodObject[];
  }

  const apply = (items: readonly object[]): Promise<string> =>
    student.sh(`${hereDocument('all.json', JSON.stringify({ apiVersion: 'v1', kind: 'List', items }))}\nkubectl apply -f all.json`);

  /** The explanations for `name`, or for `namespace/name`. */
  async function why(plural: string, path: string): Promise<string> {
    const resource = resourceOf(plural)!;
    const [name = '', namespace = plural === 'nodes' ? '' : 'default'] = path.split('/').reverse();
    const [object] =
      plural === 'pods' ? pods.filter(({ metadata }) => metadata.name === name) : await student.list(watchPath(resource, namespace, name));
    const shown: ShownObject = { resource, namespace, name, object: object as AnyObject };
    const failures = causesOf(shown, events, podsOf(shown, pods)).filter(({ isFailure }) => isFailure);
    return failures.map(({ sentence }) => sentence('')).join('\n');
  }

  beforeAll(async () => {
    student = await resumedCluster('why', { controlPlanes: 1, workers: 1 });
    await apply(PREREQUISITES);
    await advance(10_000);
    await apply(FAILURES);
    await advance(70_000);
  }, BOOT_LIMIT_MS);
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
    ['unbound', /claims isn’t bound/],
    ['readiness', /readiness probe.*HTTP status 404/],
    ['liveness', /failed its `livenessProbe`\. Nothing is listening/],
    ['startup', /failed its `startupProbe`\. Nothing is listening/],
    ['hook', /`postStart` hook failed/],
    ['evicted', /evicted this pod/],
    ['cpu', /this pod\. The pod requests more `cpu` than is available on 1 node\. [^.]+\.$/],
    ['selector', /`nodeSelector` or node affinity excludes 1 node/],
    ['host-port', /`hostPort` is already in use/],
    ['affinity', /A pod affinity rule excludes/],
    ['anti-affinity', /A pod anti-affinity rule excludes/],
    ['spread', /topology spread constraint/],
    ['gated', /schedulingGates/],
    ['no-scheduler', /The scheduler `missing` hasn’t handled/],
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
    ['deployments', 'full/web', /exceed the ResourceQuota `small`/],
    ['deployments', 'metered/web', /ResourceQuota `cpu` requires/],
    ['deployments', 'limited/web', /LimitRange/],
    ['deployments', 'strict/web', /Pod Security level, `restricted`/],
    ['deployments', 'guarded/web', /`no-pods` rejects the pods/],
    ['deployments', 'hooked/web', /can’t call the admission webhook `absent.example.com`/],
    ['deployments', 'no-account', /the ServiceAccount `missing`/],
    ['deployments', 'typo', /^The rollout hasn’t made progress.*\nThe image `ngnix` doesn’t exist/],
    ['horizontalpodautoscalers', 'typo', /^The autoscaler can’t get metrics/],
    ['jobs', 'gives-up', /^[^\n]*`backoffLimit`[^\n]*\n[^\n]*exit code 1/],
    ['services', 'no-pods', /^The selector doesn’t match any pod/],
    ['services', 'kubernetes', /^$/],
    ['persistentvolumeclaims', 'no-class', /^The StorageClass `fast` doesn’t exist/],
    ['persistentvolumeclaims', 'no-volume', /^No PersistentVolume matches/],
    ['persistentvolumeclaims', 'unused', /only when a pod uses the claim/],
  ])('explains %s %s', async (plural, path, explanation) => {
    expect(await why(plural, path)).toMatch(explanation);
  });

  test.each([
    ['tainted', 'taint node worker-1 team=a:NoSchedule', 'taint node worker-1 team-', /doesn’t tolerate the taint `team` on 1 node/],
    ['cordoned', 'cordon worker-1', 'uncordon worker-1', /1 cordoned node/],
  ])('explains a pod whose only node is %s, until the pod runs', async (name, change, undo, explanation) => {
    await student.sh(`kubectl ${change} && kubectl run ${name} --image=nginx:1.27`);
    await advance(2_000);
    expect(await why('pods', name)).toMatch(explanation);
    await student.sh(`kubectl ${undo}`);
    await advance(15_000);
    expect(await why('pods', name)).toBe('');
  });

  test('forgets a failed mount once the ConfigMap exists', async () => {
    await student.sh('kubectl create configmap missing && kubectl wait --for=condition=Ready pod/volume-configmap --timeout=3m', 180_000);
    await advance(0);
    expect(await why('pods', 'volume-configmap')).toBe('');
  });

  test('explains a node without a pod network, and then without power', async () => {
    await student.sh("ssh worker-1 'mv /etc/cni/net.d/* /tmp' && sleep 15");
    await student.sh(`kubectl run bound --image=nginx --overrides='{"spec":{"nodeName":"worker-1"}}' && kubectl run late --image=nginx`);
    await advance(5_000);
    expect(await why('nodes', 'worker-1')).toMatch(/^The pod network isn’t working/);
    expect(await why('pods', 'bound')).toMatch(/^The pod network isn’t working/);
    expect(await why('pods', 'late')).toMatch(/1 unhealthy node/);
    await student.powerOff('worker-1');
    await advance(65_000);
    expect(await why('nodes', 'worker-1')).toMatch(/^The kubelet has stopped reporting/);
    expect(await why('pods', 'healthy')).toMatch(/^The node `worker-1` is NotReady/);
    await student.sh('kubectl delete node worker-1 && kubectl run alone --image=nginx');
    await advance(2_000);
    expect(await why('pods', 'alone')).toMatch(/Control plane nodes are tainted/);
  });
});
