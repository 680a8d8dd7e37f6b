// Validation of Events (validation/events.go). The events.k8s.io API is stricter than v1, and its errors use the field names of v1.
import { invalid, isQualifiedName, path, required, semanticEqual, utf8Length, type FieldError } from '#apimachinery';
import { validateFormat, validateImmutable } from '../field-rules.ts';
import type { Event } from '../types.ts';

const maxNameBytes = 128;
const maxMessageBytes = 1024;
const immutableFields = [
  'involvedObject',
  'reason',
  'message',
  'source',
  'firstTimestamp',
  'lastTimestamp',
  'count',
  'type',
  'eventTime',
  'action',
  'related',
] as const;

function validateLength(name: string, text: string | undefined, max: number): FieldError[] {
  return utf8Length(text ?? '') > max ? [invalid(path(name), '', `can have at most ${max} characters`)] : [];
}

/**
 * Validates an Event by the rules that v1 and events.k8s.io share. `controllerField` is that API's name for the reporting component field.
 */
export function validateEvent(event: Event, controllerField: string): FieldError[] {
  const { namespace } = event.metadata;
  const regarding = event.involvedObject.namespace ?? '';
  const isMisplaced = regarding
    ? !event.eventTime && regarding !== namespace
    : namespace !== 'default' && !(event.eventTime && namespace === 'kube-system');
  const errors = isMisplaced ? [invalid(path('involvedObject', 'namespace'), regarding, 'does not match event.namespace')] : [];
  if (!event.eventTime) return errors;
  if (!event.reportingComponent) errors.push(required(path(controllerField)));
  return [
    ...errors,
    ...validateFormat(path(controllerField), event.reportingComponent ?? '', isQualifiedName),
    ...(['reportingInstance', 'action', 'reason'] as const).flatMap((name) =>
      event[name] ? validateLength(name, event[name], maxNameBytes) : [required(path(name))],
    ),
    ...validateLength('message', event.message, maxMessageBytes),
  ];
}

function validateSeries({ series }: Event): FieldError[] {
  if (!series) return [];
  return [
    ...((series.count ?? 0) < 2 ? [invalid(path('series', 'count'), '', 'should be at least 2')] : []),
    ...(series.lastObservedTime ? [] : [required(path('series', 'lastObservedTime'))]),
  ];
}

/** Checks an Event that is created through events.k8s.io. */
export function validateStrictEvent(event: Event): FieldError[] {
  const { eventTime, type = '', firstTimestamp, lastTimestamp, count, source } = event;
  return [
    ...validateEvent(event, 'reportingController'),
    ...validateSeries(event),
    ...(eventTime ? [] : [required(path('eventTime'))]),
    ...(type === 'Normal' || type === 'Warning' ? [] : [invalid(path('type'), '', `has invalid value: ${type}`)]),
    ...Object.entries({ firstTimestamp, lastTimestamp, count, source: source?.component || source?.host })
      .filter(([, value]) => value)
      .map(([name]) => invalid(path(name), '', 'needs to be unset')),
  ];
}

/** Checks an update through events.k8s.io, which may only change the series. */
export function validateStrictEventUpdate(event: Event, old: Event): FieldError[] {
  return [
    ...validateEvent(event, 'reportingController'),
    ...(semanticEqual(event.series, old.series) ? [] : validateSeries(event)),
    ...immutableFields.flatMap((name) => validateImmutable(path(name), event[name] || '', old[name] || '')),
    ...validateImmutable(path('reportingController'), event.reportingComponent ?? '', old.reportingComponent ?? ''),
    ...validateImmutable(path('reportingInstance'), event.reportingInstance ?? '', old.reportingInstance ?? ''),
  ];
}
