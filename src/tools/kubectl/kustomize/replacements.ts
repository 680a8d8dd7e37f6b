/** A kustomization's `replacements` copy a value from one resource into fields of others. */
import { deepCopy } from '#apimachinery';
import type { Process } from '#host';
import { isObject, loadRegexps, type Regexps } from '#stdlib';
import { parseDocuments } from '../documents.ts';
import { CommandError } from '../errors.ts';
import { readRootText, type Root } from './files.ts';
import type { Kustomization, Replacement, ReplacementOptions, ReplacementTarget, Selector } from './kustomization.ts';
import { identitiesOf, type Resource } from './resource.ts';
import { isSelected } from './selection.ts';

/** Splits a path such as `spec.containers.[name=web].image`. `\.` and dots inside brackets don't split it. */
function partsOfDotted(path: string): string[] {
  const parts: string[] = [];
  let part = '';
  let depth = 0;
  for (let at = 0; at < path.length; at++) {
    const char = path[at]!;
    if (char === '\\' && path[at + 1] === '.') {
      part += path[++at]!;
      continue;
    }
    if (char === '[') depth++;
    if (char === ']') depth--;
    if (char === '.' && depth === 0) {
      parts.push(part);
      part = '';
    } else part += char;
  }
  return [...parts, part].filter((one) => one !== '');
}

type FieldAccessor = { readonly get: () => unknown; readonly set: (value: unknown) => void };

/** Returns the list indexes that a path segment selects: `[name=web]`, `0`, `*`, or `-` to append. */
function selectedIndexes(list: unknown[], part: string): number[] {
  const all = list.map((_, at) => at);
  if (part === '*') return all;
  if (part === '-') return [list.length];
  const match = /^\[([^=]*)=(.*)\]$/.exec(part);
  if (match) {
    const [, key = '', value = ''] = match;
    return all.filter((at) => String(key === '' ? list[at] : isObject(list[at]) ? list[at][key] : undefined) === value);
  }
  return /^\d+$/.test(part) && Number(part) < list.length ? [Number(part)] : [];
}

/** Returns a getter and setter for each field that the path matches. */
function accessorsOf(holder: FieldAccessor, parts: readonly string[], create: boolean): FieldAccessor[] {
  const [part, ...rest] = parts;
  if (part === undefined) return [holder];
  let value = holder.get();
  if ((value === undefined || value === null) && create) {
    value = {};
    holder.set(value);
  }
  if (Array.isArray(value)) {
    const list: unknown[] = value;
    return selectedIndexes(list, part).flatMap((at) =>
      accessorsOf({ get: () => list[at], set: (next) => void (list[at] = next) }, rest, create),
    );
  }
  if (!isObject(value)) return [];
  const record = value;
  if (part === '*')
    return Object.keys(record).flatMap((key) =>
      accessorsOf({ get: () => record[key], set: (next) => void (record[key] = next) }, rest, create),
    );
  if (!(part in record) && !create) return [];
  return accessorsOf({ get: () => record[part], set: (next) => void (record[part] = next) }, rest, create);
}

const rootOf = ({ object }: Resource): FieldAccessor => ({ get: () => object, set: () => undefined });

function partial(options: ReplacementOptions | undefined, text: string): string {
  if (!options?.delimiter) return text;
  const parts = text.split(options.delimiter);
  const index = options.index ?? 0;
  if (index < 0 || index >= parts.length) throw new CommandError(`options.index ${index} is out of bounds for value ${text}`);
  return parts[index]!;
}

function withPart(options: ReplacementOptions | undefined, old: unknown, value: unknown): unknown {
  if (!options?.delimiter) return deepCopy(value);
  const parts = String(old ?? '').split(options.delimiter);
  const index = options.index ?? 0;
  if (index < 0) parts.unshift(String(value));
  else if (index >= parts.length) parts.push(String(value));
  else parts[index] = String(value);
  return parts.join(options.delimiter);
}

function sourceValue(resources: readonly Resource[], source: NonNullable<Replacement['source']>, regexps: Regexps): unknown {
  const { fieldPath = 'metadata.name', options, ...selector } = source;
  const exact = (resource: Resource): boolean =>
    identitiesOf(resource).some(
      (one) => (!selector.name || one.name === selector.name) && (!selector.namespace || one.namespace === selector.namespace),
    );
  const found = resources.filter((one) => isSelected(one, { ...selector, name: '', namespace: '' } as Selector, regexps) && exact(one));
  const sourceText = `${selector.kind ?? '[noKind]'}.${selector.version ?? '[noVer]'}.${selector.group ?? '[noGrp]'}/${selector.name ?? '[noName]'}.${selector.namespace ?? '[noNs]'}`;
  if (found.length === 0) throw new CommandError(`nothing selected by ${sourceText}`);
  if (found.length > 1) throw new CommandError(`multiple matches for selector ${sourceText}`);
  const [accessor] = accessorsOf(rootOf(found[0]!), partsOfDotted(fieldPath), false);
  const value = accessor?.get();
  if (value === undefined || value === null)
    throw new CommandError(`fieldPath \`${fieldPath}\` is missing for replacement source ${sourceText}`);
  return options?.delimiter ? partial(options, String(value)) : value;
}

function replaceIn(resource: Resource, target: ReplacementTarget, value: unknown): void {
  for (const path of target.fieldPaths ?? ['metadata.name']) {
    const accessors = accessorsOf(rootOf(resource), partsOfDotted(path), target.options?.create ?? false);
    if (accessors.length === 0) throw new CommandError(`unable to find field "${path}" in replacement target`);
    for (const accessor of accessors) {
      const old = accessor.get();
      const next = withPart(target.options, old, value);
      // A string field stays a string, even if the source is a number or boolean.
      accessor.set(typeof old === 'string' && typeof next !== 'object' ? String(next) : next);
    }
  }
}

function replace(resources: readonly Resource[], { source, targets }: Replacement, regexps: Regexps): void {
  if (!source || !targets) throw new CommandError('replacements must specify a source and at least one target');
  const value = sourceValue(resources, source, regexps);
  for (const target of targets) {
    const { select } = target;
    if (!select) throw new CommandError('target must specify resources to select');
    for (const resource of resources) {
      if (!isSelected(resource, select, regexps)) continue;
      if (target.reject?.some((one) => Object.keys(one).length > 0 && isSelected(resource, one, regexps))) continue;
      replaceIn(resource, target, value);
    }
  }
}

/** Applies a kustomization's replacements. Throws CommandError with kustomize's messages. */
export async function runReplacements(
  process: Process,
  root: Root,
  { replacements = [] }: Kustomization,
  resources: readonly Resource[],
): Promise<void> {
  for (const entry of replacements) {
    const all = entry.path === undefined ? [entry] : parseDocuments(readRootText(process, root, entry.path), entry.path).flat();
    for (const one of all) replace(resources, one as Replacement, await process.load(loadRegexps));
  }
}
