// @covers src/kubernetes/apimachinery/cel/patterns.ts
// Rules in CEL of a definition's schema, and what is said of the objects that break them.
import { describe, expect, test } from 'vitest';
import { path } from '#apimachinery';
import { createRegexps } from '#stdlib/regexp';
import { CURRENT, releaseNamed } from '#releases';
import type { JsonSchema } from '../../../../../src/kubernetes/api/apiextensions/json-schema.ts';
import { validateSchema } from '../../../../../src/kubernetes/api/apiextensions/schema-rules.ts';
import { validateByRules } from '../../../../../src/kubernetes/api/apiextensions/value-rules.ts';

const rules = (...list: object[]): object => ({ 'x-kubernetes-validations': list });
const schema = {
  type: 'object',
  ...rules({ rule: "self.metadata.name != 'bad'", message: 'no bad names' }),
  properties: {
    spec: {
      type: 'object',
      ...rules(
        {
          rule: 'self.min <= self.max',
          messageExpression: "'min ' + string(self.min) + ' is above ' + string(self.max)",
          message: 'min above max',
        },
        {
          rule: '!has(oldSelf.class) || self.class == oldSelf.class',
          message: 'class is immutable',
          reason: 'FieldValueForbidden',
          fieldPath: '.class',
        },
      ),
      properties: {
        min: { type: 'integer' },
        max: { type: 'integer' },
        class: { type: 'string' },
        ports: {
          type: 'array',
          'x-kubernetes-list-type': 'map',
          'x-kubernetes-list-map-keys': ['name'],
          items: {
            type: 'object',
            ...rules({ rule: 'self.port >= oldSelf.port' }),
            properties: { name: { type: 'string' }, port: { type: 'integer' } },
          },
        },
      },
    },
  },
} as unknown as JsonSchema;
const resource = (spec: object, name = 'a'): object => ({ metadata: { name }, spec: { min: 1, max: 2, ...spec } });
const shown = (value: object, old?: object): string[] =>
  validateByRules(value, schema, [], { release: releaseNamed(CURRENT), regexps: createRegexps() }, old).map(
    ({ field, message }) => `${field}: ${message}`,
  );

