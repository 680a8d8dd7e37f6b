/** The parts of a pod that templates have as well: containers, probes, environment, mounts, volumes, tolerations. */
import type { Container, ContainerState, ContainerStatus, Pod, Probe, Toleration, Volume } from '#api';
import { formatLabelSelector, milliValue, quantityValue, simulatedContainers, type LabelSelector, type Simulation } from '#apimachinery';
import { networkSourceLines } from './storage.ts';
import { indentedPairs, longTime, type DescriptionWriter } from './writer.ts';

interface TopologySpreadConstraint {
  readonly topologyKey: string;
  readonly whenUnsatisfiable: string;
  readonly maxSkew: number;
  readonly labelSelector?: LabelSelector;
}

type Resources = Readonly<Record<string, string | number>> | undefined;

/** The real kubectl has no such line. It appears only for a stand-in. */
const SIMULATION_NOTES: Readonly<Record<Simulation, string>> = {
  checked: "A stand-in runs here. It follows the real image's ports, commands and user.",
  unchecked: "The lab doesn't know this image, so a stand-in runs here. Its ports and command weren't checked.",
};

function writeState(writer: DescriptionWriter, label: string, state: ContainerState | undefined): void {
  if (state?.running) {
    writer.line(2, `${label}:\tRunning`);
    writer.line(3, `Started:\t${longTime(state.running.startedAt)}`);
  } else if (state?.terminated) {
    const { reason, message, exitCode, signal, startedAt, finishedAt } = state.terminated;
    writer.line(2, `${label}:\tTerminated`);
    if (reason) writer.line(3, `Reason:\t${reason}`);
    if (message) writer.line(3, `Message:\t${message}`);
    writer.line(3, `Exit Code:\t${exitCode}`);
    if (signal) writer.line(3, `Signal:\t${signal}`);
    writer.line(3, `Started:\t${longTime(startedAt)}`);
    writer.line(3, `Finished:\t${longTime(finishedAt)}`);
  } else {
    writer.line(2, `${label}:\tWaiting`);
    if (state?.waiting?.reason) writer.line(3, `Reason:\t${state.waiting.reason}`);
  }
}

/** Writes the limits and requests of a container or of a whole pod. */
export function writeResources(writer: DescriptionWriter, level: number, resources: Container['resources']): void {
  for (const [label, amounts] of Object.entries({ Limits: resources?.limits as Resources, Requests: resources?.requests as Resources })) {
    const names = Object.keys(amounts ?? {}).sort();
    if (names.length > 0) writer.line(level, `${label}:`);
    for (const name of names) writer.line(level + 1, `${name}:\t${amounts![name]!}`);
  }
}

/** `http-get http://:80/ delay=0s timeout=1s period=10s #success=1 #failure=3`. */
function probeText(probe: Probe): string {
  const attributes = `delay=${probe.initialDelaySeconds ?? 0}s timeout=${probe.timeoutSeconds ?? 0}s period=${probe.periodSeconds ?? 0}s #success=${probe.successThreshold ?? 0} #failure=${probe.failureThreshold ?? 0}`;
  if (probe.exec) return `exec [${(probe.exec.command ?? []).join(' ')}] ${attributes}`;
  if (probe.httpGet) {
    const { scheme = 'HTTP', host = '', port, path = '' } = probe.httpGet;
    const escaped = encodeURI(path.startsWith('/') || path === '' ? path : `/${path}`)
      .replaceAll('?', '%3F')
      .replaceAll('#', '%23');
    return `http-get ${scheme.toLowerCase()}://${host}:${String(port)}${escaped} ${attributes}`;
  }
  if (probe.tcpSocket) return `tcp-socket ${probe.tcpSocket.host ?? ''}:${String(probe.tcpSocket.port)} ${attributes}`;
  if (probe.grpc) return `grpc <pod>:${probe.grpc.port} ${probe.grpc.service ?? ''} ${attributes}`;
  return `unknown ${attributes}`;
}

