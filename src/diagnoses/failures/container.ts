/** Explains why a container can't start, has exited or isn't ready, from its status, its events and its log. Pure. */
import type { Container, ContainerStatus } from '#api';
import { initAndAppContainers, initAndAppStatuses, isCrashLooping, isSidecar } from '#rules';
import { failureTexts } from '#texts/en/failures.ts';
import type { EventObject, PodObject } from '../objects.ts';
import { knownErrorIn } from './crash-log.ts';
import type { Facts } from './diagnosis.ts';
import { explainBy, latestEvent, referenceRules } from './messages.ts';

/** A container, with its pod and the events that concern it. */
interface Subject {
  readonly pod: PodObject;
  readonly spec: Container;
  readonly status: ContainerStatus;
  readonly events: readonly EventObject[];
  readonly isInit: boolean;
  readonly facts: Pick<Facts, 'log'>;
}

type Exit = NonNullable<NonNullable<ContainerStatus['state']>['terminated']>;

/** Exit codes: a shell's for a command that it can't execute or find, and 128 plus the number of a signal. */
const [NOT_EXECUTABLE, NOT_FOUND, SIGKILL, SIGTERM] = [126, 127, 137, 143];

function logsCommand({ pod, spec }: Subject, isPrevious = false): string {
  const { name, namespace = 'default' } = pod.metadata;
  const hasSeveral = initAndAppContainers(pod.spec).length > 1;
  const flags = [namespace !== 'default' && `-n ${namespace}`, hasSeveral && `-c ${spec.name}`, isPrevious && '--previous'];
  return [`kubectl logs ${name}`, ...flags].filter(Boolean).join(' ');
}

/** Returns the image that couldn't be pulled. In a pod with an image volume, it's read from the kubelet's message and not the spec. */
function failedImage({ pod, spec, status }: Subject): string {
  const quoted = /image (?:tag )?"([^"]+)"/.exec(status.state?.waiting?.message ?? '')?.[1];
  return (pod.spec.volumes?.some(({ image }) => image) && quoted) || (spec.image ?? '');
}

function explainPull({ status, events }: Subject, image: string): string {
  const texts = failureTexts().image;
  const rules = [
    [/pull access denied/, texts.noRepository(image)],
    [/: not found/, texts.noTag(image)],
    [/failed to do request/, texts.noRegistry(image)],
  ] as const;
  // During the back-off, the status may not state the cause, so also check the event of the last pull attempt.
  const attempt = latestEvent(events, /^Failed$/, /^Failed to pull/);
  return explainBy(rules, status.state?.waiting?.message) ?? explainBy(rules, attempt?.message) ?? texts.other(image);
}

function explainWaiting(subject: Subject, reason: string): string {
  const { image: imageTexts, config } = failureTexts();
  const { name } = subject.spec;
  const image = failedImage(subject);
  if (reason === 'ErrImagePull' || reason === 'ImagePullBackOff') return explainPull(subject, image);
  if (reason === 'InvalidImageName') return imageTexts.invalid(image);
  if (reason === 'ErrImageNeverPull') return imageTexts.neverPull(image);
  const message = subject.status.state?.waiting?.message;
  return explainBy([...referenceRules(), [/runAsNonRoot/, config.root(name)]], message) ?? config.other(name, reason);
}

/** Says how a probe last failed and what to check, as the end of a sentence. */
function probeFailure({ spec, events }: Subject, probe: string): string | undefined {
  const texts = failureTexts().probe.because;
  const { httpGet, tcpSocket, grpc, exec } = spec[`${probe}Probe` as 'livenessProbe'] ?? {};
  const port = String((httpGet ?? tcpSocket ?? grpc)?.port);
  const failure = events.findLast(({ reason, message }) => reason === 'Unhealthy' && message?.toLowerCase().startsWith(probe));
  if (!failure) return undefined;
  if (exec) {
    const missing = [[/exec: "(.+?)": executable file not found/, texts.noProgram]] as const;
    return explainBy(missing, failure.message) ?? texts.command((exec.command ?? []).join(' ').trim());
  }
  const rules = [
    [/strconv\.Atoi/, texts.unknownPort(port)],
    [/connection refused/, texts.refused(port)],
    [/statuscode: (\d+)/, (code: string) => texts.status(httpGet?.path ?? '/', code)],
    [/deadline exceeded|timeout|timed out/, texts.timeout(port)],
  ] as const;
  return explainBy(rules, failure.message) ?? texts.other(port);
}

/** Leaves out the events of the container's earlier runs. */
function inCurrentRun(subject: Subject): Subject {
  const since = subject.status.state?.running?.startedAt ?? '';
  return { ...subject, events: subject.events.filter(({ lastTimestamp = since }) => lastTimestamp >= since) };
}

