/** Names the commands of a lesson or task that readers can run, but that `check` doesn't play. */
import { allSteps, commandsIn, type Block, type Lesson, type Task } from '#lessons';
import type { CheckedFile } from '../check-file.ts';
import { readPage } from '../pages/page.ts';

type Exercise = Pick<Task, 'text' | 'hints' | 'why' | 'solutions'>;

const textsAround = ({ hints, why }: Exercise): Block[] => [...hints.flatMap(({ text }) => text), ...why];
const linesOf = (blocks: readonly Block[]): number[] => commandsIn(blocks).map(({ line }) => line);

/** Returns the lines of the commands in `blocks` that aren't part of a solution. */
function outsideSolutions({ solutions }: Exercise, blocks: readonly Block[]): number[] {
  const played = solutions.flat().flatMap((play) => (play.do === 'run' ? JSON.stringify(play.line) : []));
  return linesOf(commandsIn(blocks).filter(({ text }) => !played.includes(JSON.stringify(text))));
}

function unplayedLines(content: Lesson | Task, text: string): number[] {
  if (!('steps' in content)) return outsideSolutions(content, [...content.text, ...textsAround(content)]);
  const lines = allSteps(content).flatMap((step) =>
    outsideSolutions(step, [...(step === content.yourTurn ? step.text : []), ...textsAround(step)]),
  );
  if (!content.isPage) return lines;
  // In ordinary Markdown, the commands in sentences get a button too.
  const played = linesOf([...content.introduction, ...content.steps.flatMap((step) => step.text)]);
  const shown = readPage(text).blocks.flatMap(({ commands }) => commands.map(({ line }) => line));
  return [...lines, ...shown.filter((line) => !played.includes(line))];
}

/** A hint or an explanation may show an alternative, or a command for one mistake, so playing those could fail a sound lesson. */
export function reportUnplayed(content: Lesson | Task, { text, report }: CheckedFile): void {
  const lines = text.split('\n');
  for (const at of unplayedLines(content, text).sort((one, other) => one - other))
    report.add({ level: 'skipped', at, message: `not confirmed, because check doesn't press this Run button: ${lines[at - 1]?.trim()}` });
}
