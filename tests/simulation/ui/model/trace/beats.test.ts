/** The beats of real commands on a simulated cluster. The expectations follow from how Kubernetes works, and not from the lab's output. */
// @covers src/control-plane/apiserver/stored-change.ts
// @covers src/tools/kubectl/exchanges.ts
// @covers src/texts/en/beats.ts
import { beforeAll, describe, expect, it } from 'vitest';
import type { PodObject } from '../../../../../src/diagnoses/objects.ts';
import type { Beat } from '../../../../../src/ui/model/trace/beats/beat.ts';
import { podsAt, spotsAt } from '../../../../../src/ui/model/trace/beats/picture.ts';
import { storyOf } from '../../../../../src/ui/model/trace/beats/story.ts';
import type { Span } from '../../../../../src/ui/model/trace/followed-request.ts';
import { commandsIn } from '../../../../../src/ui/model/trace/hops.ts';
import { isBackground, isChangingCommand } from '../../../../../src/ui/model/trace/span-fields.ts';
import { resumedCluster, type Student } from '../../../student.ts';

let student: Student;
const spans: Span[] = [];

const NEW_POD = 'send stored createsPods schedules starts';
const ids = (beats: readonly Beat[]): string => beats.map(({ id }) => id).join(' ');
const apply = (...objects: object[]): string =>
  `echo '${JSON.stringify({ apiVersion: 'v1', kind: 'List', items: objects })}' | kubectl apply -f -`;
const runWith = (name: string, spec: object): string => `kubectl run ${name} --image=nginx:1.27 --overrides='${JSON.stringify({ spec })}'`;
const configMap = (name: string): object => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } });

async function open(seed: string, controlPlanes: number, workers: number): Promise<void> {
  student = await resumedCluster(seed, { controlPlanes, workers });
  await student.simulation.run(5_000);
  spans.length = 0;
  student.lab.on('span', (span) => isBackground(span) || spans.push(span));
}

async function storyNow(root: Span): Promise<Beat[]> {
  const beats = storyOf(root, { spans, machines: await student.settle(student.lab.machines.list()) });
  for (const { from, to } of beats.flatMap(({ arrows }) => arrows)) expect(`${from} ${to}`).toContain('/kube-apiserver');
  return beats;
}

/** Runs a line, lets the cluster react, and expects its last command to have these beats. */
async function tell(line: string, expected: string, waitMs = 500): Promise<{ root: Span; beats: Beat[]; last: Beat }> {
  await student.attempt(line, 90_000);
  await student.simulation.run(waitMs);
  const root = commandsIn(spans)[0]!;
  const beats = await storyNow(root);
  expect.soft(ids(beats), line).toBe(expected);
  return { root, beats, last: beats.at(-1)! };
}

