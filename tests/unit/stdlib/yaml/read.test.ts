// @covers src/stdlib/yaml/write.ts
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { NESTING_MAX } from '#stdlib';
import { readYaml, readYamlDocuments, readYamlStrict, writeYaml, YamlError } from '#stdlib/yaml';
import { parseYamlBody } from '../../../../src/control-plane/apiserver/yaml-body.ts';
import { parseKubeconfig } from '../../../../src/kubernetes/client/kubeconfig.ts';
import { parseManifest } from '../../../../src/tools/kubectl/documents.ts';
import { isSampled } from '../../../sample.ts';

const HEAD = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n';
const FENCE = '```';
const nine = (item: string) => `[${Array(9).fill(item).join(',')}]`;
const ALIAS_BOMB = `a0: &a0 ${nine('x')}\n${Array.from({ length: 9 }, (_, at) => `a${at + 1}: &a${at + 1} ${nine(`*a${at}`)}\n`).join('')}`;

describe('the reader', () => {
  // kubectl 1.33.4 prints these messages.
  test.each([
    [`${FENCE}yaml\n${HEAD}${FENCE}\n`, 'found character that cannot start any token'],
    [`${HEAD}${FENCE}\n`, 'line 4: found character that cannot start any token'],
    [`\n# c\n${FENCE}\n${HEAD}${FENCE}\n`, 'line 3: found character that cannot start any token'],
    [`Here is the file:\n\n${FENCE}yaml\n${HEAD}${FENCE}\n`, 'line 3: found character that cannot start any token'],
    [`${HEAD}x: @a\n`, 'line 4: found character that cannot start any token'],
    [`${HEAD}x: &a [*a]\n`, "anchor 'a' value contains itself"],
    [`${HEAD}x: *nope\n`, "unknown anchor 'nope' referenced"],
    [`${HEAD}x: !!binary "a"\n`, '!!binary value contains invalid base64 data'],
    [`${HEAD}x: {<<: [[a]]}\n`, 'map merge requires map or sequence of maps as the value'],
    [ALIAS_BOMB, 'document contains excessive aliasing'],
  ])('refuses %j', (text, message) => {
    expect(() => readYaml(text)).toThrow(new YamlError(`yaml: ${message}`));
  });

  test.each([
    ['flow lists', `x: ${'['.repeat(20_000)}`, /exceeded max depth/],
    ['block lists', '- '.repeat(20_000), /exceeded max depth/],
    ['pairs in lists', `${'[a: '.repeat(NESTING_MAX - 1)}1${']'.repeat(NESTING_MAX - 1)}`, /exceeded max depth/],
    ['aliases that nest', `- &a ${'['.repeat(150)}${']'.repeat(150)}\n- ${'['.repeat(150)}*a${']'.repeat(150)}`, /exceeded max depth/],
    ['copies of a long text', `a: &a ${'x'.repeat(100_000)}\nb: [${'*a,'.repeat(1_000)}]`, /excessive aliasing/],
    ['a huge document', `[${'1,'.repeat(600_000)}]`, /limit of 1000000 tokens/],
  ])('limits %s', (_name, text, message) => {
    expect(() => readYaml(text)).toThrow(message);
  });

  test.each([
    ['a:\n  b: ["x",\n  it\'s, # ]\n"]"\n  ]\n  c: {\n"d": 1\n}\n', { a: { b: ['x', "it's", ']'], c: { d: 1 } } }],
    ['- a: "x\ny"\n  b: \'x\n\n  y\'\n', [{ a: 'x y', b: 'x\ny' }]],
    ['a:\n- b:\n  |\n   [x\n', { a: [{ b: '[x\n' }] }],
    ['a: "x"# comment\n', { a: 'x' }],
  ])('accepts %j, as Go does', (text, value) => {
    expect(readYaml(text)).toEqual(value);
  });

  test.each(['a: [1,\nb: 2\n', 'a: "x\nb: "y"\n', 'a: [1,\n---\n2]\n', 'a:\n  b:\n|\n   x\n'])('still refuses %j', (text) => {
    expect(() => readYaml(text)).toThrow(YamlError);
  });

  test('accepts the deepest document that the limit allows, and it can be written again', () => {
    const value = readYaml(`${'['.repeat(NESTING_MAX)}1${']'.repeat(NESTING_MAX)}`);
    expect(readYaml(writeYaml(value))).toEqual(value);
  });

  test('resolves an alias to the anchor that came last before it, and merges maps', () => {
    expect(readYaml('a: &x 1\nb: &l [*x]\nc: &x 2\nd: *l\ne: *x\nf: &m {p: 1, q: 1}\ng: {<<: *m, q: 2}')).toMatchObject({
      d: [1],
      e: 2,
      g: { p: 1, q: 2 },
    });
  });

  test('keeps the last of two equal keys, unless it is strict', () => {
    expect(readYaml('a: 1\na: 2\n')).toEqual({ a: 2 });
    expect(() => readYamlStrict('a: 1\na: 2\n')).toThrow('yaml: unmarshal errors:\n  line 2: key "a" already set in map');
  });

  test('keeps __proto__ as an ordinary key', () => {
    expect(Object.keys(readYaml('__proto__: {a: 1}') as object)).toEqual(['__proto__']);
  });

  test('takes linear time for blank lines, long lines, long numbers and many aliases', () => {
    expect(readYamlDocuments(`${'\n'.repeat(300_000)}a: 1`)).toEqual([{ a: 1 }]);
    expect(readYaml(`a: ${'b '.repeat(300_000)}#\nc: ${'7'.repeat(300_000)}`)).toHaveProperty('c', '7'.repeat(300_000));
    expect(readYaml(`- &a x\n${'- *a\n'.repeat(50_000)}`)).toHaveLength(50_001);
  });
});

