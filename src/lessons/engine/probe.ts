/** Runs the read-only command of a check. */
import type { Lab } from '#lab';
import { errorMessage } from '#stdlib';

/** Labels the spans of a probe's kubectl, so that the page doesn't mistake them for the learner's commands. */
const AS_LESSON = 'export OTEL_SERVICE_NAME=tabernetes-lesson';

export interface Printed {
  readonly out: string;
  readonly err?: string;
  readonly code: number;
}

export const NOT_PRINTED: Printed = { out: '', err: '', code: -1 };

export async function runProbe(lab: Lab, id: string, line: string, signal?: AbortSignal): Promise<Printed> {
  try {
    const { stdout, stderr, exitCode } = await lab.run(`${AS_LESSON}; ${line}`, { session: `check ${id}`, ...(signal && { signal }) });
    return { out: stdout, err: stderr, code: exitCode };
  } catch (error) {
    // The command couldn't run, as when the workstation is off. Return a result that fails the check.
    return { ...NOT_PRINTED, out: errorMessage(error) };
  }
}
