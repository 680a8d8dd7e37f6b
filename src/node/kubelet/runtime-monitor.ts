/** What the kubelet knows about the health of its container runtime and the pod network. node-reporter.ts decides when to ask. */
import type { cri } from '#contracts';
import type { KubeletContext } from './context.ts';
import { rpcText } from './cri-client.ts';
import { networkProblemOf, type NodeObservation } from './node-status.ts';

/** How long the runtime may be unresponsive before it counts as down. That leaves it time to restart (maxWaitForContainerRuntime). */
const RUNTIME_UNRESPONSIVE_MAX_MS = 30_000;

export class RuntimeMonitor {
  #answer: { readonly status: cri.StatusResponse; readonly atMs: number } | undefined;

  constructor(
    private readonly context: KubeletContext,
    private readonly onNetworkReady: () => void,
    private readonly pressures: () => readonly string[],
  ) {}

  /** The runtime's last reported status, or undefined while it counts as down. */
  get status(): cri.StatusResponse | undefined {
    if (!this.#answer) return undefined;
    const silentMs = this.context.process.clock.monotonicMs() - this.#answer.atMs;
    return silentMs < RUNTIME_UNRESPONSIVE_MAX_MS ? this.#answer.status : undefined;
  }

  get networkProblem(): string | undefined {
    const { status } = this;
    return status ? networkProblemOf(status) : 'container runtime is down';
  }

  get isNetworkReady(): boolean {
    return this.networkProblem === undefined;
  }

  /** Queries the runtime's status, and rejects if there is no answer. */
  async check(): Promise<void> {
    const { cri, process } = this.context;
    const wasReady = this.isNetworkReady;
    this.#answer = { status: await cri.status(), atMs: process.clock.monotonicMs() };
    if (!wasReady && this.isNetworkReady) this.onNetworkReady();
  }

  /** Queries the runtime's status, version and images. A failure is part of the result. */
  async observe(): Promise<NodeObservation> {
    const { cri } = this.context;
    const { clock, telemetry } = this.context.process;
    try {
      await this.check();
      const [version, images] = await Promise.all([cri.version(), cri.listImages()]);
      const runtimeVersion = version.runtimeVersion.replace(/^v/, '');
      return { nowMs: clock.wallMs(), runtime: this.status, runtimeVersion, images, pressures: this.pressures() };
    } catch (error) {
      telemetry.log('error', `Container runtime sanity check failed: ${rpcText(error)}`);
      return {
        nowMs: clock.wallMs(),
        runtime: this.status,
        runtimeVersion: 'Unknown',
        runtimeError: error,
        images: [],
        pressures: this.pressures(),
      };
    }
  }
}
