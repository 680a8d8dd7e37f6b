/** Runs commands on the workstation in a separate session, so the learner's shell and history are unaffected. */
import type { Lab } from '../api/lab.ts';

/** Returns a command's stdout. If it fails, rejects with the first stderr line that isn't a warning. */
export async function outputOf(lab: Pick<Lab, 'run'>, line: string): Promise<string> {
  const { stdout, stderr, exitCode } = await lab.run(line, { session: 'share' });
  if (exitCode !== 0) throw new Error(stderr.split('\n').find((message) => !message.startsWith('Warning:')));
  return stdout;
}
