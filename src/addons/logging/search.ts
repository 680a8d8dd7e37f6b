/** Parses a log search's parameters, and filters lines and gaps by them. */
import { maybeParseTime } from '#apimachinery';
import { parseDuration } from '#stdlib';
import type { Line } from './archive.ts';
import { LEVELS } from './level.ts';
import type { Gap } from './push.ts';

const LIMIT_MAX = 5_000;
const LABELS = ['namespace', 'pod', 'container', 'node'] as const;

/** The help text served at `/`. */
export const MANUAL = `GET /search?pod=web-*&level=warning
  namespace, pod, container, node   a name, or its beginning and *
  text           what the line contains, in any case
  level          debug, info, warning or error: this and worse
  since, until   a time ago (10m) or in RFC 3339
  limit          the newest so many lines (200, at most 5000)
  follow=true    go on with new lines
  format=json    one object for each answer
GET /status      memory, and when each agent was last heard
`;

export interface Search {
  readonly isFollowing: boolean;
  readonly isJson: boolean;
  /** Returns the newest matching lines in chronological order, and the total number of matches. */
  find(lines: readonly Line[]): { readonly lines: readonly Line[]; readonly matched: number };
  touches(gap: Gap): boolean;
}

const fits = (name: string, wanted: string): boolean => (wanted.endsWith('*') ? name.startsWith(wanted.slice(0, -1)) : name === wanted);

/** Reads a query string. Throws an Error that says what is wrong with it. */
export function readSearch(query: string, nowMs: number): Search {
  const given = new Map(new URLSearchParams(query));
  const take = (name: string, ...choices: string[]): string => {
    const value = given.get(name) ?? '';
    given.delete(name);
    if (value && choices.length > 0 && !choices.includes(value)) throw new Error(`${name} must be one of ${choices.join(', ')}`);
    return value;
  };
  const timeOf = (value: string): number | undefined => (value ? (maybeParseTime(value) ?? nowMs - parseDuration(value)) : undefined);
  const node = given.get('node') || '*';
  const labels = LABELS.map((label) => [label, take(label)] as const).filter(([, wanted]) => wanted);
  const searchText = take('text').toLowerCase();
  const least = take('level', ...LEVELS) || 'debug';
  const levels = LEVELS.slice(LEVELS.findIndex((level) => level === least));
  const fromMs = timeOf(take('since')) ?? -Infinity;
  const toMs = timeOf(take('until')) ?? Infinity;
  const limit = Number(take('limit') || 200);
  const isFollowing = take('follow', 'true', 'false') === 'true';
  const isJson = take('format', 'text', 'json') === 'json';
  // Accept and ignore `timeout`, which kubectl adds for --request-timeout.
  take('timeout');
  if (given.size > 0) throw new Error(`unknown parameter: ${[...given.keys()].join(', ')}`);
  if (!Number.isInteger(limit) || limit < 1 || limit > LIMIT_MAX) throw new Error(`limit must be between 1 and ${LIMIT_MAX}`);
  const matches = ({ timeMs, level, source, text }: Line): boolean =>
    timeMs >= fromMs &&
    timeMs <= toMs &&
    levels.includes(level) &&
    labels.every(([label, wanted]) => fits(source[label], wanted)) &&
    (!searchText || text.toLowerCase().includes(searchText));
  return {
    isFollowing,
    isJson,
    find(lines) {
      const found = lines.filter(matches).sort((a, b) => a.timeMs - b.timeMs);
      return { lines: found.slice(-limit), matched: found.length };
    },
    touches: (gap) => gap.toMs >= fromMs && gap.fromMs <= toMs && fits(gap.node, node),
  };
}
