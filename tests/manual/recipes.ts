/**
 * Reads and plays the recipes in a page of the manual, with the code behind `tabernetes check`. A page runs from top to bottom in one
 * terminal, on the plain page's cluster. These HTML comments change that:
 *
 * - `recipe: ?QUERY` starts over on the cluster of that URL, and `recipe: ?QUERY FAULT` also injects a fault.
 * - `prints: PATTERN` is a regular expression for the output of the commands before it.
 * - `warns: PATTERN` allows the recipe's warnings that match, for a page that breaks something on purpose.
 * - `afterwards: COMMAND` has to succeed a minute after the recipe's end. It checks an effect that the text describes.
 * - `drill: MACHINES` powers off each of these machines as Test my cluster does, and none may be a single point of failure.
 * - `tabernetes: skip (REASON)` leaves out the next block or inline command.
 */
import { readBlock } from '#code-blocks';
import { codeInMarkdown } from '../../src/authoring/pages/markdown/find-code.ts';
import { readPage } from '../../src/authoring/check/pages/page.ts';
import { Reader, RETRIED, workspaceOn } from '../../src/authoring/check/pages/reader.ts';
import type { FileReport } from '../../src/authoring/check/report.ts';
import { pageSpec } from '#spec';
import { readParameters } from '../../src/ui/state/parameters.ts';
import { isRunningAndReady, resumedCluster, type Student } from '../simulation/student.ts';

const HEALTHY_AFTER_MS = 10 * 60_000;
/** The manual explains these substitutes for an image or a version. */
const SUBSTITUTE = /a stand-in runs|so this is \d/;

interface Recipe {
  /** Blank lines take the place of the earlier recipes, so that line numbers are the page's. */
  readonly text: string;
  readonly line: number;
  readonly query: string;
  readonly fault: string | undefined;
}

const lineAt = (text: string, index: number): number => text.slice(0, index).split('\n').length;

export function recipesIn(markdown: string): Recipe[] {
  const starts = [...markdown.matchAll(/<!-- recipe: (\?\S*)(?: (\S+))? -->|^/g)];
  return starts
    .map(({ index, 1: query = '', 2: fault }, at) => {
      const line = lineAt(markdown, index);
      return { text: '\n'.repeat(line - 1) + markdown.slice(index, starts[at + 1]?.index), line, query, fault };
    })
    .filter(({ text }) => readPage(text).blocks.length > 0);
}

/** Lists what would go untested without anyone noticing. */
export function unplayedIn(markdown: string): string[] {
  const blocks = codeInMarkdown(markdown).filter(
    ({ isInline, info = '', marker }) => !isInline && marker !== 'skip' && !/^(html|yaml|json|text)/.test(info),
  );
  const lines = blocks.flatMap(({ text, info }) => {
    const block = readBlock(text, { language: info });
    const played = block.kind === 'commands' ? block.commands.map((command) => command.text).join('\n') : '';
    return text.split('\n').filter((line) => !played.includes(line.trim()));
  });
  return [
    ...lines.map((line) => `this isn't read as a command: ${line}`),
    ...[...markdown.matchAll(/tabernetes: ?skip(?! \(\w.+\))/g)].map(
      ({ index }) => `line ${lineAt(markdown, index)}: a skip needs a reason`,
    ),
    ...recipesIn(markdown).flatMap(({ query }) =>
      query.length <= 1 || markdown.includes(`\`${query}\``) ? [] : `the text doesn't name ${query}`,
    ),
  ];
}

/** A cluster that crashes again and again looks healthy in between, so restarts count too. */
async function laterProblems({ sh, list, simulation }: Student): Promise<string[]> {
  const containers = () => sh('kubectl get pods -A -o custom-columns=:.metadata.name,:..restartCount');
  await simulation.run(60_000);
  const before = await containers();
  await simulation.run(HEALTHY_AFTER_MS - 60_000);
  const after = await containers();
  const nodes = await sh('kubectl get --raw /readyz > /dev/null && kubectl get nodes --no-headers');
  return [
    ...(after === before ? [] : [`containers have restarted: ${after}`]),
    ...nodes.split('\n').filter((node) => node && !node.includes(' Ready ')),
    ...(await list('/api/v1/pods')).filter((pod) => !isRunningAndReady(pod)).map(({ metadata }) => `${metadata.name} isn't ready`),
  ];
}

async function drillProblems({ lab, settle }: Student, text: string): Promise<string[]> {
  const machines = /<!-- drill: (.*?) -->/.exec(text)?.[1]?.split(' ');
  if (!machines) return [];
  const { trials } = await settle(lab.drill({ machines, actions: ['power-off'] }), HEALTHY_AFTER_MS, 'the drill ends');
  if (trials.length !== machines.length) return [`the drill ran ${trials.length} trials`];
  return trials.filter((trial) => trial.isSinglePointOfFailure).map(({ summary, cause }) => `${summary} ${cause}`);
}

/** Returns the problems. A recipe that starts from blank machines or a fault has to leave a cluster that stays healthy. */
export async function playRecipe({ text, query, fault }: Recipe): Promise<string[]> {
  const student = await resumedCluster('manual', { kubernetesVersion: undefined, ...pageSpec(readParameters(query), undefined, false) });
  const { lab, settle } = student;
  const page = readPage(text);
  const problems: string[] = [];
  const outputs = new Map<unknown, string>();
  const expected = [...text.matchAll(/<!-- warns: (.*?) -->/g)].map(({ 1: pattern = '' }) => new RegExp(pattern));
  const report: FileReport = {
    add: ({ level, at, message }) =>
      void (
        level === 'note' ||
        // The manual has no Run buttons, and its text says when to wait.
        message.startsWith(RETRIED) ||
        // A cluster that is being built has no pod network at first. Its pods are checked at the end.
        (lab.spec.controlPlanes === 0 && message.startsWith("these pods don't become ready")) ||
        (level === 'lacks' && SUBSTITUTE.test(message)) ||
        (level !== 'error' && expected.some((pattern) => pattern.test(message))) ||
        problems.push(`line ${String(at)}: ${level}: ${message}`)
      ),
    command: (line, _text, output) => void outputs.set(line, output),
  };
  try {
    if (fault) await settle(lab.faults.begin(fault));
    const reader = new Reader(workspaceOn(student), page, undefined, report);
    for (const { commands, fails } of page.blocks) for (const command of commands) await reader.run(command, fails);
    await reader.leave();
    for (const { index, 1: pattern = '' } of text.matchAll(/<!-- prints: (.*?) -->/g)) {
      const { commands } = page.blocks.findLast((block) => block.commands[0]!.line <= lineAt(text, index))!;
      const output = commands.map(({ line }) => outputs.get(line)).join('\n');
      if (!new RegExp(pattern, 's').test(output)) problems.push(`line ${lineAt(text, index)}: expected ${pattern} in: ${output}`);
    }
    for (const { index, 1: line = '' } of text.matchAll(/<!-- afterwards: (.*?) -->/g))
      await student
        .sh(`sleep 60; ${line}`, HEALTHY_AFTER_MS)
        .catch((error: unknown) => problems.push(`line ${lineAt(text, index)}: ${String(error)}`));
    if (problems.length === 0) problems.push(...(await drillProblems(student, text)));
    if (problems.length > 0 || (!fault && lab.spec.controlPlanes > 0)) return problems;
    return (await laterProblems(student).catch((error: unknown) => [String(error)])).map((problem) => `ten minutes later: ${problem}`);
  } finally {
    lab.close();
  }
}