/** A container's own request or limit in units of the divisor, rounded up. */
function resourceValue({ resources }: Container, resource: string, divisor: string | number = 0): string {
  const [field, name = ''] = resource.split('.');
  const valueOf = name === 'cpu' ? milliValue : quantityValue;
  const amount = (resources?.[field === 'limits' ? 'limits' : 'requests'] as Resources)?.[name] ?? 0;
  const value = Math.ceil(valueOf(amount) / (valueOf(divisor) || valueOf(1)));
  return value === 0 && (resource === 'limits.cpu' || resource === 'limits.memory') ? 'node allocatable' : String(value);
}

function writeEnvironment(writer: DescriptionWriter, container: Container, pod: Pod | undefined): void {
  const { env } = container;
  if (!env?.length) return writer.line(2, 'Environment:\t<none>');
  writer.line(2, 'Environment:');
  for (const { name, value = '', valueFrom } of env) {
    if (!valueFrom) value.split('\n').forEach((line, at) => writer.line(3, at === 0 ? `${name}:\t${line}` : `\t${line}`));
    else if (valueFrom.fieldRef) {
      const { apiVersion = 'v1', fieldPath } = valueFrom.fieldRef;
      const known: Readonly<Record<string, string | undefined>> = {
        'metadata.name': pod?.metadata.name,
        'metadata.namespace': pod?.metadata.namespace,
        'metadata.uid': pod?.metadata.uid,
      };
      writer.line(3, `${name}:\t${known[fieldPath] ?? ''} (${apiVersion}:${fieldPath})`);
    } else if (valueFrom.resourceFieldRef) {
      const { resource, divisor } = valueFrom.resourceFieldRef;
      writer.line(3, `${name}:\t${resourceValue(container, resource, divisor as string | undefined)} (${resource})`);
    } else if (valueFrom.secretKeyRef)
      writer.line(
        3,
        `${name}:\t<set to the key '${valueFrom.secretKeyRef.key}' in secret '${valueFrom.secretKeyRef.name ?? ''}'>\tOptional: ${valueFrom.secretKeyRef.optional ?? false}`,
      );
    else if (valueFrom.configMapKeyRef)
      writer.line(
        3,
        `${name}:\t<set to the key '${valueFrom.configMapKeyRef.key}' of config map '${valueFrom.configMapKeyRef.name ?? ''}'>\tOptional: ${valueFrom.configMapKeyRef.optional ?? false}`,
      );
  }
}

function writePorts(writer: DescriptionWriter, { ports = [] }: Container): void {
  for (const [label, field] of [
    ['Port', 'containerPort'],
    ['Host Port', 'hostPort'],
  ] as const) {
    const texts = ports.map(
      ({ [field]: number = 0, protocol = 'TCP', name }) =>
        `${number}/${protocol}${name && writer.release.has('describePortNames') ? ` (${name})` : ''}`,
    );
    writer.line(2, `${label}${texts.length > 1 ? 's' : ''}:\t${texts.join(', ') || '<none>'}`);
  }
}

