/** The syntax tree of a Go template, and its text form for error messages. */
import type { GoFloat } from './values.ts';

/** A value in an action. `at` is its source offset, for errors. */
export type Operand = { readonly at: number } & (
  | { readonly type: 'constant'; readonly value: string | boolean | bigint | GoFloat; readonly text: string }
  | { readonly type: 'nil' }
  | { readonly type: 'dot' }
  | { readonly type: 'field'; readonly names: readonly string[] }
  | { readonly type: 'variable'; readonly name: string; readonly names: readonly string[] }
  | { readonly type: 'function'; readonly name: string }
  | { readonly type: 'chain'; readonly of: Operand; readonly names: readonly string[] }
  | { readonly type: 'pipe'; readonly pipe: Pipe }
);

/** A command with its arguments, such as `printf "%s" .x`. */
export interface Call {
  readonly at: number;
  readonly operands: readonly Operand[];
}

/** A pipeline with the variables that it sets, such as `$a, $b := x | y`. */
export interface Pipe {
  readonly at: number;
  readonly declared: readonly string[];
  readonly isAssignment: boolean;
  readonly calls: readonly Call[];
}

/** An action that is closed by `{{end}}`. `other` is its `{{else}}` branch. */
export interface Block {
  readonly type: 'if' | 'with' | 'range';
  readonly pipe: Pipe;
  readonly body: readonly Node[];
  readonly other: readonly Node[] | undefined;
}

export type Node =
  | { readonly type: 'text'; readonly text: string }
  | { readonly type: 'action'; readonly pipe: Pipe }
  | Block
  | { readonly type: 'template'; readonly at: number; readonly name: string; readonly pipe: Pipe | undefined }
  | { readonly type: 'break' | 'continue' };

const dotted = (names: readonly string[]): string => names.map((name) => `.${name}`).join('');

/** Formats an operand as Go's errors quote it. */
export function operandText(operand: Operand): string {
  switch (operand.type) {
    case 'constant':
      return operand.text;
    case 'nil':
      return 'nil';
    case 'dot':
      return '.';
    case 'field':
      return dotted(operand.names);
    case 'variable':
      return operand.name + dotted(operand.names);
    case 'function':
      return operand.name;
    case 'chain':
      return (operand.of.type === 'pipe' ? `(${operandText(operand.of)})` : operandText(operand.of)) + dotted(operand.names);
    case 'pipe':
      return pipeText(operand.pipe);
  }
}

export const callText = ({ operands }: Call): string =>
  operands.map((word) => (word.type === 'pipe' ? `(${operandText(word)})` : operandText(word))).join(' ');

export const pipeText = ({ declared, isAssignment, calls }: Pipe): string =>
  `${declared.length ? `${declared.join(', ')} ${isAssignment ? '=' : ':='} ` : ''}${calls.map(callText).join(' | ')}`;
