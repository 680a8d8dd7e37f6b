import { expect, it } from 'vitest';
import { encodeVersion2 } from '../../../../../src/control-plane/apiserver/openapi/version2-protobuf.ts';

/** Encodes a length-delimited field of fewer than 128 bytes, as text with one character for each byte. */
function field(number: number, content: string): string {
  const tag = number * 8 + 2;
  return String.fromCharCode(...(tag < 128 ? [tag] : [(tag % 128) + 128, tag >> 7]), content.length) + content;
}
const encode = (schema: object): string =>
  String.fromCharCode(...encodeVersion2({ info: { title: 'K', version: 'v1' }, definitions: { a: schema } }));
const named = (name: string, value: string): string => field(1, name) + field(2, value);

it.each([
  [{ $ref: 'r', format: 'f', title: '', description: 'd' }, field(1, 'r') + field(2, 'f') + field(4, 'd')],
  [{ default: 1, required: ['a'], enum: ['b'] }, field(5, field(2, '1')) + field(19, 'a') + field(20, field(2, '"b"'))],
  [{ additionalProperties: true }, field(21, '\x10\x01')],
  [{ additionalProperties: false }, field(21, '')],
  [{ additionalProperties: { $ref: 'r' } }, field(21, field(1, field(1, 'r')))],
  [{ type: 'array', items: {} }, field(22, field(1, 'array')) + field(23, field(1, ''))],
  [{ allOf: [{}], properties: { p: {} } }, field(24, '') + field(25, field(1, named('p', '')))],
  [{ 'x-a': [1] }, field(31, named('x-a', field(2, '[1]')))],
])("encodes %j with gnostic's field numbers", (schema, expected) => {
  expect(encode(schema)).toBe(field(1, '2.0') + field(2, named('K', 'v1')) + field(8, '') + field(9, field(1, named('a', expected))));
});

it.each([
  [127, '\x22\x7f'],
  [128, '\x22\x80\x01'],
])('writes the length %i as a varint', (length, head) => {
  const description = 'x'.repeat(length);
  expect(encode({ description }).slice(-length - head.length)).toBe(head + description);
});
