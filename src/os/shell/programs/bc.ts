/** bc calculates with exact decimals, one line at a time. */
import { applet, forEachInput, type Tool } from '../applet.ts';
import { CalculationError, formatDecimal, wholeDecimal, type Decimal } from '../bc/decimal.ts';
import { evaluate, StatementError } from '../bc/evaluate.ts';
import { linesOf } from '../input.ts';
import { createPace } from '../pace.ts';

const MATH_LIBRARY_SCALE = 20;

/** Wraps a long number as bc does, with a backslash at the end of each line. */
const wrapped = (text: string): string => text.replace(/.{68}(?=.)/g, '$&\\\n');

/** Runs the statements on one line. An error skips the rest of the line. Returns false after `quit`. */
async function runLine(process: Tool, line: string, location: string, variables: Map<string, Decimal>): Promise<boolean> {
  const statements = line.split('#')[0]!.split(';');
  try {
    for (const statement of statements.map((each) => each.trim())) {
      if (statement === 'quit' || statement === 'halt') return false;
      const value = statement === '' ? undefined : evaluate(statement, variables);
      if (value) await process.stdout.write(`${wrapped(formatDecimal(value))}\n`);
    }
  } catch (error) {
    if (error instanceof StatementError) await process.stderr.write(`${location}: ${error.message}\n`);
    else if (error instanceof CalculationError) await process.stderr.write(`Runtime error (func=(main)): ${error.message}\n`);
    else throw error;
  }
  return true;
}

/** bc runs the given files and then standard input. It never prints a banner, as if `-q` were given. */
export const bc = applet({ flags: 'lq', long: { mathlib: 'l', quiet: 'q' } }, (process, options) => {
  const variables = new Map([['scale', wholeDecimal(options.has('l') ? MATH_LIBRARY_SCALE : 0)]]);
  const pace = createPace(process);
  let isRunning = true;
  return forEachInput(process, [...options.operands, '-'], async ({ name, reader }) => {
    if (!isRunning) return;
    let number = 0;
    for await (const line of linesOf(reader)) {
      isRunning = await runLine(process, line, `${name === '-' ? '(standard_in)' : name} ${++number}`, variables);
      if (!isRunning) return;
      await pace.spend(8);
    }
  });
});
