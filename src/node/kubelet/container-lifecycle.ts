/** Runs one container's state machine, and converts the runtime's reports into its events. */
import type { cri } from '#contracts';
import type { Clock, Telemetry } from '#host';
import {
  containerMachine,
  nextPullDelayMs,
  startLifecycle,
  type ContainerEvent,
  type LifecycleActor,
  type SavedLifecycle,
} from '#lifecycle';

/** The telemetry calls that register a state machine for display, and publish its state. */
export type LifecycleTelemetry = Pick<Telemetry, 'trackLifecycle' | 'report'>;

interface ContainerLifecycleOptions {
  /** The container's name, as `namespace/pod/container`. */
  readonly name: string;
  readonly image: string;
  readonly clock: Clock;
  readonly telemetry: LifecycleTelemetry;
  readonly requestSync: () => void;
  readonly maxRestartDelayMs?: number | undefined;
  readonly saved?: SavedLifecycle | undefined;
}

/** The exit code and reason for a container that has vanished from the runtime, as the real kubelet reports them. */
const VANISHED = { exitCode: 137, reason: 'ContainerStatusUnknown' };

function exitOf({ id, exitCode, reason, startedAt, finishedAt }: cri.ContainerStatus): ContainerEvent {
  return { type: 'EXITED', containerId: id, ranMs: startedAt ? finishedAt - startedAt : 0, detail: { exitCode, reason } };
}

/**
 * The state to resume in, for each state that waits on a runtime call. Calls in flight don't survive a snapshot, so the container goes back
 * to the state before the call.
 */
const BEFORE_CALL: Readonly<Record<string, string>> = { pulling: 'waiting', stopping: 'running' };
const withoutCalls = (saved: SavedLifecycle): SavedLifecycle => ({ ...saved, state: BEFORE_CALL[saved.state] ?? saved.state });

/** The lifecycle of one container name in one pod, across all of its restarts. */
export class ContainerLifecycle {
  readonly #actor: LifecycleActor<typeof containerMachine>;
  readonly #clock: Clock;
  readonly #name: string;
  readonly #telemetry: LifecycleTelemetry;

  /** Starts the state machine. `latest` is the container's latest attempt in the runtime, which a previous kubelet may have started. */
  constructor({ name, clock, telemetry, saved, ...input }: ContainerLifecycleOptions, latest: cri.ContainerStatus | undefined) {
    const publish = (state: string): void => {
      const { containerId, restartDelayMs, failedPull } = this.context;
      const delayMs = state === 'back-off' ? restartDelayMs : state === 'pull-back-off' ? failedPull?.delayMs : undefined;
      telemetry.report({ type: 'container', name, state, containerId, delayMs });
    };
    // Publishing starts after the first observation, so that a container that is already running never appears to be waiting.
    let onState: typeof publish | undefined = undefined;
    this.#clock = clock;
    this.#name = name;
    this.#telemetry = telemetry;
    this.#actor = startLifecycle(containerMachine, {
      kind: 'container',
      name,
      clock,
      telemetry,
      input,
      resumeFrom: saved && withoutCalls(saved),
      onState: (state) => onState?.(state),
    });
    this.observe(latest);
    onState = publish;
    publish(this.state);
  }

  get state(): string {
    return this.#actor.state;
  }

  get context(): ReturnType<LifecycleActor<typeof containerMachine>['getSnapshot']>['context'] {
    return this.#actor.getSnapshot().context;
  }

  /** Whether the container may be created, which is only after its state machine has accepted `PULL`. */
  get mayCreate(): boolean {
    return this.state === 'pulling';
  }

  get isBackingOff(): boolean {
    return this.state === 'back-off' || this.state === 'pull-back-off';
  }

  send(event: ContainerEvent): void {
    this.#actor.send(event);
  }

  save(): SavedLifecycle {
    return this.#actor.save('image', 'containerId', 'restartDelayMs', 'sinceExitMs', 'failedPull');
  }

  /** Updates the state machine from the container's latest attempt in the runtime. It sends no event if the two already agree. */
  observe(latest: cri.ContainerStatus | undefined): void {
    const { containerId } = this.context;
    const isKnown = containerId === latest?.id;
    if (containerId !== undefined && !isKnown) {
      if (this.#isAlive()) this.send({ type: 'EXITED', containerId, ranMs: 0, detail: VANISHED });
      this.send({ type: 'REMOVED' });
    }
    if (!latest) return;
    const detail = { restartCount: latest.metadata.attempt };
    if (latest.state === 'CONTAINER_CREATED') {
      if (!isKnown) this.send({ type: 'CREATED', containerId: latest.id, detail });
    } else if (latest.state === 'CONTAINER_RUNNING') {
      if (!isKnown || this.state === 'created') this.send({ type: 'STARTED', containerId: latest.id, detail });
    } else if (!isKnown || this.#isAlive()) this.send(exitOf(latest));
  }

  /** Records the image in the container's spec. If it has changed, the pull and restart back-offs are cleared. */
  useImage(image: string): void {
    if (image !== this.context.image) this.send({ type: 'IMAGE_CHANGED', image });
  }

  /**
   * Asks the state machine to restart the container, which it either allows or delays with a back-off. The back-off is measured from
   * `knownExitMs`, the last exit that was known when the sync began. If this sync has killed the container for a failed probe, that's the
   * previous attempt's exit, so the time that the container ran counts toward the back-off.
   */
  requestRestart(latest: cri.ContainerStatus, knownExitMs: number): void {
    if (this.state !== 'exited' && this.state !== 'created') return;
    // Clamp to zero, because the node's clock may have been set back since the exit.
    const sinceExitMs = Math.max(0, this.#clock.wallMs() - latest.finishedAt);
    const sinceKnownExitMs = Math.max(sinceExitMs, this.#clock.wallMs() - knownExitMs);
    const delayMs = this.context.restartDelayMs;
    this.send({ type: 'RESTART', sinceExitMs, sinceKnownExitMs, ...(sinceKnownExitMs < delayMs && { detail: { delayMs } }) });
  }

  failPull(message: string): void {
    const atMs = this.#clock.wallMs();
    this.send({ type: 'PULL_FAILED', atMs, message, detail: { reason: 'ErrImagePull', delayMs: nextPullDelayMs(this.context, atMs) } });
  }

  /** Gives up a pending restart, because the pod has finished or is terminating. */
  cancelRestart(latest: cri.ContainerStatus | undefined): void {
    if (this.isBackingOff) this.send({ type: 'POD_ENDED' });
    if (this.state === 'waiting' && latest?.state === 'CONTAINER_EXITED') this.send(exitOf(latest));
  }

  /** Keeps the state machine in `stopping` while `stopContainer` runs. The next observation supplies the exit code. */
  async whileStopping(reason: string, stopContainer: () => Promise<void>): Promise<void> {
    this.send({ type: 'STOP', detail: { reason } });
    try {
      await stopContainer();
    } catch (error) {
      this.send({ type: 'STOP_FAILED' });
      throw error;
    }
  }

  /** Reports that this lifecycle has ended, so that observers stop tracking its name. */
  reportEnd(): void {
    this.#telemetry.report({ type: 'container', name: this.#name, state: undefined });
  }

  stop(): void {
    this.#actor.stop();
    this.reportEnd();
  }

  #isAlive(): boolean {
    return this.state === 'running' || this.state === 'stopping' || this.state === 'created';
  }
}
