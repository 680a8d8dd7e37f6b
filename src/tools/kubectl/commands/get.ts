/** `kubectl get` prints the server's tables or, with -o, whole objects. It also handles --watch and --raw. */
import { ageOf, relaxedJsonPath, type KubeObject, type Status, type Table, type WatchEvent } from '#apimachinery';
import { klogLine } from '#client';
import type { HttpResponse } from '#host';
import { allNamespacesFlag, defineFlag, filenameFlags, outputFlags, selectorFlags } from '../common-flags.ts';
import type { Command, Invocation } from '../command.ts';
import { isNotFound, pathOf, type ApiResource } from '../discovery.ts';
import { CommandError, isPrintableError, PrintError, SilentExit, UsageError, WrappedError } from '../errors.ts';
import { itemsIn, objectPrinter } from '../printers/output.ts';
import { sortByField, UnsortableError } from '../printers/sorting.ts';
import { TablePrinter } from '../printers/table.ts';
import { getRaw } from '../get-raw.ts';
import {
  fetchInfos,
  listQuery,
  wrapListError,
  rethrowCheckingNamespace,
  readTargets,
  throwCollected,
  withType,
  type Target,
} from '../targets.ts';
import { watchLines } from '../watch-lines.ts';
import { hasFiles } from '../flags.ts';

const TABLE_ACCEPT = 'application/json;as=Table;v=v1;g=meta.k8s.io,application/json;as=Table;v=v1beta1;g=meta.k8s.io,application/json';

interface Fetched {
  readonly target: Target;
  /** A table, or one object if the server wasn't asked for a table. */
  readonly body: Table | KubeObject;
}

const isWatching = ({ flags }: Invocation): boolean => flags.on('watch') || flags.on('watch-only');
const kindPrefixOf = ({ group, kind }: ApiResource): string => (group ? `${kind.toLowerCase()}.${group}` : kind.toLowerCase());

function printerFor(invocation: Invocation, resource: ApiResource, showKind: boolean): TablePrinter {
  const { flags } = invocation;
  return new TablePrinter({
    wide: flags.text('output') === 'wide',
    noHeaders: flags.on('no-headers'),
    showLabels: flags.on('show-labels'),
    labelColumns: flags.list('label-columns'),
    withNamespace: flags.on('all-namespaces') && (resource.scope === 'Namespaced' || isWatching(invocation)),
    withEvents: flags.on('output-watch-events'),
    ...(showKind && { kindPrefix: kindPrefixOf(resource) }),
  });
}

/** If the server didn't return a Table, builds one with Name and Age columns. */
function asTable(body: Table | KubeObject, resource: ApiResource, nowMs: number): Table {
  if (body.kind === 'Table') return { ...(body as Table), rows: (body as Table).rows ?? [] };
  const items = itemsIn(body as KubeObject);
  const columnDefinitions = ['Name', 'Age'].map((name) => ({
    name,
    type: 'string',
    format: name === 'Name' ? 'name' : '',
    description: '',
    priority: 0,
  }));
  return {
    kind: 'Table',
    apiVersion: 'meta.k8s.io/v1',
    metadata: { continue: (body.metadata as { continue?: string }).continue },
    columnDefinitions,
    rows: items.map((object) => ({
      cells: [object.metadata.name, ageOf(object.metadata.creationTimestamp, nowMs)],
      object: withType(object, resource),
    })),
  };
}

async function fetchTable(invocation: Invocation, target: Target): Promise<Table> {
  const { session, flags } = invocation;
  const includeObject = flags.text('sort-by') ? 'Object' : undefined;
  const get = async (query: Record<string, string | number | undefined>): Promise<Table> =>
    asTable(
      await session.json<Table>({
        method: 'GET',
        path: pathOf(target.resource, target.namespace, target.name, flags.text('subresource') || undefined),
        query: { ...query, includeObject },
        accept: flags.on('server-print') ? TABLE_ACCEPT : 'application/json',
      }),
      target.resource,
      session.nowMs(),
    );
  if (target.name !== undefined) return get({}).catch((error: unknown) => rethrowCheckingNamespace(session, target, error));
  const query = listQuery(invocation, includeObject ? 0 : flags.number('chunk-size'));
  try {
    const table = await get(query);
    for (let next = table.metadata.continue; next;) {
      const page = await get({ ...query, continue: next });
      table.rows = [...(table.rows ?? []), ...page.rows];
      next = page.metadata.continue;
    }
    return { ...table, rows: table.rows ?? [] };
  } catch (error) {
    throw wrapListError(invocation, target.resource, error);
  }
}