describe('with one control plane node', () => {
  beforeAll(() => open('beats', 1, 2));

  it("follows a Deployment's life, and gives each command only its own effects", async () => {
    const created = await tell('kubectl create deployment web --image=nginx:1.27', NEW_POD, 6_000);
    const pods = (await student.list('/api/v1/namespaces/default/pods?labelSelector=app=web')) as unknown as PodObject[];
    const node = pods[0]!.spec.nodeName;
    expect(created.beats[0]!.arrows).toMatchObject([{ from: 'workstation', via: 'load-balancer', to: 'control-plane/kube-apiserver' }]);
    expect(spotsAt(created.beats, 4).flatMap(({ number, target, note }) => (number ? `${number} ${target}: ${note}` : []))).toEqual([
      '1 workstation: sends the change',
      '2 control-plane/etcd: new Deployment',
      '3 control-plane/kube-controller-manager: creates 1 pod',
      `4 control-plane/kube-scheduler: picks ${node}`,
      `5 ${node}/kubelet: starts 1 pod`,
    ]);
    const phases = created.beats.map((_, at) => podsAt(created.beats, at, pods)[0]?.status?.phase);
    expect(phases).toEqual([undefined, undefined, undefined, 'Pending', 'Running']);

    const scaled = await tell('kubectl scale deployment web --replicas=3', NEW_POD, 6_000);
    expect(scaled.beats[1]!.detail).toBe('spec.replicas: 3');
    const exposed = await tell('kubectl expose deployment web --port=80', 'send stored listsEndpoints');
    const replaced = await tell(`kubectl delete pod ${pods[0]!.metadata.name}`, `${NEW_POD} stops`, 4_000);
    expect(replaced.last.actor.target).toBe(`${node}/kubelet`);
    const shrunk = await tell('kubectl scale deployment web --replicas=1', 'send stored deletesPods stops', 4_000);
    const rolled = await tell('kubectl set image deployment/web nginx=nginx:1.28', `${NEW_POD} retiresPods`, 10_000);
    const labeled = await tell('kubectl label deployment web tier=front', 'send stored');
    const deleted = await tell('kubectl delete deployment web', 'send stored collectsGarbage stops', 4_000);
    expect(deleted.beats[2]!.text).toContain('2 ReplicaSets, 1 Pod.');
    expect(exposed.last.text).toContain('lists 3 ');
    expect([scaled, replaced, shrunk, rolled].map(({ beats }) => beats[2]!.actor.note)).toEqual([
      'creates 2 pods',
      'creates 1 pod',
      'deletes 2 pods',
      'creates 1 pod',
    ]);
    for (const { root, beats } of [created, scaled, exposed, replaced, shrunk, rolled, labeled])
      expect(await storyNow(root)).toEqual(beats);
  });

  it('tells simple writes, reads and commands that change nothing', async () => {
    await tell('kubectl run solo --image=nginx:1.27', 'send stored schedules starts', 6_000);
    await tell('kubectl create configmap plain --from-literal=a=b', 'send stored');
    const cordoned = await tell('kubectl cordon worker-2', 'send stored');
    expect(cordoned.last.others[0]!.note).toBe('unschedulable: true');
    await student.sh('kubectl uncordon worker-2');
    const several = await tell(apply(configMap('one'), configMap('two')), 'send stored');
    expect(several.last.text).toContain('2 ConfigMaps');
    await tell(apply(configMap('one')), 'send fromEtcd sendsNothing');
    await tell('kubectl create configmap dry --dry-run=server', 'send dryRun');
    await tell('kubectl get configmap plain', 'send fromEtcd');
    // The lab reads a list with a limit from etcd, and kubectl sets one by default.
    await tell('kubectl get pods', 'send fromCheckedCache');
    const listed = await tell('kubectl get pods --chunk-size=0', 'send fromCheckedCache');
    const local = await tell('kubectl create configmap dry --dry-run=client', 'local');
    expect([several, listed, local].map(({ root }) => isChangingCommand(root))).toEqual([true, false, false]);
    await student.sh('kubectl create secret generic key --from-literal=a=b');
    await tell(`kubectl patch secret key -p '{"data":{"a":"c2VjcmV0"}}'`, 'send stored');
    expect(spans.map(({ attributes }) => attributes['apiserver.change']).join()).not.toContain('c2VjcmV0');
    const direct = await tell('kubectl create configmap direct --server=https://10.0.0.11:6443', 'send stored');
    expect(direct.beats[0]!.arrows[0]!.via).toBeUndefined();
    await tell('kubectl delete pod -n kube-system kube-scheduler-control-plane', 'send stored mirrors', 3_000);
  });

  it('stops where the API server refuses a command', async () => {
    await student.sh(
      'kubectl create namespace tight && kubectl create configmap taken && kubectl create quota none -n tight --hard=pods=0',
    );
    await tell(
      'kubectl --kubeconfig=/dev/null -s https://10.0.0.10:6443 --insecure-skip-tls-verify --token=x create configmap no',
      'send unauthorized',
    );
    const forbidden = await tell('kubectl create configmap no --as=stranger', 'send forbidden');
    expect(forbidden.last).toMatchObject({ halt: 'failed', text: expect.stringContaining('`stranger`') });
    expect(isChangingCommand(forbidden.root)).toBe(true);
    await tell('kubectl create configmap Not_Valid', 'send invalid');
    await tell('kubectl scale deployment missing --replicas=2', 'send notFound');
    await tell('kubectl create configmap taken', 'send exists');
    await tell('kubectl label configmap taken a=b --resource-version=1', 'send conflict');
    await tell(apply(configMap('good'), configMap('Bad')), 'send stored invalid');
    await tell('kubectl run over -n tight --image=nginx:1.27', 'send quota');
    const refused = await tell('kubectl create deployment over -n tight --image=nginx:1.27', 'send stored podRefused', 2_000);
    expect(refused.last.detail).toContain('exceeded quota');
    await student.sh('kubectl delete deployment over -n tight');
  });

  it("stops at a webhook's or a policy's denial", async () => {
    const apiVersion = 'admissionregistration.k8s.io/v1';
    const rulesFor = (resource: string): object[] => [
      { apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: [resource] },
    ];
    const container = {
      name: 'hook',
      image: 'registry.k8s.io/e2e-test-images/agnhost:2.53',
      args: ['webhook', '--port=8443', '--tls-cert-file=/tls/tls.crt', '--tls-private-key-file=/tls/tls.key'],
      volumeMounts: [{ name: 'tls', mountPath: '/tls' }],
    };
    for (const line of [
      'openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -keyout k -out c -subj /CN=hook -addext subjectAltName=DNS:hook.default.svc',
      'kubectl create secret tls hook --cert=c --key=k',
      runWith('hook', { containers: [container], volumes: [{ name: 'tls', secret: { secretName: 'hook' } }] }),
      'kubectl expose pod hook --port=443 --target-port=8443 && kubectl wait pod hook --for=condition=Ready',
    ])
      await student.sh(line);
    const clientConfig = {
      service: { namespace: 'default', name: 'hook', path: '/always-deny' },
      caBundle: await student.sh('base64 -w0 c'),
    };
    const webhook = {
      name: 'no.example.com',
      admissionReviewVersions: ['v1'],
      sideEffects: 'None',
      rules: rulesFor('serviceaccounts'),
      clientConfig,
    };
    const metadata = { name: 'no' };
    const policy = { matchConstraints: { resourceRules: rulesFor('resourcequotas') }, validations: [{ expression: 'false' }] };
    await student.sh(
      apply(
        { apiVersion, kind: 'ValidatingWebhookConfiguration', metadata, webhooks: [webhook] },
        { apiVersion, kind: 'ValidatingAdmissionPolicy', metadata, spec: policy },
        { apiVersion, kind: 'ValidatingAdmissionPolicyBinding', metadata, spec: { policyName: 'no', validationActions: ['Deny'] } },
      ),
    );
    await student.simulation.run(2_000);
    const denied = await tell('kubectl create serviceaccount robot', 'send webhook');
    expect(denied.last.detail).toContain('this webhook denies all requests');
    await tell('kubectl create quota some --hard=pods=9', 'send policy');
    await student.sh('kubectl delete validatingwebhookconfiguration,validatingadmissionpolicybinding no');
  });

  it('stops where a pod is stuck', async () => {
    const unfit = await tell(runWith('unfit', { nodeSelector: { disk: 'ssd' } }), 'send stored noFit');
    expect(unfit.last.detail).toMatch(/^0\/3 nodes are available/);
    await tell(runWith('pinned', { nodeName: 'worker-1' }), 'send stored starts', 6_000);
    await tell('kubectl run typo --image=nginx:1.277', 'send stored schedules cannotPull', 6_000);
    await tell('kubectl run brief --image=busybox -- false', 'send stored schedules crashes', 8_000);
    await student.sh('kubectl delete pod unfit typo brief');
    const [, stored] = await storyNow(commandsIn(spans)[0]!);
    expect(stored!.others[0]!.note).toBe('3 deletions');
  });

  it('follows a StatefulSet, a Job, an eviction and a namespace', async () => {
    const labels = { app: 'db' };
    const template = { metadata: { labels }, spec: { containers: [{ name: 'db', image: 'nginx:1.27' }] } };
    const metadata = { name: 'db', namespace: 'more' };
    await tell('kubectl create namespace more', 'send stored');
    await tell(
      apply({ apiVersion: 'apps/v1', kind: 'StatefulSet', metadata, spec: { selector: { matchLabels: labels }, template } }),
      NEW_POD,
      5_000,
    );
    const { beats } = await tell('kubectl delete pod db-0 -n more', 'send stored stops createsPods schedules starts', 5_000);
    const live = (await student.list('/api/v1/namespaces/more/pods')) as unknown as PodObject[];
    const isLeaving = beats.map((_, at) => podsAt(beats, at, live).map((pod) => pod.metadata.deletionTimestamp !== undefined));
    expect(isLeaving).toEqual([[false], [true], [true], [true], [false], [false]]);
    const node = live[0]!.spec.nodeName;
    await tell(`kubectl drain ${node} --pod-selector=app=db`, 'send stored stops createsPods schedules starts', 6_000);
    await student.sh(`kubectl uncordon ${node}`);
    await tell('kubectl create job once -n more --image=busybox -- true', NEW_POD, 6_000);
    await tell('kubectl delete namespace more', 'send stored emptiesNamespace');
  });

  it('stops at a component that is down, and continues when it is back', async () => {
    const { machines } = student.lab;
    const cases = [
      ['control-plane', 'kube-controller-manager', 'kubectl create deployment late --image=nginx:1.27', 'send stored noManager', NEW_POD],
      [
        'control-plane',
        'kube-scheduler',
        'kubectl run unplaced --image=nginx:1.27',
        'send stored noScheduler',
        'send stored schedules starts',
      ],
      ['worker-1', 'kubelet', runWith('unstarted', { nodeName: 'worker-1' }), 'send stored noKubelet', 'send stored starts'],
    ] as const;
    for (const [machine, component, line, stuck, continued] of cases) {
      await student.settle(machines.freeze(machine, component));
      const { root, last } = await tell(line, stuck, 1_000);
      expect(last.halt).toBe('stuck');
      expect(last.actor.note).toBe(component === 'kubelet' ? 'is frozen' : "isn't active");
      await student.settle(machines.thaw(machine, component));
      await student.simulation.run(6_000);
      expect(ids(await storyNow(root))).toBe(continued);
    }
  });

  it('blames no later outage, and credits no component with what a later command did', async () => {
    const { machines } = student.lab;
    const orphaned = await tell('kubectl delete deployment late --cascade=orphan', 'send stored', 2_000);
    await student.settle(machines.freeze('control-plane', 'kube-controller-manager'));
    await student.simulation.run(1_000);
    expect(await storyNow(orphaned.root)).toEqual(orphaned.beats);
    await tell('kubectl delete replicaset -l app=late', 'send stored noManager');
    await student.settle(machines.thaw('control-plane', 'kube-controller-manager'));

    const { root } = await tell(runWith('manual', { schedulerName: 'nobody' }), 'send stored otherScheduler');
    const binding = { apiVersion: 'v1', kind: 'Binding', metadata: { name: 'manual' }, target: { kind: 'Node', name: 'worker-1' } };
    await student.sh(`echo '${JSON.stringify(binding)}' | kubectl create --raw /api/v1/namespaces/default/pods/manual/binding -f -`);
    await student.simulation.run(4_000);
    const bound = await storyNow(root);
    expect(ids(bound)).toBe('send stored boundByOther starts');
    expect(bound[2]!.text).toMatch(/`kubectl` sends .* \*\*manual\*\* to \*\*worker-1\*\*/);

    const unbound = await tell(runWith('unbound', { schedulerName: 'nobody' }), 'send stored otherScheduler');
    await student.sh('kubectl delete pod unbound');
    expect(ids(await storyNow(unbound.root))).toBe('send stored neverScheduled');
  });

  it("calls only a rollout's deleted pods old", async () => {
    const deployment = (name: string, replicas: number): object => {
      const template = { metadata: { labels: { app: name } }, spec: { containers: [{ name, image: 'nginx:1.27' }] } };
      const spec = { replicas, selector: { matchLabels: { app: name } }, template };
      return { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name }, spec };
    };
    const { beats } = await tell(apply(deployment('up', 0), deployment('down', 1)), NEW_POD, 6_000);
    expect(beats[2]!.text).not.toContain('a ReplicaSet');
    await tell(apply(deployment('up', 1), deployment('down', 0)), `${NEW_POD} stops`, 6_000);
  });
});

describe('with three control plane nodes', () => {
  beforeAll(() => open('recordings', 3, 1));

  it('names the active controllers, and stops at a lost quorum and at an unreachable API server', async () => {
    const machines = await student.settle(student.lab.machines.list());
    const active = ['kube-controller-manager', 'kube-scheduler'].map(
      (name) => `${machines.find(({ components }) => components.some((each) => each.name === name && each.leader))!.name}/${name}`,
    );
    const { beats } = await tell('kubectl create deployment web --image=nginx:1.27', NEW_POD, 6_000);
    expect(beats.slice(2, 4).map(({ actor }) => actor.target)).toEqual(active);

    await student.powerOff('control-plane-2', 'control-plane-3');
    const { last } = await tell('kubectl create configmap unsure --server=https://10.0.0.11:6443', 'send noQuorum');
    expect(last.text).toContain('could still be committed');
    await student.powerOff('control-plane-1');
    await tell('kubectl create configmap lost', 'unreachable');
  });
});
