/** Splits a lesson file into its front matter and one section per step, with its text, hints, "Why" section and YAML blocks. */
import { commandsIn, readOutput } from './commands.ts';
import { fencedAs, type Fenced } from './fences.ts';
import { readFields, type Field } from './fields.ts';
import { splitFile } from './file-text.ts';
import { asTexts, readDetail, readHead } from './front-matter.ts';
import { LessonError, type Place } from './lesson-error.ts';
import type { Block, Hint, Output, Step } from './lesson.ts';
import { headingText, readBlocks } from './markdown/blocks.ts';
import { readLine } from './markdown/inlines.ts';
import { headingDepth, readTree, type Code, type TreeNode } from './markdown/tree.ts';
import { isPage, readOptional, recover, report, warn } from './reading.ts';

/** A step's content, before its fenced blocks are interpreted. */
export interface Section {
  /** The section's heading, or undefined if the text has none. */
  readonly title: string | undefined;
  readonly place: Place;
  readonly text: readonly Block[];
  readonly hints: readonly Hint[];
  readonly why: readonly Block[];
  readonly fenced: readonly { readonly name: Fenced; readonly field: Field; readonly blocksBefore: number }[];
  /** Blocks that were already reported as invalid, and must not be reported as missing too. */
  readonly broken: readonly Fenced[];
}

/** Returns the positions of the prediction and the button in a step's text. The default is the end. */
export function blocksBefore({ text, fenced }: Pick<Section, 'text' | 'fenced'>): Step['before'] {
  const before = (name: Fenced): number | undefined => fenced.find((each) => each.name === name)?.blocksBefore;
  const act = before('act') ?? text.length;
  return { guess: Math.min(before('guess') ?? act, act), act };
}

export const fieldsOf = ({ fenced }: Section, name: Fenced): Field[] =>
  fenced.filter((each) => each.name === name).map(({ field }) => field);

export const lacks = (section: Section, name: Fenced): boolean => fieldsOf(section, name).length === 0 && !section.broken.includes(name);

interface Sections {
  /** The front matter, or undefined if it's invalid, which has already been reported. */
  readonly head: Field | undefined;
  readonly firstHeading: () => string | undefined;
  readonly introduction: readonly Block[];
  readonly steps: readonly Section[];
  readonly resources: readonly string[];
}

interface Options {
  /** Whether to read the file as a task, which has a single section whatever its headings are. */
  readonly isTask?: boolean;
  /** Reads the `output` block of a command. */
  readonly outputOf?: (field: Field) => Output;
  /** For a translation, the custom resources that the original file declares. */
  readonly resources?: readonly string[];
}

const WHY = /^why\??$/i;
const HINT = /^hint:\s*(.+)$/i;

const sourceOf = (heading: TreeNode): string =>
  (heading.type === 'element' ? heading.attributes.source : undefined) ?? headingText(heading);

const isHintOrWhy = (node: TreeNode): boolean =>
  headingDepth(node) > 0 && !isPage(node.place) && [WHY, HINT].some((name) => name.test(sourceOf(node)));

/** Returns the names of the lab's blocks in a node and inside it. */
const fencedIn = (node: TreeNode): Fenced[] =>
  node.type === 'element' ? node.children.flatMap(fencedIn) : node.type === 'code' ? [fencedAs(node.token, node.place) ?? []].flat() : [];

/** Reports a code fence that is never closed. In a lesson it throws, because the block has swallowed all later steps. */
function checkEnd({ token: { raw }, place }: Code): void {
  const [first = '', ...lines] = raw.split('\n');
  const fenceOf = (line: string): string[] => /^ {0,3}(`{3,}|~{3,})([^`~]*)$/.exec(line.trimEnd())?.slice(1) ?? [];
  const [fence] = fenceOf(first);
  if (!fence || lines.map(fenceOf).find(([each]) => each?.startsWith(fence))?.[1] === '') return;
  const reason = `this block has no end: close it with ${fence.slice(0, 9)}`;
  if (place.reading?.dialect === 'lesson') throw new LessonError(place, reason);
  warn(place, reason);
}

function addOutput(blocks: Block[], place: Place, output: Output | undefined): void {
  const last = blocks.at(-1);
  const shown = last?.kind === 'sample' ? (last.shownAs ?? []) : blocks.slice(-1);
  const command = shown.findLast((block) => block.kind === 'commands');
  if (!command || command.output) report(place, 'an "output" block must come right after an "sh" block');
  else if (output) blocks.splice(-1, 1, ...shown.map((block) => (block === command ? { ...command, output } : block)));
}

