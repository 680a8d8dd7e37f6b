// Defaults of pods and pod templates (apis/core/v1 defaults.go): values the published schema does not state.
import type { Release } from '#releases';
import { allContainers, appAndInitContainers } from '#rules';
import type { Container, EphemeralContainer, LifecycleHandler, PersistentVolumeClaimSpec, Pod, PodSpec, Probe, Volume } from '../types.ts';
import { defaultPodResources } from './pod-resources.ts';

const defaultMode = 0o644;
const volumeSourceFields: ReadonlySet<string> = new Set(['name']);

/** An image reference without a digest: an optional registry, a lowercase path and an optional tag. */
const taggedImage = /^([a-zA-Z0-9.-]+(:\d+)?\/)?[a-z0-9]+(([./_]|__|-+)[a-z0-9]+)*(:\w[\w.-]{0,127})?$/;

/** Returns `Always` for the tag `latest` or no tag, and `IfNotPresent` for anything else, including a malformed reference. */
function defaultPullPolicy(image: string): 'Always' | 'IfNotPresent' {
  // The second pattern matches two more malformed references: a bare image ID, and a name over 255 characters with the default registry.
  if (!taggedImage.test(image) || /^[0-9a-f]{64}$|^[^:]{248}/.test(image)) return 'IfNotPresent';
  const lastPart = image.slice(image.lastIndexOf('/') + 1);
  const colon = lastPart.indexOf(':');
  const tag = colon < 0 ? 'latest' : lastPart.slice(colon + 1);
  return tag === 'latest' ? 'Always' : 'IfNotPresent';
}

function defaultHandler(handler: LifecycleHandler | Probe | undefined): void {
  if (!handler) return;
  if (handler.httpGet) {
    handler.httpGet.path ||= '/';
    handler.httpGet.scheme ||= 'HTTP';
  }
}

function defaultProbe(probe: Probe | undefined): void {
  if (!probe) return;
  defaultHandler(probe);
  probe.timeoutSeconds ||= 1;
  probe.periodSeconds ||= 10;
  probe.successThreshold ||= 1;
  probe.failureThreshold ||= 3;
  if (probe.grpc) probe.grpc.service ??= '';
}

function defaultContainer(container: Container | EphemeralContainer): void {
  container.terminationMessagePath ||= '/dev/termination-log';
  container.terminationMessagePolicy ||= 'File';
  container.imagePullPolicy ||= defaultPullPolicy(container.image ?? '');
  for (const port of container.ports ?? []) port.protocol ||= 'TCP';
  for (const { valueFrom } of container.env ?? []) {
    if (valueFrom?.fieldRef) valueFrom.fieldRef.apiVersion ||= 'v1';
    if (valueFrom?.fileKeyRef) valueFrom.fileKeyRef.optional ??= false;
  }
  defaultProbe(container.livenessProbe);
  defaultProbe(container.readinessProbe);
  defaultProbe(container.startupProbe);
  defaultHandler(container.lifecycle?.postStart);
  defaultHandler(container.lifecycle?.preStop);
}

/** Sets each missing request to the matching limit. */
function requestsFromLimits(container: Container): void {
  const { resources } = container;
  for (const [name, limit] of Object.entries(resources?.limits ?? {})) {
    if (!resources) continue;
    resources.requests ??= {};
    resources.requests[name] ??= limit;
  }
}

function defaultVolume(volume: Volume): void {
  if (!Object.entries(volume).some(([field, value]) => !volumeSourceFields.has(field) && value !== undefined && value !== null))
    volume.emptyDir = {};
  if (volume.secret) volume.secret.defaultMode ??= defaultMode;
  if (volume.configMap) volume.configMap.defaultMode ??= defaultMode;
  if (volume.downwardAPI) {
    volume.downwardAPI.defaultMode ??= defaultMode;
    for (const item of volume.downwardAPI.items ?? []) if (item.fieldRef) item.fieldRef.apiVersion ||= 'v1';
  }
  if (volume.image) volume.image.pullPolicy ||= defaultPullPolicy(volume.image.reference ?? '');
  if (volume.hostPath) volume.hostPath.type ??= '';
  defaultClaimSpec(volume.ephemeral?.volumeClaimTemplate?.spec);
  if (!volume.projected) return;
  volume.projected.defaultMode ??= defaultMode;
  for (const source of volume.projected.sources ?? []) {
    if (source.serviceAccountToken) source.serviceAccountToken.expirationSeconds ??= 3600;
    for (const item of source.downwardAPI?.items ?? []) if (item.fieldRef) item.fieldRef.apiVersion ||= 'v1';
  }
}

export function defaultClaimSpec(claim: PersistentVolumeClaimSpec | undefined): void {
  if (claim) claim.volumeMode ??= 'Filesystem';
}

/** Applies the defaults that pods and pod templates share. */
export function defaultPodSpec(spec: PodSpec): void {
  spec.volumes?.forEach(defaultVolume);
  for (const container of allContainers(spec)) {
    defaultContainer(container);
  }
  spec.restartPolicy ??= 'Always';
  spec.terminationGracePeriodSeconds ??= 30;
  spec.dnsPolicy ??= 'ClusterFirst';
  if (spec.serviceAccountName) spec.serviceAccount = spec.serviceAccountName;
  else if (spec.serviceAccount) spec.serviceAccountName = spec.serviceAccount;
  spec.securityContext ??= {};
  spec.schedulerName ||= 'default-scheduler';
}

/** Keeps `podIP` equal to the first of `podIPs`. If they disagree, `podIP` wins. */
function defaultPodIps(status: Pod['status']): void {
  const first = status?.podIPs?.[0]?.ip;
  if (status?.podIP && status.podIP !== first) status.podIPs = [{ ip: status.podIP }];
  else if (first) status.podIP = first;
}

/** Applies the template defaults, and then those that only pods get. */
export function defaultPod(pod: Pod, release?: Release): void {
  const { spec } = pod;
  if (!spec) return;
  defaultPodSpec(spec);
  for (const container of appAndInitContainers(spec)) {
    requestsFromLimits(container);
    if (spec.hostNetwork) for (const port of container.ports ?? []) if (port.containerPort) port.hostPort ||= port.containerPort;
  }
  if (!release || (release.has('PodLevelResources') && !release.has('PodLevelResourcesFixDefaulting'))) defaultPodResources(spec);
  defaultPodIps(pod.status);
  spec.enableServiceLinks ??= true;
  if ((spec.terminationGracePeriodSeconds ?? 0) < 0) spec.terminationGracePeriodSeconds = 1;
}
