/**
 * `tabernetes drill` installs an application on a simulated cluster, and tests what losing or draining each worker node costs. This file
 * prints the result. Read input.ts next, and then run.ts.
 */
import { errorMessage } from '#stdlib';
import { usageMessage } from '../arguments.mjs';
import { tuneCompilers } from '../engine-flags.mjs';
import { readInput } from './input.ts';
import { readOptions } from './options.ts';
import { formatReport, printable } from './text.ts';

const CLEAR_LINE = '\r\x1b[K';

/** Replaces the line of progress, which only a terminal gets. */
function showProgress(text: string): void {
  const { isTTY, columns } = process.stderr;
  if (isTTY && process.env['TERM'] !== 'dumb') process.stderr.write(CLEAR_LINE + text.slice(0, columns ? columns - 1 : undefined));
}

const printJson = (value: unknown): void => console.log(printable(JSON.stringify(value, null, 2)));

/** Takes the arguments after `drill`, and resolves to the exit code. Only a verdict gives 1, so any error gives 2. */
export async function drill(args: string[]): Promise<number> {
  try {
    const options = readOptions(args);
    const input = await readInput(options);
    tuneCompilers();
    const { runCommand } = await import('./run.ts');
    const report = await runCommand(input, options, showProgress).finally(() => showProgress(''));
    if (options.isJson) printJson(report);
    else console.log(formatReport(report));
    // The JSON usually goes to a file, so a CI job's log wouldn't say why it failed.
    if (options.isJson) for (const failure of report.failures) console.error(printable(failure));
    if (report.error !== undefined) {
      console.error(printable(report.error));
      return 2;
    }
    return report.passed ? 0 : 1;
  } catch (error) {
    const message = usageMessage(error, 'drill') ?? errorMessage(error);
    console.error(printable(error instanceof TypeError && message === error.message ? (error.stack ?? message) : message));
    if (args.includes('--json')) printJson({ error: message });
    return 2;
  }
}