function writeContainer(writer: DescriptionWriter, container: Container, status: ContainerStatus | undefined, pod: Pod | undefined): void {
  if (status) writer.line(2, `Container ID:\t${status.containerID ?? ''}`);
  writer.line(2, `Image:\t${container.image ?? ''}`);
  if (status) writer.line(2, `Image ID:\t${status.imageID}`);
  const simulation = simulatedContainers(pod?.status?.conditions).get(container.name);
  if (simulation) writer.line(2, `Simulated:\t${SIMULATION_NOTES[simulation]}`);
  writePorts(writer, container);
  const seccomp = container.securityContext?.seccompProfile;
  if (seccomp) writer.line(2, `SeccompProfile:\t${seccomp.type}`);
  if (seccomp?.localhostProfile) writer.line(3, `LocalhostProfile:\t${seccomp.localhostProfile}`);
  for (const [label, words] of [
    ['Command', container.command],
    ['Args', container.args],
  ] as const) {
    if (!words?.length) continue;
    writer.line(2, `${label}:`);
    for (const line of words.flatMap((word) => word.split('\n'))) writer.line(3, line);
  }
  if (status) {
    writeState(writer, 'State', status.state);
    if (status.lastState?.terminated) writeState(writer, 'Last State', status.lastState);
    writer.line(2, `Ready:\t${status.ready ? 'True' : 'False'}`);
    writer.line(2, `Restart Count:\t${status.restartCount}`);
  }
  writeResources(writer, 2, container.resources);
  if (container.livenessProbe) writer.line(2, `Liveness:\t${probeText(container.livenessProbe)}`);
  if (container.readinessProbe) writer.line(2, `Readiness:\t${probeText(container.readinessProbe)}`);
  if (container.startupProbe) writer.line(2, `Startup:\t${probeText(container.startupProbe)}`);
  if (container.envFrom?.length) {
    writer.line(2, 'Environment Variables from:');
    for (const { configMapRef, secretRef, prefix } of container.envFrom) {
      const source = configMapRef ?? secretRef;
      writer.line(
        3,
        `${source?.name ?? ''}\t${configMapRef ? 'ConfigMap' : 'Secret'}${prefix ? ` with prefix '${prefix}'` : ''}\tOptional: ${source?.optional ?? false}`,
      );
    }
  }
  writeEnvironment(writer, container, pod);
  const mounts = [...(container.volumeMounts ?? [])].sort((a, b) => (a.mountPath < b.mountPath ? -1 : 1));
  writer.line(2, mounts.length ? 'Mounts:' : 'Mounts:\t<none>');
  for (const { mountPath, name, readOnly, subPath } of mounts)
    writer.line(3, `${mountPath} from ${name} (${readOnly ? 'ro' : 'rw'}${subPath ? `,path="${subPath}"` : ''})`);
  const devices = [...(container.volumeDevices ?? [])].sort((a, b) => (a.devicePath < b.devicePath ? -1 : 1));
  if (devices.length > 0) writer.line(2, 'Devices:');
  for (const { devicePath, name } of devices) writer.line(3, `${devicePath} from ${name}`);
}

/** Containers of a pod (with their states) or of a template (`space` is then two blanks). */
export function writeContainers(
  writer: DescriptionWriter,
  label: string,
  containers: readonly Container[],
  statuses: readonly ContainerStatus[],
  space = '',
  pod?: Pod,
): void {
  writer.line(0, `${space}${label}:${containers.length ? '' : ' <none>'}`);
  for (const container of containers) {
    writer.line(1, `${space ? ' ' : ''}${container.name}:`);
    writeContainer(
      writer,
      container,
      statuses.find(({ name }) => name === container.name),
      pod,
    );
  }
}

function volumeLines(volume: Volume): string[] {
  if (volume.emptyDir)
    return [
      "Type:\tEmptyDir (a temporary directory that shares a pod's lifetime)",
      `Medium:\t${volume.emptyDir.medium ?? ''}`,
      `SizeLimit:\t${String(volume.emptyDir.sizeLimit ?? '<unset>')}`,
    ];
  if (volume.hostPath)
    return [
      'Type:\tHostPath (bare host directory volume)',
      `Path:\t${volume.hostPath.path}`,
      `HostPathType:\t${volume.hostPath.type ?? ''}`,
    ];
  if (volume.nfs ?? volume.csi) return networkSourceLines(volume);
  if (volume.secret)
    return [
      'Type:\tSecret (a volume populated by a Secret)',
      `SecretName:\t${volume.secret.secretName ?? ''}`,
      `Optional:\t${volume.secret.optional ?? false}`,
    ];
  if (volume.configMap)
    return [
      'Type:\tConfigMap (a volume populated by a ConfigMap)',
      `Name:\t${volume.configMap.name ?? ''}`,
      `Optional:\t${volume.configMap.optional ?? false}`,
    ];
  if (volume.persistentVolumeClaim)
    return [
      'Type:\tPersistentVolumeClaim (a reference to a PersistentVolumeClaim in the same namespace)',
      `ClaimName:\t${volume.persistentVolumeClaim.claimName}`,
      `ReadOnly:\t${volume.persistentVolumeClaim.readOnly ?? false}`,
    ];
  if (volume.downwardAPI)
    return [
      'Type:\tDownwardAPI (a volume populated by information about the pod)',
      'Items:',
      ...(volume.downwardAPI.items ?? []).map(
        ({ path, fieldRef, resourceFieldRef }) => `  ${fieldRef?.fieldPath ?? resourceFieldRef?.resource ?? ''} -> ${path}`,
      ),
    ];
  if (volume.image)
    return [
      'Type:\tImage (a container image or OCI artifact)',
      `Reference:\t${volume.image.reference ?? ''}`,
      `PullPolicy:\t${volume.image.pullPolicy ?? ''}`,
    ];
  if (!volume.projected) return ['<unknown>'];
  return [
    'Type:\tProjected (a volume that contains injected data from multiple sources)',
    ...(volume.projected.sources ?? []).flatMap(({ secret, downwardAPI, configMap, serviceAccountToken }) => {
      if (secret) return [`SecretName:\t${secret.name ?? ''}`, `Optional:\t${secret.optional ?? false}`];
      if (downwardAPI) return ['DownwardAPI:\ttrue'];
      if (configMap) return [`ConfigMapName:\t${configMap.name ?? ''}`, `Optional:\t${configMap.optional ?? false}`];
      return serviceAccountToken ? [`TokenExpirationSeconds:\t${serviceAccountToken.expirationSeconds ?? 3600}`] : [];
    }),
  ];
}

