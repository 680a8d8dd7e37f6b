/**
 * Registers the Node, and renews its Lease every 10 s (KEP-589). It checks the node's status every 10 s, and reports it if it has changed,
 * or otherwise every 5 min.
 */
import type { Node } from '#api';
import { findCondition, isAlreadyExists, isConflict, StatusError } from '#apimachinery';
import { RequestError, resources } from '#client';
import { errorMessage } from '#stdlib';
import type { KubeletContext } from './context.ts';
import { rpcText } from './cri-client.ts';
import { provideCsiNode } from './csi-node.ts';
import { HEARTBEAT_LIMITS, NodeLease } from './node-lease.ts';
import { differsBeyondHeartbeat, initialNode, nodeStatusOf, type NodeObservation } from './node-status.ts';
import { RuntimeMonitor } from './runtime-monitor.ts';

export interface NodeReporter {
  /** Runs until the process ends. */
  start(): void;
  /** Returns why the pod network isn't ready, or undefined if it is. hostNetwork pods don't need it. */
  networkProblem(): string | undefined;
  nodeUid(): string | undefined;
  /** Reports the status without waiting for the next round. */
  reportNow(): void;
  /** Queries the runtime's status, version and images now. */
  observe(): Promise<NodeObservation>;
}

/** How long a resumed kubelet waits before its first report. Its status hasn't changed, so it lets the control plane start first. */
const RESUME_DELAY_MS = 500;
const REGISTER_RETRY_MAX_MS = 7_000;
/**
 * How often the runtime's status is checked (the kubelet's updateRuntimeUp). Checks are more frequent until the network is first ready, so
 * that the first pods start sooner.
 */
const RUNTIME_CHECK_MS = 5_000;
const FIRST_RUNTIME_CHECK_MS = 500;
const TRANSITION_EVENTS: readonly (readonly [string, string, string])[] = [
  ['MemoryPressure', 'False', 'NodeHasSufficientMemory'],
  ['MemoryPressure', 'True', 'NodeHasInsufficientMemory'],
  ['DiskPressure', 'False', 'NodeHasNoDiskPressure'],
  ['DiskPressure', 'True', 'NodeHasDiskPressure'],
  ['PIDPressure', 'False', 'NodeHasSufficientPID'],
  ['Ready', 'True', 'NodeReady'],
  ['Ready', 'False', 'NodeNotReady'],
];

/**
 * Creates the node reporter. `onNetworkReady` is called when the pod network becomes ready, `pressures` returns the active pressure
 * conditions, and `volumesInUse` the disks that pods need.
 */
