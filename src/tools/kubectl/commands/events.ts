/** kubectl events: events of a namespace or about one object, oldest first. */
import { ageOf, type KubeObject, type WatchEvent } from '#apimachinery';
import { alignTabs } from '#stdlib';
import { allNamespacesFlag, defineFlag, outputFlags } from '../common-flags.ts';
import type { Command, Invocation } from '../command.ts';
import { CommandError } from '../errors.ts';
import { lenientPrinter } from '../printers/output.ts';
import { tableLayout } from '../printers/layouts.ts';
import { watchLines } from '../watch-lines.ts';
import { listInChunks } from '../targets.ts';

interface EventObject extends KubeObject {
  readonly type?: string;
  readonly reason?: string;
  readonly message?: string;
  readonly count?: number;
  readonly firstTimestamp?: string | null;
  readonly lastTimestamp?: string | null;
  readonly eventTime?: string | null;
  readonly series?: { readonly count: number; readonly lastObservedTime: string };
  readonly involvedObject: { readonly kind?: string; readonly name?: string; readonly apiVersion?: string };
}

const timeOf = ({ series, lastTimestamp, eventTime, metadata }: EventObject): string =>
  series?.lastObservedTime ?? lastTimestamp ?? eventTime ?? metadata.creationTimestamp ?? '';

/** Formats an event's age: `5s`, or `5s (x3 over 2m)` if it repeated. */
function lastSeen(event: EventObject, nowMs: number): string {
  const count = event.series?.count ?? event.count ?? 1;
  const age = ageOf(timeOf(event), nowMs);
  if (count <= 1) return age;
  return `${age} (x${count} over ${ageOf(event.firstTimestamp ?? event.eventTime ?? undefined, nowMs)})`;
}

async function run(invocation: Invocation): Promise<void> {
  const { session, flags } = invocation;
  const everywhere = flags.on('all-namespaces');
  const path = everywhere ? '/api/v1/events' : `/api/v1/namespaces/${session.namespace}/events`;
  const about = flags.text('for');
  const selectors: string[] = [];
  const types = flags.list('types').map((type) => type.toLowerCase());
  if (types.some((type) => type !== 'normal' && type !== 'warning')) throw new CommandError('valid --types are Normal or Warning');
  if (about) {
    const [type = '', name = ''] = about.split('/');
    if (type === '' || name === '') throw new CommandError('--for must be in resource/name form');
    const resource = await session.discovery.resourceOf(type);
    selectors.push(`involvedObject.kind=${resource.kind}`, `involvedObject.name=${name}`);
  }
  const list = await listInChunks<EventObject>(invocation, path, { fieldSelector: selectors.join(',') || undefined });
  const isWanted = ({ type = '' }: EventObject): boolean => types.length === 0 || types.includes(type.toLowerCase());
  const events = list.items.filter(isWanted).sort((a, b) => (timeOf(a) < timeOf(b) ? -1 : timeOf(a) > timeOf(b) ? 1 : 0));
  const printer = lenientPrinter(session, flags);
  const typed = (event: EventObject): EventObject => ({ ...event, apiVersion: 'v1', kind: 'Event' });
  if (events.length === 0 && !flags.on('watch'))
    return session.err(everywhere ? 'No events found.\n' : `No events found in ${session.namespace} namespace.\n`);
  if (printer && !flags.on('watch')) {
    const items = events.map(typed);
    return session.out(printer.text({ apiVersion: 'v1', kind: 'EventList', metadata: {}, items } as unknown as KubeObject));
  }
  const rowOf = (event: EventObject): string => {
    const { kind = '', name = '' } = event.involvedObject;
    const place = everywhere ? `${event.metadata.namespace ?? ''}\t` : '';
    return `${place}${lastSeen(event, session.nowMs())}\t${event.type ?? ''}\t${event.reason ?? ''}\t${kind}/${name}\t${(event.message ?? '').trim().replaceAll('\n', ' ')}`;
  };
  const rows = events.map(rowOf);
  if (!flags.on('no-headers')) rows.unshift(`${everywhere ? 'NAMESPACE\t' : ''}LAST SEEN\tTYPE\tREASON\tOBJECT\tMESSAGE`);
  // Remember the column widths, so that rows from the watch line up with the first ones.
  const widths: number[] = [];
  if (printer) for (const event of events) await session.out(printer.text(typed(event)));
  else if (rows.length > 0) await session.out(`${alignTabs(rows.join('\n'), tableLayout, widths)}\n`);
  if (!flags.on('watch')) return;
  const response = await session.send({
    method: 'GET',
    path,
    query: { fieldSelector: selectors.join(',') || undefined, resourceVersion: list.metadata.resourceVersion, watch: 'true' },
    timeoutMs: Infinity,
  });
  for await (const line of watchLines(response)) {
    const { type, object } = line as WatchEvent<EventObject>;
    if ((type === 'ADDED' || type === 'MODIFIED') && isWanted(object))
      await session.out(printer ? printer.text(typed(object)) : `${alignTabs(rowOf(object), tableLayout, widths)}\n`);
  }
}

export const events: Command = {
  name: 'events',
  short: "Show what the cluster's components have reported recently",
  group: 'Troubleshooting and Debugging Commands',
  usage: '[(-o|--output=)json|yaml|name|go-template|…] [--for TYPE/NAME] [--watch] [--types=Normal,Warning] [options]',
  completes: 'none',
  flags: [
    ...outputFlags,
    allNamespacesFlag,
    defineFlag('for', 'string', 'Show only events about one object, such as pod/web.'),
    defineFlag('watch', 'bool', 'Keep running, and print new events as they arrive.', { short: 'w' }),
    defineFlag('types', 'list', 'Show only Normal or only Warning events.'),
    defineFlag('no-headers', 'bool', 'Leave out the row of column names.'),
    defineFlag('chunk-size', 'int', 'How many objects to fetch per request. 0 fetches all at once.', { initial: '500' }),
  ],
  run,
};
