/** Parses and validates the query of a list or watch (meta/v1 ListOptions), with Kubernetes' error messages. */
import { badRequest, failure, forbiddenField, formatFieldError, invalid, notSupported, type FieldError } from '#apimachinery';
import type { Release } from '#releases';
import { errorMessage, parseGoDecimal } from '#stdlib';
import { isSet, type RequestInfo } from '../request-info.ts';
import { integerParameter, refuseOptions } from './options.ts';

export interface ListOptions {
  /** The resource version as the client sent it, or '' if there is none. */
  readonly resourceVersion: string;
  readonly resourceVersionMatch: string;
  /** The most items in one page, or 0 for no limit. */
  readonly limit: number;
  readonly continueToken: string;
  readonly timeoutSeconds: number | undefined;
  readonly allowWatchBookmarks: boolean;
  readonly sendInitialEvents: boolean | undefined;
}

const MATCH = 'resourceVersionMatch';
const INITIAL = 'sendInitialEvents';

const forbiddenIf = (isWrong: unknown, field: string, reason: string): FieldError[] =>
  isWrong ? [forbiddenField(field, `${field} ${reason}`)] : [];
const unsupportedMatch = (match: string, supported: readonly string[]): FieldError[] =>
  match && !supported.includes(match) ? [notSupported(MATCH, match, supported)] : [];

function watchErrors(options: ListOptions, hasWatchList: boolean): FieldError[] {
  const { resourceVersion, resourceVersionMatch: match, continueToken } = options;
  const hasInitial = options.sendInitialEvents !== undefined;
  // With WatchList, a watch without a specific resource version implies sendInitialEvents and NotOlderThan.
  const isMatchImplied = hasWatchList && !hasInitial && (resourceVersion === '' || resourceVersion === '0');
  return [
    ...(hasInitial && match !== 'NotOlderThan' ? [forbiddenField(MATCH, `${INITIAL} requires setting ${MATCH} to NotOlderThan`)] : []),
    ...forbiddenIf(hasInitial && !hasWatchList, INITIAL, 'is forbidden for watch unless the WatchList feature gate is enabled'),
    ...forbiddenIf(match && !hasInitial, MATCH, `is forbidden for watch unless ${INITIAL} is provided`),
    ...unsupportedMatch(match, ['NotOlderThan']),
    ...forbiddenIf((match || isMatchImplied) && continueToken, MATCH, 'is forbidden when continue is provided'),
  ];
}

const listErrors = ({ resourceVersion, resourceVersionMatch: match, continueToken, sendInitialEvents }: ListOptions): FieldError[] => [
  ...forbiddenIf(match && !resourceVersion, MATCH, 'is forbidden unless resourceVersion is provided'),
  ...forbiddenIf(match && continueToken, MATCH, 'is forbidden when continue is provided'),
  ...unsupportedMatch(match, ['Exact', 'NotOlderThan', '']),
  ...forbiddenIf(match === 'Exact' && resourceVersion === '0', MATCH, '"exact" is forbidden for resourceVersion "0"'),
  ...forbiddenIf(sendInitialEvents !== undefined, INITIAL, 'is forbidden for list'),
];

/**
 * Parses a resource version, and returns 0 for an empty one. As on a real server, a malformed one throws 400 in a list, and 500 elsewhere.
 */
export function parseResourceVersion(text: string, isList: boolean): number {
  try {
    return text === '' ? 0 : parseGoDecimal(text, false);
  } catch (error) {
    const message = formatFieldError(invalid('resourceVersion', text, errorMessage(error)));
    throw isList ? badRequest(`invalid resource version: ${message}`) : failure(500, '', message);
  }
}

/** Reads the options. Throws StatusError. */
export function listOptionsOf({ query }: RequestInfo, isWatch: boolean, release: Release): ListOptions {
  const options: ListOptions = {
    resourceVersion: query.get('resourceVersion') ?? '',
    resourceVersionMatch: query.get(MATCH) ?? '',
    timeoutSeconds: integerParameter(query, 'timeoutSeconds'),
    limit: Math.max(0, integerParameter(query, 'limit') ?? 0),
    continueToken: query.get('continue') ?? '',
    allowWatchBookmarks: isSet(query, 'allowWatchBookmarks'),
    sendInitialEvents: query.has(INITIAL) ? isSet(query, INITIAL) : undefined,
  };
  refuseOptions('ListOptions', isWatch ? watchErrors(options, release.has('WatchList')) : listErrors(options), release);
  if (isWatch || !options.continueToken) parseResourceVersion(options.resourceVersion, !isWatch);
  return options;
}