export function createNodeReporter(
  context: KubeletContext,
  onNetworkReady: () => void,
  pressures: () => readonly string[],
  volumesInUse: () => string[],
): NodeReporter {
  const { process, settings, heartbeatClient: client, recorder } = context;
  const { clock, telemetry } = process;
  const facts = process.kernel!.facts;
  const { nodeName } = settings;
  const runtime = new RuntimeMonitor(context, onNetworkReady, pressures);
  let uid: string | undefined;
  let lastReportMs = -Infinity;
  const recorded = new Map<string, string>();
  let reportedWallMs = 0;
  const save = () => uid && { uid, lastReportMs, reportedWallMs, recorded: [...recorded] };
  const saved = process.checkpoint.keep('node', save) || undefined;
  if (saved) {
    ({ uid, reportedWallMs } = saved);
    // Only keep the saved time of the last status report if that report is recent. In a prebuilt cluster, it dates from when the snapshot
    // was built, so a new report is due at once.
    if (clock.wallMs() - reportedWallMs < settings.nodeStatusReportFrequencyMs) lastReportMs = saved.lastReportMs;
    for (const [type, status] of saved.recorded) recorded.set(type, status);
  }
  const nodeSubject = { reference: { kind: 'Node', name: nodeName, uid: nodeName, apiVersion: 'v1' } };

  const recordTransitions = (node: Pick<Node, 'status'>): void => {
    for (const [type, status, reason] of TRANSITION_EVENTS) {
      if (findCondition(node.status?.conditions, type)?.status !== status || recorded.get(type) === status) continue;
      // Don't emit NodeNotReady for a node that has just registered.
      if (recorded.has(type) || !(type === 'Ready' && status === 'False'))
        recorder.event(nodeSubject, 'Normal', reason, `Node ${nodeName} status is now: ${reason}`);
      recorded.set(type, status);
    }
  };
  /** Reports a reboot and the loss of readiness, which show only in comparison with the Node as it was. */
  const noteChanges = (before: Node, after: Node): void => {
    const oldBoot = before.status?.nodeInfo?.bootID;
    const boot = after.status?.nodeInfo?.bootID;
    if (oldBoot && oldBoot !== boot)
      recorder.event(nodeSubject, 'Warning', 'Rebooted', `Node ${nodeName} has been rebooted, boot id: ${boot}`);
    const ready = findCondition(after.status?.conditions, 'Ready');
    if (ready?.status === 'False' && findCondition(before.status?.conditions, 'Ready')?.status !== 'False')
      telemetry.log('info', 'Node became not ready', { node: nodeName, condition: JSON.stringify(ready) });
  };
  const register = async (onForbidden: () => void): Promise<void> => {
    for (let delayMs = 200; ; delayMs = Math.min(delayMs * 2, REGISTER_RETRY_MAX_MS)) {
      const observation = await runtime.observe();
      const node = initialNode(settings, nodeStatusOf(facts, settings, observation, undefined));
      try {
        let known: Node;
        try {
          known = await client!.create(resources.nodes, node);
          telemetry.log('info', `Successfully registered node`, { node: nodeName });
        } catch (error) {
          if (!(error instanceof StatusError) || !isAlreadyExists(error)) throw error;
          known = await client!.get(resources.nodes, nodeName);
          telemetry.log('info', `Node was previously registered`, { node: nodeName });
        }
        uid = known.metadata.uid;
        await provideCsiNode(client!, nodeName, uid!);
        recordTransitions(known);
        recorder.event(nodeSubject, 'Normal', 'NodeAllocatableEnforced', 'Updated Node Allocatable limit across pods');
        return;
      } catch (error) {
        telemetry.log('warning', `Unable to register node with API server: ${errorMessage(error)}`);
        if (error instanceof StatusError && error.status.code === 403) onForbidden();
        await clock.sleep(delayMs);
      }
    }
  };
  const reportIfNeeded = async (known: Node, observation: NodeObservation): Promise<void> => {
    uid = known.metadata.uid;
    const status = nodeStatusOf(facts, settings, observation, known.status, volumesInUse());
    const isDue = clock.monotonicMs() - lastReportMs >= settings.nodeStatusReportFrequencyMs;
    if (!isDue && !differsBeyondHeartbeat(known.status, status)) return;
    const updated = await client!.updateStatus(resources.nodes, { ...known, status }, HEARTBEAT_LIMITS);
    noteChanges(known, updated);
    lastReportMs = clock.monotonicMs();
    reportedWallMs = clock.wallMs();
    recordTransitions(updated);
  };
  /** Like the real kubelet, it first uses a cached Node, and reads the one in etcd only if that turns out to be stale. */
  const report = async (): Promise<void> => {
    const observation = await runtime.observe();
    try {
      await reportIfNeeded(
        await client!.get(resources.nodes, nodeName, undefined, { resourceVersion: '0', ...HEARTBEAT_LIMITS }),
        observation,
      );
    } catch (error) {
      if (!isConflict(error)) throw error;
      await reportIfNeeded(await client!.get(resources.nodes, nodeName, undefined, HEARTBEAT_LIMITS), observation);
    }
  };
  /**
   * Runs `work` every `periodMs`, without overlap. A failure is logged, and the next period tries again. After a timeout it tries again at
   * once: the connection to a silent API server is given up after 45 s, which leaves the node only seconds before it turns NotReady.
   */
  const repeat = async (what: string, periodMs: number, work: () => Promise<void>): Promise<never> => {
    for (;;) {
      const startedMs = clock.monotonicMs();
      try {
        await work();
      } catch (error) {
        telemetry.log('error', `${what}: ${errorMessage(error)}`);
        if (error instanceof RequestError && error.code === 'ETIMEDOUT') continue;
      }
      await clock.sleep(Math.max(1, periodMs - (clock.monotonicMs() - startedMs)));
    }
  };
  /** Polls the runtime more often than the status is reported, so that pods start as soon as possible. A change is reported immediately. */
  const watchRuntime = async (): Promise<never> => {
    let wasEverReady = false;
    let before = JSON.stringify(runtime.status);
    for (;;) {
      try {
        await runtime.check();
      } catch (error) {
        telemetry.log('error', `Container runtime sanity check failed: ${rpcText(error)}`);
      }
      wasEverReady ||= runtime.isNetworkReady;
      const now = JSON.stringify(runtime.status);
      if (client && uid && before !== now) {
        await report().catch((error: unknown) => telemetry.log('error', `Error updating node status, will retry: ${errorMessage(error)}`));
      }
      before = now;
      await clock.sleep(wasEverReady ? RUNTIME_CHECK_MS : FIRST_RUNTIME_CHECK_MS);
    }
  };
  return {
    observe: () => runtime.observe(),
    networkProblem: () => runtime.networkProblem,
    nodeUid: () => uid,
    reportNow() {
      if (!client || !uid) return;
      report().catch((error: unknown) => telemetry.log('error', `Error updating node status, will retry: ${errorMessage(error)}`));
    },
    start() {
      void watchRuntime();
      if (!client) return;
      if (!saved) recorder.event(nodeSubject, 'Normal', 'Starting', 'Starting kubelet.');
      const run = async (): Promise<void> => {
        // Start renewing the Lease only after the Node that owns it is registered. If the kubelet isn't allowed to register, renew it
        // anyway.
        const lease = new NodeLease(client, settings, clock, () => uid);
        let renewing: Promise<void> | undefined;
        const keepLease = (): void =>
          void (renewing ??= repeat('Failed to update lease', (settings.leaseDurationSeconds * 1000) / 4, () => lease.renew()));
        if (saved) await clock.sleep(RESUME_DELAY_MS);
        else if (settings.registersNode) await register(keepLease);
        keepLease();
        await repeat('Error updating node status, will retry', settings.nodeStatusUpdateFrequencyMs, report);
      };
      void run();
    },
  };
}