test('kubectl, the API server and kubeconfig files share the limits', () => {
  expect(() => parseManifest(ALIAS_BOMB, 'bomb.yaml')).toThrow(
    'error parsing bomb.yaml: error converting YAML to JSON: yaml: document contains excessive aliasing',
  );
  expect(() => parseYamlBody(ALIAS_BOMB)).toThrow('error converting YAML to JSON: yaml: document contains excessive aliasing');
  expect(() => parseKubeconfig(ALIAS_BOMB, 'config')).toThrow(
    'error loading config file "config": yaml: document contains excessive aliasing',
  );
  expect(() => parseManifest(`{"a": ${'['.repeat(20_000)}`, 'deep.json')).toThrow(
    `error parsing deep.json: json: offset ${NESTING_MAX + 6}: invalid character '[' exceeded max depth`,
  );
});

describe('for any input', () => {
  const pieces = [
    ...'019_.-+ex:#"\'\\ \n\t\r~*&!|>[]{},?%`@ä\0',
    '- ',
    ': ',
    '\n  ',
    'a: ',
    '&a ',
    '*a',
    '<<: ',
    '!!int ',
    '!!binary ',
    '!!set ',
    '---\n',
    '...\n',
    '%YAML ',
    '%TAG ',
    '.inf',
    'null',
    '0o',
    '0x',
    '\\U',
    '\\u',
    'FFFFFFFF',
  ];
  const oddText = fc.string({ unit: fc.constantFrom(...pieces), maxLength: 14 });

  test('the reader returns a value or throws its own error', async () => {
    await fc.assert(
      fc.property(oddText, (text) => {
        try {
          readYamlDocuments(text);
          readYaml(text);
        } catch (error) {
          expect(error).toBeInstanceOf(YamlError);
        }
      }),
      { seed: 1, numRuns: isSampled ? 1_000 : 5_000 },
    );
  });

  test('what the writer wrote is read back unchanged', async () => {
    const text = fc.oneof(
      oddText,
      fc.string({ unit: fc.constantFrom('word ', ' ', '\n', '\u2028', '08:30', '0o17', '😀'), maxLength: 40 }),
    );
    await fc.assert(
      fc.property(fc.dictionary(text, fc.oneof(text, fc.array(text, { maxLength: 2 })), { maxKeys: 2, noNullPrototype: true }), (value) => {
        expect(readYaml(writeYaml(value))).toEqual(value);
      }),
      { seed: 1, numRuns: isSampled ? 1_000 : 5_000 },
    );
  });
});
