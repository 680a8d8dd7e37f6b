/** Derives "hints" from a pod's spec: facts such as ports, which a real image has built in, but its generic replacement has to be given. */
import type { Container, Pod, Probe } from '#api';
import { longRunningContainers } from '#rules';

/** The facts about one container of a pod. They travel in the CRI's opaque `imageData` field. */
export interface PodHints {
  readonly name: string;
  /** The TCP ports that are declared or probed. */
  readonly ports: readonly number[];
  readonly tlsPorts: readonly number[];
  /** The ports that only other containers of the pod declare. */
  readonly neighbourPorts: readonly number[];
  readonly isAlone: boolean;
  readonly isInCourse?: boolean;
  /** Whether the container is meant to exit, as an init container or a Job's container is. */
  readonly isOneShot: boolean;
  /** The command and its arguments as one string. */
  readonly command: string;
  /** The program that replaces the image's entrypoint. */
  readonly entrypoint?: string | undefined;
  /** The names of the variables that the pod sets, or undefined if it uses `envFrom`. */
  readonly variables?: readonly string[] | undefined;
  /** The commands of the exec probes and lifecycle hooks as one string. */
  readonly checks: string;
  /** The HTTP paths and commands of the liveness and startup probes, whose failure kills the container. */
  readonly vitalChecks: string;
  /** The paths at which ConfigMaps are mounted. */
  readonly configPaths: readonly string[];
  /** The mount paths of volumes other than ConfigMaps, except those that are certain to start empty. */
  readonly volumePaths: readonly string[];
  /** The paths of all volumes. */
  readonly mountPaths: readonly string[];
}

const probesOf = ({ startupProbe, livenessProbe, readinessProbe }: Container): Probe[] =>
  [startupProbe, livenessProbe, readinessProbe].filter((probe) => probe !== undefined);

const probedPorts = ({ ports = [] }: Container, probes: readonly Probe[]): number[] =>
  probes
    .map(({ httpGet, tcpSocket, grpc }) => (httpGet ?? tcpSocket ?? grpc)?.port)
    .filter((port) => port !== undefined)
    .map((port) => ports.find(({ name }) => name === port)?.containerPort ?? Number(port))
    .filter((port) => port > 0);

const declaredPorts = ({ ports = [] }: Container): number[] =>
  ports.filter(({ protocol = 'TCP' }) => protocol === 'TCP').map(({ containerPort }) => containerPort);

export function podHints({ metadata, spec }: Pod, container: Container): PodHints {
  const { containers = [], initContainers = [], volumes = [], restartPolicy = 'Always' } = spec ?? {};
  const { name, lifecycle, livenessProbe, startupProbe, volumeMounts = [] } = container;
  const neighbours = longRunningContainers(spec).filter((other) => other.name !== name);
  const probes = probesOf(container);
  const declared = declaredPorts(container);
  const neighbourPorts = neighbours.flatMap(declaredPorts).filter((port) => !declared.includes(port));
  const ports = [...declared, ...probedPorts(container, probes)];
  const isOfJob = metadata.ownerReferences?.some(({ kind }) => kind === 'Job') === true;
  const isPlainCommand = restartPolicy !== 'Always' && container.command !== undefined && ports.length === 0;
  const configMaps = volumes.filter(({ configMap, projected }) => configMap ?? projected?.sources?.every((source) => source.configMap));
  const pathsOf = (some: typeof volumes): string[] =>
    volumeMounts.filter((mount) => some.some((volume) => volume.name === mount.name)).map(({ mountPath }) => mountPath);
  const isOnlyContainer = containers.length + initContainers.length === 1;
  return {
    name,
    ports,
    tlsPorts: [
      ...probedPorts(
        container,
        probes.filter(({ httpGet }) => httpGet?.scheme === 'HTTPS'),
      ),
      ...declared.filter(
        (port) =>
          (port === 443 || port === 8443) &&
          !probedPorts(
            container,
            probes.filter((probe) => !probe.tcpSocket),
          ).includes(port),
      ),
    ],
    neighbourPorts,
    isAlone: neighbours.length === 0,
    isOneShot: container.restartPolicy !== 'Always' && (isOfJob || isPlainCommand || initContainers.some((other) => other.name === name)),
    command: [...(container.command ?? []), ...(container.args ?? [])].join(' '),
    entrypoint: container.command?.[0],
    variables: container.envFrom?.length ? undefined : (container.env ?? []).map((variable) => variable.name),
    checks: [...probes, lifecycle?.postStart, lifecycle?.preStop].flatMap((action) => action?.exec?.command ?? []).join(' '),
    vitalChecks: [livenessProbe, startupProbe].flatMap((probe) => probe?.httpGet?.path ?? probe?.exec?.command ?? []).join(' '),
    configPaths: pathsOf(configMaps),
    volumePaths: pathsOf(volumes.filter((volume) => !configMaps.includes(volume) && !(volume.emptyDir && isOnlyContainer))),
    mountPaths: pathsOf(volumes),
  };
}
