/** The syntax of `--set` and its siblings, such as `a.b[0].c=1,d={x,y}`, as in Helm's `pkg/strvals`. */
import { parseJson } from '#apimachinery';
import { quoteGo } from '#stdlib';
import type { Values } from '../chart/chart.ts';
import { HelmError } from '../command.ts';
import { getKey, goTypeName, isTable, setKey, withFloats } from './tables.ts';

/** Helm's limits for a list index and for the dots in a key. */
const INDEX_MAX = 65_536;
const LEVELS_MAX = 30;

/** How to read what follows `=`: as JSON, as the whole rest of the text, or up to a comma and through a function. */
export type ValueSyntax = 'json' | 'literal' | ((text: string) => unknown);

/** Converts the text of a `--set` value. Only booleans, null and whole numbers without a leading zero aren't strings. */
export function typedValue(text: string): unknown {
  const lower = text.toLowerCase();
  if (lower === 'true' || lower === 'false') return lower === 'true';
  if (lower === 'null') return null;
  if (!/^(?:0|[-+]\d+|[1-9]\d*)$/.test(text)) return text;
  const number = BigInt(text);
  return BigInt.asIntN(64, number) === number ? number : text;
}

function wrongType(value: unknown, wanted: unknown): HelmError {
  const found = value === null ? 'nil' : goTypeName(value);
  return new HelmError(`unable to parse key: interface conversion: interface {} is ${found}, not ${goTypeName(wanted)}`);
}

/** Matches the strings, brackets and other words of JSON, which is enough to find where a value ends. */
const JSON_TOKEN = /\s*("(?:[^"\\]|\\.)*"|[^\s",[\]{}]+|[^])/;

class SetParser {
  #at = 0;

  constructor(
    private readonly text: string,
    private readonly syntax: ValueSyntax,
  ) {}

  parse(into: Values): void {
    while (this.#at < this.text.length) this.#key(into, 0);
  }

  /** Reads up to one of the characters in `stops`. The second result is that character, or empty at the end of the text. */
  #until(stops: string): [text: string, stop: string] {
    let text = '';
    while (this.#at < this.text.length) {
      const char = this.text.charAt(this.#at++);
      if (stops.includes(char)) return [text, char];
      text += char === '\\' && this.syntax !== 'literal' ? this.text.charAt(this.#at++) : char;
    }
    return [text, ''];
  }

  #key(table: Values, level: number): void {
    const [key, stop] = this.#until(this.syntax === 'literal' ? '=[.' : '=[,.');
    const existing = getKey(table, key);
    let value: unknown;
    if (stop === '') {
      if (key === '') return;
      throw new HelmError(`key ${quoteGo(key)} has no value`);
    } else if (stop === ',') throw new HelmError(`key ${quoteGo(key)} has no value (cannot end with ,)`);
    else if (stop === '=') value = this.#value();
    else if (stop === '[') {
      const index = this.#index();
      if (existing !== undefined && !Array.isArray(existing)) throw wrongType(existing, []);
      value = this.#item(existing ?? [], index, level);
    } else {
      if (existing !== undefined && !isTable(existing)) throw wrongType(existing, {});
      const start = this.#at;
      const inner = existing ?? {};
      this.#key(inner, deeper(level));
      if (Object.keys(inner).length === 0) {
        if (start === this.text.length) return;
        throw new HelmError(`key map ${quoteGo(key)} has no value`);
      }
      value = inner;
    }
    if (key !== '') setKey(table, key, value);
  }

  #index(): number {
    const [digits, stop] = this.#until(']');
    if (stop === '') throw new HelmError('error parsing index: EOF');
    if (!/^[-+]?\d+$/.test(digits)) throw new HelmError(`error parsing index: strconv.Atoi: parsing ${quoteGo(digits)}: invalid syntax`);
    return Number(digits);
  }

  #item(list: unknown[], index: number, level: number): unknown[] {
    if (index < 0) throw new HelmError(`negative ${index} index not allowed`);
    const [extra, stop] = this.#until('[.=');
    if (extra !== '') {
      const runes = [...extra].map((char) => `'${char}'`).join(' ');
      throw new HelmError(`unexpected data at end of array index: [${runes}]`);
    }
    if (stop === '') return list;
    const existing = list[index] ?? undefined;
    let value: unknown;
    if (stop === '=') value = this.#value();
    else if (stop === '[') {
      const next = this.#index();
      if (existing !== undefined && !Array.isArray(existing)) throw wrongType(existing, []);
      value = this.#item(existing ?? [], next, deeper(level));
    } else {
      value = isTable(existing) ? existing : {};
      this.#key(value as Values, deeper(level));
    }
    if (index > INDEX_MAX) throw new HelmError(`index of ${index} is greater than maximum supported index of ${INDEX_MAX}`);
    while (list.length < index) list.push(null);
    list[index] = value;
    return list;
  }

  #value(): unknown {
    const { syntax } = this;
    if (syntax === 'literal') return this.#until('')[0];
    if (syntax === 'json') return this.#json();
    if (this.#at >= this.text.length) return '';
    if (this.text[this.#at] !== '{') return syntax(this.#until(',')[0]);
    this.#at++;
    const list: unknown[] = [];
    for (let isLast = false; !isLast;) {
      const [item, stop] = this.#until(',}');
      if (stop === '') throw new HelmError("list must terminate with '}'");
      list.push(syntax(item));
      isLast = stop === '}';
    }
    if (this.text[this.#at] === ',') this.#at++;
    return list;
  }

  /** Skips white space and one comma. Returns whether a comma or the end of the text came before anything else. */
  #skipSeparator(): boolean {
    while (/\s/.test(this.text.charAt(this.#at))) this.#at++;
    if (this.#at < this.text.length && this.text[this.#at] !== ',') return false;
    this.#at++;
    return true;
  }

  #json(): unknown {
    if (this.#skipSeparator()) return null;
    const start = this.#at;
    let depth = 0;
    const tokens = new RegExp(JSON_TOKEN, 'y');
    do {
      tokens.lastIndex = this.#at;
      const [whole, token = ''] = tokens.exec(this.text) ?? [];
      if (whole === undefined) break;
      this.#at += whole.length;
      depth += Number(token === '[' || token === '{') - Number(token === ']' || token === '}');
    } while (depth > 0);
    const source = this.text.slice(start, this.#at);
    this.#skipSeparator();
    try {
      return withFloats(parseJson(source));
    } catch (error) {
      throw error instanceof SyntaxError ? new HelmError(error.message) : error;
    }
  }
}

function deeper(level: number): number {
  if (level >= LEVELS_MAX) throw new HelmError(`value name nested level is greater than maximum supported nested level of ${LEVELS_MAX}`);
  return level + 1;
}

/** Applies the assignments in `text` to `into`. Throws HelmError. */
export function applyAssignments(into: Values, text: string, syntax: ValueSyntax): void {
  new SetParser(text, syntax).parse(into);
}
