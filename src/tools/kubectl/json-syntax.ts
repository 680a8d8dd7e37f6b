/** Finds JSON syntax errors, and reports them with the messages of Go's encoding/json. */
import { NESTING_MAX } from '#stdlib';

const BLANK = /[ \t\r\n]/;
const quoted = (char: string): string => (char === "'" ? `'\\''` : char === '"' ? `'"'` : `'${char}'`);

/** Scans the first JSON value. Returns Go's error message if it's invalid, and the index at which the scan ended. */
export function scanJsonValue(text: string): { complaint: string | undefined; end: number } {
  let at = 0;
  const skip = (): void => {
    while (BLANK.test(text[at] ?? '')) at++;
  };
  const refuse = (where: string): string => {
    const char = text[at];
    if (char === undefined) return 'unexpected EOF';
    return `json: offset ${new TextEncoder().encode(text.slice(0, at)).length + 1}: invalid character ${quoted(char)} ${where}`;
  };
  const string = (): string | undefined => {
    for (at++; text[at] !== '"'; at++) {
      if (text[at] === undefined || text[at]! < ' ') return refuse('in string literal');
      if (text[at] === '\\' && !/["\\/bfnrtu]/.test(text[++at] ?? '')) return refuse('in string escape code');
    }
    at++;
    return undefined;
  };
  const word = (): string | undefined => {
    const number = /^-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][-+]?\d+)?/.exec(text.slice(at, at + 400))?.[0];
    if (number !== undefined) {
      at += number.length;
      return undefined;
    }
    for (const literal of ['true', 'false', 'null']) {
      if (text[at] !== literal[0]) continue;
      for (let index = 0; index < literal.length; index++, at++)
        if (text[at] !== literal[index]) return refuse(`in literal ${literal} (expecting ${quoted(literal[index]!)})`);
      return undefined;
    }
    return refuse('looking for beginning of value');
  };
  const value = (depth: number): string | undefined => {
    skip();
    if (text[at] === '"') return string();
    if (text[at] !== '{' && text[at] !== '[') return word();
    if (depth >= NESTING_MAX) return refuse('exceeded max depth');
    const isObject = text[at++] === '{';
    const close = isObject ? '}' : ']';
    skip();
    if (text[at] === close) {
      at++;
      return undefined;
    }
    for (;;) {
      skip();
      if (isObject) {
        if (text[at] !== '"') return refuse('looking for beginning of object key string');
        const problem = string();
        if (problem) return problem;
        skip();
        if (text[at] !== ':') return refuse('after object key');
        at++;
      }
      const problem = value(depth + 1);
      if (problem) return problem;
      skip();
      if (text[at] === close) {
        at++;
        return undefined;
      }
      if (text[at] !== ',') return refuse(isObject ? 'after object key:value pair' : 'after array element');
      at++;
    }
  };
  const complaint = value(0);
  return { complaint, end: at };
}
