/** Each case creates a MutatingAdmissionPolicy and its binding, and then a pod that they match, as a dry run. */

interface Case {
  /** The fields of the policy's spec that differ from the usual ones. */
  readonly policy: object;
  readonly binding?: object;
}

const apply = (expression: string): object => ({ patchType: 'ApplyConfiguration', applyConfiguration: { expression } });
const patch = (...operations: string[]): object => ({
  patchType: 'JSONPatch',
  jsonPatch: { expression: `[${operations.map((each) => `JSONPatch{${each}}`).join(', ')}]` },
});
const inSpec = (fields: string): object => apply(`Object{spec: Object.spec{${fields}}}`);
const label = (value: string): object => apply(`Object{metadata: Object.metadata{labels: {"made": ${value}}}}`);
const mutating = (...mutations: object[]): Case => ({ policy: { mutations } });
const marking = (policy: object, binding?: object): Case => ({ policy: { mutations: [label('"yes"')], ...policy }, binding });
const onPods = (operations: string[]): object => ({
  resourceRules: [{ apiGroups: [''], apiVersions: ['v1'], resources: ['pods'], operations }],
});
const appending = label('object.metadata.labels.?made.orValue("") + "x"');
const paramKind = { apiVersion: 'v1', kind: 'ConfigMap' };
const withParams = (paramRef: object, policy = {}): Case => ({
  policy: { paramKind, mutations: [label('object.metadata.labels.?made.orValue("") + params.data.text')], ...policy },
  binding: { paramRef: { parameterNotFoundAction: 'Deny', ...paramRef } },
});
const broken = { name: 'broken', expression: 'object.nothing == 1' };

export const CASES: Readonly<Record<string, Case>> = {
  'adds a label': mutating(label('"yes"')),
  'adds a sidecar with defaults': mutating(
    inSpec('initContainers: [Object.spec.initContainers{name: "proxy", image: "envoy:1", restartPolicy: "Always"}]'),
  ),
  'merges containers by name': mutating(
    inSpec(`containers: object.spec.containers.map(c, Object.spec.containers{name: c.name,
      resources: Object.spec.containers.resources{limits: {"cpu": "0.5"}}})`),
  ),
  'skips an empty optional field': mutating(inSpec('?hostname: object.metadata.labels.?none, ?subdomain: object.metadata.labels.?app')),
  'refuses an atomic list': mutating(inSpec('containers: [Object.spec.containers{name: "web", args: ["a"]}]')),
  'refuses an atomic map': mutating(inSpec('nodeSelector: {"a": "b"}')),
  'refuses a misnamed type': mutating(apply('Object{spec: Object.status{hostname: "a"}}')),
  'refuses an unknown field': mutating(inSpec('nothing: 1')),
  'validates the result': mutating(inSpec('activeDeadlineSeconds: -1')),
  'patches an escaped key': mutating(patch('op: "add", path: "/metadata/labels/" + jsonpatch.escapeKey("a.io/b"), value: "c"')),
  'patches in an object': mutating(patch('op: "add", path: "/spec/containers/-", value: Object.spec.containers{name: "b", image: "b:1"}')),
  'copies and removes': mutating(
    patch('op: "copy", from: "/metadata/labels/app", path: "/spec/hostname"', 'op: "remove", path: "/metadata/labels/app"'),
  ),
  'a failed test cancels the patch': mutating(
    patch('op: "add", path: "/spec/hostname", value: "a"', 'op: "test", path: "/metadata/name", value: "other"'),
  ),
  'adds below a missing path': mutating(patch('op: "add", path: "/metadata/annotations/a", value: "b"')),
  'replaces below a missing path': mutating(patch('op: "replace", path: "/spec/a/b", value: "b"')),
  'replaces a missing key': mutating(patch('op: "replace", path: "/spec/hostname", value: "b"')),
  'removes a missing key': mutating(patch('op: "remove", path: "/spec/hostname"')),
  'an unknown operation': mutating(patch('op: "put", path: "/spec/hostname"')),
  'patches in an unknown field': mutating(patch('op: "add", path: "/spec/nothing", value: 1')),
  'patches in a wrong type': mutating(patch('op: "add", path: "/spec/hostname", value: 1')),
  'a mutation sees the one before': mutating(appending, appending),
  'runs again if needed': { policy: { mutations: [appending], reinvocationPolicy: 'IfNeeded' } },
  'an error denies': mutating(label('object.nothing')),
  'an ignored error skips one mutation': { policy: { failurePolicy: 'Ignore', mutations: [label('object.nothing'), appending] } },
  variables: {
    policy: {
      variables: [{ name: 'place', expression: 'namespaceObject.metadata.name + "-" + request.operation' }],
      mutations: [label('variables.place')],
    },
  },
  'a false condition wins over a broken one': marking({ matchConditions: [broken, { name: 'no', expression: 'false' }] }),
  'a broken condition': marking({ matchConditions: [broken] }),
  'an ignored broken condition': marking({ matchConditions: [broken], failurePolicy: 'Ignore' }),
  "the binding's selector": marking({}, { matchResources: { objectSelector: { matchLabels: { app: 'other' } } } }),
  'a parameter by name': withParams({ name: 'settings' }),
  'a parameter by selector': withParams({ selector: { matchLabels: { role: 'settings' } } }),
  'a missing parameter': withParams({ name: 'none' }),
  'an allowed missing parameter': withParams({ name: 'none', parameterNotFoundAction: 'Allow' }),
  'a namespace for a parameter without one': withParams({ name: 'a', namespace: 'a' }, { paramKind: { apiVersion: 'v1', kind: 'Node' } }),
  'an unknown kind of parameter': withParams({ name: 'a' }, { paramKind: { apiVersion: 'a.io/v1', kind: 'Thing' } }),
  'invalid: nothing': { policy: { reinvocationPolicy: undefined, matchConstraints: undefined } },
  'invalid: deletions': marking({ matchConstraints: onPods(['DELETE']), reinvocationPolicy: 'Always' }),
  'invalid: deletions in the binding': marking({}, { matchResources: onPods(['DELETE']) }),
  'invalid: patch types': mutating({}, { patchType: 'Merge' }, { ...label('"a"'), patchType: 'JSONPatch' }, apply(' ')),
  'invalid: result types': mutating(apply('1'), apply('Object.spec{}'), { patchType: 'JSONPatch', jsonPatch: { expression: 'Object{}' } }),
  'invalid: an unknown type': mutating(apply('Pod{}')),
  "invalid: a patch's field": mutating(patch('operation: "add"')),
  'invalid: an object in a variable': marking({ variables: [{ name: 'a', expression: 'Object{}' }] }),
  'invalid: params without a kind': mutating(label('params.data.text')),
};

