/** Compiles the CEL expressions and `{{ … }}` templates in a lesson file. They're evaluated against the observed cluster. */
import { CelError, compileCel, type CelProgram } from '#apimachinery';
import { createRegexps } from '#stdlib/regexp';
import { RESOURCES } from '../resources.ts';
import { LessonError, type Place } from './lesson-error.ts';
import type { Template } from './lesson.ts';
import { recover } from './reading.ts';

/** The variables that an expression can use, besides API resources by their plural names. See docs/reference/LESSON-FORMAT.md. */
const FACTS = [
  'machines',
  'machine',
  'etcd',
  'requests',
  'commands',
  'fetches',
  'etcdctl',
  'looks',
  'spans',
  'gone',
  'faults',
  'drillTrials',
  'trialsSoFar',
  'before',
  'guess',
  'seconds',
  'since',
  'ticked',
  'seed',
  'printed',
] as const;

const KNOWN = [...FACTS, ...RESOURCES.keys()];

/** The longest expression. A longer chain of operators could overflow the stack. */
const EXPRESSION_LENGTH_MAX = 5_000;

function compile(text: string, place: Place): CelProgram {
  if (text.length > EXPRESSION_LENGTH_MAX) throw new LessonError(place, `an expression has at most ${EXPRESSION_LENGTH_MAX} characters`);
  try {
    return compileCel(text.trim(), [...KNOWN, ...(place.resources ?? [])], createRegexps());
  } catch (error) {
    if (!(error instanceof CelError)) throw error;
    const [, reason = error.message] = /ERROR: <input>:\d+:\d+: (.*)/.exec(error.message) ?? [];
    const help = /^undeclared reference to '[a-z]+s'/.test(reason)
      ? '. If that is a custom resource, add it to "resources" in the front matter'
      : '';
    throw new LessonError(place, `"${text.trim()}" isn't a valid expression: ${reason}${help}`);
  }
}

/** Compiles an expression. An invalid one is reported and replaced with `false`, so that the rest of the file can still be checked. */
export const readExpression = (text: string, place: Place): CelProgram =>
  recover(place, () => compile(text, place)) ?? compile('false', place);

/** The identifiers in an expression, outside its strings. With `withFields`, those after a dot count too, as in `before.pods`. */
export function namesIn(text: string, withFields = false): ReadonlySet<string> {
  const code = text.replace(/"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'/g, '""');
  return new Set(code.match(withFields ? /\w+/g : /(?<![.\w]|\.\?)\w+/g));
}

/** Matches the start of a Go template action, such as `range` or `.metadata`. None of these is valid CEL. */
const GO_ACTION =
  /^\s*(?:$|\.(?!\d)|\$|- |\/\*|(?:end|else)\s*-?\s*$|(?:range|if|else|with|define|template|block|include|print|printf|println|index|len|toYaml|default|required)\s+[.$"(a-z])/;
const STRING = /^\s*"[^"]*"\s*$/;

/** Reads text in which `{{ … }}` stands for a value. `\{{` and the actions of a Go template stay as they are. */
export function readTemplate(text: string, place: Place): Template {
  const parts = text.split(/(?<!\\)\{\{((?:(?!\{\{).)*?)\}\}/s);
  const isGoTemplate = parts.some((part, index) => index % 2 === 1 && GO_ACTION.test(part));
  const template: (string | CelProgram)[] = [];
  let { line } = place;
  for (const [index, part] of parts.entries()) {
    const isValue = index % 2 === 1 && !GO_ACTION.test(part) && !(isGoTemplate && STRING.test(part));
    const literal = index % 2 === 1 ? `{{${part}}}` : part.replaceAll('\\{{', '{{');
    if (isValue) template.push(readExpression(part, { ...place, line }));
    else if (typeof template.at(-1) === 'string') template.push(`${template.pop() as string}${literal}`);
    else if (literal !== '') template.push(literal);
    line += part.split('\n').length - 1;
  }
  return template;
}

/** Like `readTemplate`, but lenient about `{{ … }}` in a file without checks or questions, where it may be another tool's syntax. */
export function readShownText(text: string, place: Place, dialect = place.reading?.dialect): Template {
  if (dialect === 'page') return [text];
  if (dialect !== 'walk-through') return readTemplate(text, place);
  return recover(place, () => readTemplate(text, { ...place, reading: undefined }), 'warnings') ?? [text];
}
