// Event: a component's report about an object (registry/core/event). Served as v1 and events.k8s.io/v1, and stored as v1.
import { isPathSegmentName, maybeParseTime, type KubeObject } from '#apimachinery';
import { humanDuration } from '#stdlib';
import { defineKind } from '../define-kind.ts';
import type { Column, SelectableField } from '../kind.ts';
import { nameColumn, textColumn } from '../tables.ts';
import type { Event, EventsV1Event } from '../types.ts';
import { validateEvent, validateStrictEvent, validateStrictEventUpdate } from './event-validation.ts';

const since = (time: string | undefined | null, nowMs: number): string => {
  const then = maybeParseTime(time);
  return then === undefined ? '<unknown>' : humanDuration(nowMs - then);
};

function firstSeen(event: Event, nowMs: number): string {
  return since(event.firstTimestamp || event.eventTime, nowMs);
}

function lastSeen(event: Event, nowMs: number): string {
  const last = event.series ? event.series.lastObservedTime : event.lastTimestamp;
  return last ? since(last, nowMs) : firstSeen(event, nowMs);
}

function sourceOf(event: Event): string {
  const component = event.source?.component || event.reportingComponent || '';
  const host = event.source?.host || event.reportingInstance || '';
  return host ? `${component}, ${host}` : component;
}

function objectOf(event: Event): string {
  const { kind = '', name = '' } = event.involvedObject;
  return name ? `${kind.toLowerCase()}/${name}` : kind.toLowerCase();
}

const columns: readonly Column<Event>[] = [
  textColumn('Last Seen', 'Time since the event was last seen.', lastSeen),
  textColumn('Type', 'Normal or Warning.', (object) => object.type ?? ''),
  textColumn('Reason', 'One word for what happened.', (object) => object.reason ?? ''),
  textColumn('Object', 'The object that the event is about.', objectOf),
  textColumn('Subobject', 'The part of the object, such as a container.', (object) => object.involvedObject.fieldPath ?? '', 1),
  textColumn('Source', 'The component that reported the event.', sourceOf, 1),
  textColumn('Message', 'What happened.', (object) => (object.message ?? '').trim()),
  textColumn('First Seen', 'Time since the event was first seen.', firstSeen, 1),
  textColumn('Count', 'How often it happened.', (object) => object.series?.count ?? (object.count || 1), 1),
  { ...nameColumn<Event>(), priority: 1 },
];

const reference = (
  field: 'kind' | 'namespace' | 'name' | 'uid' | 'apiVersion' | 'resourceVersion' | 'fieldPath',
  prefix: string,
): SelectableField<Event> => ({
  name: `${prefix}.${field}`,
  value: (object) => object.involvedObject[field] ?? '',
});
const referenceFields = ['kind', 'namespace', 'name', 'uid', 'apiVersion', 'resourceVersion', 'fieldPath'] as const;

export const event = defineKind<Event>({
  group: '',
  version: 'v1',
  kind: 'Event',
  plural: 'events',
  shortNames: ['ev'],
  schema: 'io.k8s.api.core.v1.Event',
  storageVersionHash: 'r2yiGXH7wu8=',
  strategy: {
    validateName: isPathSegmentName,
    validate: (object) => validateEvent(object, 'reportingComponent'),
    validateUpdate: (object) => validateEvent(object, 'reportingComponent'),
    allowCreateOnUpdate: true,
  },
  columns,
  selectableFields: [
    ...referenceFields.map((field) => reference(field, 'involvedObject')),
    { name: 'reason', value: (object) => object.reason ?? '' },
    { name: 'reportingComponent', value: (object) => object.reportingComponent || object.source?.component || '' },
    { name: 'source', value: (object) => object.source?.component || object.reportingComponent || '' },
    { name: 'type', value: (object) => object.type ?? '' },
  ],
});

/** Converts an events.k8s.io/v1 Event to core v1, which has older names for the same fields. */
function toCore(object: EventsV1Event): Event {
  const {
    kind,
    apiVersion,
    regarding,
    note,
    reportingController,
    deprecatedSource,
    deprecatedFirstTimestamp,
    deprecatedLastTimestamp,
    deprecatedCount,
    ...rest
  } = object;
  return {
    kind: 'Event',
    apiVersion: 'v1',
    ...rest,
    involvedObject: regarding ?? {},
    ...(note !== undefined && { message: note }),
    source: deprecatedSource ?? {},
    firstTimestamp: deprecatedFirstTimestamp ?? null,
    lastTimestamp: deprecatedLastTimestamp ?? null,
    ...(deprecatedCount !== undefined && { count: deprecatedCount }),
    reportingComponent: reportingController ?? '',
    reportingInstance: object.reportingInstance ?? '',
  } as unknown as Event;
}

/** Converts a core v1 Event to events.k8s.io/v1. */
function fromCore(stored: KubeObject): EventsV1Event {
  const { involvedObject, message, source, firstTimestamp, lastTimestamp, count, reportingComponent, reportingInstance, ...rest } =
    stored as Event;
  return {
    ...(rest as unknown as KubeObject),
    kind: 'Event',
    apiVersion: 'events.k8s.io/v1',
    regarding: involvedObject,
    ...(message !== undefined && { note: message }),
    ...(reportingComponent && { reportingController: reportingComponent }),
    ...(reportingInstance && { reportingInstance }),
    deprecatedSource: source,
    deprecatedFirstTimestamp: firstTimestamp,
    deprecatedLastTimestamp: lastTimestamp,
    ...(count !== undefined && { deprecatedCount: count }),
  } as unknown as EventsV1Event;
}

export const eventsV1Event = defineKind<EventsV1Event>({
  group: 'events.k8s.io',
  version: 'v1',
  kind: 'Event',
  plural: 'events',
  shortNames: ['ev'],
  schema: 'io.k8s.api.events.v1.Event',
  storageVersionHash: 'r2yiGXH7wu8=',
  strategy: {
    allowCreateOnUpdate: true,
    validate: (object) => validateStrictEvent(toCore(object)),
    validateUpdate: (object, old) => validateStrictEventUpdate(toCore(object), toCore(old)),
  },
  columns: columns.map((column) => ({ ...column, value: (object, nowMs) => column.value(toCore(object), nowMs) })),
  selectableFields: [
    ...referenceFields.map((field) => ({ name: `regarding.${field}`, value: (object: EventsV1Event) => object.regarding?.[field] ?? '' })),
    { name: 'reason', value: (object) => object.reason ?? '' },
    { name: 'reportingController', value: (object) => object.reportingController ?? '' },
    { name: 'type', value: (object) => object.type ?? '' },
  ],
  cachedOnDemand: true,
  storedForm: { group: '', version: 'v1', kind: 'Event', toStored: toCore, fromStored: fromCore },
});
