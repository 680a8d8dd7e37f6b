import { expect, test } from 'vitest';
import { OpenApiV2Explainer } from '../../../../src/tools/kubectl/explain-openapi-v2.ts';

const LONG = 'x'.repeat(73);

test.each([
  ['\none\n two:\nthree', 'one two:\nthree'],
  ['one\n- two\nthree\n4. four\n-five', 'one\n- two three\n4. four -five'],
  ['one\n    a  b\ntwo\n\nthree', 'one\n    a  b\ntwo\n\nthree'],
  [`${LONG} a b ${LONG}long c`, `${LONG} a\nb\n${LONG}long\nc`],
])('the description %j is reflowed', (description, expected) => {
  const text = new OpenApiV2Explainer({}).explain({ type: 'string', description }, '', false);
  expect(text.replace(/^ {5}/gm, '')).toBe(`DESCRIPTION:\n${expected}\n`);
});
