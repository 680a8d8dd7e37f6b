/** Helm's log lines, which it writes to stderr in the text format of Go's `log/slog`. */
import { quoteGo } from '#stdlib';
import type { Invocation } from './command.ts';
import { messageOf, wrapError } from './errors.ts';

const quoted = (text: string): string => (/^[^\s="\p{C}]+$/u.test(text) ? text : quoteGo(text));

/** Returns a line such as `level=WARN msg="upgrade failed" name=web`, with its line break. */
export function logLine(level: 'INFO' | 'WARN' | 'ERROR', message: string, attributes: Readonly<Record<string, string>> = {}): string {
  const pairs = Object.entries({ level, msg: message, ...attributes }).map(([key, value]) => `${key}=${quoted(value)}`);
  return `${pairs.join(' ')}\n`;
}

/** Like `withContext`, but also logs the failure, as Helm does for the checks before an installation. */
export async function withLoggedContext<T>({ err }: Invocation, context: string, task: () => T | Promise<T>): Promise<T> {
  try {
    return await task();
  } catch (error) {
    await err(logLine('ERROR', context, { error: messageOf(error) }));
    throw wrapError(context, error);
  }
}
