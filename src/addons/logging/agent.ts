/**
 * A node-level logging agent, as in the Kubernetes docs' "Logging Architecture". It ships container logs to the store in batches, and
 * reports lost lines.
 * Start with tail.ts, which reads the files. store.ts is the backend.
 */
import { createHttpClient, lookUp, type HttpClient, type Process, type Program } from '#host';
import { errorMessage, type Flags } from '#stdlib';
import { bytesOf, runDaemon, log } from '../base/daemon.ts';
import { GAPS_MAX, HEARTBEAT_MS, type Gap, type Push } from './push.ts';
import { LINKS, Tail, type Position } from './tail.ts';

const STATE_DIRECTORY = '/var/lib/log-agent';
const STATE = `${STATE_DIRECTORY}/positions.json`;
const BATCH_DELAY_MS = 1_000;
const RETRY_MS = 3_000;
const TIMEOUT_MS = 10_000;

/** The state that's saved on the node across agent restarts. */
interface State {
  aliveMs: number;
  positions: Record<string, Position>;
  /** Gaps that haven't been sent to the store yet. */
  gaps: Gap[];
  /** How many lines the log store has accepted. `beganMs` is when that store started empty, so a different value means a new store. */
  store?: { readonly beganMs: number; lines: number };
}

/** Returns a function that sends a push. It resolves to the store's `beganMs`, or to undefined on failure. */
function sender(process: Process, store: string): (push: Push) => Promise<number | undefined> {
  const { hostname, port } = new URL(store);
  let client: HttpClient | undefined;
  let isFailing = false;
  return async (push) => {
    try {
      client ??= createHttpClient(process.network, process.clock, {
        address: (await lookUp(process, hostname))[0]!,
        port: Number(port || 80),
      });
      const answer = await client.request(
        { method: 'POST', path: '/push', headers: [], body: JSON.stringify(push) },
        { timeoutMs: TIMEOUT_MS },
      );
      const text = await answer.text();
      if (answer.status !== 200 || !Number(text)) throw new Error(`${answer.status} ${text.slice(0, 200).trim()}`);
      if (isFailing) await log(process, 'info', 'The store answers: shipping what has waited');
      isFailing = false;
      return Number(text);
    } catch (error) {
      client?.close();
      client = undefined;
      if (!isFailing) await log(process, 'warning', `Cannot ship to ${store}, lines wait on this node: ${errorMessage(error)}`);
      isFailing = true;
      return undefined;
    }
  };
}

async function ship(process: Process, flags: Flags): Promise<void> {
  const { files, clock } = process;
  const node = process.env['NODE_NAME'] ?? process.hostname;
  const bufferBytes = bytesOf(flags, 'buffer-kib', 1_024);
  const send = sender(process, flags.get('store') ?? 'http://log-store.logging.svc');
  if (!files.stat(LINKS)) throw new Error(`${LINKS} doesn't exist: mount the node's /var/log as a hostPath volume`);
  files.makeDirectory(STATE_DIRECTORY, { recursive: true });
  const earlier = files.stat(STATE) && (JSON.parse(files.readText(STATE)) as State);
  const state = earlier ?? { aliveMs: clock.wallMs(), positions: {}, gaps: [] };
  let hasChanges: boolean;
  let isEnding = false;
  let wake: (() => void) | undefined;
  const onChange = (): void => {
    hasChanges = true;
    wake?.();
  };
  const onLoss = (text: string, fromMs = state.aliveMs, toMs = clock.wallMs()): void => {
    if (state.gaps.some((gap) => gap.text === text && gap.fromMs === fromMs)) return;
    state.gaps = [...state.gaps, { node, fromMs, toMs, text }].slice(-GAPS_MAX);
    void log(process, 'warning', `Gap: ${text}`);
    onChange();
  };
  process.onSignal('TERM', () => {
    isEnding = true;
    onChange();
  });
  await log(process, 'info', `Following ${LINKS} on ${node}; buffer for removed logs: ${bufferBytes / 1024} KiB`);
  if (earlier) onLoss('the agent was down: if a pod came and went in this time, its lines are lost');
  const tail = new Tail(files, node, bufferBytes, { onChange, onLoss });
  tail.start(state.positions);
  for (;;) {
    const isLast = isEnding;
    hasChanges = false;
    const batch = tail.batch();
    const { gaps } = state;
    const beganMs = await send({ node, chunks: batch.chunks, gaps });
    if (beganMs !== undefined) {
      batch.commit();
      state.gaps = state.gaps.filter((gap) => !gaps.includes(gap));
      if (state.store?.beganMs !== beganMs) {
        if (state.store)
          onLoss(`the store began anew: ${state.store.lines} lines shipped to the old one are lost`, state.store.beganMs, beganMs);
        state.store = { beganMs, lines: 0 };
      }
      for (const { lines } of batch.chunks) state.store.lines += lines.length;
    }
    const { positions } = tail;
    // Forget the position in this agent's own log. It's fully shipped and will be deleted with the pod, so the next agent shouldn't report
    // it as lost.
    if (isLast && beganMs !== undefined) for (const link in positions) if (link.startsWith(`${process.hostname}_`)) delete positions[link];
    files.write(STATE, JSON.stringify(Object.assign(state, { aliveMs: clock.wallMs(), positions })));
    if (isLast || (isEnding && beganMs === undefined)) return;
    if (!hasChanges && beganMs !== undefined) {
      const stop = clock.after(HEARTBEAT_MS, onChange);
      await new Promise<void>((resolve) => (wake = resolve));
      stop();
    }
    if (!isEnding) await clock.sleep(beganMs === undefined ? RETRY_MS : BATCH_DELAY_MS);
  }
}

/** Exits with 0 after SIGTERM and a final batch, or with 1 if flags or mounts are wrong. */
export const logAgent: Program = (process) => runDaemon(process, { string: 'store', int: 'buffer-kib' }, ship);
