/** Finds the latest election among the spans that etcd's members recorded, and puts its messages in order. It's pure. */
import { quorumFacts } from '#diagnoses';
import type { Span } from '../../../model/trace/followed-request.ts';
import { count, text } from '../../../model/trace/span-fields.ts';

/** The tolerance for comparing timestamps from different machines, whose clocks can differ slightly. */
const CLOCK_SLACK_MS = 50;
/** A campaign is over once its member has been quiet for this many election timeouts. */
const QUIET_TIMEOUTS = 3;
/** How long to wait for the first write after an election, and how many election timeouts to wait for an undecided campaign. */
const FIRST_WRITE_WAIT_MS = 4_000;
const CAMPAIGN_TIMEOUTS = 4;
/** How long to keep waiting after the first write, for the members that its majority didn't need. */
const LAST_REPLY_WAIT_MS = 300;
/** How much longer to wait for a member's report that is known to be missing. One that loses its power first never sends it. */
const MISSING_REPORT_WAIT_MS = 4_000;

export interface Election {
  /** The last heartbeat that each follower received from the old leader. There are none after a leadership transfer. */
  readonly heartbeats: readonly Span[];
  /** The sent messages and any leader step-downs, in causal order. */
  readonly events: readonly Span[];
  /** The span IDs of the messages that arrived. The members report separately, so a sender's span may not be in `events` yet. */
  readonly delivered: ReadonlySet<string | undefined>;
  /** The new leader's first append, or undefined if no member has won. */
  readonly win: Span | undefined;
  readonly firstWrite: Span | undefined;
}

/** The type of a recorded message, as the Raft core names it. */
export const typeOf = (span: Span): string => text(span, 'raft.type');
export const termOf = (span: Span): number => count(span, 'raft.term');
/** When a follower received its last heartbeat. The span is recorded later, so this subtracts the heartbeat's age. */
export const receivedMs = (span: Span): number => span.wallMs - count(span, 'election.age_ms');

export const isSent = (span: Span, ...types: string[]): boolean => span.name === 'election.send' && types.includes(typeOf(span));
const latest = (spans: readonly Span[], timeOf = (span: Span): number => span.wallMs): number => Math.max(...spans.map(timeOf));

/**
 * Merges the members' spans in causal order: each member's own order is kept, and a message is received only after it was sent, whatever
 * the clocks say.
 */
function inCausalOrder(spans: readonly Span[]): Span[] {
  const queues = [...new Set(spans.map(({ machine }) => machine))].map((name) => spans.filter(({ machine }) => machine === name));
  const unsent = new Set<string | undefined>(spans.map(({ spanId }) => spanId));
  const ordered: Span[] = [];
  for (;;) {
    const ready = queues.filter(([head]) => head && !unsent.has(head.parentSpanId));
    const next = ready.sort((a, b) => a[0]!.wallMs - b[0]!.wallMs)[0]?.shift();
    if (!next) return ordered;
    unsent.delete(next.spanId);
    ordered.push(next);
  }
}

/** Returns each leader's first append, oldest first. */
function winsIn(spans: readonly Span[]): Span[] {
  const appends = spans.filter((span) => isSent(span, 'append'));
  return appends.filter((span) => appends.find((each) => termOf(each) === termOf(span)) === span).sort((a, b) => termOf(a) - termOf(b));
}

/** Whether a span is one of the new term's first messages. A forwarded proposal counts only if it became the term's first write. */
function followsWin(span: Span, win: Span, firstWrite: Span | undefined): boolean {
  if (isSent(span, 'append', 'heartbeat')) return termOf(span) === termOf(win);
  return isSent(span, 'propose') && firstWrite !== undefined && text(span, 'etcd.request.id') === text(firstWrite, 'etcd.request.id');
}

