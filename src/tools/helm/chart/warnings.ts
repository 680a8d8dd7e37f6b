/** The warnings that Helm logs while it loads a chart and merges values. */
import type { Process } from '#host';

/** Records one line from `logLine`, which is printed to stderr later. */
export type Warn = (line: string) => void;

/** Runs `work` and then prints its warnings, even if it fails. */
export async function withWarnings<Result>(process: Process, work: (warn: Warn) => Result | Promise<Result>): Promise<Result> {
  const lines: string[] = [];
  try {
    return await work((line) => lines.push(line));
  } finally {
    if (lines.length > 0) await process.stderr.write(lines.join(''));
  }
}