/** Sorts a table's rows for --sort-by. Like the real kubectl, it returns no rows and no error if the path is invalid or matches nothing. */
function sorted({ flags }: Invocation, table: Table): Table {
  if (table.rows.length < 2) return table;
  try {
    return { ...table, rows: sortByField(table.rows, (row) => row.object, flags.text('sort-by')) };
  } catch (error) {
    if (error instanceof UnsortableError || !isPrintableError(error)) throw error;
    return { ...table, rows: [] };
  }
}

/** Merges consecutive tables of the same resource into one. */
function joined(invocation: Invocation, fetched: readonly Fetched[]): { resource: ApiResource; table: Table }[] {
  const result: ReturnType<typeof joined> = [];
  for (const {
    target: { resource },
    body,
  } of fetched) {
    const [last, table] = [result.at(-1), sorted(invocation, asTable(body, resource, invocation.session.nowMs()))];
    if (last?.resource === resource) last.table.rows.push(...table.rows);
    else result.push({ resource, table });
  }
  return result;
}

async function printTables(invocation: Invocation, targets: readonly Target[]): Promise<void> {
  const { session, flags } = invocation;
  const fetched: Fetched[] = [];
  const errors: unknown[] = [];
  for (const target of targets) {
    try {
      const table = await fetchTable(invocation, target);
      for (const body of flags.on('server-print') ? [table] : table.rows.map((row) => row.object as KubeObject))
        fetched.push({ target, body });
    } catch (error) {
      if (!(flags.on('ignore-not-found') && isNotFound(error))) errors.push(error);
    }
  }
  // With several tables, apply --sort-by to the Table objects themselves, as kubectl does. That's why `get all --sort-by` fails.
  const tables = joined(invocation, fetched.length > 1 ? sortByField(fetched, ({ body }) => body, flags.text('sort-by')) : fetched);
  const texts = tables.map(({ resource, table }) =>
    printerFor(invocation, resource, flags.on('show-kind') || tables.length > 1).print(table),
  );
  const text = texts.filter(Boolean).join(flags.on('no-headers') ? '' : '\n');
  if (text) await session.out(text);
  throwCollected(errors);
  if (text || flags.on('ignore-not-found')) return;
  const isNamespaced = tables.every(({ resource }) => resource.scope === 'Namespaced') && !flags.on('all-namespaces');
  await session.err(isNamespaced ? `No resources found in ${session.namespace} namespace.\n` : 'No resources found\n');
}

async function printObjects(invocation: Invocation, targets: readonly Target[]): Promise<void> {
  const { session, flags } = invocation;
  const { infos, errors: all } = await fetchInfos(invocation, targets);
  const errors = all.filter((error) => !(flags.on('ignore-not-found') && isNotFound(error)));
  const isSingle = targets.length === 1 && targets[0]!.name !== undefined;
  // With a single file, any error stops all output. With a directory or standard input, the objects that exist are still printed.
  const isOneFile = targets.every(({ source }) => source === flags.list('filename')[0] && source !== undefined);
  if (isSingle || isOneFile) throwCollected(errors);
  if (infos.length === 0 && flags.on('ignore-not-found')) return throwCollected(errors);
  const printer = objectPrinter(session, flags, true)!;
  const objects = infos.map(({ object }) => object);
  try {
    const items = isSingle ? undefined : sortByField(objects, (object) => object, flags.text('sort-by'));
    const list = { apiVersion: 'v1', items, kind: 'List', metadata: { resourceVersion: '' } };
    await session.out(printer.text(isSingle ? objects[0]! : (list as unknown as KubeObject)));
  } catch (error) {
    if (error instanceof UnsortableError) throw error;
    errors.push(error);
  }
  throwCollected(errors);
}

/** Returns a function that formats the output of --watch: first the initial list, and then each watch event, even an error. */
function watchWriter(invocation: Invocation, resource: ApiResource): (bodies: readonly KubeObject[], type: string) => Iterable<string> {
  const { session, flags } = invocation;
  const [printer, tables] = [objectPrinter(session, flags, true), printerFor(invocation, resource, flags.on('show-kind'))];
  const hasEvents = flags.on('output-watch-events');
  return function* (bodies, type) {
    if (!printer && type === 'ERROR') {
      yield tables.printStatus(bodies[0] as unknown as Status);
      return;
    }
    if (!printer) {
      const parts = bodies.map((body) => asTable(body, resource, session.nowMs()));
      const field = flags.on('server-print') && !hasEvents ? flags.text('sort-by') : '';
      const rows = parts.flatMap((part) => (part.rows.length > 1 ? sortByField(part.rows, (row) => row.object, field) : part.rows));
      yield tables.print({ ...parts[0]!, rows }, type);
      return;
    }
    const objects = bodies.flatMap(itemsIn).map((item) => withType(item, resource));
    const values = hasEvents ? objects.map((object) => ({ type, object }) as unknown as KubeObject) : objects;
    if (printer.rows && values.length > 0) yield printer.rows(values);
    else for (const value of values) yield printer.text(value);
  };
}

