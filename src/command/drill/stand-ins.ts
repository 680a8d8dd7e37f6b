/**
 * Turns each container of a valid workload into a plain stand-in, which opens its Services' ports and gets ready after its probes' delays
 * and its pauses. What the scheduler and the controllers read stays as it is. Pure.
 */
import type { Container, PodSpec, Probe, Service } from '#api';
import { initAndAppContainers } from '#rules';
import { labelOf, type Manifest } from './manifests.ts';
import { pauseOfCommand, pauseOfHook, type Pause } from './pauses.ts';
import { isJob, podSpecOf, selectsPodsOf, withPodSpec } from './selection.ts';

const STAND_IN = 'tabernetes.example/stand-in:v1.0.0';
/** The stand-in's program that waits for a number of seconds. */
const SLEEP = '/sleep';
const HOOKS = ['postStart', 'preStop'] as const;
const PROBE_PORT = 65_001;
const DEFAULT_GRACE_SECONDS = 30;
/** These keep their programs, because Ingresses are measured through them. */
const PROGRAMS = ['registry.k8s.io/ingress-nginx/controller:v1.13.0', 'registry.k8s.io/ingress-nginx/kube-webhook-certgen:v1.6.0'];

export const programFor = (image = ''): string | undefined => PROGRAMS.find((each) => image.includes(/\/(.*):/.exec(each)![1]!));

/** The webhooks that stand-ins serve: the Services' ports that the API server calls, and a key and certificate for them. */
export interface WebhookServers {
  readonly ports: readonly { readonly service: Manifest; readonly port: number }[];
  readonly pem: string;
}

/** Returns the pod's ports behind a Service's TCP ports, or behind the one that is `wanted`. */
function targetPortsOf(service: Manifest, spec: PodSpec, wanted?: number): number[] {
  const declared = initAndAppContainers(spec).flatMap(({ ports = [] }) => ports);
  return ((service as Service).spec?.ports ?? [])
    .filter(({ protocol = 'TCP', port }) => protocol === 'TCP' && port === (wanted ?? port))
    .flatMap(({ port, targetPort }) => {
      if (typeof targetPort === 'string' && targetPort !== '') return declared.find(({ name }) => name === targetPort)?.containerPort ?? [];
      return targetPort || port;
    });
}

function passing({ exec: _exec, httpGet: _httpGet, grpc: _grpc, ...timing }: Probe): Probe {
  return { ...timing, tcpSocket: { port: PROBE_PORT } };
}

const sleeping = ({ seconds }: Pause): string[] | undefined => (seconds > 0 ? [SLEEP, String(seconds)] : undefined);
const isSetup = (container: Container, spec: PodSpec): boolean =>
  !spec.containers.includes(container) && container.restartPolicy !== 'Always';

/** Keeps the hooks' pauses, which decide when a new pod is ready, and whether a drained one serves until then. */
function hooksOf(container: Container, { terminationGracePeriodSeconds = DEFAULT_GRACE_SECONDS }: PodSpec): Container['lifecycle'] {
  // A `sleep` action can't be longer than the grace period, even after a start.
  const command = sleeping(pauseOfHook(container.lifecycle?.postStart, container));
  const seconds = Math.min(Math.ceil(pauseOfHook(container.lifecycle?.preStop, container).seconds), terminationGracePeriodSeconds);
  if (!command && seconds === 0) return undefined;
  return { ...(command && { postStart: { exec: { command } } }), ...(seconds > 0 && { preStop: { sleep: { seconds } } }) };
}

/** How long a pod's stand-ins sleep before it can be ready. */
export function startSecondsOf(spec: PodSpec): number {
  const commands = initAndAppContainers(spec).flatMap(({ command, lifecycle }) => [command, lifecycle?.postStart?.exec?.command]);
  return commands.reduce((total, command) => total + (command?.[0] === SLEEP ? Number(command[1]) : 0), 0);
}

