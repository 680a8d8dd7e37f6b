/** The part of the awk interpreter that built-in functions use. */
import type { Pattern } from '#stdlib';
import type { AwkState } from './state.ts';
import type { Expression } from './syntax.ts';
import type { Value } from './values.ts';
import type { AwkIo } from './io.ts';

export interface RunningAwk {
  readonly state: AwkState;
  readonly io: AwkIo;
  value(expression: Expression): Promise<Value>;
  /**
   * Evaluates an assignment target's field index or subscripts in advance, so that their side effects happen only once in `a[i++] += 1`.
   */
  locate(target: Expression): Promise<Expression>;
  assign(target: Expression, value: Value): Promise<void>;
  pattern(expression: Expression): Promise<Pattern>;
}
