/** Updates references to resources that the build has renamed, such as a pod's reference to a ConfigMap. */
import type { JsonObject } from '#apimachinery';
import { isObject } from '#stdlib';
import { CommandError } from '../errors.ts';
import { changeField, isSpecFor, partsOf, type FieldSpec, type TypeSpec } from './field-path.ts';
import { FormerNames, type Reference } from './former-names.ts';
import { podSpecPaths } from './pod-templates.ts';
import { identityOf, identityText, type Resource } from './resource.ts';

/** A type, and the fields in other objects that can hold the name of an object of that type. */
export interface Referrers extends TypeSpec {
  readonly fields: readonly FieldSpec[];
}

const inPods = (paths: readonly string[], kinds: readonly string[]): FieldSpec[] =>
  kinds.flatMap((kind) => paths.map((path) => ({ kind, path: `${podSpecPaths[kind]!}/${path}` })));
const ofContainers = (paths: readonly string[]): string[] =>
  ['containers', 'initContainers'].flatMap((list) => paths.map((path) => `${list}/${path}`));
const ofKinds = (kinds: readonly string[], path: string): FieldSpec[] => kinds.map((kind) => ({ kind, path }));
const annotationsOf = (kind: string, keys: readonly string[]): FieldSpec[] =>
  keys.map((key) => ({ kind, path: `metadata/annotations/${key.replaceAll('/', '\\/')}` }));

const RBAC = 'rbac.authorization.k8s.io';
const inBindings = (path: string): FieldSpec[] => ['RoleBinding', 'ClusterRoleBinding'].map((kind) => ({ kind, group: RBAC, path }));

const WEBHOOKS = ['ValidatingWebhookConfiguration', 'MutatingWebhookConfiguration'];
const SCALABLE = ['Deployment', 'StatefulSet', 'ReplicaSet', 'ReplicationController'];

// kustomize follows only some of a pod's references in ReplicaSets, PodTemplates and ReplicationControllers.
const WORKLOADS = ['Pod', 'Deployment', 'StatefulSet', 'DaemonSet', 'Job', 'CronJob'];
const WITH_CONFIGURATION = [...WORKLOADS, 'ReplicaSet', 'PodTemplate'];
const WITH_OTHERS = [...WORKLOADS, 'ReplicationController'];

const REFERENCES: readonly Referrers[] = [
  ...SCALABLE.map((kind) => ({ kind, fields: [{ kind: 'HorizontalPodAutoscaler', path: 'spec/scaleTargetRef/name' }] })),
  {
    kind: 'ConfigMap',
    version: 'v1',
    fields: [
      ...inPods(
        [
          'volumes/configMap/name',
          'volumes/projected/sources/configMap/name',
          ...ofContainers(['env/valueFrom/configMapKeyRef/name', 'envFrom/configMapRef/name']),
        ],
        WITH_CONFIGURATION,
      ),
      { kind: 'Node', path: 'spec/configSource/configMap/name' },
      ...ofKinds(['Role', 'ClusterRole'], 'rules/resourceNames'),
      ...annotationsOf('Ingress', ['nginx.ingress.kubernetes.io/fastcgi-params-configmap']),
    ],
  },
  {
    kind: 'Secret',
    version: 'v1',
    fields: [
      ...inPods(
        [
          'volumes/secret/secretName',
          'volumes/projected/sources/secret/name',
          'imagePullSecrets/name',
          ...ofContainers(['env/valueFrom/secretKeyRef/name', 'envFrom/secretRef/name']),
        ],
        WITH_CONFIGURATION,
      ),
      { kind: 'Service', group: 'serving.knative.dev', path: 'spec/template/spec/containers/env/valueFrom/secretKeyRef/name' },
      ...ofKinds(['Ingress'], 'spec/tls/secretName'),
      ...annotationsOf('Ingress', [
        'ingress.kubernetes.io/auth-secret',
        'nginx.ingress.kubernetes.io/auth-secret',
        'nginx.ingress.kubernetes.io/auth-tls-secret',
      ]),
      ...ofKinds(['ServiceAccount'], 'imagePullSecrets/name'),
      ...ofKinds(['Role', 'ClusterRole'], 'rules/resourceNames'),
      ...['secretName', 'adminSecretName', 'userSecretName', 'secretRef'].map((name) => ({
        kind: 'StorageClass',
        path: `parameters/${name}`,
      })),
      { kind: 'PersistentVolume', path: 'spec/azureFile/secretName' },
    ],
  },
  {
    kind: 'Service',
    version: 'v1',
    fields: [
      { kind: 'StatefulSet', group: 'apps', path: 'spec/serviceName' },
      ...[
        'rules/http/paths/backend/serviceName',
        'backend/serviceName',
        'rules/http/paths/backend/service/name',
        'defaultBackend/service/name',
      ].map((path) => ({ kind: 'Ingress', path: `spec/${path}` })),
      { kind: 'APIService', path: 'spec/service/name' },
      ...ofKinds(WEBHOOKS, 'webhooks/clientConfig/service'),
    ],
  },
  { kind: 'Role', group: RBAC, fields: [{ kind: 'RoleBinding', group: RBAC, path: 'roleRef/name' }] },
  { kind: 'ClusterRole', group: RBAC, fields: inBindings('roleRef/name') },
  {
    kind: 'ServiceAccount',
    version: 'v1',
    fields: [...inBindings('subjects'), ...inPods(['serviceAccountName'], WITH_OTHERS)],
  },
  { kind: 'PersistentVolumeClaim', version: 'v1', fields: inPods(['volumes/persistentVolumeClaim/claimName'], WITH_OTHERS) },
  {
    kind: 'PersistentVolume',
    version: 'v1',
    fields: [
      { kind: 'PersistentVolumeClaim', path: 'spec/volumeName' },
      { kind: 'ClusterRole', path: 'rules/resourceNames' },
    ],
  },
  {
    kind: 'StorageClass',
    group: 'storage.k8s.io',
    version: 'v1',
    fields: [
      ...ofKinds(['PersistentVolume', 'PersistentVolumeClaim'], 'spec/storageClassName'),
      { kind: 'StatefulSet', path: 'spec/volumeClaimTemplates/spec/storageClassName' },
    ],
  },
  { kind: 'PriorityClass', group: 'scheduling.k8s.io', version: 'v1', fields: inPods(['priorityClassName'], WITH_OTHERS) },
  {
    kind: 'ValidatingAdmissionPolicy',
    group: 'admissionregistration.k8s.io',
    fields: [{ kind: 'ValidatingAdmissionPolicyBinding', path: 'spec/policyName' }],
  },
];

