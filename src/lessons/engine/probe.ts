/** Runs the read-only command of a check. */
import type { Lab, LabEvents } from '#lab';
import { errorMessage } from '#stdlib';

/** Labels the spans of a probe's kubectl, so that the page doesn't mistake them for the learner's commands. */
const SERVICE_NAME = 'tabernetes-lesson';
const AS_LESSON = `export OTEL_SERVICE_NAME=${SERVICE_NAME}`;

/** Whether a span is that of a probe's kubectl or Helm, which has called the API server and failed. */
export const isFailedApiCall = ({ attributes }: LabEvents['span']): boolean =>
  attributes['service.name'] === SERVICE_NAME && attributes['kubectl.server'] !== undefined && attributes['process.exit.code'] !== 0;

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
