/** awk programs as trees: rules of patterns and actions, statements, expressions, functions. */

export type Expression =
  | { readonly type: 'number'; readonly value: number }
  | { readonly type: 'string'; readonly value: string }
  | { readonly type: 'regex'; readonly source: string }
  | { readonly type: 'variable'; readonly name: string }
  | { readonly type: 'field'; readonly index: Expression }
  | { readonly type: 'element'; readonly name: string; readonly keys: readonly Expression[] }
  | { readonly type: 'assign'; readonly target: Expression; readonly operator: string; readonly value: Expression }
  | { readonly type: 'step'; readonly target: Expression; readonly by: 1 | -1; readonly before: boolean }
  | { readonly type: 'unary'; readonly operator: string; readonly body: Expression }
  | { readonly type: 'binary'; readonly operator: string; readonly left: Expression; readonly right: Expression }
  | { readonly type: 'choice'; readonly condition: Expression; readonly then: Expression; readonly otherwise: Expression }
  | { readonly type: 'in'; readonly keys: readonly Expression[]; readonly name: string }
  | { readonly type: 'call'; readonly name: string; readonly args: readonly Expression[] }
  | { readonly type: 'getline'; readonly target?: Expression; readonly file?: Expression; readonly isCommand?: boolean };

export type Statement =
  | { readonly type: 'expression'; readonly value: Expression }
  | {
      readonly type: 'print' | 'printf';
      readonly args: readonly Expression[];
      readonly redirect?: { readonly mode: '>' | '>>' | '|'; readonly to: Expression };
    }
  | { readonly type: 'if'; readonly condition: Expression; readonly then: Statement; readonly otherwise?: Statement }
  | { readonly type: 'while' | 'do'; readonly condition: Expression; readonly body: Statement }
  | {
      readonly type: 'for';
      readonly first?: Statement;
      readonly condition?: Expression;
      readonly step?: Statement;
      readonly body: Statement;
    }
  | { readonly type: 'forIn'; readonly name: string; readonly array: string; readonly body: Statement }
  | { readonly type: 'block'; readonly statements: readonly Statement[] }
  | { readonly type: 'delete'; readonly name: string; readonly keys?: readonly Expression[] }
  | { readonly type: 'next' | 'break' | 'continue' | 'nextfile' }
  | { readonly type: 'exit' | 'return'; readonly value?: Expression };

/** A pattern with its action; without an action the record is printed. */
export interface Rule {
  readonly kind: 'BEGIN' | 'END' | 'always' | 'when' | 'range';
  readonly from?: Expression;
  readonly to?: Expression;
  readonly action?: Statement;
}

export interface AwkFunction {
  readonly parameters: readonly string[];
  readonly body: Statement;
}

export interface AwkProgram {
  readonly rules: readonly Rule[];
  readonly functions: ReadonlyMap<string, AwkFunction>;
}

/** An error in an awk program, with mawk's and BusyBox's messages. Runtime errors have no line number. */
export class AwkError extends Error {
  constructor(
    message: string,
    readonly busyboxMessage = message,
    readonly line?: number,
  ) {
    super(message);
  }
}

/** The built-in functions, with their minimum and maximum numbers of arguments. */
export const ARITIES: ReadonlyMap<string, readonly [number, number]> = new Map(
  (
    [
      ['rand systime', 0, 0],
      ['length srand fflush', 0, 1],
      ['strftime', 0, 3],
      ['tolower toupper int sqrt exp log sin cos close system mktime', 1, 1],
      ['sprintf', 1, Infinity],
      ['index match atan2', 2, 2],
      ['substr split sub gsub', 2, 3],
    ] as const
  ).flatMap(([names, least, most]) => names.split(' ').map((name) => [name, [least, most]] as const)),
);