/** Explains an exit that the kubelet caused. The exit code doesn't show that, because a process may exit with 0 on SIGTERM. */
function explainKill(subject: Subject, { exitCode, startedAt = '' }: Exit): string | undefined {
  const { probe: texts, exit } = failureTexts();
  const { name } = subject.spec;
  const kill = latestEvent(subject.events, /^Killing$/, /failed \w+ probe|PostStartHook/);
  if (!kill) return undefined;
  // Repeated events are rate-limited, so an event from an earlier run still counts if the exit code is consistent with a kill.
  if ((kill.lastTimestamp ?? '') < startedAt && ![0, SIGKILL, SIGTERM].includes(exitCode)) return undefined;
  const probe = /failed (\w+) probe/.exec(kill.message ?? '')?.[1];
  if (!probe) return exit.hook(name);
  // If the container is ready now, only a liveness failure in its current run counts. Its startup probe has passed, and the restart may
  // have fixed the problem.
  const failure = subject.status.ready ? probe === 'liveness' && probeFailure(inCurrentRun(subject), probe) : probeFailure(subject, probe);
  return failure ? texts.failing(name, `${probe}Probe`, failure) : texts.killed(name, `${probe}Probe`);
}

function explainStartError({ name, command: [program = ''] = [] }: Container, message: string | undefined): string {
  const texts = failureTexts().exit;
  const rules = [
    [/environment variable "(.+?)": contains nul byte/, (variable: string) => texts.nulByte(name, variable)],
    [/to rootfs at "(.+?)": not a directory/, (path: string) => texts.mountMismatch(name, path)],
    [/not found|no such file/, /\S\s+\S/.test(program) ? texts.unsplit(name, program) : texts.notFound(name)],
  ] as const;
  return explainBy(rules, message) ?? texts.notStarted(name);
}

function explainError(subject: Subject, exitCode: number): string {
  const texts = failureTexts().exit;
  const { pod, spec, status, facts } = subject;
  const isPrevious = !status.state?.terminated;
  const error = knownErrorIn(facts.log?.(pod, spec.name, isPrevious) ?? '');
  return error
    ? `${texts.logged(spec.name, exitCode, error.line)} ${error.cure}`
    : texts.error(spec.name, exitCode, logsCommand(subject, isPrevious));
}

function explainExit(subject: Subject, exit: Exit): string | undefined {
  const texts = failureTexts().exit;
  const { pod, spec, status, isInit } = subject;
  const { name } = spec;
  const [limit, podLimit] = [spec, pod.spec].map(({ resources }) => resources?.limits?.memory?.toString());
  if (exit.reason === 'OOMKilled') return podLimit && !limit ? texts.podOutOfMemory(name, podLimit) : texts.outOfMemory(name, limit);
  if (exit.reason === 'StartError') return explainStartError(spec, exit.message);
  // Give no explanation if the runtime lost track of the container, which usually means that its node restarted.
  if (exit.reason?.endsWith('Unknown')) return undefined;
  const kill = explainKill(subject, exit);
  if (kill) return kill;
  if (exit.exitCode === 0)
    return !isInit && (spec.restartPolicy ?? pod.spec.restartPolicy) === 'Always' && !status.ready ? texts.finished(name) : undefined;
  const known = {
    [NOT_EXECUTABLE]: texts.notExecutable,
    [NOT_FOUND]: texts.notFound,
    [SIGKILL]: texts.killed,
    [SIGTERM]: texts.terminated,
  };
  return known[exit.exitCode]?.(name) ?? explainError(subject, exit.exitCode);
}

function explainRunning(subject: Subject): string | undefined {
  const { probe, pod } = failureTexts();
  const { spec, status, isInit } = subject;
  if (status.ready) return undefined;
  if (isInit && !isSidecar(spec)) return pod.initializing(spec.name, logsCommand(subject));
  const awaited = spec.startupProbe && !status.started ? 'startup' : spec.readinessProbe && 'readiness';
  if (!awaited) return undefined;
  // For readiness, look only at the current run. An earlier run may have been unready for another reason.
  const failure = probeFailure(awaited === 'readiness' ? inCurrentRun(subject) : subject, awaited);
  return failure ? probe.failing(spec.name, `${awaited}Probe`, failure) : probe.pending(spec.name, `${awaited}Probe`);
}

function explainContainer(subject: Subject): (string | undefined)[] {
  const { state = {}, lastState } = subject.status;
  const reason = state.waiting?.reason ?? '';
  if (!/^(ContainerCreating|PodInitializing|CrashLoopBackOff|RunContainerError|PostStartHookError|)$/.test(reason))
    return [explainWaiting(subject, reason)];
  const exit = state.terminated ?? lastState?.terminated;
  const lastExit = exit && explainExit(subject, exit);
  if (state.running) return [explainRunning(subject), lastExit];
  return [[lastExit, isCrashLooping(subject.pod, subject.status) && failureTexts().exit.backOff].filter(Boolean).join(' ')];
}

/** Explains each container's problem, init containers first. A ready container's earlier crash comes last. */
export function explainContainers(pod: PodObject, podEvents: readonly EventObject[], facts: Subject['facts'] = {}): string[] {
  const { initContainers = [] } = pod.spec;
  const statuses = initAndAppStatuses(pod.status);
  const isReady = ({ name }: Container): boolean => statuses.some((status) => status.name === name && status.ready);
  return initAndAppContainers(pod.spec)
    .sort((a, b) => Number(isReady(a)) - Number(isReady(b)))
    .flatMap((spec) => {
      const status = statuses.find(({ name }) => name === spec.name);
      const events = podEvents.filter(({ involvedObject }) => involvedObject?.fieldPath?.endsWith(`{${spec.name}}`));
      return status ? explainContainer({ pod, spec, status, events, facts, isInit: initContainers.includes(spec) }) : [];
    })
    .flatMap((sentence) => sentence || []);
}
