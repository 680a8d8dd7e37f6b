// One requirement of a label selector in its text form.

export type SelectorOperator = 'in' | 'notin' | '=' | '==' | '!=' | 'exists' | '!' | 'gt' | 'lt';
export interface Requirement {
  readonly key: string;
  readonly operator: SelectorOperator;
  /** The values, in sorted order. */
  readonly values: readonly string[];
}