export const PARAMETER = { metadata: { name: 'settings', labels: { role: 'settings' } }, data: { text: 'p' } };

type Send = (path: string, body: object) => Promise<{ status: number; json: Record<string, unknown> }>;
interface AdmittedPod {
  metadata: { labels?: object };
  spec: Record<'containers' | 'initContainers', Record<string, unknown>[] | undefined> & { hostname?: string; subdomain?: string };
}

/** Plays a case, and sums up the first refusal or the admitted pod. `wait` lets the server notice the policy. */
export async function play(name: string, version: string, send: Send, wait: () => Promise<void>): Promise<unknown> {
  const { policy, binding } = CASES[name]!;
  const metadata = { name: `case-${Object.keys(CASES).indexOf(name)}` };
  const root = `/apis/admissionregistration.k8s.io/${version}`;
  const matchConstraints = { ...onPods(['CREATE']), objectSelector: { matchLabels: metadata } };
  const spec = { matchConstraints, reinvocationPolicy: 'Never', ...policy };
  let answer = await send(`${root}/mutatingadmissionpolicies`, { metadata, spec });
  if (answer.status === 201)
    answer = await send(`${root}/mutatingadmissionpolicybindings`, { metadata, spec: { policyName: metadata.name, ...binding } });
  if (answer.status === 201) {
    await wait();
    answer = await send('/api/v1/namespaces/default/pods?dryRun=All', {
      metadata: { name: 'web', labels: { app: 'web', ...metadata } },
      spec: { containers: [{ name: 'web', image: 'nginx' }] },
    });
  }
  const { status, json } = answer;
  if (status !== 201) return `${status} ${json['reason'] as string} ${json['message'] as string}`;
  const pod = json as unknown as AdmittedPod;
  const { initContainers = [], containers = [], hostname = null, subdomain = null } = pod.spec;
  const summaries = [...initContainers, ...containers].map((each) => [
    ...['name', 'imagePullPolicy', 'resources'].map((field) => each[field]),
    (each['volumeMounts'] as unknown[] | undefined)?.length ?? 0,
  ]);
  return { labels: pod.metadata.labels, hostname, subdomain, containers: summaries };
}
