/** Parses the arguments of `kubectl taint`, and applies them to a node's taints. */
import { isQualifiedName, isValidLabelValue } from '#apimachinery';
import type { Taint } from '#api';
import { CommandError, ErrorList } from './errors.ts';

const EFFECTS: readonly string[] = ['NoSchedule', 'PreferNoSchedule', 'NoExecute'];

/** A taint from the command line. An empty effect matches every effect. */
interface TaintSpec {
  readonly key: string;
  readonly value?: string;
  readonly effect: string;
}

export interface TaintChanges {
  readonly added: readonly TaintSpec[];
  readonly removed: readonly TaintSpec[];
}

const matches = ({ key, effect }: TaintSpec, taint: Pick<TaintSpec, 'key' | 'effect'>): boolean =>
  key === taint.key && (effect === '' || effect === taint.effect);
const textOf = ({ key, effect }: TaintSpec): string => (effect ? `${key}:${effect}` : key);

/** Parses `key=value:Effect`, `key:Effect` or `key`. Throws CommandError. */
function readTaint(text: string): TaintSpec {
  const refuse = (more = ''): never => {
    throw new CommandError(`invalid taint spec: ${text}${more}`);
  };
  const [named = '', effect, ...rest] = text.split(':');
  if (rest.length > 0) refuse();
  if (effect !== undefined && !EFFECTS.includes(effect))
    throw new CommandError(`invalid taint effect: ${effect}, unsupported taint effect`);
  const [key = '', value, ...more] = effect === undefined ? [named] : named.split('=');
  if (more.length > 0) refuse();
  const problems = [...(value === undefined ? [] : isValidLabelValue(value)), ...isQualifiedName(key)];
  if (problems.length > 0) refuse(`, ${problems.join('; ')}`);
  return { key, effect: effect ?? '', ...(value && { value }) };
}

/** Parses the taints to add and to remove. A trailing `-` removes a taint. Throws CommandError. */
export function readTaintChanges(texts: readonly string[]): TaintChanges {
  const added: TaintSpec[] = [];
  const removed: TaintSpec[] = [];
  for (const text of texts) {
    if (text.endsWith('-')) {
      removed.push(readTaint(text.slice(0, -1)));
      continue;
    }
    const taint = readTaint(text);
    if (taint.effect === '') throw new CommandError(`invalid taint spec: ${text}`);
    if (added.some((one) => matches(one, taint)))
      throw new CommandError(`duplicated taints with the same key and effect: {${taint.key} ${taint.value ?? ''} ${taint.effect} <nil>}`);
    added.push(taint);
  }
  return { added, removed };
}

/** Returns the taints that are both added and removed. */
export function conflictsOf({ added, removed }: TaintChanges): string[] {
  return added.flatMap((taint) => removed.filter((removal) => matches(removal, taint)).map(({ key, effect }) => `{"${key}":"${effect}"}`));
}

/** Returns a node's new taints, and the word that kubectl reports. Throws CommandError or ErrorList. */
export function changeTaints(
  name: string,
  old: readonly Taint[],
  { added, removed }: TaintChanges,
  overwrite: boolean,
): { taints: Taint[]; done: 'tainted' | 'untainted' | 'modified' } {
  // For each existing taint, find the first change that replaces or removes it.
  const changes = [...added, ...removed];
  const displacedBy = old.map((taint) => changes.find((change) => matches(change, taint)));

  const keys = added.filter((change) => displacedBy.includes(change)).map(({ key }) => key);
  if (keys.length > 0 && !overwrite)
    throw new CommandError(`node ${name} already has ${keys.join(',')} taint(s) with same effect(s) and --overwrite is false`);
  const errors = removed
    .filter((change) => !displacedBy.includes(change))
    .map((change) => new CommandError(`taint "${textOf(change)}" not found`));
  if (errors.length > 0) throw errors.length === 1 ? errors[0]! : new ErrorList(errors);

  const taints = [...(added as readonly Taint[]), ...old.filter((_, at) => !displacedBy[at])];
  if (overwrite || (added.length > 0 && removed.length > 0)) return { taints, done: 'modified' };
  return { taints, done: added.length > 0 ? 'tainted' : 'untainted' };
}
