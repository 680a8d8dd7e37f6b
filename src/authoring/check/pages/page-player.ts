/**
 * Plays a page, and records what happens. reader.ts types the commands. The verdict follows from exit codes, from the cluster's state and
 * from the author's marks, and never from the page's sentences or sample output.
 */
import { posix } from 'node:path';
import { fillPlaceholders, kindOfCommand, placeholdersIn, startsWithVariable, valuesFor } from '#code-blocks';
import { internalsOf } from '#lab';
import { directoriesWith, directoryToOffer, escapePath, missingFile } from '#runner';
import type { CheckedFile } from '../check-file.ts';
import type { Claims } from '../claims.ts';
import { cureForFailure, cureForPod, missingAddon, type CourseWithFiles } from '../find-cure.ts';
import type { Finding } from '../finding.ts';
import { gapsInOutput, gapText } from '../gaps.ts';
import type { Imitations } from '../imitations.ts';
import { emptyVerdict, errorIn, oneLine, type Remark, type Verdict } from '../verdict.ts';
import { writesFile } from './command-paths.ts';
import { mentions, type Guesses } from './guesses.ts';
import { whyInvalid } from './manifests.ts';
import { isForOtherSystem } from './other-systems.ts';
import { isCopiedName, OwnValues } from './own-values.ts';
import type { Page, PageCommand } from './page.ts';
import { CD_LIMIT_MS, MARKED_BUT_SUCCEEDS, Reader, titleOf, type Played, type Workspace } from './reader.ts';
import { isClusterThere, REPAIRS_CLUSTER, type Resumer } from './resume.ts';
import { hiddenCommands, valuesToSet, variablesIn } from './templates.ts';

/** Matches the placeholders whose values course.yaml can't know. */
const DIFFERS_BY_CLUSTER = /pod|node.?port|ip\b/i;
/** Matches `cat > FILE`, after which the reader pastes the file. */
const AWAITS_PASTE = /^cat *>>? *[\w./-]+$/;
/** Matches a command that creates, lists or deletes a cluster of kind or k3d, and does nothing else. */
const MANAGES_CLUSTER =
  /^(?:cat [^|;&\n]*\| *)?(?:sudo )?(?:kind (?:(?:create|delete) cluster|get clusters|version)|k3d (?:cluster (?:create|delete|list)|version))\b(?:\\\n|[^|;&\n])*(?:\n|$)/;
const NO_CLUSTER =
  /Unable to connect to the server|connection to the server .* was refused|failed to create \w+:? Post "|cluster unreachable|kubectl: (?:line \d|cannot exec)/;
const OTHER_DIRECTORY = 'no command changes to the directory that this one needs, so readers have to type';
/** After this many failures in a row, waiting for a query to succeed is a waste of time. */
const FAILURES_WITH_RETRIES = 2;

/** One cluster, and what has happened on it. */
export interface Session {
  readonly workspace: Workspace;
  readonly resumer: Resumer;
  readonly guesses: Guesses;
  readonly imitations: Imitations;
  readonly claims: Claims;
}

interface Filled {
  readonly command: PageCommand;
  /** Whether a value has come from the cluster. */
  readonly isGuess?: boolean;
  /** Whether another pod stands for one of the author's, because none has a similar name. */
  readonly hasOtherPod?: boolean;
}

export type PageToPlay = CheckedFile & { readonly path: string; readonly page: Page };

