/** The query of lists and watches (meta/v1 ListOptions), checked with Kubernetes' texts. */
import { badRequest, forbiddenField, invalid, invalidObject, notSupported, type FieldError } from '#apimachinery';
import type { Release } from '#releases';
import { isSet, type RequestInfo } from '../request-info.ts';

export interface ListOptions {
  /** As given; '' when absent. */
  readonly resourceVersion: string;
  readonly resourceVersionMatch: string;
  /** 0: no limit. */
  readonly limit: number;
  readonly continueToken: string;
  readonly timeoutSeconds: number | undefined;
  readonly allowWatchBookmarks: boolean;
  readonly sendInitialEvents: boolean | undefined;
}

function readNumber(info: RequestInfo, name: string): number | undefined {
  const text = info.query.get(name);
  if (text === null || text === '') return undefined;
  if (!/^[+-]?\d+$/.test(text)) throw badRequest(`strconv.ParseInt: parsing "${text}": invalid syntax`);
  return Number(text);
}

function check(options: ListOptions, isWatch: boolean, release: Release): void {
  const errors: FieldError[] = [];
  const { resourceVersion, resourceVersionMatch, continueToken } = options;
  if (isWatch && options.sendInitialEvents !== undefined) {
    if (!release.has('WatchList'))
      errors.push(
        forbiddenField('sendInitialEvents', 'sendInitialEvents is forbidden for watch unless the WatchList feature gate is enabled'),
      );
    else if (resourceVersionMatch !== 'NotOlderThan')
      errors.push(forbiddenField('resourceVersionMatch', 'sendInitialEvents requires setting resourceVersionMatch to NotOlderThan'));
  } else if (isWatch && resourceVersionMatch) {
    errors.push(forbiddenField('resourceVersionMatch', 'resourceVersionMatch is forbidden for watch unless sendInitialEvents is provided'));
  } else if (options.sendInitialEvents !== undefined) {
    errors.push(forbiddenField('sendInitialEvents', 'sendInitialEvents is forbidden for list'));
  } else if (resourceVersionMatch) {
    if (!resourceVersion)
      errors.push(forbiddenField('resourceVersionMatch', 'resourceVersionMatch is forbidden unless resourceVersion is provided'));
    if (continueToken) errors.push(forbiddenField('resourceVersionMatch', 'resourceVersionMatch is forbidden when continue is provided'));
    if (!['Exact', 'NotOlderThan'].includes(resourceVersionMatch)) {
      errors.push(notSupported('resourceVersionMatch', resourceVersionMatch, ['Exact', 'NotOlderThan', '']));
    } else if (resourceVersionMatch === 'Exact' && resourceVersion === '0') {
      errors.push(forbiddenField('resourceVersionMatch', 'resourceVersionMatch "exact" is forbidden for resourceVersion "0"'));
    }
  }
  if (errors.length > 0) throw invalidObject({ group: 'meta.k8s.io', kind: 'ListOptions' }, '', errors);
}

/** Reads the options. Throws 400 and 422. */
export function listOptionsOf(info: RequestInfo, isWatch: boolean, release: Release): ListOptions {
  const options: ListOptions = {
    resourceVersion: info.query.get('resourceVersion') ?? '',
    resourceVersionMatch: info.query.get('resourceVersionMatch') ?? '',
    limit: Math.max(0, readNumber(info, 'limit') ?? 0),
    continueToken: info.query.get('continue') ?? '',
    timeoutSeconds: readNumber(info, 'timeoutSeconds'),
    allowWatchBookmarks: isSet(info.query, 'allowWatchBookmarks'),
    sendInitialEvents: info.query.has('sendInitialEvents') ? isSet(info.query, 'sendInitialEvents') : undefined,
  };
  check(options, isWatch, release);
  const { resourceVersion } = options;
  if (resourceVersion !== '' && !/^\d+$/.test(resourceVersion)) {
    const error = invalid('resourceVersion', resourceVersion, `strconv.ParseUint: parsing "${resourceVersion}": invalid syntax`);
    throw badRequest(`invalid resource version: ${error.field}: ${error.message}`);
  }
  return options;
}
