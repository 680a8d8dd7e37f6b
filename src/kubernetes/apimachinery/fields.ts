// Field selectors (k8s.io/apimachinery fields): metadata.name=x,spec.nodeName!=y.

export interface FieldRequirement {
  readonly field: string;
  readonly operator: '=' | '==' | '!=';
  readonly value: string;
}
export interface FieldSelector {
  readonly requirements: readonly FieldRequirement[];
  /** True when it selects everything. */
  readonly isEmpty: boolean;
  /** `fields` returns a field's value, or '' if it's unset. */
  matches(fields: (field: string) => string): boolean;
  /** Returns the value that the selector requires a field to equal, or undefined if there is no such term. */
  requiresExactMatch(field: string): string | undefined;
  /** Canonical text form. */
  toString(): string;
}

// ITEMS splits a selector into terms at unescaped commas. REQUIREMENT splits a term at its first operator, even after a backslash, because
// only values have escapes.
const ITEMS = /(?:\\.?|[^\\,])+/gs;
const REQUIREMENT = /^(.*?)(!=|==?)(.*)$/s;

/** Returns the character for an escape sequence in a selector's value. Throws for an invalid sequence or an unescaped `=`. */
function literalOf(token: string): string {
  if (/^\\[\\,=]/.test(token)) return token.slice(1);
  const fault = token === '=' ? `unescaped character in value: ${token.charCodeAt(0)}` : `invalid escape sequence: ${token}`;
  throw new Error(`invalid field selector: ${fault}`);
}

const escape = (value: string): string => value.replace(/[\\,=]/g, '\\$&');

/** Parses a field selector. Throws an Error with Kubernetes' message ("invalid selector: 'x'; can't understand 'x'"). */
export function parseFieldSelector(text: string): FieldSelector {
  // Sort the terms and drop those with neither a field nor a value, as Kubernetes does. The order decides which error is reported.
  const items = (text.match(ITEMS) ?? []).filter((item) => !/^[!=]?=$/.test(item)).sort();
  const requirements = items.map((item): FieldRequirement => {
    const [, field = '', operator, value = ''] = REQUIREMENT.exec(item) ?? [];
    if (!operator) throw new Error(`invalid selector: '${text}'; can't understand '${item}'`);
    return { field, operator: operator as FieldRequirement['operator'], value: value.replace(/\\.?|=/gsu, literalOf) };
  });
  return {
    requirements,
    isEmpty: requirements.length === 0,
    matches: (fields) => requirements.every(({ field, operator, value }) => (fields(field) === value) === (operator !== '!=')),
    requiresExactMatch: (field) => requirements.find((term) => term.field === field && term.operator !== '!=')?.value,
    toString: () =>
      requirements.map(({ field, operator, value }) => `${field}${operator === '==' ? '=' : operator}${escape(value)}`).join(','),
  };
}
