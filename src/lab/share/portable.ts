/** Removes cluster-assigned fields that another cluster would reject or misread. Defaulted fields stay. */
import { appAndInitContainers, isManagedField } from '#rules';

type Texts = Record<string, string>;
interface Named {
  readonly name: string;
}

/** An API object of any kind, as `kubectl get -o json` lists it. Only the fields that the export reads are typed. */
export interface ApiObject {
  readonly kind: string;
  readonly metadata: Named & {
    readonly namespace?: string;
    readonly labels?: Texts;
    readonly annotations?: Texts;
    readonly finalizers?: readonly string[];
    readonly deletionTimestamp?: string;
    readonly ownerReferences?: readonly { readonly controller?: boolean }[];
    readonly managedFields?: readonly { readonly manager: string; readonly subresource?: string }[];
  };
  readonly type?: string;
  readonly aggregationRule?: object;
  readonly spec?: {
    readonly clusterIP?: string;
    readonly ports?: readonly object[];
    readonly manualSelector?: boolean;
    readonly claimRef?: object;
    readonly template?: { readonly metadata?: { readonly labels?: Texts } };
    readonly volumes?: readonly Named[];
    readonly containers?: readonly { readonly volumeMounts?: readonly Named[] }[];
    readonly initContainers?: readonly { readonly volumeMounts?: readonly Named[] }[];
  };
}

const ASSIGNED_ANNOTATION =
  /^(kubectl\.kubernetes\.io\/last-applied-configuration|kubernetes\.io\/service-account\.uid|deprecated\.daemonset\.template\.generation|(deployment|pv|volume|volume\.beta)\.kubernetes\.io\/.*)$/;
const ASSIGNED_FINALIZER = /^(\w+\.)?kubernetes\.io\//;
const JOB_LABELS = ['controller-uid', 'job-name', 'batch.kubernetes.io/controller-uid', 'batch.kubernetes.io/job-name'];

function drop(from: object | undefined, ...fields: string[]): void {
  for (const field of fields) Reflect.deleteProperty(from ?? {}, field);
}

const unlessEmpty = <T extends object>(value: T | undefined): T | undefined => (Object.keys(value ?? {}).length > 0 ? value : undefined);
const withoutToken = (named: readonly Named[] | undefined): readonly Named[] | undefined =>
  unlessEmpty(named?.filter(({ name }) => !name.startsWith('kube-api-access-')));
const isBoundByController = ({ metadata }: ApiObject): boolean =>
  metadata.annotations?.['pv.kubernetes.io/bound-by-controller'] !== undefined;

const BY_KIND: Readonly<Record<string, (object: ApiObject) => void>> = {
  Namespace: (namespace) => drop(namespace, 'spec'),
  Pod({ spec = {} }) {
    drop(spec, 'nodeName', 'priority', 'preemptionPolicy', 'overhead', 'ephemeralContainers');
    Object.assign(spec, { volumes: withoutToken(spec.volumes) });
    for (const container of appAndInitContainers(spec)) Object.assign(container, { volumeMounts: withoutToken(container.volumeMounts) });
  },
  Service(service) {
    drop(service.spec, 'clusterIPs', 'ipFamilies', 'healthCheckNodePort');
    if (service.spec?.clusterIP !== 'None') drop(service.spec, 'clusterIP');
    if (!isManagedField(service, 'spec.ports.*.nodePort')) for (const port of service.spec?.ports ?? []) drop(port, 'nodePort');
  },
  Job({ metadata, spec }) {
    if (spec?.manualSelector) return;
    drop(spec, 'selector');
    for (const labels of [metadata.labels, spec?.template?.metadata?.labels]) drop(labels, ...JOB_LABELS);
  },
  PersistentVolumeClaim(claim) {
    if (isBoundByController(claim)) drop(claim.spec, 'volumeName');
    if (!isManagedField(claim, 'spec.storageClassName')) drop(claim.spec, 'storageClassName');
  },
  PersistentVolume(volume) {
    if (isBoundByController(volume)) drop(volume.spec, 'claimRef');
    else drop(volume.spec?.claimRef, 'uid', 'resourceVersion');
  },
  Secret(secret) {
    if (secret.type === 'kubernetes.io/service-account-token') drop(secret, 'data');
  },
  ClusterRole(role) {
    if (role.aggregationRule) drop(role, 'rules');
  },
};

/** Returns a manifest that another cluster can apply. `listed` must include its `managedFields`. */
export function portable(listed: ApiObject): object {
  const object = structuredClone(listed);
  BY_KIND[object.kind]?.(object);
  drop(object.spec?.template?.metadata, 'creationTimestamp');
  const { name, namespace, labels, annotations = {}, finalizers } = object.metadata;
  drop(annotations, ...Object.keys(annotations).filter((key) => ASSIGNED_ANNOTATION.test(key)));
  const own = finalizers?.filter((finalizer) => !ASSIGNED_FINALIZER.test(finalizer));
  const metadata = { name, namespace, labels: unlessEmpty(labels), annotations: unlessEmpty(annotations), finalizers: unlessEmpty(own) };
  return { ...object, metadata, status: undefined };
}