/** Returns a field's value with today's names. The field holds a name, a map with a name and a namespace, or a list of either. */
function renamed(value: unknown, find: (written: Pick<Reference, 'name' | 'isMap' | 'namespace'>) => Resource | undefined): unknown {
  if (Array.isArray(value)) return value.map((item) => renamed(item, find));
  if (typeof value === 'string') return find({ name: value, isMap: false })?.object.metadata.name ?? value;
  if (!isObject(value)) return value;
  if (value['name'] === undefined) throw new CommandError("path config error; no 'name' field in node");
  const stated = value['namespace'] === undefined ? undefined : String(value['namespace']);
  const metadata = find({ name: String(value['name']), isMap: true, namespace: stated })?.object.metadata;
  return { ...value, ...(metadata && { name: metadata.name }), ...(metadata?.namespace && { namespace: metadata.namespace }) };
}

/** One service account among a RoleBinding's subjects opens its namespace to all of them. Throws CommandError if that isn't a string. */
function namespacesOfAccounts(binding: Resource, subjects: unknown): Set<string> {
  const namespaces = new Set<string>();
  if (binding.object['kind'] !== 'RoleBinding' || !Array.isArray(subjects)) return namespaces;
  for (const { kind, namespace } of subjects.filter(isObject)) {
    if (kind !== 'ServiceAccount' || namespace === undefined) continue;
    if (typeof namespace !== 'string')
      throw new CommandError(`Invalid Input: namespace is blank for resource "${identityText(identityOf(binding))}"`);
    namespaces.add(namespace);
  }
  return namespaces;
}

/** A Role and a ClusterRole can share a name. A `roleRef` tells them apart only if it has both a group and a kind. */
function typeOfRole({ apiGroup, kind }: JsonObject): TypeSpec {
  if (apiGroup === undefined || kind === undefined) return {};
  return { group: String(apiGroup), kind: String(kind) };
}

/** Updates every reference. Throws CommandError if a name matches several resources. */
export function fixReferences(resources: readonly Resource[], further: readonly Referrers[]): void {
  const formerNames = new FormerNames(resources);
  for (const referrer of resources) {
    for (const type of [...REFERENCES, ...further]) {
      for (const { path } of type.fields.filter((field) => isSpecFor(field, referrer.object)))
        changeField(referrer.object, partsOf(path), false, (value, holder) => {
          const types = path === 'roleRef/name' ? [type, typeOfRole(holder)] : [type];
          const furtherNamespaces = namespacesOfAccounts(referrer, value);
          return renamed(value, (written) => formerNames.find({ referrer, types, furtherNamespaces, ...written }));
        });
    }
  }
}