function writeEphemeral(writer: DescriptionWriter, { volumeClaimTemplate: template }: NonNullable<Volume['ephemeral']>): void {
  const { labels, annotations } = (template?.metadata ?? {}) as Partial<Pod['metadata']>;
  const lines = [
    'Type:\tEphemeralVolume (an inline specification for a volume that gets created and deleted with the pod)',
    `StorageClass:\t${template?.spec.storageClassName ?? ''}`,
    `Volume:\t${template?.spec.volumeName ?? ''}`,
    ...indentedPairs('Labels', labels),
    ...indentedPairs('Annotations', annotations),
    'Capacity:\t',
    'Access Modes:\t',
    `VolumeMode:\t${template?.spec.volumeMode ?? ''}`,
  ];
  for (const line of lines) writer.line(2, line);
}

/** Volumes of a pod or template. */
export function writeVolumes(writer: DescriptionWriter, volumes: readonly Volume[] | undefined, space = ''): void {
  if (!volumes?.length) return writer.line(0, `${space}Volumes:\t<none>`);
  writer.line(0, `${space}Volumes:`);
  for (const volume of volumes) {
    writer.line(1, `${space ? ' ' : ''}${volume.name}:`);
    if (volume.ephemeral) writeEphemeral(writer, volume.ephemeral);
    else for (const line of volumeLines(volume)) writer.line(2, line);
  }
}

/** `node.kubernetes.io/not-ready:NoExecute op=Exists for 300s`. */
function tolerationText({ key = '', value = '', effect, operator, tolerationSeconds }: Toleration): string {
  const head = `${key}${value ? `=${value}` : ''}${effect ? `:${effect}` : ''}`;
  const exists = operator === 'Exists' && value === '' ? `${head ? ' ' : ''}op=Exists` : '';
  return `${head}${exists}${tolerationSeconds === undefined || tolerationSeconds === null ? '' : ` for ${tolerationSeconds}s`}`;
}

/** How pods are spread, by the key of their topologies. */
export function writeSpreading(writer: DescriptionWriter, constraints: readonly TopologySpreadConstraint[] | undefined, space = ''): void {
  [...(constraints ?? [])]
    .sort((a, b) => (a.topologyKey < b.topologyKey ? -1 : 1))
    .forEach(({ topologyKey, whenUnsatisfiable, maxSkew, labelSelector }, at) =>
      writer.line(
        0,
        `${at === 0 ? `${space}Topology Spread Constraints:` : ''}\t${topologyKey}:${whenUnsatisfiable} when max skew ${maxSkew} is exceeded${labelSelector ? ` for selector ${formatLabelSelector(labelSelector)}` : ''}`,
      ),
    );
}

/** Node selectors and tolerations. */
export function writePlacement(
  writer: DescriptionWriter,
  spec: { nodeSelector?: Record<string, string>; tolerations?: readonly Toleration[] } | undefined,
  space = '',
): void {
  writer.pairs(`${space}Node-Selectors`, spec?.nodeSelector);
  const tolerations = [...(spec?.tolerations ?? [])].sort((a, b) => ((a.key ?? '') < (b.key ?? '') ? -1 : 1));
  if (tolerations.length === 0) writer.line(0, `${space}Tolerations:\t<none>`);
  tolerations.forEach((toleration, at) => writer.line(0, `${at === 0 ? `${space}Tolerations:` : ''}\t${tolerationText(toleration)}`));
}
