import { expect, it } from 'vitest';
import { compileCel } from '#apimachinery';
import { createRegexps } from '#stdlib/regexp';

const run = (text: string): unknown => compileCel(text, [], createRegexps()).evaluate(() => null);

it.each(['abc', '', ' 1', '0x10', '1e999'])('double() rejects the string "%s"', (text) => {
  expect(() => run(`double('${text}')`)).toThrow("type conversion error from 'string' to 'double'");
});

it.each(["double('-1.5e2') == -150.0", "double('.5') == 0.5", "double('-Inf') < -1e300", "double('NaN') != 0.0", 'double(2) == 2.0'])(
  '%s holds',
  (text) => {
    expect(run(text)).toBe(true);
  },
);
