/**
 * Decides when a machine sends its telemetry to the page. Notable records are sent within 100 ms. An idle cluster's routine
 * records wait for the next whole second, so that all machines wake the page together. No record is dropped or reordered.
 */
import type { RecordedSpan, Recorder } from '../machine/recorder.ts';
import type { ComponentFacts } from '../machine/telemetry.ts';

/** The longest delay before a notable record is sent, in real milliseconds. */
const NOTABLE_DELAY_MS = 100;
const ROUTINE_MS = 1_000;
/** How many entries an etcd member may apply before that counts as notable. The cluster map doesn't show a lag of so few entries. */
const ROUTINE_ENTRIES = 2;

function isRoutineProgress(sent: ComponentFacts['raft'], now: ComponentFacts['raft']): boolean {
  return sent !== undefined && sent.role === now?.role && sent.term === now.term && now.commit - sent.commit <= ROUTINE_ENTRIES;
}

interface PaceOptions {
  /** Whether the lab runs at normal speed. At any other speed, and while paused, every record is sent promptly. */
  readonly isRealTime: () => boolean;
  readonly isRoutineSpan: (span: RecordedSpan) => boolean;
}

/**
 * Calls `send` whenever the recorder's records are due. It returns a function that sends the waiting records at once. Call that when the
 * speed changes, or delayed records would keep updating the page for up to a second after a pause.
 */
export function paceTelemetry(recorder: Recorder, { isRealTime, isRoutineSpan }: PaceOptions, send: () => void): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  /** Whether the pending timer fires within `NOTABLE_DELAY_MS`. */
  let isPrompt = false;
  let raft: ComponentFacts['raft'];
  let sentRaft: ComponentFacts['raft'];
  const flush = (): void => {
    timer = undefined;
    isPrompt = false;
    sentRaft = raft;
    send();
  };
  recorder.onRecord(({ span, facts } = {}) => {
    raft = facts?.raft ?? raft;
    if (isPrompt) return;
    const isRoutine = isRealTime() && (span ? isRoutineSpan(span) : isRoutineProgress(sentRaft, facts?.raft));
    if (isRoutine && timer !== undefined) return;
    clearTimeout(timer);
    isPrompt = !isRoutine;
    timer = setTimeout(flush, isRoutine ? ROUTINE_MS - (Date.now() % ROUTINE_MS) : NOTABLE_DELAY_MS);
  });
  return () => {
    if (timer === undefined) return;
    clearTimeout(timer);
    flush();
  };
}