/** Collects the election between two leaders' first appends, `previous` and `win`. Without `win`, it collects an undecided campaign. */
function electionBetween(spans: readonly Span[], previous: Span | undefined, win: Span | undefined): Election | undefined {
  const oldTerm = previous ? termOf(previous) : 0;
  const untilMs = win ? win.wallMs + CLOCK_SLACK_MS : Infinity;
  const during = spans.filter((span) => termOf(span) >= oldTerm && span.wallMs <= untilMs && span.wallMs >= (previous?.wallMs ?? 0));
  const heard = during.filter(({ name }) => name === 'election.last_heartbeat');
  const lastHeardMs = latest(heard, receivedMs);
  const handoverMs = latest(during.filter((span) => isSent(span, 'timeoutNow')));
  const sinceMs = Math.max(lastHeardMs, handoverMs - CLOCK_SLACK_MS);
  const campaign = during.filter(
    (span) =>
      span.wallMs >= sinceMs &&
      (isSent(span, 'preVote', 'vote') ? termOf(span) > oldTerm : isSent(span, 'timeoutNow') || span.name === 'election.step_down'),
  );
  if (!campaign.some((span) => isSent(span, 'preVote', 'vote'))) return undefined;
  const firstWrite = win && spans.find((span) => span.name === 'election.first_write' && termOf(span) === termOf(win));
  const requests = [...campaign, ...(win ? spans.filter((span) => followsWin(span, win, firstWrite)) : [])];
  // Find the replies by trace ID, which a reply shares with its request.
  const traces = new Set(requests.map(({ traceId }) => traceId));
  const own = inCausalOrder(spans.filter(({ traceId }) => traces.has(traceId)));
  const isRecent = (span: Span): boolean => receivedMs(span) > lastHeardMs - count(span, 'election.timeout_ms');
  return {
    heartbeats: handoverMs > lastHeardMs ? [] : heard.filter(isRecent),
    events: own.filter(({ name }) => name !== 'election.receive'),
    delivered: new Set(own.filter(({ name }) => name === 'election.receive').map(({ parentSpanId }) => parentSpanId)),
    win,
    firstWrite,
  };
}

/** Returns the campaign that's going on at `nowMs`, or else the last election that was won. */
export function latestElection(spans: readonly Span[], nowMs: number): Election | undefined {
  const wins = winsIn(spans);
  const won = wins.length > 0 ? electionBetween(spans, wins.at(-2), wins.at(-1)) : undefined;
  const open = electionBetween(spans, wins.at(-1), undefined);
  const last = open?.events.findLast((span) => isSent(span, 'preVote', 'vote'));
  const isGoingOn = last !== undefined && nowMs - last.wallMs < QUIET_TIMEOUTS * count(last, 'election.timeout_ms');
  return isGoingOn ? open : (won ?? open);
}

/**
 * Returns the replies that told the new leader that a majority has stored the `write`, or without one, the term's first entry. Returns
 * undefined while the record shows no majority.
 */
export function committingReplies({ events, delivered, win }: Election, write: Span | undefined): Span[] | undefined {
  if (!win) return undefined;
  const index = write ? count(write, 'raft.index') : count(win, 'raft.index') + 1;
  const replies = events.filter((span) => isSent(span, 'appendReply') && termOf(span) === termOf(win) && delivered.has(span.spanId));
  const stored = replies.filter((span) => span.attributes['raft.success'] === true && count(span, 'raft.index') >= index);
  const followers = new Set(stored.map(({ machine }) => machine));
  return followers.size + 1 >= quorumFacts(count(win, 'election.voters')).quorum ? stored : undefined;
}

/** Whether the record lacks the sending of a message that arrived, or the majority behind the new leader's latest entry. */
function lacksReport(election: Election): boolean {
  const { events, delivered, win, firstWrite } = election;
  const sent = new Set(events.map(({ spanId }) => spanId));
  if ([...delivered].some((spanId) => spanId !== undefined && !sent.has(spanId))) return true;
  return win !== undefined && committingReplies(election, firstWrite) === undefined;
}

/** Returns the time until which an election is recorded. */
function endOf({ events, win, firstWrite }: Election): number {
  if (firstWrite) return firstWrite.wallMs + LAST_REPLY_WAIT_MS;
  if (win) return win.wallMs + FIRST_WRITE_WAIT_MS;
  const first = events.find((span) => isSent(span, 'preVote', 'vote'))!;
  return first.wallMs + CAMPAIGN_TIMEOUTS * count(first, 'election.timeout_ms');
}

/** Whether waiting any longer is unlikely to add to an election's recording. On a busy device, a member's report can be a second late. */
export const isElectionSettled = (election: Election, nowMs: number): boolean =>
  nowMs >= endOf(election) + (lacksReport(election) ? MISSING_REPORT_WAIT_MS : 0);
