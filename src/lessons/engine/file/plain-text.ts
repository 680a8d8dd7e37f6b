/** Writes parts of a lesson or task as plain text, for scripts and listings. */
import type { Block, Inline, Play, Template } from './lesson.ts';
import type { Task } from './task.ts';

/** Returns the text of a template, or undefined if one of its values is missing. */
export type Fill = (template: Template) => string | undefined;

const unfilled = (template: Template): string => template.map((part) => (typeof part === 'string' ? part : `{{${part.text}}}`)).join('');

/** Converts inline content to plain text. Code keeps its backticks, so that names stay recognizable. */
export function lineText(parts: readonly Inline[], fill: Fill = unfilled): string {
  const partText = (part: Inline): string => {
    if ('parts' in part) return lineText(part.parts, fill);
    const text = fill(part.text) ?? unfilled(part.text);
    return part.kind === 'code' ? `\`${text}\`` : text;
  };
  return parts.map(partText).join('');
}

function blockText(block: Block, fill: Fill): string {
  switch (block.kind) {
    case 'paragraph':
    case 'heading':
      return lineText(block.parts, fill);
    case 'list':
      return block.items
        .map((item, at) => {
          const lines = [lineText(item, fill), ...(block.nested?.[at] ?? []).map((each) => blockText(each, fill))].join('\n');
          return `${block.isOrdered ? `${at + (block.start ?? 1)}.` : '-'} ${lines.replaceAll('\n', '\n  ')}`;
        })
        .join('\n');
    case 'quote':
      return blocksText(block.blocks, fill).replace(/^/gm, '> ');
    case 'details':
      return `${lineText(block.summary, fill)}\n\n${blocksText(block.blocks, fill)}`;
    case 'rule':
      return '---';
    case 'table':
      return [block.head, ...block.rows].map((row) => row.map((cell) => lineText(cell, fill)).join(' | ')).join('\n');
    case 'commands':
      return fill(block.text) ?? unfilled(block.text);
    case 'sample':
      return block.text;
  }
}

export const blocksText = (blocks: readonly Block[], fill: Fill = unfilled): string =>
  blocks.map((block) => blockText(block, fill)).join('\n\n');

function playLines(play: Play, fill: Fill): string[] {
  const text = (template: Template): string => fill(template) ?? unfilled(template);
  if (play.do === 'run') return [text(play.line).trimEnd()];
  if (play.do === 'request') return [`# ${play.method} ${text(play.path)} ${JSON.stringify(play.body) ?? ''}`.trimEnd()];
  if (play.do === 'remove') return [`# lab.machines.remove('${text(play.machine)}')`];
  if (play.do !== 'fault' && play.do !== 'end') return [];
  return [`# lab.faults.${play.do === 'fault' ? 'begin' : 'end'}('${play.name}', { machine: '${text(play.machine)}' })`];
}

/** The model solution as a shell listing. Waits are left out, and other actions become comments. */
export const solutionText = ({ solutions }: Task, fill: Fill = unfilled): string =>
  solutions[0]!.flatMap((play) => playLines(play, fill)).join('\n');
