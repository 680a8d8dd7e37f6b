/** Asks the workstation, in a session that leaves the student's shell and history alone. */
import type { Lab } from '../api/lab.ts';

/** What a line printed. Rejects with the first line of its complaint. */
export async function printed(lab: Pick<Lab, 'run'>, line: string): Promise<string> {
  const { stdout, stderr, exitCode } = await lab.run(line, { session: 'share' });
  if (exitCode !== 0) throw new Error(stderr.split('\n').find((said) => !said.startsWith('Warning:')));
  return stdout;
}
