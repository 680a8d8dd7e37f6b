/** awk's functions. */
import type { Match } from '#stdlib';
import { formatDate } from '../date/format.ts';
import type { RunningAwk } from './running-awk.ts';
import type { Expression } from './syntax.ts';
import { numberOf, textOf, type Value } from './values.ts';

type Compute = (...args: Value[]) => Value;

const simple: Readonly<Record<string, Compute>> = {
  index: (text, part) => textOf(text).indexOf(textOf(part)) + 1,
  tolower: (text) => textOf(text).replace(/[A-Z]+/g, (letters) => letters.toLowerCase()),
  toupper: (text) => textOf(text).replace(/[a-z]+/g, (letters) => letters.toUpperCase()),
  mktime(text) {
    const [year = NaN, month = NaN, day, hour, minute, second] = textOf(text).trim().split(/\s+/).map(Number);
    const ms = Date.UTC(year, month - 1, day, hour, minute, second);
    return Number.isNaN(ms) ? -1 : ms / 1000;
  },
  int: (value) => Math.trunc(numberOf(value)),
  sqrt: (value) => Math.sqrt(numberOf(value)),
  exp: (value) => Math.exp(numberOf(value)),
  log: (value) => Math.log(numberOf(value)),
  sin: (value) => Math.sin(numberOf(value)),
  cos: (value) => Math.cos(numberOf(value)),
  atan2: (y, x) => Math.atan2(numberOf(y), numberOf(x)),
};

/** Implements `substr`. As in mawk and BusyBox, a start position below 1 counts as 1, and doesn't reduce the length. */
function substring(text: string, [from, count = Infinity]: readonly number[]): string {
  const start = Math.max(0, Math.trunc(from!) - 1);
  return text.slice(start, start + Math.max(0, Math.trunc(count)));
}

async function substitute(run: RunningAwk, [pattern, replacement, target]: readonly Expression[], all: boolean): Promise<Value> {
  const where = await run.locate(target ?? { type: 'field', index: { type: 'number', value: 0 } });
  const expression = await run.pattern(pattern!);
  const text = textOf(await run.value(where));
  const template = textOf(await run.value(replacement!));
  let count = 0;
  const replace = ({ groups }: Match): string => {
    count++;
    return template.replace(/\\\\|\\&|&/g, (one) => (one === '&' ? groups[0]! : one[1]!));
  };
  const result = expression.replace(text, replace, all ? Infinity : 1);
  if (count > 0 || run.state.isBusybox) await run.assign(where, result);
  return count;
}

async function split(run: RunningAwk, [text, array, separator]: readonly Expression[]): Promise<Value> {
  const { state } = run;
  const by =
    separator === undefined ? textOf(state.get('FS')) : separator.type === 'regex' ? separator.source : textOf(await run.value(separator));
  const subject = textOf(await run.value(text!));
  const parts = separator?.type === 'regex' ? state.splitByPattern(subject, by) : state.split(subject, by);
  const target = array?.type === 'variable' ? state.array(array.name) : new Map<string, Value>();
  target.clear();
  for (const [at, part] of parts.entries()) target.set(String(at + 1), state.inputText(part));
  return parts.length;
}

async function match(run: RunningAwk, [text, pattern]: readonly Expression[]): Promise<Value> {
  const found = (await run.pattern(pattern!)).find(textOf(await run.value(text!)));
  run.state.set('RSTART', found ? found.start + 1 : 0);
  run.state.set('RLENGTH', found ? found.end - found.start : -1);
  return found ? found.start + 1 : 0;
}

async function length(run: RunningAwk, [arg]: readonly Expression[]): Promise<Value> {
  if (arg?.type === 'variable' && run.state.get(arg.name) === undefined) return run.state.arrayOf(arg.name)?.size ?? 0;
  return run.state.text(arg ? await run.value(arg) : run.state.field(0)).length;
}

export async function callBuiltin(run: RunningAwk, name: string, args: readonly Expression[]): Promise<Value> {
  switch (name) {
    case 'length':
      return length(run, args);
    case 'split':
      return split(run, args);
    case 'sub':
    case 'gsub':
      return substitute(run, args, name === 'gsub');
    case 'match':
      return match(run, args);
  }
  const { state, io } = run;
  const values: Value[] = [];
  for (const arg of args) values.push(await run.value(arg));
  const [first, ...rest] = values;
  switch (name) {
    case 'substr':
      return substring(state.text(first), rest.map(numberOf));
    case 'sprintf':
      return state.format(name, values);
    case 'rand':
      return io.random.next();
    case 'srand':
      return io.reseed(args.length > 0 ? numberOf(first) : io.nowSeconds);
    case 'close':
      return io.close(textOf(first));
    case 'system':
      return io.runCommand(textOf(first));
    // Output isn't buffered, so there's nothing to flush.
    case 'fflush':
      return 0;
    case 'systime':
      return io.nowSeconds;
    case 'strftime':
      return formatDate(1000 * (rest.length > 0 ? numberOf(rest[0]) : io.nowSeconds), textOf(first ?? '%c'));
    default:
      return simple[name]!(...values);
  }
}
