/** Reads index.json, structure.json and pathway files, and reports problems at their lines. */
import { posix } from 'node:path';
import { parseDocument } from 'yaml';
import type { Problem } from '#lessons';
import { isObject } from '#stdlib';
import { CourseError } from '../folder/course-error.ts';

export type Fields = Readonly<Record<string, unknown>>;

const COMMENT = /("(?:[^"\\\n]|\\.)*")|\/\/.*|\/\*[^]*?\*\//g;
const TRAILING_COMMA = /("(?:[^"\\\n]|\\.)*")|,(?=\s*[}\]])/g;

/** Overwrites what `pattern` matches outside strings with spaces, which keeps every line's number. */
const blanked = (text: string, pattern: RegExp): string =>
  text.replace(pattern, (match, string: string | undefined) => string ?? match.replace(/./g, ' '));

export class JsonFile {
  readonly fields: Fields;
  readonly folder: string;
  readonly #text: string;

  /** Parses the text, and tolerates comments and trailing commas. Throws a CourseError if it's still not a JSON object. */
  constructor(
    readonly path: string,
    text: string,
    private readonly warnings: Problem[],
  ) {
    this.folder = posix.dirname(path);
    this.#text = blanked(blanked(text, COMMENT), TRAILING_COMMA);
    const parsed = this.#parse();
    if (!isObject(parsed)) throw this.error('', 'this has to be a JSON object');
    this.fields = parsed;
  }

  #parse(): unknown {
    try {
      return JSON.parse(this.#text);
    } catch (error) {
      if (!(error instanceof SyntaxError)) throw error;
      // Some of Node's messages have no position. JSON is also YAML, whose parser always gives one.
      const position = /at position (\d+)/.exec(error.message)?.[1];
      const offset = position ? Number(position) : parseDocument(this.#text, { schema: 'json', uniqueKeys: false }).errors[0]?.pos[0];
      const reason = error.message.replace(/ in JSON.*|, (\.\.\.)?".*/s, '');
      throw new CourseError([{ file: this.path, line: this.#lineAt(offset ?? 0), message: `this isn't valid JSON: ${reason}` }]);
    }
  }

  #lineAt(offset: number): number {
    return this.#text.slice(0, Math.max(0, offset)).split('\n').length;
  }

  /** Returns a problem at the last line that has this key or value, which is where it's repeated. */
  problemAtLast(string: string, message: string): Problem {
    return { file: this.path, line: this.#lineAt(this.#text.lastIndexOf(JSON.stringify(string))), message };
  }

  #problem(near: string, message: string): Problem {
    return { file: this.path, line: this.#lineAt(this.#text.indexOf(near)), message };
  }

  /** Returns an error at the first line that has the JSON text `near`. */
  error(near: string, message: string): CourseError {
    return new CourseError([this.#problem(near, message)]);
  }

  /** Adds a warning at the first line that has this key or value. */
  warn(string: string, message: string): void {
    this.warnings.push(this.#problem(JSON.stringify(string), message));
  }

  #wrongType(key: string, value: unknown, wanted: string): CourseError {
    const found = [...this.#text.matchAll(/"(\w+)"\s*:\s*(\S)/g)].find(
      ([, name, first]) => name === key && first === JSON.stringify(value)[0],
    );
    return this.error(found?.[0] ?? `"${key}"`, `"${key}" has to be ${wanted}`);
  }

  /** Returns a field's text. Null and an empty string count as missing. */
  text(fields: Fields, key: string): string | undefined {
    const value = fields[key] ?? '';
    if (typeof value !== 'string' && typeof value !== 'number') throw this.#wrongType(key, value, 'a string');
    return String(value).trim() || undefined;
  }

  object(fields: Fields, key: string): Fields | undefined {
    const value = fields[key] ?? undefined;
    if (value === undefined || isObject(value)) return value;
    if (value === '' || (Array.isArray(value) && value.length === 0)) return undefined;
    throw this.#wrongType(key, value, 'an object');
  }

  list(fields: Fields, key: string): Fields[] {
    const value = fields[key] ?? [];
    if (Array.isArray(value) && value.every(isObject)) return value;
    throw this.#wrongType(key, value, 'a list of objects');
  }

  /** Resolves a name from this file against `base`. Throws if that leaves the course's folder. */
  resolve(name: string, base = this.folder): string {
    // Authors write `/step1.md` for a file beside index.json, so a leading slash doesn't mean the disk's root.
    const path = posix.join(base, name.replaceAll('\\', '/')).replace(/\/$/, '');
    if (`${path}/`.startsWith('../')) throw this.error(JSON.stringify(name), `"${name}" is outside the course's folder`);
    return path;
  }
}
