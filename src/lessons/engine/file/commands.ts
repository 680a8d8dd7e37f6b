/** Splits a lesson's shell blocks into single commands, and reads the `output` blocks that describe their results. */
import { parse } from 'unbash';
import { readExpression } from './expressions.ts';
import type { Field } from './fields.ts';
import type { Block, Command, Lesson, Output } from './lesson.ts';
import { readMark, readSearch } from './marks.ts';

/**
 * Splits a script before each line that starts a command. Comments stay with the next command, and a script with an error stays whole.
 * A lesson's blocks are real shell, so this uses the shell's parser, which the scanner of #code-blocks has to do without.
 */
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

/** Whether a lesson's `output` blocks say when its commands can run. If they don't, its commands wait for pods, as those of a page do. */
export function setsOwnPace({ introduction, steps }: Lesson): boolean {
  const commands = commandsIn([...introduction, ...steps.flatMap((step) => step.text)]);
  return commands.some(({ output }) => output?.marks ?? output?.mark ?? output?.ready ?? output?.runsUntilStopped);
}

export function readOutput(field: Field): Output {
  const fields = field.fields('marks', 'mark', 'pattern', 'says', 'fails', 'runs-until-stopped', 'any-order', 'ready', 'waiting');
  const { marks, mark, pattern, ready } = fields;
  if (marks) (mark ?? pattern ?? fields.says)?.fail('move this into the list "marks"');
  const search = readSearch(mark, pattern);
  if (fields.says && !pattern) field.need(fields, 'mark');
  if (fields.waiting) field.need(fields, 'ready');
  return {
    ...(search && { mark: { ...search, says: field.need(fields, 'says').text() } }),
    ...(marks && { marks: marks.list().map(readMark) }),
    fails: fields.fails?.flag() ?? false,
    runsUntilStopped: fields['runs-until-stopped']?.flag() ?? false,
    ...(fields['any-order']?.flag() && { isIndependent: true }),
    ...(ready && { ready: { when: readExpression(ready.text(), ready.place), says: field.need(fields, 'waiting').text() } }),
  };
}