/** Returns the error of a command that has failed inside a pipe or a command substitution, which hides its exit code. */
function hiddenError(command: string, output: string): string | undefined {
  // Logs and files may quote errors. A `cat` without a file only passes its input on.
  if (!/[^|]\|[^|]|\$\(|`/.test(command) || /\|\||\b(?:logs|describe|events?|journalctl)\b|\bcat +[^\s|>-]/.test(command)) return undefined;
  return /^(?:error: |Error from server|curl: \(\d+\)|\S*sh: \S+: command not found).*/m.exec(output)?.[0];
}

export class PagePlayer {
  readonly reader: Reader;
  /** Whether any command was played otherwise than the page has it. */
  hasImprovised = false;
  readonly #verdict: Verdict;
  readonly #ownValues: OwnValues;
  readonly #commands: readonly PageCommand[];
  /** The skipped steps that the lab probably doesn't need. They're the least of the doubts. */
  readonly #unneeded: Remark[] = [];
  /** The reader's finding about the last command's failure. It's held back until its level is known. */
  #failure: Finding | undefined;
  #failuresInRow = 0;
  #isImitated = false;
  #isClusterGone = false;

  constructor(
    private readonly session: Session,
    private readonly course: CourseWithFiles,
    private readonly file: PageToPlay,
  ) {
    const { path, page, folder, report } = file;
    const add = (finding: Finding): void => {
      if (finding.level === 'error') this.#failure = finding;
      else this.#report(finding);
    };
    this.reader = new Reader(session.workspace, page, folder, { ...report, add });
    this.#verdict = emptyVerdict(path);
    this.#ownValues = new OwnValues(session.workspace);
    this.#commands = page.blocks.flatMap(({ commands }) => commands);
  }

  async play(): Promise<Verdict> {
    this.session.guesses.beginPage();
    for (const { commands, fails } of this.file.page.blocks) {
      let hasVariableProgram = false;
      for (const command of commands) {
        hasVariableProgram ||= startsWithVariable(command.text);
        if (!this.#isClusterGone) await this.#playCommand(command, fails, hasVariableProgram);
      }
    }
    await this.reader.leave();
    const claims = await this.session.claims.take();
    for (const { line, message } of claims) this.file.report.add({ level: 'result', at: line, message });
    this.#verdict.remarks.unshift(...claims);
    if (!this.#isClusterGone) await this.#validateManifests();
    for (const { text, line } of hiddenCommands(this.file.text, this.file.page)) {
      this.#skip(line, `needs a value for ${variablesIn(text).join(', ')}: ${titleOf(text)}`);
      this.#verdict.cures.push({ values: valuesToSet(text) });
    }
    this.#verdict.doubts.push(...this.#unneeded);
    return this.#verdict;
  }

  #report(finding: Finding): void {
    const remark = { line: Number(finding.at), message: oneLine(finding.message) };
    this.file.report.add(finding);
    if (finding.level === 'warning') this.#verdict.remarks.push(remark);
    else if (finding.message === MARKED_BUT_SUCCEEDS) this.#verdict.doubts.push(remark);
  }

  /** Reports a step that `check` can't do, and on which the page's result may depend. */
  #skip(line: number, message: string): void {
    this.file.report.add({ level: 'skipped', at: line, message });
    this.#verdict.doubts.push({ line, message: `skipped, because it ${message}` });
  }

  #skipUnneeded({ text, line }: PageCommand, reason: string): void {
    this.hasImprovised = true;
    this.file.report.add({ level: 'skipped', at: line, message: `${reason}: ${titleOf(text)}` });
    this.#unneeded.push({ line, message: `skipped, because it ${reason}` });
  }

  /** Fills a command's placeholders from course.yaml, and else from the cluster. */
  async #fill(written: PageCommand): Promise<Filled> {
    const { text, line, placeholders } = written;
    const values = valuesFor(placeholders, this.course.values);
    const given = fillPlaceholders(text, values);
    const open = placeholders.filter((placeholder) => !values.has(placeholder));
    const strangers: string[] = [];
    for (const placeholder of open) {
      let value: string | undefined;
      // Another command of the block may have the same word as a placeholder, as after `kubectl run db-pg164`.
      if (isCopiedName(placeholder) && !placeholdersIn(given).includes(placeholder)) value = placeholder;
      else if (isCopiedName(placeholder)) value = await this.#ownValues.podLike(placeholder, given);
      if (isCopiedName(placeholder) && value === undefined) strangers.push(placeholder);
      value ??= await this.#ownValues.guess(placeholder, given);
      if (value === undefined) return { command: { text: given, line, placeholders: open } };
      values.set(placeholder, value);
    }
    const filled = fillPlaceholders(text, values);
    const chosen = open.filter((each) => values.get(each) !== each).map((each) => `${values.get(each)} for ${each}`);
    if (strangers.length > 0) this.#verdict.doubts.push({ line, message: `no pod has a name like ${strangers.join(' or ')}` });
    if (chosen.length > 0) this.#verdict.remarks.push({ line, message: `ran with ${chosen.join(' and ')}` });
    if (chosen.length > 0 && kindOfCommand(filled) !== 'query') this.session.guesses.add(filled);
    return { command: { text: filled, line, placeholders: [] }, isGuess: open.length > 0, hasOtherPod: strangers.length > 0 };
  }

  async #playCommand(written: PageCommand, fails: boolean, hasVariableProgram: boolean): Promise<void> {
    const { guesses, resumer, workspace } = this.session;
    if (isForOtherSystem(written, this.file.text)) return this.#skipUnneeded(written, 'is for macOS or Windows');
    if (MANAGES_CLUSTER.test(written.text)) return this.#skipUnneeded(written, 'manages a cluster, and the lab has its own');
    if (AWAITS_PASTE.test(written.text)) return this.#skip(written.line, `waits for input: ${written.text}`);
    const { command, isGuess, hasOtherPod } = await this.#fill(written);
    if (command.text !== written.text && kindOfCommand(written.text) !== 'query') this.hasImprovised = true;
    this.reader.retriesQueries = this.#failuresInRow < FAILURES_WITH_RETRIES;
    let played = await this.reader.run(command, fails);
    if (played.result === 'failed' && !fails) played = await this.#retryInFolder(command, played);
    this.#failuresInRow = played.result === 'failed' ? this.#failuresInRow + 1 : 0;
    const files = this.reader.files.guessed.splice(0);
    for (const text of files) guesses.add(text);
    // What the variable stands for may be set outside the page.
    if (hasVariableProgram) guesses.add(command.text);
    if (played.result === 'skipped') return this.#noteSkipped(command, played);
    await resumer.noteKubeconfig();
    await this.#noteCluster(command, played, fails);
    if (fails) return;
    if (played.result === 'passed') return this.#noteSuccess(command, played);
    const hasGuessedFiles = files.length > 0 && !played.output.includes('command not found');
    const mayBeOurs =
      isGuess || hasGuessedFiles || hasVariableProgram || guesses.mayExplain(command.text, played.output, workspace.terminal.isNested);
    if (mayBeOurs) guesses.addFailure(command.text, played.output);
    if (hasOtherPod) return this.#skip(command.line, `needs a value for ${written.placeholders.join(', ')}: ${titleOf(written.text)}`);
    await this.#noteFailure(command, played, mayBeOurs ? 'warning' : 'error');
  }

  /** Takes the dock's offer to change directory and run a command again, as a reader would. If that fails too, the first failure counts. */
  async #retryInFolder(command: PageCommand, first: Played): Promise<Played> {
    const { cluster, terminal } = this.session.workspace;
    const missing = missingFile({ line: command.text, output: first.output });
    if (!missing || terminal.isNested) return first;
    // An earlier command has failed to create the file, so one that exists elsewhere is another.
    if (this.#commands.some(({ text }) => writesFile(text, posix.basename(missing)))) return first;
    const { lab, settle } = cluster;
    const samples = await settle(internalsOf(lab).sampleFolders());
    const found = await settle(directoriesWith(missing, (search) => lab.run(search, { session: 'file-hints' }), samples));
    const directory = directoryToOffer(found, this.file.folder);
    if (directory === undefined) return first;
    const failure = this.#failure;
    const cd = `cd ${escapePath(directory)}`;
    await terminal.run(cd, CD_LIMIT_MS);
    this.reader.changesDirectory = false;
    const second = await this.reader.run(command, false);
    this.reader.changesDirectory = true;
    this.#failure = failure;
    this.hasImprovised = true;
    if (second.result !== 'passed') return first;
    this.#report({ level: 'warning', at: command.line, message: `${OTHER_DIRECTORY}: ${cd}` });
    return second;
  }

  #noteSkipped({ text, line, placeholders }: PageCommand, { reason }: Played): void {
    const { manifests, sources } = this.file.page;
    const kind = kindOfCommand(text);
    // `check` saves a file that the page shows, which is what the reader does in the editor.
    const isShown = kind === 'editor' && [...manifests, ...sources].some(({ name }) => mentions(text, name));
    const list = isShown || kind === 'exit' ? this.#unneeded : this.#verdict.doubts;
    list.push({ line, message: `skipped, because it ${reason}` });
    if (kind !== 'query') this.session.guesses.addSkip();
    const constants = placeholders.filter((each) => !isCopiedName(each) && !DIFFERS_BY_CLUSTER.test(each));
    if (constants.length > 0) this.#verdict.cures.push({ values: Object.fromEntries(constants.map((each) => [each, ''])) });
  }

  /** Notes what the cluster shows after a command: imitated images, waiting claims, missing add-ons and pods that a setting would start. */
  async #noteCluster({ text, line }: PageCommand, { output, stuckPods }: Played, fails: boolean): Promise<void> {
    const { workspace, imitations, claims } = this.session;
    const { doubts, cures } = this.#verdict;
    const started = kindOfCommand(text) === 'query' ? undefined : await imitations.started();
    const imitated = this.#isImitated ? undefined : (started ?? (await imitations.asked(text, output)));
    if (imitated) doubts.unshift({ line, message: imitated });
    this.#isImitated ||= imitated !== undefined;
    await claims.look({ line }, fails);
    if (fails) return;
    for (const pod of stuckPods) {
      const cure = await cureForPod(workspace, this.course, pod);
      if (cure) cures.push(cure);
    }
    const addon = await missingAddon(workspace, text, output);
    if (!addon) return;
    this.file.report.add({ level: 'lacks', at: line, message: `add-on: add ${addon} to cluster.addons in course.yaml` });
    doubts.push({ line, message: `the add-on ${addon} is off` });
    cures.push({ addons: [addon] });
  }

  async #noteSuccess(command: PageCommand, { output }: Played): Promise<void> {
    const { text, line } = command;
    const variables = variablesIn(text);
    if (variables.length > 0) this.#report({ level: 'warning', at: line, message: `ran without a value for ${variables.join(', ')}` });
    if (/^NAME.* READY .* IP /m.test(output)) this.#ownValues.podListing = output;
    for (const { file, folder } of await this.reader.files.missedBy(command))
      this.#skip(file.line, `is named ${file.name}, but line ${line} applies only what is in ${folder}`);
    const error = hiddenError(text, output);
    if (!error) return;
    this.#verdict.doubts.push({ line, message: `the exit code is 0, but a part of the command fails: ${oneLine(error)}` });
    await this.#addCure(text, output);
  }

  async #addCure(command: string, output: string): Promise<void> {
    const cure = await cureForFailure(this.session.workspace, this.course, command, output);
    if (cure) this.#verdict.cures.push(cure);
  }

  async #noteFailure({ text, line }: PageCommand, { output, reason }: Played, level: 'error' | 'warning'): Promise<void> {
    const { workspace } = this.session;
    // A flag that the lab only warns about isn't why a command has failed, and an error about a flag or feature speaks for itself.
    const gap = gapsInOutput(text, output).find((each) => !/^(?:flag|feature):/.test(each));
    this.file.report.add({ ...this.#failure!, level });
    this.#verdict.stops.push({ line, level, message: errorIn(output) ?? `${reason}: ${titleOf(text)}`, gap: gap && gapText(gap) });
    await this.#addCure(text, output);
    if (!NO_CLUSTER.test(output) || workspace.terminal.isNested) return;
    const later = this.#commands.filter((each) => each.line > line);
    const mayReturn = later.some((each) => each.text.includes('minikube start') || REPAIRS_CLUSTER.test(each.text));
    this.#isClusterGone = !mayReturn && !(await isClusterThere(workspace));
    if (this.#isClusterGone && later[0])
      this.file.report.add({ level: 'skipped', at: later[0].line, message: 'the rest of the page, because the cluster is gone' });
  }

  async #validateManifests(): Promise<void> {
    for (const manifest of this.file.page.manifests.filter((each) => !this.reader.files.hasSaved(each))) {
      const complaint = await whyInvalid(this.session.workspace, manifest);
      if (!complaint) continue;
      const message = `this manifest is invalid: ${complaint}`;
      this.#report({ level: 'warning', at: manifest.line, message });
      if (this.#commands.length === 0) this.#verdict.stops.push({ line: manifest.line, level: 'warning', message });
    }
  }
}