function readSection(title: string | undefined, start: Place, nodes: readonly TreeNode[], { outputOf = readOutput }: Options): Section {
  const [text, why, hints, fenced, broken]: [Block[], Block[], Hint[], Section['fenced'][number][], Fenced[]] = [[], [], [], [], []];
  let [open, openDepth] = [text, 0];
  for (const node of nodes) {
    const [{ place }, depth, names] = [node, headingDepth(node), fencedIn(node)];
    const [name] = names;
    if (node.type === 'code' && name) {
      const field = recover(place, () => readFields(node.token.text, { ...place, line: place.line + 1 }, name));
      if (name === 'output') addOutput(open, place, readOptional(field, outputOf));
      else if (field) fenced.push({ name, field, blocksBefore: text.length });
      else broken.push(name);
    } else if (isHintOrWhy(node)) {
      const hint = HINT.exec(sourceOf(node))?.[1];
      [open, openDepth] = [hint === undefined ? why : [], depth];
      if (hint !== undefined) hints.push({ title: readLine(hint, place), text: open });
    } else {
      // A heading ends a hint. It doesn't end the Why section, because any text after Why could give the answer away.
      if (depth > 0 && depth <= openDepth && open !== why) open = text;
      if (depth > 0 && place.reading?.dialect === 'lesson' && /^(?:hints?\b|why\W+$)/i.test(sourceOf(node)))
        warn(place, 'students see this text at once; to hide it, write "### Hint: …" or "### Why"');
      broken.push(...names);
      open.push(...readBlocks(node));
    }
  }
  return { title, place: start, text, hints, why, fenced, broken };
}

/**
 * Returns the indexes of the headings that start steps, normally those of levels 1 and 2. In a file without checks that has only deeper
 * headings, the highest level among them starts steps.
 */
function stepStarts(nodes: readonly TreeNode[], { reading }: Place): number[] {
  const depths = nodes.map((node) => (headingDepth(node) !== 2 && isHintOrWhy(node) ? 0 : headingDepth(node)));
  const highest = [1, 2, 3, 4, 5, 6].find((depth) => depths.includes(depth)) ?? 2;
  const deepest = reading?.dialect === 'lesson' ? 2 : Math.max(2, highest);
  return depths.flatMap((depth, at) => (depth > 0 && depth <= deepest ? at : []));
}

/** Removes the heading that is the file's title. In a lesson, that's every `# Heading` before the first `## Step`. */
function withoutTitle(nodes: readonly TreeNode[], start: Place): TreeNode[] {
  const firstStep = isPage(start) ? -1 : nodes.findIndex((node) => headingDepth(node) === 2);
  const last = Math.max(firstStep, nodes.findIndex(headingDepth));
  return nodes.filter((node, at) => at > last || headingDepth(node) !== 1);
}

/** The plurals that the front matter lists under `resources`, and those of the CustomResourceDefinitions that the file contains. */
function customResources(text: string, start: Place): string[] {
  const listed = recover(start, () => readHead(text, start).entries())?.find(([name]) => name === 'resources')?.[1];
  const defined = [...text.matchAll(/\bplural["']?: *["']?([a-z][a-z0-9]*)/g)].map(([, plural]) => plural!);
  return [...new Set([...(readDetail(listed, asTexts) ?? []), ...defined])];
}

function bodyOf(text: string, start: Place): TreeNode[] {
  const { body } = splitFile(text, start.file);
  return readTree(body.text, { ...start, ...body.place });
}

const firstHeadingIn = (nodes: readonly TreeNode[]): string | undefined => nodes.filter(headingDepth).slice(0, 1).map(headingText)[0];

export const readFirstHeading = (text: string, start: Place): string | undefined => firstHeadingIn(bodyOf(text, start));

/** Splits a whole file into sections. The result always has at least one step. */
export function readSections(text: string, firstLine: Place, options: Options = {}): Sections {
  const resources = options.resources ?? customResources(text, firstLine);
  const start = { ...firstLine, resources };
  const head = recover(start, () => readHead(text, start));
  const all = bodyOf(text, start);
  if (all.length === 0) throw new LessonError(start, 'this file has no text');
  for (const node of all) if (node.type === 'code') checkEnd(node);
  const nodes = withoutTitle(all, start);
  const starts = stepStarts(nodes, start).slice(0, options.isTask ? 1 : undefined);
  const steps = starts.map((from, at) => {
    const heading = nodes[from]!;
    return readSection((isPage(start) ? headingText : sourceOf)(heading), heading.place, nodes.slice(from + 1, starts[at + 1]), options);
  });
  const leading = nodes.slice(0, starts[0]);
  const common = { head, resources, firstHeading: () => firstHeadingIn(all) };
  const first = readSection(undefined, all[0]!.place, leading, options);
  if (steps.length === 0 || (isPage(start) && commandsIn(first.text).length > 0))
    return { ...common, introduction: [], steps: [first, ...steps] };
  const misplaced = leading.filter((node) => isHintOrWhy(node) || fencedIn(node).length > 0);
  for (const { place } of misplaced.slice(0, 1)) report(place, 'this must come after the title of a step ("## …")');
  return { ...common, introduction: first.text, steps };
}
