/**
 * Gives the cluster what the application expects of it: namespaces, StorageClasses, paths on nodes and an ingress controller. The
 * cluster's own pods run on the control plane node, so that they neither take up room on a worker node nor fail with it.
 */
import { CONTROL_PLANE_ROLE } from '#releases';
import type { Cluster } from './cluster.ts';
import { entriesOf, fieldOf, listAt, parseDocuments, textAt, type Entry, type Manifest } from './manifests.ts';
import { creationCommand, nodePathsOf, type NodePath } from './node-paths.ts';
import type { Options } from './options.ts';
import { isWorkload, podSpecOf, without } from './selection.ts';
import { assumeStorage, describeStorage, storageClassOf, type AssumedClass } from './storage.ts';

const ON_CONTROL_PLANE = { [CONTROL_PLANE_ROLE]: '' };
/** A drill doesn't measure the Services that this field manager created. */
const APPLY = ['kubectl', 'apply', '--field-manager=addon-manager', '-f', '-'];
/** The annotations that decide which backend gets a request. The others configure what a stand-in lacks, such as TLS or a login. */
const ROUTING_ANNOTATION = /\/(use-regex|rewrite-target|canary.*)$/;
const CLASS_ANNOTATION = 'kubernetes.io/ingress.class';
const INGRESS_CLASS = 'nginx';
const FILE_SERVER_CLASS: AssumedClass = { name: 'tabernetes-file-server', kind: 'local', isDefault: false };

export interface Platform {
  /** The user's objects, without those that the platform replaces. */
  readonly entries: readonly Entry[];
  readonly namespaces: readonly string[];
  readonly addons: readonly string[];
  readonly storage: readonly AssumedClass[];
  readonly nodePaths: readonly NodePath[];
  readonly assumptions: readonly string[];
}

const ingressClassOf = (ingress: Manifest): string | undefined =>
  textAt(ingress, 'spec', 'ingressClassName') ?? textAt(ingress.metadata, 'annotations', CLASS_ANNOTATION);

/** With `isLabs`, the lab's own controller serves it. */
function plainIngress(entry: Entry, isLabs: boolean): Entry {
  const { object } = entry;
  if (object.kind !== 'Ingress') return entry;
  // The API server should still get to refuse a value that isn't a string.
  const isKept = ([key, value]: [string, unknown]): boolean =>
    typeof value !== 'string' || ROUTING_ANNOTATION.test(key) || (key === CLASS_ANNOTATION && !isLabs);
  const annotations = Object.fromEntries(Object.entries(without(object.metadata['annotations'], [])).filter(isKept));
  const spec = isLabs ? { ...without(object['spec'], []), ingressClassName: INGRESS_CLASS } : object['spec'];
  return { ...entry, object: { ...object, metadata: { ...object.metadata, annotations }, spec } };
}

const runsIngressNginx = (object: Manifest): boolean =>
  isWorkload(object) && listAt(podSpecOf(object), 'containers').some((each) => textAt(each, 'image')?.includes('ingress-nginx/controller'));

