/** Finds the prose in catalogs, lessons and the handbook, and checks it against the rules in voice-rules.ts. Commands and code aren't prose. */
import ts from './typescript.ts';
import { parse as parseYaml } from 'yaml';
import { parse, walk } from './source.ts';
import { BANS } from './voice-rules.ts';

type Language = keyof typeof BANS;

/** A piece of text that a user reads. */
export interface Prose {
  readonly language: Language;
  readonly text: string;
}

/** The fenced blocks whose YAML holds text for the learner. */
const TEXT_BLOCKS = /^(guess|checks|act|output|variants)$/;
/** The YAML keys whose values are ids, commands, conditions or expected output. */
const CODE_KEYS = /^(id|about|covers|cluster|setup|when|explain|probe|after|truth|order|do|until|ready|mark|pattern|shows|(look|seen)-.*)$/;
const HEAD = /^---\n([\s\S]*?)\n---$/m;
const FENCE = /^ *(`{3,})(\w*).*\n([\s\S]*?)^ *\1$/gm;
/** Stands for a value that is filled in later, so that the words around it stay in one sentence. */
const VALUE = '…';

const isLanguage = (name: string): name is Language => Object.hasOwn(BANS, name);
const languageOf = (path: string): Language => (/[/.]de[/.]/.test(path) ? 'de' : 'en');

function yamlTexts(value: unknown): string[] {
  if (typeof value === 'string') return [value];
  if (typeof value !== 'object' || value === null) return [];
  // A key with a space is text too, such as a headline under `remember`.
  return Object.entries(value).flatMap(([key, inner]) =>
    CODE_KEYS.test(key) ? [] : [...(key.includes(' ') ? [key] : []), ...yamlTexts(inner)],
  );
}

function markdownTexts(markdown: string): string[] {
  const head = markdown.startsWith('---') ? HEAD.exec(markdown) : null;
  const body = markdown.slice(head?.[0].length);
  const blocks = [...body.matchAll(FENCE)].flatMap(([, , kind = '', yaml = '']) => (TEXT_BLOCKS.test(kind) ? [yaml] : []));
  const paragraphs = body.replace(FENCE, '').split(/\n{2,}/);
  return [...[head?.[1] ?? '', ...blocks].flatMap((yaml) => yamlTexts(parseYaml(yaml))), ...paragraphs];
}

/** The language of the nearest `en` or `de` property or constant around a node, for files that hold both. */
function declaredLanguage(node: ts.Node): Language | undefined {
  const name = ts.isPropertyAssignment(node) || ts.isVariableDeclaration(node) ? node.name.getText() : '';
  if (isLanguage(name)) return name;
  return ts.isSourceFile(node) ? undefined : declaredLanguage(node.parent);
}

function stringOf(node: ts.Node): string | undefined {
  if (ts.isTemplateExpression(node))
    return [node.head, ...node.templateSpans.map(({ literal }) => literal)].map(({ text }) => text).join(VALUE);
  if (!ts.isStringLiteralLike(node)) return undefined;
  const isName = ts.isImportDeclaration(node.parent) || (ts.isPropertyAssignment(node.parent) && node.parent.name === node);
  return isName ? undefined : node.text;
}

function sourceProse(path: string, source: string): Prose[] {
  const found: Prose[] = [];
  walk(parse(path, source).tree, (node) => {
    const text = stringOf(node);
    if (text !== undefined) found.push({ language: declaredLanguage(node) ?? languageOf(path), text });
  });
  return found;
}

/** Removes link targets, emphasis and `{{ }}` values. Inline code stays. */
const withoutMarkup = (text: string): string =>
  text
    .replace(/\{\{[\s\S]*?\}\}/g, VALUE)
    .replace(/\[([^\]]*)\]\([^)]*\)/g, '$1')
    .replace(/https:\S+|\*\*/g, '')
    .replace(/\s+/g, ' ')
    .trim();

/** The prose of a TypeScript or Markdown file. */
export function proseOf(path: string, source: string): Prose[] {
  const language = languageOf(path);
  const prose = path.endsWith('.ts') ? sourceProse(path, source) : markdownTexts(source).map((text) => ({ language, text }));
  return prose.map((each) => ({ ...each, text: withoutMarkup(each.text) }));
}

/** One line for each banned phrase in a file, with what to write instead. */
export function wordingProblems(path: string, source: string): string[] {
  return proseOf(path, source).flatMap(({ language, text }) => {
    const plain = text.replace(/`[^`]*`/g, VALUE);
    return BANS[language].flatMap(([pattern, instead]) => {
      const match = pattern.exec(plain);
      if (!match) return [];
      const excerpt = plain.slice(Math.max(0, match.index - 30), match.index + match[0].length + 30);
      return `${path}: "${match[0]}" in "${excerpt}": write ${instead}`;
    });
  });
}

/** The terms that the prose never uses. */
export function missingTerms(prose: readonly Prose[], terms: readonly string[]): string[] {
  const text = prose.map((each) => each.text.replaceAll('`', '')).join('\n');
  return terms.filter((term) => !new RegExp(`\\b${term}`, /[A-Z]/.test(term) ? '' : 'i').test(text));
}