async function watch(invocation: Invocation, targets: readonly Target[], isTable: boolean): Promise<void> {
  const { session, flags } = invocation;
  const [target] = targets;
  if (!target || new Set(targets.map(({ resource }) => pathOf(resource, undefined))).size > 1)
    throw new CommandError(
      hasFiles(flags)
        ? 'watch is only supported on individual resources and resource collections - more than 1 resource was found'
        : 'you may only specify a single resource type',
    );
  const accept = isTable && flags.on('server-print') ? TABLE_ACCEPT : 'application/json';
  const includeObject = accept === TABLE_ACCEPT && flags.text('sort-by') ? 'Object' : undefined;
  const query = {
    ...listQuery(invocation, 0),
    includeObject,
    ...(target.name !== undefined && { fieldSelector: `metadata.name=${target.name}` }),
  };
  const pages: KubeObject[] = [];
  try {
    const [path, limit] = [pathOf(target.resource, target.namespace, target.name), flags.number('chunk-size') || undefined];
    let next: string | undefined;
    do {
      pages.push(
        await session.json({ method: 'GET', path, query: target.name === undefined ? { ...query, limit, continue: next } : {}, accept }),
      );
      next = (pages.at(-1)!.metadata as { continue?: string }).continue;
    } while (next);
    for (const { resource, namespace, name } of targets.slice(1))
      pages.push(await session.json({ method: 'GET', path: pathOf(resource, namespace, name), accept }));
  } catch (error) {
    if (isNotFound(error) && flags.on('ignore-not-found') && session.release.has('watchIgnoresNotFound')) return;
    throw target.name === undefined ? wrapListError(invocation, target.resource, error) : error;
  }
  const { resourceVersion } = pages[0]!.metadata;
  const write = watchWriter(invocation, target.resource);
  try {
    for (const text of flags.on('watch-only') ? [] : write(pages, 'ADDED')) await session.out(text);
  } catch (error) {
    if (error instanceof PrintError) await session.out(error.printed);
    throw isPrintableError(error) && !(error instanceof UnsortableError)
      ? new WrappedError('unable to output the provided object', error)
      : error;
  }
  if (targets.length > 1) throw new CommandError('you may only watch a single resource or type of resource at a time');
  const response = await session.send({
    method: 'GET',
    path: pathOf(target.resource, target.namespace),
    query: { ...query, resourceVersion, watch: 'true' },
    accept,
    timeoutMs: Infinity,
  });
  return printEvents(invocation, response, write);
}

async function printEvents({ session, flags }: Invocation, response: HttpResponse, write: ReturnType<typeof watchWriter>): Promise<void> {
  // With --request-timeout, cancel the watch when the time is up, and don't report that as an error.
  const { timeoutMs } = session.config;
  let isOver = false;
  const stop =
    flags.given('request-timeout') && timeoutMs
      ? session.process.clock.after(timeoutMs, () => {
          isOver = true;
          response.cancel();
        })
      : undefined;
  try {
    for await (const line of watchLines(response)) {
      const { type, object } = line as WatchEvent<KubeObject>;
      if (type === 'BOOKMARK') continue;
      for (const text of write([object as KubeObject], type)) await session.out(text);
    }
  } catch (error) {
    if (!isOver) throw error;
  } finally {
    stop?.();
  }
}

