/** The syntax of unit files and environment files, as described in systemd.syntax(7) and systemd.service(5). */

/** One command of a setting such as `ExecStart=`. Its variables are expanded when it starts. */
export interface CommandLine {
  /** The characters before the path. For example, `-` ignores a failure and `+` keeps root's rights. */
  readonly prefix: string;
  readonly argv: readonly string[];
}

/** Joins lines that end in a backslash, and drops comment lines, even between the parts of a continued line. */
export function* logicalLines(text: string): Generator<readonly [number: number, line: string]> {
  let joined = '';
  for (const [index, line] of [...text.split(/\r?\n/), ''].entries()) {
    if (/^\s*[#;]/.test(line)) continue;
    const continues = line.replaceAll('\\\\', '').endsWith('\\');
    joined += continues ? `${line.slice(0, -1)} ` : line;
    if (continues) continue;
    if (joined.trim()) yield [index + 1, joined.trim()];
    joined = '';
  }
}

const ESCAPES: Readonly<Record<string, string>> = {
  a: '\x07',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
  s: ' ',
  '\\': '\\',
  '"': '"',
  "'": "'",
};

function unescaped(code: string): string | undefined {
  if (code.length < 3) return ESCAPES[code];
  return String.fromCharCode(code.startsWith('x') ? Number.parseInt(code.slice(1), 16) : Number.parseInt(code, 8));
}

export interface Word {
  text: string;
  /** The word as it was written. */
  raw: string;
  hasUnknownEscape?: boolean;
  hasOpenQuote?: boolean;
}

export function tokenize(text: string): Word[] {
  const words: Word[] = [];
  let word: Word | undefined;
  let quote = '';
  for (const [token] of text.matchAll(/\\(?:x[\da-fA-F]{2}|[0-7]{3}|[^])?|["']|\s+|[^\s"'\\]+/g)) {
    if (!quote && token.trim() === '') {
      word = undefined;
      continue;
    }
    if (!word) words.push((word = { text: '', raw: '' }));
    word.raw += token;
    if (token === quote) quote = '';
    else if (!quote && (token === '"' || token === "'")) quote = token;
    else {
      const piece = token.startsWith('\\') ? unescaped(token.slice(1)) : token;
      if (piece === undefined) word.hasUnknownEscape = true;
      word.text += piece ?? token;
    }
  }
  if (quote) word!.hasOpenQuote = true;
  return words;
}

export const splitTokens = (text: string): string[] => tokenize(text).map((word) => word.text);

/** Parses the commands in a setting such as `ExecStart=`. A semicolon as a word of its own separates them. */
export function readCommands(text: string): CommandLine[] {
  const lists: string[][] = [[]];
  for (const word of tokenize(text))
    if (word.raw === ';') lists.push([]);
    else lists.at(-1)!.push(word.raw === '\\;' ? ';' : word.text);
  return lists.flatMap(([first, ...args]) => {
    if (first === undefined) return [];
    const prefix = /^[-@:+!]*/.exec(first)![0];
    return { prefix, argv: [first.slice(prefix.length), ...args.slice(prefix.includes('@') ? 1 : 0)] };
  });
}

/** Expands the variables in a command. `$NAME` by itself is split into words, and `${NAME}` stays one word. The path is never expanded. */
export function expandCommand({ prefix, argv }: CommandLine, env: ReadonlyMap<string, string>): string[] {
  return argv.flatMap((word, index) => {
    if (index === 0 || prefix.includes(':')) return word;
    if (/^\$\w+$/.test(word)) return splitTokens(env.get(word.slice(1)) ?? '');
    return word.replace(/\$\$|\$\{(\w+)\}/g, (_, name?: string) => (name === undefined ? '$' : (env.get(name) ?? '')));
  });
}

/** Reads an `EnvironmentFile=`. Quotes and a final backslash continue a value on the next line. */
export function readEnvironmentFile(text: string): [name: string, value: string][] {
  const assignments = text.matchAll(/^[ \t]*([A-Za-z_]\w*)[ \t]*=[ \t]*(?:'([^']*)'|"((?:[^"\\]|\\[^])*)")?((?:[^\n\\]|\\[^])*)/gm);
  return [...assignments].map(([, name = '', single = '', double = '', rest = '']) => [
    name,
    single + double.replace(/\\(?:\n|(["\\`$]))/g, '$1') + rest.replace(/\\(?:\n|(.))/g, '$1').trim(),
  ]);
}
