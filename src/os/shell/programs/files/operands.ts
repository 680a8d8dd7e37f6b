/** Runs a file operation for each operand, and reports failures as coreutils or BusyBox does. */
import { MisuseError, type Tool } from '../../applet.ts';
import { failureText } from '../../messages.ts';
import { resolvePath } from '../../paths.ts';

/** Builds the part of an error message before the reason. */
export interface ErrorPrefix {
  /** coreutils: `cannot remove 'x'`. */
  gnu(operand: string): string;
  /** BusyBox: `can't remove 'x'`. The default is just the operand. */
  busybox?(operand: string): string;
  /** Suppresses the message, so that only the exit status reports a failure. */
  readonly isQuiet?: boolean;
}

async function printFailure(process: Tool, operand: string, error: unknown, prefix: ErrorPrefix): Promise<void> {
  const what = process.isBusybox ? (prefix.busybox?.(operand) ?? operand) : prefix.gnu(operand);
  const reason = failureText(error);
  if (!prefix.isQuiet) await process.stderr.write(`${process.name}: ${what}: ${reason}\n`);
}

/** Runs `act` for each operand. It prints each failure and continues, and returns 1 if there was one. */
export async function forEachOperand(
  process: Tool,
  operands: readonly string[],
  prefix: ErrorPrefix,
  act: (path: string, operand: string) => void | Promise<void>,
): Promise<number> {
  let status = 0;
  for (const operand of operands) {
    try {
      await act(resolvePath(process.cwd, operand), operand);
    } catch (error) {
      await printFailure(process, operand, error, prefix);
      status = 1;
    }
  }
  return status;
}

/** Throws MisuseError if there are no operands. coreutils prints `what`, and BusyBox prints only its usage. */
export function needOperands(process: Tool, operands: readonly string[], what = 'missing operand'): void {
  if (operands.length === 0) throw new MisuseError(process.isBusybox ? '' : what);
}
