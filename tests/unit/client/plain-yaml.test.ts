/** The short way through plain YAML gives what the library gives, or nothing. */
import { describe, expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import { seededRandom, type Random } from '#host';
import { readPlainYaml, writePlainYaml } from '../../../src/client/plain-yaml.ts';
import { kubernetesTags } from '../../../src/client/yaml.ts';

const OPTIONS = { version: '1.1', logLevel: 'error', customTags: kubernetesTags, lineWidth: 0, indentSeq: false } as const;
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
const PIECES = [...'019_.-+eExbyN:#"\'\\ \n\t\r~*&!|>[]{},?%ä', '- ', ': ', '  ', '\n  ', 'null', 'Off', '0x', '.inf', '---', '<<', 'a: '];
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

describe('plain YAML', () => {
  it('is written as the library writes it', () => {
    const random = seededRandom('write');
    let taken = 0;
    for (let round = 0; round < 4_000; round++) {
      const value = { spec: round % 2 ? valueOf(random, 3) : oddText(random) };
      const text = writePlainYaml(value);
      if (text === undefined) continue;
      taken++;
      expect(text).toBe(stringify(value, OPTIONS));
    }
    expect(taken).toBeGreaterThan(1_500);
  });

  it('is read as the library reads it, also after a slip of the hand', () => {
    const random = seededRandom('read');
    let taken = 0;
    for (let round = 0; round < 8_000; round++) {
      const whole = writePlainYaml({ spec: valueOf(random, 3), b: valueOf(random, 1) }) ?? `a: ${oddText(random)}`;
      const at = random.below(whole.length);
      const text = whole.slice(0, at) + oddText(random) + whole.slice(at + random.below(3));
      const value = readPlainYaml(text);
      if (value === undefined) continue;
      taken++;
      expect(value, text).toEqual(parse(text, OPTIONS));
    }
    expect(taken).toBeGreaterThan(800);
  });

  it('leaves anchors, dates and keys that come twice to the library', () => {
    const shared = { a: 1 };
    expect(writePlainYaml({ a: shared, b: shared })).toBeUndefined();
    expect(writePlainYaml({ a: new Date(0) })).toBeUndefined();
    expect(readPlainYaml('a: 1\na: 2\n')).toBeUndefined();
  });
});
