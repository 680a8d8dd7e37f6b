/** Finds the warnings and errors in a log, and masks what differs between two runs of the same program. */

export interface LoggedError {
  /** The last line of its kind, without its time and source. */
  readonly text: string;
  readonly count: number;
}

const KLOG_LINE = /^([IWEF])\d{4} \S+ +\d+ \S+\] (.*)/;
const STACK_LINE = /^(\s|goroutine \d|created by |\S+\(.*\)$|$)/;

const MASKS: readonly (readonly [RegExp, string])[] = [
  [/^\d{4}-\d\d-\d\d [\d:.]+ /, ''],
  [/\d{4}-\d\d-\d\dT[\d:.]+Z/g, 'TIME'],
  [/\b(127\.0\.0\.1|10\.0\.0\.11):[3-6]\d{4}\b/g, 'CLIENT'],
  [/(?<=\w\.)[\da-f]{16}\b/g, 'EVENT'],
  [/(Channel|SubChannel) #\d+/g, '$1'],
  [/\b(SN|SKID|AKID)=[\dA-F:]*/g, '$1'],
  // Three timers end a request after kubectl's --request-timeout, and which is first is chance.
  [
    /(context deadline exceeded|net\/http: request canceled) \(Client.Timeout exceeded while awaiting headers\)/,
    'context deadline exceeded',
  ],
  // The lab's logs don't name Go's source files, or print its structs.
  [/( logger="[^"]*")? event="&Event\{.*/, ''],
  [/ reflector="[^"]*"/, ''],
  // Every informer fails alike, and which one does so most often is chance.
  [/\*v1\w*\.\w+/g, '*KIND'],
  [/(?<=:\d+)\/apis?\/[^\s"\\]*\?[^\s"\\]*resourceVersion=[^\s"\\]*/g, '/LIST'],
  [/[\w.]+ is forbidden(: User \S+ cannot (?:list|watch)) resource \S+ in API group \S+/g, 'RESOURCE is forbidden$1 it'],
];

export const masked = (text: string): string => MASKS.reduce((each, [pattern, mask]) => each.replace(pattern, mask), text).trim();

function errorOf(line: string): string | undefined {
  const [, severity, message] = KLOG_LINE.exec(line) ?? [];
  if (message !== undefined) return severity !== 'I' || / err=|TLS handshake error/.test(message) ? message : undefined;
  if (!line.startsWith('{"level"')) return STACK_LINE.test(line) ? undefined : line;
  const { level, msg, error } = JSON.parse(line) as { level: string; msg: string; error?: string };
  if (level === 'info' || level === 'debug') return undefined;
  return error === undefined ? msg : `${msg}: ${error}`;
}

/** Returns each kind of error once, in the order of their last appearances. */
export function errorsIn(log: string): LoggedError[] {
  const errors = new Map<string, LoggedError>();
  for (const text of log.split('\n').flatMap((line) => errorOf(line) ?? [])) {
    const kind = masked(text);
    const count = (errors.get(kind)?.count ?? 0) + 1;
    errors.delete(kind);
    errors.set(kind, { text, count });
  }
  return [...errors.values()];
}
