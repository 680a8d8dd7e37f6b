/**
 * Checks that a history is linearizable: that its operations can be put in one sequence that a model accepts, in which none
 * comes before an operation that had returned when it was called. Keys are independent, so each is checked alone.
 */

/** One operation: when it was called, when it returned (undefined: its outcome is not known), and what it did. */
export interface Operation<Action> {
  readonly key: string;
  readonly call: number;
  readonly ret: number | undefined;
  readonly action: Action;
}

/** What a key's operations do, one at a time. States are compared with Object.is. */
export interface Model<Action, State> {
  readonly initial: State;
  /** The state after the action, undefined if the action cannot have had its outcome in this state. */
  step(state: State, action: Action, isKnown: boolean): { readonly state: State } | undefined;
}

export type Verdict = 'legal' | 'illegal' | 'unknown';

export interface Judgement {
  readonly verdict: Verdict;
  /** The key that is to blame for a verdict other than legal. */
  readonly key: string | undefined;
  /** Steps that the search took over all keys. */
  readonly steps: number;
}

/** Steps of one key's search before it gives up. */
export const defaultStepLimit = 5_000_000;

/** Prefixes remembered for one point of the search. Forgetting one only repeats work, and the limit keeps a step cheap. */
const RIVALS_MAX = 256;

/** Judges a history key by key. */
export function checkLinearizable<Action, State>(
  operations: readonly Operation<Action>[],
  model: Model<Action, State>,
  stepLimit = defaultStepLimit,
): Judgement {
  const byKey = new Map<string, Operation<Action>[]>();
  for (const operation of operations) {
    const list = byKey.get(operation.key);
    if (list === undefined) byKey.set(operation.key, [operation]);
    else list.push(operation);
  }
  let steps = 0;
  let unknown: string | undefined;
  for (const [key, list] of byKey) {
    const { verdict, steps: taken } = findSequence(list, model, stepLimit);
    steps += taken;
    if (verdict === 'illegal') return { verdict, key, steps };
    if (verdict === 'unknown') unknown = key;
  }
  return { verdict: unknown === undefined ? 'legal' : 'unknown', key: unknown, steps };
}

/** The start of a sequence, reduced to what matters for continuing it. Answered operations are numbered in the order of their returns. */
interface Prefix<State> {
  readonly state: State;
  /** The first answered operation that it lacks. Whatever comes next must have been called by the time that one returned. */
  readonly due: number;
  /** Bit N is set if it holds the answered operation `due + N`. */
  readonly ahead: bigint;
  /** Bit N is set if it holds the unanswered operation N. */
  readonly spent: bigint;
}

/** The search tries other orders of about this many answered operations before it spends an unanswered one. */
const SPARE_COST = 6;

/** Pops the item with the highest rank, and among those the newest. */
class RankedStack<T> {
  readonly #ranks: (T[] | undefined)[] = [];

  push(item: T, rank: number): void {
    (this.#ranks[rank] ??= []).push(item);
  }

  pop(): T | undefined {
    while (this.#ranks.length > 0 && !this.#ranks.at(-1)?.length) this.#ranks.pop();
    return this.#ranks.at(-1)?.pop();
  }
}

const bit = (index: number): bigint => 1n << BigInt(index);

function withAnswered<State>({ due, ahead, spent }: Prefix<State>, index: number, state: State): Prefix<State> {
  for (ahead |= bit(index - due); ahead & 1n; ahead >>= 1n) due++;
  return { state, due, ahead, spent };
}

/** For each answered operation, lists those that are in flight when it returns, from the last to return down to itself. */
function inFlightAtReturns(answered: readonly Operation<unknown>[]): number[][] {
  const lists = answered.map((): number[] => []);
  for (let index = answered.length - 1; index >= 0; index--)
    for (let at = index; at >= 0 && answered[at]!.ret! >= answered[index]!.call; at--) lists[at]!.push(index);
  return lists;
}

/**
 * Extends the prefix that got furthest, and counts each call of the model as a step. Unanswered operations are optional and never
 * expire, so they work like spare moves: the search spends them reluctantly, and it skips a prefix if it has reached the same point
 * with a subset of them. That keeps it from trying every combination of the writes that a fault left open.
 */
function findSequence<Action, State>(
  operations: readonly Operation<Action>[],
  model: Model<Action, State>,
  stepLimit: number,
): Omit<Judgement, 'key'> {
  const answered = operations.filter(({ ret }) => ret !== undefined).sort((a, b) => a.ret! - b.ret!);
  const unanswered = operations.filter(({ ret }) => ret === undefined).sort((a, b) => a.call - b.call);
  const inFlight = inFlightAtReturns(answered);
  const reached = new Map<State, Map<string, Prefix<State>[]>>();
  // `spares` is the length of the run of unanswered operations that a task builds. With 0, it appends an answered one.
  const tasks = new RankedStack<{ prefix: Prefix<State>; spares: number }>();
  const offer = (prefix: Prefix<State>, spares = 0): void => {
    const points = reached.get(prefix.state) ?? new Map<string, Prefix<State>[]>();
    const point = `${prefix.due} ${prefix.ahead.toString(32)}`;
    const rivals = points.get(point) ?? [];
    // Unlike Object.is, a Map treats 0 and -0 as one key.
    if (rivals.some(({ state, spent }) => (spent & prefix.spent) === spent && Object.is(state, prefix.state))) return;
    reached.set(prefix.state, points.set(point, [prefix, ...rivals.slice(0, RIVALS_MAX - 1)]));
    tasks.push({ prefix, spares: spares + 1 }, Math.max(0, prefix.due - SPARE_COST * (spares + 1)));
    tasks.push({ prefix, spares: 0 }, prefix.due);
  };
  let steps = 0;
  offer({ state: model.initial, due: 0, ahead: 0n, spent: 0n });
  for (let task = tasks.pop(); task; task = tasks.pop()) {
    const { prefix, spares } = task;
    const { state, due, ahead, spent } = prefix;
    if (due === answered.length) return { verdict: 'legal', steps };
    if (spares > 0) {
      for (const [index, { call, action }] of unanswered.entries()) {
        if (call > answered[due]!.ret!) break;
        if (spent & bit(index)) continue;
        steps++;
        const next = model.step(state, action, false);
        if (next && !Object.is(next.state, state)) offer({ state: next.state, due, ahead, spent: spent | bit(index) }, spares);
      }
    } else {
      for (const index of inFlight[due]!) {
        if (ahead & bit(index - due)) continue;
        steps++;
        const next = model.step(state, answered[index]!.action, true);
        if (next) offer(withAnswered(prefix, index, next.state));
      }
    }
    if (steps > stepLimit) return { verdict: 'unknown', steps };
  }
  return { verdict: 'illegal', steps };
}

/** A value of a register; null before the first write. */
export type RegisterValue = number | string | null;

/** What clients do with a register; `out` says what came of it. */
export type RegisterAction =
  | { readonly op: 'put'; readonly value: RegisterValue }
  | { readonly op: 'get'; readonly out: RegisterValue }
  | { readonly op: 'cas'; readonly expect: RegisterValue; readonly value: RegisterValue; readonly isDone: boolean };

/** A register that starts at null. */
export const register: Model<RegisterAction, RegisterValue> = {
  initial: null,
  step(state, action, isKnown) {
    if (action.op === 'put') return { state: action.value };
    if (action.op === 'get') return !isKnown || Object.is(action.out, state) ? { state } : undefined;
    const holds = Object.is(state, action.expect);
    if (isKnown && holds !== action.isDone) return undefined;
    return { state: holds ? action.value : state };
  },
};
