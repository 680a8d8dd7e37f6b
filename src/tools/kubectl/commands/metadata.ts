/** kubectl label and kubectl annotate. */
import type { KubeObject } from '#apimachinery';
import {
  allNamespacesFlag,
  defineFlag,
  dryRunFlag,
  fieldManagerFlag,
  filenameFlags,
  localFlag,
  outputFlags,
  selectorFlags,
} from '../common-flags.ts';
import type { Command, Invocation } from '../command.ts';
import { pathOf, printedName } from '../discovery.ts';
import { dryRunSuffix, dryRunOf } from '../dry-run.ts';
import { CommandError } from '../errors.ts';
import { objectPrinter } from '../printers/output.ts';
import { readManifests } from '../manifests.ts';
import {
  fetchInfos,
  readTargets,
  refuseAllWithSelector,
  resourceOfObject,
  throwCollected,
  resourceAfterChanges,
  type Info,
} from '../targets.ts';
import { recordedAnnotation, recordFlag, withChangeCause } from '../record.ts';

interface Kind {
  readonly field: 'labels' | 'annotations';
  readonly noun: 'label' | 'annotation';
  readonly done: string;
}

const LABEL_VALUE = /^(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?$/;

interface Change {
  readonly set: Readonly<Record<string, string>>;
  readonly remove: readonly string[];
}

/** Splits the arguments into targets and changes (`key=value` or `key-`). */
function readChanges(words: readonly string[], kind: Kind): { targets: string[]; change: Change } {
  const misplaced = resourceAfterChanges(words, (noun, at) => noun.indexOf('=') > 0 || (at > 0 && noun.length > 1 && noun.endsWith('-')));
  if (misplaced !== undefined) throw new CommandError(`all resources must be specified before ${kind.noun} changes: ${misplaced}`);
  const targets: string[] = [];
  const set: Record<string, string> = {};
  const remove: string[] = [];
  for (const noun of words) {
    const equals = noun.indexOf('=');
    if (equals > 0) {
      const value = noun.slice(equals + 1);
      if (kind.field === 'labels' && (!LABEL_VALUE.test(value) || value.length > 63)) {
        throw new CommandError(
          `invalid label value: "${noun}": a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyValue',  or 'my_value',  or '12345', regex used for validation is '(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?')`,
        );
      }
      set[noun.slice(0, equals)] = value;
    } else if (noun.endsWith('-') && noun.length > 1 && targets.length > 0) remove.push(noun.slice(0, -1));
    else targets.push(noun);
  }
  const both = remove.find((key) => key in set);
  if (both !== undefined) throw new CommandError(`cannot modify and remove the same ${kind.noun}: ${both}`);
  return { targets, change: { set, remove } };
}

function withChanges(now: Readonly<Record<string, string>>, patch: Readonly<Record<string, string | null>>): Record<string, string> {
  return Object.fromEntries(Object.entries({ ...now, ...patch }).filter((pair): pair is [string, string] => pair[1] !== null));
}

/** Returns the objects in the manifest files, for --local. */
async function localInfos(invocation: Invocation): Promise<Info[]> {
  const { session, flags } = invocation;
  const infos: Info[] = [];
  for (const { object, source } of await readManifests(session, flags)) {
    const resource = await resourceOfObject(session, object, source);
    infos.push({ resource, namespace: object.metadata.namespace, name: object.metadata.name, object, source });
  }
  return infos;
}

/** Applies the change to one object and returns the result. Throws CommandError if it would replace a value without --overwrite. */
async function changeOne(invocation: Invocation, info: Info, kind: Kind, change: Change, isQuiet = false): Promise<KubeObject> {
  const { session, flags } = invocation;
  const dryRun = dryRunOf(flags);
  const now = info.object.metadata[kind.field] ?? {};
  const taken = Object.keys(change.set).filter((key) => key in now && now[key] !== change.set[key]);
  if (taken.length && !flags.on('overwrite')) {
    if (kind.noun === 'label') throw new CommandError(`'${taken[0]!}' already has a value (${now[taken[0]!]!}), and --overwrite is false`);
    throw new CommandError(
      `--overwrite is false but found the following declared annotation(s): ${taken.map((key) => `'${key}' already has a value (${now[key]!})`).join('; ')}`,
    );
  }
  if (kind.noun === 'label') for (const key of change.remove) if (!(key in now)) await session.out(`label "${key}" not found.\n`);
  const patch: Record<string, string | null> = {
    ...Object.fromEntries(Object.entries(change.set).filter(([key, value]) => now[key] !== value)),
    ...Object.fromEntries(change.remove.filter((key) => key in now).map((key) => [key, null])),
  };
  const recorded = recordedAnnotation(invocation);
  // If `annotate` sets the change-cause annotation itself, that overrides the value from --record.
  const changes =
    kind.field === 'labels'
      ? { labels: patch, annotations: recorded }
      : { annotations: { ...(recorded && { ...recorded, ...change.set }), ...patch } };
  const { metadata: base } = withChangeCause(invocation, info.object);
  const metadata = { ...base, [kind.field]: withChanges(base[kind.field] ?? {}, changes[kind.field]!) };
  const isLocal = flags.on('local') || dryRun === 'client';
  let object: KubeObject = isLocal ? { ...info.object, metadata } : info.object;
  const resourceVersion = flags.text('resource-version') || undefined;
  if ((recorded || Object.keys(patch).length > 0) && !isLocal) {
    object = await session.json<KubeObject>({
      method: 'PATCH',
      path: pathOf(info.resource, info.namespace, info.name),
      query: { fieldManager: flags.text('field-manager'), dryRun: dryRun === 'server' ? 'All' : undefined },
      contentType: 'application/merge-patch+json',
      accept: 'application/json',
      body: { metadata: { ...changes, ...(resourceVersion && { resourceVersion }) } },
    });
  }
  if (isQuiet) return object;
  const printer = objectPrinter(session, flags, false);
  if (printer) {
    // `kubectl label` prints the object as changed on the client, while `kubectl annotate` prints the server's response.
    await session.out(printer.text(kind.noun === 'label' ? { ...info.object, metadata } : object));
    return object;
  }
  const removedOnly = Object.keys(change.set).length === 0;
  const unchanged = Object.keys(patch).length === 0;
  const values = Object.values(patch);
  const isMixed = session.release.has('labelSaysModified') && values.includes(null) && values.some((value) => value !== null);
  const changed = isMixed ? 'modified' : removedOnly ? 'unlabeled' : 'labeled';
  const done = kind.noun === 'annotation' ? 'annotated' : unchanged ? 'not labeled' : changed;
  await session.out(`${printedName(info.resource, info.name)} ${done}${dryRunSuffix(dryRun)}\n`);
  return object;
}

const run =
  (kind: Kind) =>
  async (invocation: Invocation): Promise<void> => {
    const { session, flags, args } = invocation;
    const { targets: words, change } = readChanges(args, kind);
    if (Object.keys(change.set).length + change.remove.length === 0 && !flags.on('list'))
      throw new CommandError(`at least one ${kind.noun} update is required`);
    refuseAllWithSelector(flags);
    if (flags.on('list') && flags.text('output') !== '') throw new CommandError('--list and --output may not be specified together');
    if (flags.on('local') && words.length > 0)
      throw new CommandError('can only use local files by -f pod.yaml or --filename=pod.json when --local=true is set');
    const { infos, errors } = flags.on('local')
      ? { infos: await localInfos(invocation), errors: [] as unknown[] }
      : await fetchInfos(invocation, await readTargets(invocation, { args: words, allowCollections: false }));
    if (flags.text('resource-version') !== '' && infos.length > 1)
      throw new CommandError('--resource-version may only be used with a single resource');
    for (const info of infos) {
      if (flags.on('list')) {
        const isChanged = Object.keys(change.set).length + change.remove.length > 0;
        const { metadata } = isChanged ? await changeOne(invocation, info, kind, change, true) : info.object;
        const pairs = Object.entries(metadata[kind.field] ?? {});
        const own = kind.noun === 'annotation' ? pairs.sort(([a], [b]) => (a < b ? -1 : 1)) : pairs;
        if (infos.length > 1)
          await session.out(`Listing ${kind.field} for ${info.resource.kind}.${info.resource.group || 'v1'}/${info.name}:\n`);
        await session.out(own.map(([key, value]) => `${infos.length > 1 ? ' ' : ''}${key}=${value}\n`).join(''));
        continue;
      }
      try {
        await changeOne(invocation, info, kind, change);
      } catch (error) {
        errors.push(error);
      }
    }
    throwCollected(errors);
  };

const command = (name: string, short: string, kind: Kind): Command => ({
  name,
  short,
  group: 'Settings Commands',
  usage: `[--overwrite] (-f FILENAME | TYPE NAME) KEY_1=VAL_1 ... KEY_N=VAL_N [--resource-version=version] [options]`,
  completes: 'resources',
  flags: [
    ...filenameFlags,
    ...outputFlags,
    ...selectorFlags,
    allNamespacesFlag,
    dryRunFlag,
    fieldManagerFlag(`kubectl-${name}`),
    defineFlag('all', 'bool', 'Act on every object of this type in the namespace.'),
    defineFlag('list', 'bool', `Print the object's ${kind.field}.`),
    localFlag,
    recordFlag,
    defineFlag('resource-version', 'string', 'If non-empty, the update is done only where the object has this version.'),
    defineFlag('overwrite', 'bool', `Replace the values of existing ${kind.field} instead of failing.`),
  ],
  run: run(kind),
});

export const label = command('label', 'Add, change or remove labels, which selectors match', {
  field: 'labels',
  noun: 'label',
  done: 'labeled',
});
export const annotate = command('annotate', 'Add, change or remove annotations, which hold notes for tools and people', {
  field: 'annotations',
  noun: 'annotation',
  done: 'annotated',
});
