/** Reads and assigns variables and array elements by name and subscript, and evaluates arithmetic on them. */
import { evaluateArithmetic, type Reference } from './arithmetic.ts';
import { ArithmeticError, AssignmentError, ShellError, type ErrorOptions } from './control-flow.ts';
import type { Expander } from './running-shell.ts';
import {
  chargeAssignment,
  checkWritable,
  inDeclaredCase,
  nextIndexOf,
  setVariable,
  variableOf,
  type ArrayValue,
  type ShellState,
} from './state.ts';

/** The error of `set -u`. */
export const unboundVariable = (name: string): ShellError =>
  new ShellError({ bash: `${name}: unbound variable`, dash: `${name.replace('$', '')}: parameter not set` }, { ends: 'shell' });

/** Returns a variable as an array. A scalar's value becomes element 0. */
function arrayOf(state: ShellState, name: string): ArrayValue {
  const value = variableOf(state, name)?.value;
  return value instanceof Map ? value : new Map(value === undefined ? [] : [[0, value]]);
}

/** Counts a negative index from the array's end. Returns undefined for a bad subscript: one before the start, or an empty key. */
export function resolveKey(state: ShellState, { name, key = 0 }: Reference): number | string | undefined {
  if (typeof key === 'string' || variableOf(state, name)?.isAssociative) return String(key) || undefined;
  const index = key < 0 ? key + nextIndexOf(arrayOf(state, name)) : key;
  return index < 0 ? undefined : index;
}

export function readReference(state: ShellState, reference: Reference): string | undefined {
  const key = resolveKey(state, reference);
  return key === undefined ? undefined : arrayOf(state, reference.name).get(key);
}

/** Assigns a variable or an array element. Throws AssignmentError, whose message quotes `subscript`. */
function assignReference(state: ShellState, reference: Reference, value: string, subscript = reference.key): void {
  const { name } = reference;
  if (reference.key === undefined) return setVariable(state, name, value);
  checkWritable(state, name);
  const key = resolveKey(state, reference);
  if (key === undefined) throw new AssignmentError(`${name}[${subscript}]: bad array subscript`);
  chargeAssignment(state, `${key}${value}`);
  setVariable(state, name, arrayOf(state, name).set(key, inDeclaredCase(variableOf(state, name), value)));
}

/**
 * Assigns or appends a value, which is evaluated as arithmetic if the variable was declared with `-i`. `command` and `subscript` are for
 * error messages.
 */
export async function assignValue(
  expander: Expander,
  reference: Reference,
  text: string,
  { appends, command, subscript }: { appends?: boolean; command?: string; subscript?: string } = {},
): Promise<void> {
  const { state } = expander;
  const old = appends ? (readReference(state, reference) ?? '') : '';
  const valueOf = (expression: string): Promise<bigint> => arithmeticValueOf(expression, expander, { command, ends: 'outer-line' });
  const isInteger = variableOf(state, reference.name)?.becomes === 'integer';
  assignReference(state, reference, isInteger ? String((await valueOf(old)) + (await valueOf(text))) : old + text, subscript);
}

/** Returns the value of an expanded expression. `onError` says how an error in the expression is reported. */
export async function arithmeticValueOf(text: string, expander: Expander, onError?: ErrorOptions): Promise<bigint> {
  const { state } = expander;
  const badSubscripts: string[] = [];
  try {
    return evaluateArithmetic(text, {
      dialect: state.isLenient ? 'bash' : state.dialect,
      isAssociative: (name) => variableOf(state, name)?.isAssociative === true,
      get(reference) {
        const { name } = reference;
        const value = expander.special(name) ?? readReference(state, reference);
        if (value !== undefined) return value;
        if (state.options.nounset && state.dialect === 'bash' && variableOf(state, name)?.value === undefined) throw unboundVariable(name);
        if (resolveKey(state, reference) === undefined) badSubscripts.push(name);
        return '';
      },
      set: (reference, value) => assignReference(state, reference, value),
    });
  } catch (error) {
    throw error instanceof ArithmeticError && state.dialect === 'bash'
      ? new ArithmeticError(error.messages, { ...onError, ...error.options })
      : error;
  } finally {
    for (const name of badSubscripts) await expander.complain(`${name}: bad array subscript`);
  }
}

/** Evaluates for `((`, `[[` and `let`, where an error fails only the command. It prints the error and returns undefined. */
export async function tryArithmetic(text: string, expander: Expander, command: string): Promise<bigint | undefined> {
  try {
    return await arithmeticValueOf(text, expander);
  } catch (error) {
    if (!(error instanceof ArithmeticError || error instanceof AssignmentError) || error.options.ends) throw error;
    await expander.complain(error.messages, error instanceof ArithmeticError ? command : undefined);
    return undefined;
  }
}

/** Returns the key that an expanded subscript stands for. */
export async function keyOf(name: string, subscript: string, expander: Expander): Promise<number | string> {
  if (variableOf(expander.state, name)?.isAssociative) return subscript;
  return Number(await arithmeticValueOf(subscript, expander, { ends: 'outer-line' }));
}