/** Decides what to add to a cluster that has the namespaces in `existing`. Pure. */
export function planPlatform(given: readonly Entry[], existing: readonly string[], options: Pick<Options, 'storage'>): Platform {
  const objects = given.map(({ object }) => object);
  const ofKind = (kind: string): Manifest[] => objects.filter((object) => object.kind === kind);
  const storage = assumeStorage(objects, options.storage);
  const nodePaths = nodePathsOf(objects);
  const known = [...existing, ...ofKind('Namespace').map(({ metadata }) => metadata.name)];
  const namespaces = [...new Set(objects.flatMap(({ metadata }) => metadata.namespace ?? []))].filter((name) => !known.includes(name));
  const needsIngress = ofKind('Ingress').length > 0 && !objects.some(runsIngressNginx);
  const otherClasses = [...new Set(ofKind('Ingress').flatMap((each) => ingressClassOf(each) ?? []))].filter(
    (each) => each !== INGRESS_CLASS,
  );
  const isReplaced = ({ kind, metadata }: Manifest): boolean =>
    (kind === 'StorageClass' && storage.some(({ name }) => name === metadata.name)) ||
    (kind === 'IngressClass' && needsIngress && metadata.name === INGRESS_CLASS);
  const kept = given.filter(({ object }) => !isReplaced(object));
  const standsIn = otherClasses.length > 0 ? ` It stands in for the class ${otherClasses.join(', ')}.` : '';
  const assumptions = [
    namespaces.length > 0 && `The manifests don't define these namespaces, so they were created: ${namespaces.join(', ')}.`,
    ...storage.map(describeStorage),
    storage.length === 0 && 'No storage was assumed, because no claim needs a provisioner.',
    nodePaths.length > 0 && `Every node has these paths, which volumes need: ${nodePaths.map(({ path }) => path).join(', ')}.`,
    needsIngress && `The lab's ingress-nginx serves every Ingress, and never fails itself.${standsIn}`,
  ];
  const hasStorage = (...kinds: string[]): boolean => storage.some(({ kind }) => kinds.includes(kind));
  const addons = [hasStorage('network') && 'storage', hasStorage('block', 'zonal') && 'disks', needsIngress && 'ingress'];
  return {
    entries: kept.map((entry) => plainIngress(entry, needsIngress)),
    namespaces,
    addons: addons.filter((each) => each !== false),
    storage,
    nodePaths,
    assumptions: assumptions.filter((each) => each !== false),
  };
}

/** Returns an add-on's objects, changed so that they can't get in the application's way. */
async function addonObjects(cluster: Cluster, name: string): Promise<Manifest[]> {
  const documents = parseDocuments(await cluster.lab.files.readText(`/usr/share/addons/${name}.yaml`), name);
  const objects = entriesOf(documents, name).map(({ object }) => object);
  for (const { kind, spec } of objects) {
    if (kind === 'Deployment') Object.assign(fieldOf(spec, 'template', 'spec') as object, { nodeSelector: ON_CONTROL_PLANE });
    if (kind === 'PersistentVolumeClaim') Object.assign(spec as object, { storageClassName: FILE_SERVER_CLASS.name });
  }
  return objects.filter(({ kind }) => kind !== 'StorageClass');
}

export async function installPlatform(cluster: Cluster, { namespaces, addons, storage, nodePaths }: Platform): Promise<void> {
  for (const { metadata } of await cluster.list<Manifest>('/api/v1/nodes'))
    for (const path of nodePaths) await cluster.require(['ssh', metadata.name!, creationCommand(path)]);
  const patch = JSON.stringify({ spec: { template: { spec: { nodeSelector: ON_CONTROL_PLANE } } } });
  await cluster.require(['kubectl', 'patch', 'deployment/coredns', '--namespace=kube-system', '--patch', patch]);
  await cluster.require(['kubectl', 'delete', 'storageclass/standard']);
  const objects = addons.some((name) => name !== 'ingress') ? [storageClassOf(FILE_SERVER_CLASS)] : [];
  for (const name of addons) objects.push(...(await addonObjects(cluster, name)));
  if (objects.length > 0) await cluster.require(APPLY, objects);
  const own = [...namespaces.map((name) => ({ apiVersion: 'v1', kind: 'Namespace', metadata: { name } })), ...storage.map(storageClassOf)];
  if (own.length > 0) await cluster.require(APPLY, own);
  const coreDns = { metadata: { namespace: 'kube-system', name: 'coredns' } };
  for (const { metadata } of [coreDns, ...objects.filter(({ kind }) => kind === 'Deployment')])
    await cluster.require(['kubectl', 'rollout', 'status', `deployment/${metadata.name}`, `--namespace=${metadata.namespace}`]);
}