/** Names the init containers and hooks that may take longer than their stand-ins do. */
export function droppedWarnings(workload: Manifest): string[] {
  const spec = podSpecOf(workload) as PodSpec;
  const dropped = initAndAppContainers(spec)
    .filter(({ image }) => !programFor(image))
    .flatMap((container) => {
      const { name, lifecycle } = container;
      const pauses = HOOKS.map((hook) => ({ label: `the \`${hook}\` hook of \`${name}\``, ...pauseOfHook(lifecycle?.[hook], container) }));
      if (isSetup(container, spec)) pauses.push({ label: `the init container \`${name}\``, ...pauseOfCommand(container) });
      return pauses.filter(({ isComplete }) => !isComplete);
    })
    .map(({ label, seconds }) => `${seconds > 0 ? `only ${seconds} s` : 'no time'} for ${label}`);
  return dropped.length > 0 ? [`The drill can read only an unconditional \`sleep\`, so it allowed ${dropped.join(', and ')}.`] : [];
}

function standIn(container: Container, spec: PodSpec, settings: Readonly<Record<string, string>>): Container {
  const program = programFor(container.image);
  if (program) return { ...container, image: program };
  const { command, args, env, startupProbe, readinessProbe } = container;
  return {
    ...container,
    image: STAND_IN,
    imagePullPolicy: 'IfNotPresent',
    command: isSetup(container, spec) ? sleeping(pauseOfCommand(container)) : undefined,
    // The arguments stay, because they can name Services.
    args: [...(command ?? []), ...(args ?? [])],
    env: [...(env ?? []), ...Object.entries(settings).map(([name, value]) => ({ name, value }))],
    startupProbe: startupProbe ? passing(startupProbe) : undefined,
    readinessProbe: readinessProbe ? passing(readinessProbe) : undefined,
    livenessProbe: undefined,
    lifecycle: hooksOf(container, spec),
  };
}

export function withStandIns(workload: Manifest, services: readonly Manifest[], webhooks: WebhookServers): Manifest {
  const spec = podSpecOf(workload) as PodSpec;
  const own = services.filter((service) => selectsPodsOf(service, workload));
  const ports = new Set([...own.flatMap((service) => targetPortsOf(service, spec)), PROBE_PORT]);
  const called = webhooks.ports.flatMap(({ service, port }) => (own.includes(service) ? targetPortsOf(service, spec, port) : []));
  const serving = {
    STAND_IN_PORTS: [...ports].join(','),
    ...(called.length > 0 && { STAND_IN_WEBHOOK_PORTS: called.join(','), STAND_IN_PEM: webhooks.pem }),
  };
  const hasProgram = spec.containers.some(({ image }) => programFor(image));
  // A stand-in mustn't take the ports of a real program beside it.
  const lasting = hasProgram ? { STAND_IN_PORTS: String(PROBE_PORT) } : serving;
  const runsCommands = spec.containers.every((each) => each.command && !each.ports?.length);
  const endsItself = isJob(workload) || ((spec.restartPolicy ?? 'Always') !== 'Always' && own.length === 0 && runsCommands);
  return withPodSpec(workload, {
    ...spec,
    // A stand-in needs neither a token nor the variables of every Service, which are much of what a pod costs.
    ...(!hasProgram && { automountServiceAccountToken: false, enableServiceLinks: false }),
    initContainers: spec.initContainers?.map((each) => standIn(each, spec, each.restartPolicy === 'Always' ? lasting : {})),
    containers: spec.containers.map((each) => standIn(each, spec, endsItself ? {} : lasting)),
  });
}

/** Warns of a Service whose pods declare ports, but none that it targets. A stand-in listens there anyway, and the real program may not. */
export function portWarnings(workload: Manifest, services: readonly Manifest[]): string[] {
  const spec = podSpecOf(workload) as PodSpec;
  const declared = initAndAppContainers(spec).flatMap(({ ports }) => ports?.map(({ containerPort }) => containerPort) ?? []);
  return services.flatMap((service) => {
    const ports = selectsPodsOf(service, workload) ? targetPortsOf(service, spec) : [];
    if (declared.length === 0 || ports.length === 0 || ports.some((port) => declared.includes(port))) return [];
    return `${labelOf(service)} targets port ${ports.join(', ')}, but ${labelOf(workload)} declares only ${declared.join(', ')}.`;
  });
}
