/** Generates trees whose objects share a few names and namespaces, so that a reference often fits several objects, or nearly fits one. */
import { posix } from 'node:path';
import { seededDice, type Dice } from '../shell/case.ts';
import { maybe, toYaml, type Fields, type Manifest } from './draft.ts';
import type { KustomizeCase } from './generate.ts';

const RBAC = 'rbac.authorization.k8s.io';
const DEPTH_MAX = 3;

/** The kinds that one tree draws its objects from. */
const TOPICS = [
  ['ServiceAccount', 'RoleBinding'],
  ['ServiceAccount', 'RoleBinding', 'ClusterRoleBinding'],
  ['ServiceAccount', 'ServiceAccount', 'RoleBinding', 'ClusterRoleBinding', 'Pod', 'Namespace'],
  ['ServiceAccount', 'Role', 'ClusterRole', 'RoleBinding', 'ClusterRoleBinding'],
  ['ConfigMap', 'Pod'],
  ['ConfigMap', 'Secret', 'Deployment', 'ServiceAccount', 'HorizontalPodAutoscaler'],
  ['ConfigMap', 'Secret', 'Role', 'ClusterRole', 'PersistentVolume'],
  ['Service', 'ValidatingWebhookConfiguration', 'Ingress', 'APIService'],
  ['PersistentVolume', 'PersistentVolumeClaim', 'StorageClass', 'Pod'],
];

interface Tree {
  readonly dice: Dice;
  readonly files: Record<string, string>;
  readonly kinds: readonly string[];
  /** The finished bases, which several overlays may share. */
  readonly bases: string[];
  /** How many directories it has. */
  size: number;
}

const someName = (dice: Dice): string => (dice.chance(0.8) ? 'app' : dice.pick(['db', 'db', 'default', 'a-app', 'app-a']));
const someNamespace = (dice: Dice): string => dice.pick(['default', 'one', 'one', 'two']);
const placed = (dice: Dice, probability: number): Manifest['metadata'] => ({
  name: someName(dice),
  namespace: maybe(dice, probability, someNamespace(dice)),
});

function subject(dice: Dice): Fields {
  if (dice.chance(0.1)) return { kind: dice.pick(['User', 'Group']), apiGroup: RBAC, ...placed(dice, 0.2) };
  return { kind: 'ServiceAccount', ...placed(dice, 0.7), ...(dice.chance(0.04) && { namespace: '' }) };
}

const binding = (dice: Dice, roles: readonly string[]): Fields => ({
  apiVersion: `${RBAC}/v1`,
  roleRef: { apiGroup: dice.chance(0.93) ? RBAC : dice.pick([undefined, '', 'example.com']), kind: dice.pick(roles), name: someName(dice) },
  subjects: dice.some(1, 3, () => subject(dice)),
});

const role = (dice: Dice): Fields => ({
  apiVersion: `${RBAC}/v1`,
  rules: [{ resources: [dice.pick(['configmaps', 'secrets'])], resourceNames: dice.some(1, 2, () => someName(dice)), verbs: ['get'] }],
});

const podSpec = (dice: Dice): Fields => ({
  serviceAccountName: someName(dice),
  containers: [{ name: 'main', image: 'nginx', envFrom: [{ secretRef: { name: someName(dice) } }] }],
  volumes: [
    { name: 'settings', configMap: { name: someName(dice) } },
    { name: 'data', persistentVolumeClaim: { claimName: someName(dice) } },
  ],
});

const BODIES: Record<string, (dice: Dice) => Fields> = {
  RoleBinding: (dice) => binding(dice, ['Role', 'ClusterRole']),
  ClusterRoleBinding: (dice) => binding(dice, ['ClusterRole']),
  Role: role,
  ClusterRole: role,
  Pod: (dice) => ({ spec: podSpec(dice) }),
  Deployment: (dice) => ({ apiVersion: 'apps/v1', spec: { template: { spec: podSpec(dice) } } }),
  HorizontalPodAutoscaler: (dice) => ({
    apiVersion: 'autoscaling/v2',
    spec: { scaleTargetRef: { apiVersion: 'apps/v1', kind: dice.pick(['Deployment', 'StatefulSet']), name: someName(dice) } },
  }),
  ServiceAccount: (dice) => ({ imagePullSecrets: maybe(dice, 0.2, [{ name: someName(dice) }]) }),
  ValidatingWebhookConfiguration: (dice) => ({
    apiVersion: 'admissionregistration.k8s.io/v1',
    webhooks: dice.some(1, 2, () => placed(dice, 0.8)).map((service, at) => ({ name: `hook-${at}`, clientConfig: { service } })),
  }),
  Ingress: (dice) => ({ apiVersion: 'networking.k8s.io/v1', spec: { defaultBackend: { service: { name: someName(dice) } } } }),
  APIService: (dice) => ({ apiVersion: 'apiregistration.k8s.io/v1', spec: { service: placed(dice, 0.8) } }),
  PersistentVolume: (dice) => ({ spec: { storageClassName: someName(dice) } }),
  PersistentVolumeClaim: (dice) => ({ spec: { storageClassName: someName(dice), volumeName: someName(dice) } }),
  StorageClass: () => ({ apiVersion: 'storage.k8s.io/v1' }),
};

