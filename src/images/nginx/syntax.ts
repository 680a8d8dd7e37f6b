/** Reads nginx's configuration language: words, directives, blocks and includes. It checks each directive against the grammar. */
import { cleanPath, FileError, type Files } from '#host';
import { compileGlob } from '#stdlib';
import { FREE_FORM_BLOCKS, MODULE_DIRECTIVE, ruleOf, SINGLE_DIRECTIVES } from './directives.ts';
import { attempt, ConfigurationError, systemError } from './errors.ts';

export interface Directive {
  readonly name: string;
  readonly args: readonly string[];
  readonly block: readonly Directive[] | undefined;
  /** The directive's location for error messages, such as `in /etc/nginx/nginx.conf:3`. */
  readonly place: string;
}

/** A configuration with its includes resolved. */
export interface Source {
  readonly directives: readonly Directive[];
  /** The text of each file that was read, by path. */
  readonly texts: ReadonlyMap<string, string>;
}

export type SourceFiles = Pick<Files, 'readText' | 'list'>;

interface Statement {
  readonly parts: readonly string[];
  /** The token that ended the statement: `;`, `{`, `}`, or an empty string at the end of the text. */
  readonly end: string;
  readonly place: string;
}

const INCLUDES_MAX = 1_000;
const DEPTH_MAX = 100;
const ESCAPES: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t' };