async function run(invocation: Invocation): Promise<void> {
  const { session, flags, args } = invocation;
  if (flags.given('raw')) return getRaw(invocation);
  if (args.length === 0 && !hasFiles(flags)) {
    await session.err(
      'You must specify the type of resource to get. Use "kubectl api-resources" for a complete list of supported resources.\n\n',
    );
    throw new UsageError(
      'Required resource not specified.\nUse "kubectl explain <resource>" for a detailed description of that resource (e.g. kubectl explain pods).',
      invocation.path,
    );
  }
  const output = flags.text('output');
  if (flags.text('sort-by') && isWatching(invocation))
    await session.err(
      flags.on('watch')
        ? 'warning: --watch requested, --sort-by will be ignored for watch events received\n'
        : 'warning: --watch-only requested, --sort-by will be ignored\n',
    );
  if (flags.on('show-labels') && output !== '' && output !== 'wide')
    throw new CommandError(`--show-labels option cannot be used with ${output} printer`);
  if (flags.list('label-columns').length > 0 && output.startsWith('custom-columns') && session.release.has('getRefusesUnusedLabelColumns'))
    throw new CommandError(`--label-columns option cannot be used with ${output} printer`);
  if (flags.on('output-watch-events') && !isWatching(invocation))
    throw new CommandError('--output-watch-events option can only be used with --watch or --watch-only');
  const targets = await readTargets(invocation, { allowCollections: true });
  if (flags.text('subresource') !== '' && targets.some(({ name }) => name === undefined))
    throw new CommandError('subresource cannot be used when bulk resources are specified');
  const isTable = output === 'wide' || output + flags.text('template') === '';
  try {
    await (isWatching(invocation) ? watch(invocation, targets, isTable) : (isTable ? printTables : printObjects)(invocation, targets));
  } catch (error) {
    if (!(error instanceof UnsortableError)) throw error;
    const holder = isTable && flags.on('server-print') ? '[][][]reflect.Value' : '*unstructured.Unstructured';
    const message = `Field ${relaxedJsonPath(flags.text('sort-by'))} in ${holder} is an unsortable type: interface, err: ${error.message}`;
    await session.err(klogLine('fatal', session.nowMs(), session.process.pid, 'sorter.go:329', message));
    throw new SilentExit(1);
  }
}

export const get: Command = {
  name: 'get',
  suggestFor: ['list', 'ps'],
  changes: { moreSuggestions: { suggestFor: ['list', 'ls'] } },
  short: 'List objects, or print them in full',
  long: "List objects, or print them in full.\n\n Give a type to list its objects, and add names or -l to pick some. kubectl looks in your context's namespace unless you pass -n or -A. 'kubectl api-resources' lists the types.\n\n The table is only a summary. '-o yaml' shows the whole object, and '-o jsonpath' picks single fields for a script.",
  group: 'Basic Commands (Intermediate)',
  usage:
    '[(-o|--output=)json|yaml|name|go-template|go-template-file|template|templatefile|jsonpath|jsonpath-as-json|jsonpath-file|custom-columns|custom-columns-file|wide] (TYPE[.VERSION][.GROUP] [NAME | -l label] | TYPE[.VERSION][.GROUP]/NAME ...) [flags] [options]',
  examples:
    "  # See which node each pod runs on\n  kubectl get pods -o wide\n\n  # Follow one application's pods as they change\n  kubectl get pods -l app=web --watch\n\n  # Compare a Deployment's spec with its status\n  kubectl get deployment web -o yaml",
  completes: 'resources',
  flags: [
    ...filenameFlags,
    ...outputFlags,
    ...selectorFlags,
    allNamespacesFlag,
    defineFlag('chunk-size', 'int', 'How many objects to fetch per request. 0 fetches all at once.', { initial: '500' }),
    defineFlag('ignore-not-found', 'bool', "Print nothing and succeed if the object doesn't exist."),
    defineFlag('label-columns', 'list', 'Add a column for each of these label keys, such as app,tier.', {
      short: 'L',
    }),
    defineFlag('no-headers', 'bool', 'Leave out the row of column names.'),
    defineFlag('output-watch-events', 'bool', 'While watching, mark each change as ADDED, MODIFIED or DELETED.'),
    defineFlag('raw', 'string', 'Send a GET request to this API path, such as /readyz, and print the response.'),
    defineFlag('server-print', 'bool', "If false, don't ask the API server for the type's columns, and show only name and age.", {
      initial: 'true',
    }),
    defineFlag('show-kind', 'bool', 'Put the type before each name, as in pod/web.'),
    defineFlag('show-labels', 'bool', 'Add a LABELS column.'),
    defineFlag('sort-by', 'string', 'Order the objects by a JSONPath, such as .metadata.creationTimestamp.'),
    defineFlag('subresource', 'string', 'Read this subresource, such as status or scale.'),
    defineFlag('watch', 'bool', 'Keep running, and print an object again whenever it changes.', { short: 'w' }),
    defineFlag('watch-only', 'bool', 'Like --watch, but skip the current state.'),
  ],
  run,
};
