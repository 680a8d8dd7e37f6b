/** The fast path returns what the full reader returns, or nothing. */
import { expect, it } from 'vitest';
import { seededRandom, type Random } from '#host';
import { writeYaml } from '#stdlib/yaml';
import { parseFirstDocument } from '../../../../src/stdlib/yaml/parse.ts';
import { readSimpleYaml } from '../../../../src/stdlib/yaml/simple.ts';
import { documentValue } from '../../../../src/stdlib/yaml/values.ts';

const USUAL = [
  'web',
  '--port=1,2',
  '/etc/a b',
  'https://10.0.0.1:6443',
  '10.96.0.10',
  '100m',
  'QQ==',
  '',
  'true',
  '12',
  0,
  -7,
  false,
  null,
];
const ODD = [-0, 1.5, 1e21, NaN, undefined, 'constructor', '2001-01-01', '1:30'];
const PIECES = [
  ...'019_.-+eExbyN:#"\'\\ \n\t\r~*&!|>[]{},?%ä',
  '- ',
  ': ',
  '  ',
  '\n  ',
  'null',
  'Off',
  '0x',
  '0o',
  '.inf',
  '---',
  '<<',
  'a: ',
];
const KEYS = ['a', 'b', 'name', 'k8s.io/c-d'];

const oneOf = <T>(random: Random, all: readonly T[]): T => all[random.below(all.length)] as T;
const some = <T>(random: Random, make: () => T): T[] => Array.from({ length: random.below(4) }, make);
const oddText = (random: Random): string => some(random, () => oneOf(random, PIECES)).join('');

function valueOf(random: Random, depth: number): unknown {
  const kind = random.below(depth === 0 ? 10 : 24);
  if (kind < 8) return oneOf(random, USUAL);
  if (kind < 10) return random.below(4) === 0 ? oneOf(random, ODD) : oddText(random);
  if (kind < 15) return some(random, () => valueOf(random, depth - 1));
  return Object.fromEntries(
    some(random, () => [random.below(20) === 0 ? oddText(random) : oneOf(random, KEYS), valueOf(random, depth - 1)]),
  );
}

it('reads as the full reader does, also after a typing mistake', () => {
  const random = seededRandom('read');
  let taken = 0;
  for (let round = 0; round < 12_000; round++) {
    const whole = round % 2 ? writeYaml({ spec: valueOf(random, 3), b: valueOf(random, 1) }) : `a: ${oddText(random)}`;
    const at = random.below(whole.length + 1);
    const text = whole.slice(0, at) + oddText(random) + whole.slice(at + random.below(3));
    const value = readSimpleYaml(text);
    if (value === undefined) continue;
    taken++;
    expect(value, text).toEqual(documentValue(parseFirstDocument(text)!).value);
  }
  expect(taken).toBeGreaterThan(800);
});

it('leaves keys that appear twice to the full reader', () => {
  expect(readSimpleYaml('a: 1\na: 2\n')).toBeUndefined();
});
