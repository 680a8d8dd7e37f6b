/** The JSON messages that a log agent sends to the store. */

/** The container that wrote a line. */
export interface Source {
  readonly namespace: string;
  readonly pod: string;
  readonly uid: string;
  readonly container: string;
  readonly node: string;
}

/** Consecutive lines from one container's log. */
export interface Chunk {
  readonly source: Source;
  readonly containerId: string;
  /** The index of the first line within this container's log. The store uses it to drop duplicates. */
  readonly first: number;
  readonly lines: readonly (readonly [timeMs: number, text: string])[];
}

/** A period in which log lines were lost, or may have been. */
export interface Gap {
  readonly node: string;
  readonly fromMs: number;
  readonly toMs: number;
  readonly text: string;
}

/** One request to the store. An empty one is a heartbeat. */
export interface Push {
  readonly node: string;
  readonly chunks: readonly Chunk[];
  readonly gaps: readonly Gap[];
}

/** An idle agent sends an empty push this often. */
export const HEARTBEAT_MS = 20_000;
/** The most gaps to keep. Older ones are dropped. */
export const GAPS_MAX = 50;

const areTexts = (...values: unknown[]): boolean => values.every((value) => typeof value === 'string' && value.length < 1_024);
const isTime = (value: unknown): boolean => typeof value === 'number' && Math.abs(value) < 8e15;

/** Parses and validates a request body. Throws if it's invalid. */
export function readPush(body: string): Push {
  const push = JSON.parse(body) as Push;
  const isValid =
    areTexts(push.node) &&
    push.gaps.every(({ node, text, fromMs, toMs }) => areTexts(node, text) && isTime(fromMs) && isTime(toMs)) &&
    push.chunks.every(
      ({ source: { namespace, pod, uid, container, node }, containerId, first, lines }) =>
        areTexts(namespace, pod, uid, container, node, containerId) &&
        Number.isInteger(first) &&
        lines.every(([timeMs, text]) => isTime(timeMs) && typeof text === 'string'),
    );
  if (!isValid) throw new Error('a field is missing or of the wrong type');
  return push;
}
