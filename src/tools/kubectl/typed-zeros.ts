/** Adds the empty fields, such as `status: {}`, that a manifest gains when the real kubectl decodes it into Go structs. */
import { deepCopy, type JsonObject, type KubeObject } from '#apimachinery';
import type { Release } from '#releases';
import { isObject } from '#stdlib';

/** The zero-value status of each kind that always prints one. */
const STATUS: Readonly<Record<string, JsonObject>> = {
  Pod: {},
  Deployment: {},
  ReplicaSet: { replicas: 0 },
  StatefulSet: { availableReplicas: 0, replicas: 0 },
  DaemonSet: { currentNumberScheduled: 0, desiredNumberScheduled: 0, numberMisscheduled: 0, numberReady: 0 },
  Job: {},
  CronJob: {},
  Service: { loadBalancer: {} },
  Ingress: { loadBalancer: {} },
  Namespace: {},
  PersistentVolumeClaim: {},
};
/** For each kind, the name of the spec field that holds its update strategy. */
const STRATEGY: Readonly<Record<string, string>> = { Deployment: 'strategy', StatefulSet: 'updateStrategy', DaemonSet: 'updateStrategy' };

function fillMetadata(holder: JsonObject): void {
  holder['metadata'] = { creationTimestamp: null, ...(isObject(holder['metadata']) && holder['metadata']) };
}

function fillPodSpec(spec: unknown): void {
  if (!isObject(spec)) return;
  for (const list of ['containers', 'initContainers'])
    for (const container of Array.isArray(spec[list]) ? (spec[list] as unknown[]) : [])
      if (isObject(container)) container['resources'] ??= {};
}

/** Returns a copy of the object with its kind's empty fields added. An unknown kind gets only `creationTimestamp: null`. */
export function withTypedZeros(object: KubeObject): KubeObject {
  const copy = deepCopy(object) as unknown as JsonObject;
  fillMetadata(copy);
  const kind = object.kind;
  const status = STATUS[kind];
  if (status) copy['status'] = { ...status, ...(isObject(copy['status']) && copy['status']) };
  const spec = isObject(copy['spec']) ? copy['spec'] : undefined;
  if (!spec) return copy as unknown as KubeObject;
  if (STRATEGY[kind]) spec[STRATEGY[kind]] ??= {};
  const jobTemplate = isObject(spec['jobTemplate']) ? spec['jobTemplate'] : undefined;
  if (jobTemplate) fillMetadata(jobTemplate);
  const holder = isObject(jobTemplate?.['spec']) ? jobTemplate['spec'] : spec;
  if (isObject(holder['template'])) {
    fillMetadata(holder['template']);
    fillPodSpec(holder['template']['spec']);
  } else if (kind === 'Pod') fillPodSpec(spec);
  return copy as unknown as KubeObject;
}

/** Removes each `creationTimestamp: null` if kubectl's release is one that no longer prints it. */
export function asWrittenBy(release: Release, object: KubeObject): KubeObject {
  const strip = (value: unknown): unknown => {
    if (Array.isArray(value)) return value.map(strip);
    if (!isObject(value)) return value;
    const kept = Object.entries(value).filter(([key, item]) => key !== 'creationTimestamp' || item !== null);
    return Object.fromEntries(kept.map(([key, item]) => [key, strip(item)]));
  };
  return release.has('kubectlOmitsZeroFields') ? (strip(object) as KubeObject) : object;
}
