/** The commands of a lesson's text: how a block is split into them, and what an `output` block says about one. */
import { parse } from 'unbash';
import { errorMessage } from '#stdlib';
import { compilePattern } from '#stdlib/regexp';
import { readExpression, readTemplate } from './expressions.ts';
import type { Field } from './fields.ts';
import type { Block, Command, Output, Template } from './lesson.ts';

/** Splits a script before each line that starts a command. Comments stay with the next command, and a script with an error stays whole. */
export function splitCommands(script: string): string[] {
  if (!script.trim().includes('\n')) return [script];
  const { commands, errors } = parse(script.replace(/\{\{(?:(?!\{\{).)*?\}\}/gs, (value) => 'x'.repeat(value.length)));
  if (errors?.length) return [script];
  const starts = commands.slice(1).flatMap(({ pos }) => /\n(?:[ \t]*(?:#.*)?\n)*[ \t]*$/.exec(script.slice(0, pos))?.index ?? []);
  return [0, ...starts].map((start, at) => script.slice(start, starts[at]).trim());
}

/** Returns the commands among these blocks in reading order, including those inside other blocks. `withFolded` includes closed `<details>`. */
export function commandsIn(blocks: readonly Block[], withFolded = true): Command[] {
  return blocks.flatMap((block) => {
    if (block.kind === 'commands') return block;
    if (block.kind === 'details' && !block.isOpen && !withFolded) return [];
    if (block.kind === 'sample') return commandsIn(block.shownAs ?? []);
    return commandsIn('blocks' in block ? block.blocks : block.kind === 'list' ? (block.nested?.flat() ?? []) : [], withFolded);
  });
}

function readPattern(field: Field): Template {
  const template = readTemplate(field.text(), field.place);
  try {
    compilePattern(template.map((part) => (typeof part === 'string' ? part : 'x')).join(''), { dialect: 'go' });
  } catch (error) {
    field.fail(`this isn't a valid pattern: ${errorMessage(error)}`);
  }
  return template;
}

export function readOutput(field: Field): Output {
  const fields = field.fields('mark', 'pattern', 'says', 'fails', 'runs-until-stopped', 'ready', 'waiting');
  const { mark, pattern, ready } = fields;
  if (mark && pattern) pattern.fail('use either "mark" or "pattern"');
  if (fields.says && !pattern) field.need(fields, 'mark');
  if (fields.waiting) field.need(fields, 'ready');
  const text = mark ? readTemplate(mark.text(), mark.place) : pattern && readPattern(pattern);
  return {
    ...(text ? { mark: { by: mark ? 'text' : 'pattern', text, says: field.need(fields, 'says').text() } } : {}),
    fails: fields.fails?.flag() ?? false,
    runsUntilStopped: fields['runs-until-stopped']?.flag() ?? false,
    ...(ready ? { ready: { when: readExpression(ready.text(), ready.place), says: field.need(fields, 'waiting').text() } } : {}),
  };
}

/** Returns the indexes of the lines of `printed` that prove the point. */
export function markedLines(output: Output | undefined, printed: string, textOf: (template: Template) => string | undefined): number[] {
  const mark = output?.mark;
  const values = mark?.text.map((part) => textOf([part]));
  if (!mark || !values?.every((value) => value !== undefined)) return [];
  const literal = (value: string): string => value.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');
  const source = values.map((value, at) => (mark.by === 'pattern' && typeof mark.text[at] === 'string' ? value : literal(value))).join('');
  const pattern = compilePattern(source, { dialect: 'go' });
  return printed.split(/\r?\n/).flatMap((line, at) => (pattern.test(line) ? at : []));
}