const CLUSTER_SCOPED = /^(Cluster.*|Namespace|PersistentVolume|StorageClass|APIService|.*Configuration)$/;
/** Custom resources share these kinds' names. */
const LOOK_ALIKES = /Role|^(Service|ServiceAccount|Secret)$/;

/** Most names of referrers are unique, because a duplicate ends the build early. */
function someObject({ dice, kinds, size }: Tree, at: number): Manifest {
  const kind = dice.pick(kinds);
  const metadata = placed(dice, CLUSTER_SCOPED.test(kind) ? 0.05 : 0.45);
  const isReferrer = /Binding|Pod|Ingress|Webhook|APIService/.test(kind);
  const name = isReferrer && dice.chance(0.9) ? `user-${size}-${at}` : metadata.name;
  const lookAlike = maybe(dice, LOOK_ALIKES.test(kind) ? 0.03 : 0, { apiVersion: dice.pick(['example.com/v1', 'example.com/v2']) });
  return { apiVersion: 'v1', kind, metadata: { ...metadata, name }, ...BODIES[kind]?.(dice), ...lookAlike };
}

function generators({ dice, kinds, size }: Tree, kind: string, hasBases: boolean): Fields[] | undefined {
  if (!kinds.includes(kind) || dice.chance(hasBases ? 0.88 : 0.6)) return undefined;
  const behavior = maybe(dice, hasBases ? 0.5 : 0, dice.pick(['merge', 'replace']));
  return [{ ...placed(dice, 0.25), literals: [`key=${size % 2}`], behavior, options: maybe(dice, 0.15, { disableNameSuffixHash: true }) }];
}

/** A patch that changes the name, namespace or kind of some objects, deletes them, or only annotates them. */
function somePatch({ dice, kinds }: Tree): Fields {
  const kind = dice.pick(kinds);
  const target = { kind, name: maybe(dice, 0.6, someName(dice)) };
  const merge = (fields: Fields): string => toYaml({ apiVersion: 'v1', kind, metadata: { name: 'db' }, ...fields });
  const add = (path: string, value: unknown): string => toYaml([{ op: 'add', path, value }]);
  return dice.pick<Fields>([
    { target, patch: add('/metadata/name', someName(dice)) },
    { target, patch: add('/metadata/namespace', someNamespace(dice)) },
    { target, patch: add('/metadata/annotations', { note: 'patched' }) },
    { target, patch: merge({}), options: { allowNameChange: dice.chance(0.7) } },
    { target, patch: merge({ kind: dice.pick(kinds) }), options: { allowNameChange: dice.chance(0.5), allowKindChange: true } },
    { target, patch: merge({ $patch: 'delete' }) },
  ]);
}

/** Writes a kustomization and everything below it, and returns its directory. */
function writeLayer(tree: Tree, depth: number, isComponent = false): string {
  const { dice, files, bases } = tree;
  const directory = `layer-${tree.size++}`;
  const someBase = (): string => (bases.length > 0 && dice.chance(0.15) ? dice.pick(bases) : writeLayer(tree, depth + 1));
  const hasBases = !isComponent && dice.chance(1 - depth / DEPTH_MAX - Math.sign(depth) * 0.25);
  const included = new Set(hasBases ? dice.some(1, depth === 0 ? 3 : 2, someBase) : []);
  const components = !isComponent && dice.chance(0.1) ? [writeLayer(tree, depth + 1, true)] : undefined;

  const count = hasBases || isComponent ? dice.below(3) : 1 + dice.below(3);
  const objects = Array.from({ length: count }, (_, at) => someObject(tree, at));
  const distinct = new Map(objects.map((object) => [`${object.kind}/${object.metadata.name}`, object]));
  const generated = (kind: string): Fields[] | undefined => (distinct.has(`${kind}/app`) ? undefined : generators(tree, kind, hasBases));
  if (count > 0) files[`${directory}/objects.yaml`] = [...distinct.values()].map(toYaml).join('---\n');

  const relative = (path: string): string => posix.relative(directory, path);
  const busyness = depth === 0 ? 0.5 : 1;
  files[`${directory}/kustomization.yaml`] = toYaml({
    kind: isComponent ? 'Component' : 'Kustomization',
    resources: [...[...included].map(relative), ...(count > 0 ? ['objects.yaml'] : [])],
    components: components?.map(relative),
    namespace: maybe(dice, 0.4 * busyness, dice.pick([someNamespace(dice), 'three'])),
    namePrefix: maybe(dice, 0.6 * busyness, dice.pick(['a-', 'b-', 'c-', 'd-'])),
    nameSuffix: maybe(dice, 0.35 * busyness, dice.pick(['-a', '-b', '-c'])),
    configMapGenerator: generated('ConfigMap'),
    secretGenerator: generated('Secret'),
    patches: maybe(dice, 0.12, [somePatch(tree)]),
  });
  if (!isComponent) bases.push(directory);
  return directory;
}

export function generateCollisions(seed: string, count: number): KustomizeCase[] {
  const dice = seededDice(`kustomize collisions ${seed}`);
  return Array.from({ length: count }, () => {
    const tree: Tree = { dice, files: {}, kinds: dice.pick(TOPICS), bases: [], size: 0 };
    return { directory: writeLayer(tree, 0), files: tree.files };
  });
}