describe('rules of a definition', () => {
  test('hold new objects against what they say of them', () => {
    expect(shown(resource({}))).toEqual([]);
    expect(shown(resource({ min: 3 }, 'bad'))).toEqual(['<nil>: Invalid value: no bad names', 'spec: Invalid value: min 3 is above 2']);
    expect(shown({ metadata: { name: 'a' }, spec: { min: 1 } })).toEqual([
      'spec: Invalid value: "object": no such key: max evaluating rule: min above max',
    ]);
  });

  test('compare an update with what was there, item by item where a list has keys', () => {
    const port = (name: string, port: number): object => ({ name, port });
    const old = resource({ class: 'x', ports: [port('a', 5), port('b', 5)] });
    expect(shown(resource({ class: 'y', ports: [port('b', 4), port('a', 6), port('c', 1)] }), old)).toEqual([
      'spec.class: Forbidden: class is immutable',
      'spec.ports[0]: Invalid value: failed rule: self.port >= oldSelf.port',
    ]);
    expect(shown(old, old)).toEqual([]);
  });

  test('wait until the schema itself is met', () => {
    const others = [{ reason: 'FieldValueRequired', field: 'spec.min', message: 'Required value' }] as const;
    expect(
      validateByRules(resource({ min: 3 }), schema, others, { release: releaseNamed(CURRENT), regexps: createRegexps() }),
    ).toMatchObject([
      { field: '<nil>', message: expect.stringMatching(/^Invalid value: "null": some validation rules were not checked/) as string },
    ]);
  });

  test('and patterns are refused where Go refuses them', () => {
    const messageOf = (schema: object): string | undefined =>
      validateSchema({ type: 'object', properties: { a: { type: 'string', ...schema } } } as JsonSchema, path('schema'), createRegexps())[0]
        ?.message;
    expect(messageOf({ pattern: '^(?!a)' })).toContain("but isn't: error parsing regexp: invalid or unsupported Perl syntax: `(?!`");
    expect(messageOf(rules({ rule: "self.matches('(?!a)')" }))).toContain('ERROR: <input>:1:14: invalid matches argument');
    expect(messageOf(rules({ rule: "self.find('(a') == ''" }))).toContain(
      'program instantiation failed: error parsing regexp: missing closing )',
    );
    expect(messageOf(rules({ rule: "matches(self, '(?i)[[:alpha:]]')" }))).toBeUndefined();
  });

  test('must compile', () => {
    const [error] = validateSchema({ type: 'object', ...rules({ rule: 'self.a >' }) } as JsonSchema, path('schema'), createRegexps());
    expect(error).toMatchObject({
      field: 'schema.x-kubernetes-validations[0].rule',
      message: expect.stringMatching(
        /^Invalid value: apiextensions\.ValidationRule\{Rule:"self\.a >", .*: compilation failed: ERROR: <input>:1:/,
      ) as string,
    });
  });
});

const [text, integer] = [{ type: 'string' }, { type: 'integer' }];
const objectOf = (properties: object): JsonSchema => ({ type: 'object', properties }) as JsonSchema;
const listOf = (items: object, more?: object): JsonSchema => ({ type: 'array', items, ...more });
const faultsOf = (root: object): string =>
  validateSchema(root, path('schema'), createRegexps())
    .map(({ field, message }) => `${field}: ${message}`)
    .join('\n');

// The factors are those of kube-apiserver 1.34.
test.each([
  ['self.all(x, x == 7)', listOf(integer), /^$/],
  ['self.all(x, x > 1 && x < 5)', listOf(integer), /factor of 1\.101004x/],
  ["self.all(x, x.matches('^a+$'))", listOf({ ...text, maxLength: 64 }), /factor of 3\.1x/],
  ["self.all(x, x.matches('^a+$'))", listOf({ ...text, maxLength: 64 }, { maxItems: 99 }), /^$/],
  ["self.all(k, self[k].contains('a'))", { type: 'object', additionalProperties: { ...text, maxLength: 64 } }, /factor of 1\.258288x/],
  ['has(oldSelf)', integer, /1:5: invalid argument to has/],
])('checks the rule %s when it is defined', (rule, field, expected) => {
  expect(faultsOf(objectOf({ field: { ...field, ...rules({ rule }) } }))).toMatch(expected);
});

test.each([
  [/factor of more than 100x/, objectOf({ a: listOf({ ...text, ...rules({ rule: "self.contains('a')" }) }) })],
  [/^$/, objectOf({ a: listOf({ ...text, ...rules({ rule: "self.contains('a')" }) }, { maxItems: 9 }) })],
  [/uncorrelatable .* within schema.properties\[a]$/, objectOf({ a: listOf({ ...integer, ...rules({ rule: 'self > oldSelf' }) }) })],
  [/^schema.properties\[b]: Required .* schema.not.properties\[b]$/, { ...objectOf({ a: text }), not: { properties: { a: {}, b: {} } } }],
  [/must be string/, objectOf({ kind: integer })],
  [/other than name and generateName/, objectOf({ metadata: objectOf({ namespace: text }) })],
  [/^$/, objectOf({ metadata: objectOf({ name: text }) })],
])('checks the structure around rules and fields: %s', (expected, root) => {
  expect(faultsOf(root)).toMatch(expected);
});

test('rules calculate with dates and durations', () => {
  const [from, stay, until] = ['date', 'duration', 'date-time'].map((format) => ({ ...text, format }));
  const booking = { ...objectOf({ from, stay, until }), ...rules({ rule: 'self.from + self.stay <= self.until' }) };
  const context = { release: releaseNamed(CURRENT), regexps: createRegexps() };
  const faults = ['24h', '25h'].map(
    (stay) => validateByRules({ from: '2030-01-01', stay, until: '2030-01-02T00:00:00Z' }, booking, [], context).length,
  );
  expect(faults).toEqual([0, 1]);
});
