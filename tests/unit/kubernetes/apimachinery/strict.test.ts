import { describe, expect, test } from 'vitest';
import { parseJson, parseJsonStrict, strictDecodingError } from '#apimachinery';

describe('strict JSON', () => {
  test('lists duplicate fields by path and keeps the last value', () => {
    expect(parseJsonStrict('{"a":{"b":1,"b":2},"c":[{"d":1,"d":2}]}')).toEqual({
      value: { a: { b: 2 }, c: [{ d: 2 }] },
      duplicates: ['a.b', 'c[0].d'],
    });
    expect(strictDecodingError(['unknown field "spec.foo"', 'unknown field "bar"'])).toBe(
      'strict decoding error: unknown field "spec.foo", unknown field "bar"',
    );
  });
  test.each([
    ['{"kind":', 'unexpected end of JSON input'],
    ['', 'unexpected end of JSON input'],
    ['not json', "invalid character 'o' in literal null (expecting 'u')"],
    ['{a:1}', "invalid character 'a' looking for beginning of object key string"],
    ['{"a" 1}', "invalid character '1' after object key"],
    ['{"a":1 "b":2}', "invalid character '\"' after object key:value pair"],
    ['[1 2]', "invalid character '2' after array element"],
    ['{} x', "invalid character 'x' after top-level value"],
    ['x', "invalid character 'x' looking for beginning of value"],
  ])('%s is refused in the words of Go', (text, message) => {
    expect(() => parseJsonStrict(text)).toThrow(message);
    expect(() => parseJson(text)).toThrow(message);
  });
  test('reads what JSON.parse reads', () => {
    const text = '{"a":[1,-2.5e3,true,false,null,"\\u00e9\\n\\"x"],"__proto__":{"y":1},"b":{}}';
    expect(parseJsonStrict(text).value).toEqual(JSON.parse(text));
  });
});
