/** Anchored regular expressions in linear time, as RE2 has them: by JavaScript's own, `(.*)*x` in a query would stop the whole machine. */
import { fail, Unsupported } from './model.ts';

/** Goes on to `next` and, failing that, to `other`. The one without `next` is the end. */
interface State {
  readonly id: number;
  next?: State;
  other?: State;
  /** Must match here: one character, or an assertion. */
  readonly atom?: RegExp;
  /** Notes the position as the start or end of a group. */
  readonly slot?: number;
}
type Piece = (next: State) => State;

/** The groups of a text that matches as a whole, by number and by name. */
export type Pattern = (text: string) => Readonly<Record<string, string>> | undefined;

const STATES_MAX = 10_000;
const TOKEN = /\((?:\?(?:[ims]*[:)]|P?<\w+>))?|\[\^?(?:\\.|[^\]\\])+\]|\\x\w\w|\\.|(?:[*+?]|\{\d+,?\d*\})\??|./gs;
const REPEAT = /^(?:[*+?]|\{(\d+)(,?)(\d*)\})(\?)?$/;

function repeated(piece: Piece, [text, from, comma, to, lazy]: RegExpExecArray, state: () => State): Piece {
  const least = Number(from ?? text[0] === '+');
  const most = text[0] === '?' ? 1 : from && !comma ? least : Number(to || Infinity);
  return (next) => {
    let start = next;
    for (let left = most === Infinity ? 1 : most - least; left > 0; left--) {
      const fork = state();
      const body = piece(most === Infinity ? fork : start);
      [fork.next, fork.other] = lazy ? [next, body] : [body, next];
      start = fork;
    }
    for (let left = least; left > 0; left--) start = piece(start);
    return start;
  };
}

/** Backtracks, but tries no state twice at one position. */
function run(start: State, text: string): readonly number[] | undefined {
  const tried = new Set<number>();
  const open: [State, number, readonly number[]][] = [[start, 0, [0, text.length]]];
  for (let way = open.pop(); way; way = open.pop()) {
    const [{ id, next, other, atom, slot }, at, slots] = way;
    if (!next && at === text.length) return slots;
    if (!next || tried.has(at * STATES_MAX + id)) continue;
    tried.add(at * STATES_MAX + id);
    if (other) open.push([other, at, slots]);
    if (atom) atom.lastIndex = at;
    if (!atom || atom.test(text)) open.push([next, atom?.lastIndex ?? at, slot ? Object.assign([...slots], { [slot]: at }) : slots]);
  }
  return undefined;
}

/** Throws in Go's words. */
export function compilePattern(source: string): Pattern {
  // The default of every relabelling.
  if (source === '(.*)') return (text) => ({ 0: text, 1: text });
  if (/\[:\w+:\]|\\[pPQAz]/.test(source)) throw new Unsupported(`a class or escape of \`${source}\``);
  const refuse = (why: string, part = source): never => fail(`error parsing regexp: ${why}: \`${part}\``);
  const tokens: string[] = source.match(TOKEN) ?? [];
  const names = ['0'];
  let count = 0;
  const state = (fields?: Partial<State>): State => (count < STATES_MAX ? { id: count++, ...fields } : refuse('expression too large'));
  const single = (token: string, flags: string): Piece => {
    if (REPEAT.test(token)) refuse('missing argument to repetition operator', token);
    if (token === '[') refuse('missing closing ]');
    if (token[0] !== '(') {
      const atom = new RegExp(token, flags);
      return (next) => state({ atom, next });
    }
    const slot = token.endsWith(':') ? 0 : 2 * (names.push(/<(\w+)/.exec(token)?.[1] ?? `${names.length}`) - 1);
    const inner = choice(!slot && token.includes('i') ? 'isy' : flags);
    if (!tokens.shift()) refuse('missing closing )');
    return (next) => state({ slot, next: inner(slot ? state({ slot: slot + 1, next }) : next) });
  };
  const choice = (flags: string): Piece => {
    const pieces: Piece[] = [];
    const first: Piece = (next) => pieces.reduceRight((rest, piece) => piece(rest), next);
    while (tokens.length > 0 && tokens[0] !== ')') {
      const token = tokens.shift()!;
      if (token === '|') {
        const second = choice(flags);
        return (next) => state({ next: first(next), other: second(next) });
      }
      const repeat = pieces.length > 0 && REPEAT.exec(token);
      if (/^\(\?\w*\)/.test(token)) flags = token.includes('i') ? 'isy' : flags;
      else pieces.push(repeat ? repeated(pieces.pop()!, repeat, state) : single(token, flags));
    }
    return first;
  };
  const start = choice('sy')(state());
  if (tokens.length > 0) refuse('unexpected )');
  return (text) => {
    const slots = run(start, text);
    return (
      slots &&
      Object.fromEntries(names.flatMap((name, at) => [name, at].map((key) => [key, text.slice(slots[2 * at], slots[2 * at + 1] ?? 0)])))
    );
  };
}

/** Fills `$1` and `${name}` in. */
export const expand = (template: string, groups: Readonly<Record<string, string>>): string =>
  template.replace(/\$(?:\$|(\w+)|\{(\w+)\})/g, (all, bare: string | undefined, braced: string) =>
    all === '$$' ? '$' : (groups[bare ?? braced] ?? ''),
  );
