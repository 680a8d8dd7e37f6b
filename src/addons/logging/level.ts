/** Detects a line's log level in these formats: klog, JSON, logfmt, `[error]`, `ERROR`, `error:` and Redis. */

/** The log levels, from least to most severe. */
export const LEVELS = ['debug', 'info', 'warning', 'error'] as const;

/** Returns a line's log level, which is `info` if the line names none. */
export function levelOf(text: string): (typeof LEVELS)[number] {
  const head = text.slice(0, 120);
  const [, word = ''] =
    /^([IWEF])\d{4} /.exec(head) ??
    /(?:"(?:level|severity|lvl)": ?|\b(?:level|lvl)=)"?(\w+)/i.exec(text) ??
    /^\d+:[CMSX] .{24} ([#*]) /.exec(head) ??
    /(?:^|\[(?:\w+:)?)(trace|debug|info|notice|warn(?:ing)?|error|crit|alert|emerg|fatal|panic)[\]:]/i.exec(head) ??
    /(?:^|[\s[])(TRACE|DEBUG|INFO|WARN(?:ING)?|ERROR|SEVERE|CRITICAL|FATAL|PANIC)\b/.exec(head) ??
    [];
  if (/^(?:[ef]$|err|emerg|fatal|d?panic|crit|alert|severe|[56]0$)/i.test(word)) return 'error';
  if (/^(?:[w#]$|warn|40$)/i.test(word)) return 'warning';
  return /^(?:debug|trace|[12]0)$/i.test(word) ? 'debug' : 'info';
}