const unescape = (text: string): string => text.replace(/\\([nrt"'\\])/g, (_whole, letter: string) => ESCAPES[letter] ?? letter);

/** Returns a function that reads the next statement. `path` is undefined for the directives given with `nginx -g`. */
function statementsOf(text: string, path: string | undefined): () => Statement {
  const tokens = /\s+|#.*|[{};]|"(?:\\[^]|[^"\\])*"|'(?:\\[^]|[^'\\])*'|(?!["'])(?:\\[^]|\$\{|[^\s{;\\])+|[^]+/y;
  let [at, line] = [0, 1];
  const place = (): string => (path ? `in ${path}:${line}` : 'in command line');
  return () => {
    const parts: string[] = [];
    while (at < text.length) {
      tokens.lastIndex = at;
      const token = tokens.exec(text)![0];
      const first = token.charAt(0);
      at += token.length;
      for (let found = token.indexOf('\n'); found >= 0; found = token.indexOf('\n', found + 1)) line++;
      if (first === '#' || first <= ' ') continue;
      if ('{};'.includes(first)) {
        if ((first === '}') === parts.length > 0) throw new ConfigurationError(`unexpected "${first}" ${place()}`);
        return { parts, end: first, place: place() };
      }
      const isQuoted = first === '"' || first === "'";
      if (isQuoted && /[^\s;{)]/.test(text.charAt(at))) throw new ConfigurationError(`unexpected "${text.charAt(at)}" ${place()}`);
      parts.push(unescape(isQuoted ? token.slice(1, -1) : token));
    }
    if (parts.length === 0) return { parts, end: '', place: place() };
    throw new ConfigurationError(`unexpected end of ${path ? 'file, expecting ";" or "}"' : 'parameter, expecting ";"'} ${place()}`);
  };
}

/** Returns what is wrong with a statement in its context. */
function grammarProblem({ parts: [name = '', ...args], end }: Statement, context: string, earlier: readonly Directive[]): string {
  const rule = ruleOf(name, context);
  if (!rule) return `unknown directive "${name}"`;
  if (!rule.contexts.includes(context)) return `"${name}" directive is not allowed here`;
  if (!rule.isBlock && end !== ';') return `directive "${name}" is not terminated by ";"`;
  if (rule.isBlock && end !== '{') return `directive "${name}" has no opening "{"`;
  const [least, most] = rule.arity === 'flag' ? [1, 1] : rule.arity;
  if (args.length < least || args.length > most) return `invalid number of arguments in "${name}" directive`;
  if ((rule.arity === 'flag' || SINGLE_DIRECTIVES.has(name)) && earlier.some((other) => other.name === name))
    return `"${name}" directive is duplicate`;
  if (rule.arity === 'flag' && !/^(on|off)$/i.test(args[0]!))
    return `invalid value "${args[0]!}" in "${name}" directive, it must be "on" or "off"`;
  return '';
}

/** Returns the paths that match a pattern, in order. A wildcard doesn't match a leading dot, which hides a ConfigMap's `..data`. */
function expand(files: SourceFiles, pattern: string): string[] {
  let paths = [''];
  for (const part of pattern.split('/').slice(1)) {
    const glob = /[*?[]/.test(part) ? compileGlob(part) : undefined;
    paths = paths.flatMap((parent) => {
      if (!glob) return [`${parent}/${part}`];
      const names = attempt(() => files.list(parent || '/'));
      if (names instanceof FileError) return [];
      return names
        .filter((name) => (part.startsWith('.') || !name.startsWith('.')) && glob.matches(name))
        .map((name) => `${parent}/${name}`);
    });
  }
  return paths;
}

/** Resolves `path` against `directory`, unless it's already absolute. */
export const pathIn = (directory: string, path: string): string => cleanPath(path.startsWith('/') ? path : `${directory}/${path}`);

export const directoryOf = (path: string): string => path.slice(0, path.lastIndexOf('/'));

/** Reads the directives of the option -g, then the main file. Throws ConfigurationError. */
export function readSource(files: SourceFiles, mainPath: string, globals: string): Source {
  const texts = new Map<string, string>();
  let includes = 0;
  let hasModules = false;
  const readFile = (path: string, place: string, context: string, into: Directive[], depth: number): void => {
    const text = attempt(() => files.readText(path));
    if (text instanceof FileError)
      throw new ConfigurationError(`${text.code === 'EISDIR' ? 'pread' : 'open'}() "${path}" failed ${systemError(text)} ${place}`.trim());
    texts.set(path, text);
    readBlock(statementsOf(text, path), '', context, into, depth);
  };
  const include = ({ parts, end, place }: Statement, context: string, into: Directive[], depth: number): void => {
    if (end !== ';') throw new ConfigurationError(`directive "include" is not terminated by ";" ${place}`);
    if (parts.length !== 2) throw new ConfigurationError(`invalid number of arguments in "include" directive ${place}`);
    const pattern = pathIn(directoryOf(mainPath), parts[1]!);
    for (const path of expand(files, pattern)) {
      if (++includes > INCLUDES_MAX) throw new ConfigurationError(`too many includes ${place}`);
      readFile(path, place, context, into, depth + 1);
    }
  };
  const readBlock = (next: () => Statement, closer: string, context: string, into: Directive[], depth: number): Directive[] => {
    for (;;) {
      const statement = next();
      const { parts, end, place } = statement;
      const [name, ...args] = parts;
      if (name === undefined) {
        if (end === closer) return into;
        throw new ConfigurationError(`${end ? 'unexpected "}"' : 'unexpected end of file, expecting "}"'} ${place}`);
      }
      if (depth > DEPTH_MAX) throw new ConfigurationError(`too many levels of blocks or includes ${place}`);
      if (name === 'include') {
        include(statement, context, into, depth);
        continue;
      }
      hasModules ||= name === 'load_module';
      const isUnchecked = context === '' || (hasModules && MODULE_DIRECTIVE.test(name));
      const problem = isUnchecked ? '' : grammarProblem(statement, context, into);
      if (problem) throw new ConfigurationError(`${problem} ${place}`);
      const inner = isUnchecked || FREE_FORM_BLOCKS.has(name) ? '' : name === 'if' && context === 'server' ? 'serverIf' : name;
      into.push({ name, args, place, block: end === '{' ? readBlock(next, '}', inner, [], depth + 1) : undefined });
    }
  };
  const directives = readBlock(statementsOf(globals, undefined), '', 'main', [], 0);
  readFile(mainPath, '', 'main', directives, 0);
  return { directives, texts };
}
