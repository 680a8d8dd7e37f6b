/** What a transcript is typed into, whatever it runs on. */
import type { Step } from './transcript.ts';

/** Somebody's terminals. */
export interface Terminals {
  /** Does a step and gives what was printed, exit code included. */
  take(step: Step): Promise<string>;
  /** Replaces what changes from run to run by names. */
  plain(text: string): string;
  close(): void;
}

/** Output as a transcript has it: without its last line end, and with the exit code where that is not 0. */
export const withExit = (output: string, exitCode: number): string =>
  [...(output === '' ? [] : [output.replace(/\n$/, '')]), ...(exitCode === 0 ? [] : [`[exit ${exitCode}]`])].join('\n');

/** etcd's client library logs each failed call before etcdctl prints its error. That line differs by version, so transcripts leave it out. */
export const CLIENT_WARNING = /^\{"level":"warn".*"retrying of unary invoker failed".*\n/gm;
