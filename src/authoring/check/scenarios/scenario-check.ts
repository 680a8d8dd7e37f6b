/**
 * Plays a scenario once: each page's setup, its commands and its verify script. The format has no field for a solution, so if the
 * commands with {{exec}} don't pass a step, the step's other blocks are taken for it. Any other command without {{exec}} is optional.
 *
 * A scenario has no mark for a command that is meant to fail, so its failures are warnings, and its verify scripts have the last word.
 */
import { kindOfCommand, runsUntilStopped } from '#code-blocks';
import { applyEdit, type Verdict as Result } from '#scenarios';
import { errorMessage } from '#stdlib';
import type { MarkedCode } from '../../scenarios/marked-code.ts';
import type { FolderScenario, ScenarioPage } from '../../scenarios/read-scenario.ts';
import { Claims } from '../claims.ts';
import type { Cure } from '../cure.ts';
import { cureForUrl } from '../find-cure.ts';
import type { Finding } from '../finding.ts';
import { gapsInCluster, gapsInOutput, gapText } from '../gaps.ts';
import type { Imitations } from '../imitations.ts';
import type { Report } from '../report.ts';
import { errorIn, type Remark, type Stop, type Verdict } from '../verdict.ts';
import { needsOf } from './needs.ts';
import { pageCode, type PageCode } from './page-code.ts';
import type { ScenarioSession, Typed } from './session.ts';

/** How long to wait before a failed verify script gets its second try. */
const RETRY_AFTER_MS = 45_000;
const SHOWN_LINES = 4;
const SHOWN_LENGTH = 200;
const CTRL_C = '\x03';
/** Matches the errors of a mistyped command. Any other failure of an optional one may come from a task that is left to the reader. */
const TYPO = /\bunknown (?:shorthand )?flag: |\bunknown command "[^]*Did you mean/;

type Place = { readonly file: string; readonly line: number };

/** One play of a scenario, and what has come of it. */
export interface Play {
  /** Whether it includes the optional commands. */
  readonly playsAll: boolean;
  readonly verdict: Verdict;
  /** The commands and findings. They're held back, because only one play is reported. */
  readonly log: ((report: Report) => void)[];
  /** The warnings that an earlier optional command may have caused. */
  readonly warnings: Remark[];
  hasPlayedOptional: boolean;
}

const shortened = (text: string): string =>
  text
    .trim()
    .replace(/\n[^]*/, ' …')
    .slice(0, SHOWN_LENGTH);
const lastLines = (output: string): string[] => output.split('\n').filter(Boolean).slice(-SHOWN_LINES).map(shortened);
const lineWith = (text: string, part: string): number => text.slice(0, Math.max(0, text.indexOf(part))).split('\n').length;

const changesLab = ({ action }: MarkedCode): boolean => action.kind === 'run' || action.kind === 'edit';

function cureFor(gap: string, command: string): Cure | undefined {
  const url = /^outside URL: (https?:\/\/\S+)/.exec(gap)?.[1]?.replace(/\/index\.yaml$/, '');
  return url ? cureForUrl(command, url) : undefined;
}

export class ScenarioCheck {
  /** The commands that have failed. The scenario has stopped there, unless its verify scripts show that it works anyway. */
  readonly #failures: (Stop & Place)[] = [];
  /** What the lab lacks, and what the scenario has certainly asked for. */
  readonly #needed: Remark[] = [];
  /** The commands that weren't played, and the optional ones that have failed. */
  readonly #unconfirmed: Remark[] = [];
  readonly #typos: Stop[] = [];
  readonly #played = new Set<PageCode>();
  /** The optional code that has waited for input. */
  readonly #interactive = new Set<PageCode>();
  readonly #claims: Claims;
  readonly #verdict: Verdict;
  /** Whether each gap so far is certain. */
  readonly #gaps = new Map<string, boolean>();
  readonly #seenEvents = new Set<string>();
  /** Set once a step is left undone, for example in an editor. A later failure may then be its consequence. */
  #isIncomplete = false;
  /** The number of steps whose verify script has failed at first, and then passed. */
  #solved = 0;

  constructor(
    private readonly session: ScenarioSession,
    private readonly outcome: Play,
    private readonly imitations: Imitations,
  ) {
    this.#verdict = outcome.verdict;
    this.#claims = new Claims(session.cluster);
  }

  get #scenario(): FolderScenario {
    return this.session.scenario;
  }

  async play(): Promise<void> {
    const { pages } = this.#scenario;
    const { stops, doubts, remarks } = this.#verdict;
    for (const [index, page] of pages.entries()) await this.#playPage(page, index);
    const claims = await this.#claims.take();
    for (const claim of claims) this.#add('result', { file: claim.file!, line: claim.line }, claim.message);
    for (const page of pages) await this.#probeScripts(page);
    doubts.push(...this.#unconfirmed);
    if (stops.length === 0 && this.#solved > 0 && !this.#isIncomplete) {
      remarks.unshift(...this.#failures.map((each) => ({ ...each, message: `the steps pass in spite of: ${each.message}` })));
      remarks.push(...this.#needed);
    } else {
      for (const failure of this.#failures) if (failure.gap) this.#add('warning', failure, failure.message);
      stops.unshift(...this.#failures);
      doubts.push(...this.#needed);
    }
    stops.unshift(...this.#typos);
    remarks.unshift(...claims);
    if (this.#played.size === 0) doubts.push({ line: 1, message: 'no page has a command to play' });
  }

  #log(level: Finding['level'], { file, line }: Place, message: string, output = ''): void {
    const finding = { level, at: line, message: [message, ...lastLines(output)].join('\n') };
    this.outcome.log.push((report) => report.forFile(file).add(finding));
  }

  #add(level: Finding['level'], { file, line }: Place, message: string, output = ''): void {
    if (level === 'warning') this.outcome.warnings.push({ file, line, message });
    this.#log(level, { file, line }, message, output);
  }

  #skip(place: Place, reason: string, command: string): void {
    this.#add('skipped', place, `${reason}: ${shortened(command)}`);
    this.#unconfirmed.push({ ...place, message: `skipped, because it ${reason}` });
  }

  #warn(place: Place, message: string, output?: string): void {
    this.#add('warning', place, message, output);
    this.#verdict.remarks.push({ ...place, message });
  }

  /** With `isCertain`, the gap has made something fail. Otherwise it may be in a branch that doesn't run, or not matter. */
  #noteGap(place: Place, gap: string, command: string, isCertain: boolean): void {
    if (this.#gaps.get(gap) || this.#gaps.get(gap) === isCertain) return;
    this.#gaps.set(gap, isCertain);
    this.#add('lacks', place, gap);
    const cure = cureFor(gap, command);
    if (cure) this.#verdict.cures.push(cure);
    // `Imitations` speaks of stand-ins.
    if (!gap.startsWith('image: a stand-in')) (isCertain ? this.#needed : this.#verdict.remarks).push({ ...place, message: gapText(gap) });
  }

  #noteOptionalFailure(place: Place, { marker, maySolve, isInline }: PageCode, message: string, output: string): void {
    if (marker === 'fails') return;
    const error = errorIn(output) ?? message;
    const isTypo = maySolve && !isInline && TYPO.test(output);
    this.#log(isTypo ? 'warning' : 'result', place, message, output);
    if (isTypo) this.#typos.push({ ...place, level: 'warning', message: error });
    else this.#unconfirmed.push({ ...place, message: `a command without {{exec}} fails: ${error}` });
  }

  /** `optional` is the code that has the command, if the scenario may work without it. */
  #noteTyped(place: Place, { command, state, exitCode, output, leftSession }: Typed, optional?: PageCode): void {
    // It's no warning, because a scenario's learners know that they type in a shell.
    if (leftSession) this.#add('result', place, leftSession);
    this.outcome.log.push((report) => report.forFile(place.file).command(place.line, command, output));
    const gaps = gapsInOutput(command, output);
    for (const gap of gaps) this.#noteGap(place, gap, command, Boolean(exitCode) || /^(program|outside URL)/.test(gap));
    if (state === 'waiting' || kindOfCommand(command) === 'editor') {
      if (optional) this.#interactive.add(optional);
      else this.#isIncomplete = true;
      return this.#skip(place, 'waits for input', command);
    }
    const hangs = state === 'running' && !runsUntilStopped(command);
    if (!hangs && !exitCode) return;
    const message = `${hangs ? "doesn't end" : `exit code ${exitCode}`}: ${shortened(command)}`;
    if (optional) return this.#noteOptionalFailure(place, optional, message, output);
    const gap = hangs ? undefined : gaps[0];
    if (!gap) this.#add('warning', place, message, output);
    this.#failures.push({ ...place, level: 'warning', message: errorIn(output) ?? message, gap: gap && gapText(gap) });
  }

  async #setUp({ files, background = '', foreground = '' }: ScenarioPage, index: number): Promise<void> {
    const { state, output } = await this.session.setUp(index);
    for (const typed of this.session.foreground)
      this.#noteTyped({ file: files.foreground!, line: lineWith(foreground, typed.command) }, typed);
    const file = files.background ?? this.#scenario.path;
    // A missing URL is left to the probes, which know its line and its command.
    for (const gap of gapsInOutput('', output).filter((each) => !each.startsWith('outside URL')))
      this.#noteGap({ file, line: lineWith(background, gap.replace(/^\w+: /, '')) }, gap, '', state !== 'ready');
    if (state === 'unfinished') {
      const message = 'the setup is still running at its time limit';
      this.#add('warning', { file, line: 1 }, message, output);
      this.#unconfirmed.push({ file, line: 1, message });
    }
    if (state !== 'failed') return;
    this.#add('warning', { file, line: 1 }, 'the setup fails', output);
    this.#verdict.stops.push({
      file,
      line: 1,
      level: 'warning',
      message: `the setup fails: ${lastLines(output).at(-1) ?? 'it prints nothing'}`,
    });
  }

  async #playMarked(code: PageCode, file: string): Promise<void> {
    const { text, line, action } = code;
    const { lab, settle } = this.session.cluster;
    // A command that doesn't end has been stopped already.
    if (action.kind === 'keys' && action.keys !== CTRL_C) this.#skip({ file, line }, 'sends keys', text);
    if (!changesLab(code)) return;
    this.#played.add(code);
    if (action.kind === 'run')
      for (const typed of await this.session.run(text, action.target)) this.#noteTyped({ file, line: line + typed.line }, typed);
    if (action.kind === 'edit')
      await settle(applyEdit(lab.files, action.edit)).catch((error: unknown) => this.#warn({ file, line }, errorMessage(error)));
    await this.#claims.look({ file, line });
  }

  /** Runs the commands of code that has no {{exec}}, but gets a Run button or can be pasted. */
  async #playUnmarked(code: PageCode, file: string, isOptional: boolean): Promise<void> {
    for (const { text, line, placeholders } of code.commands) {
      if (placeholders.length > 0) continue;
      this.#played.add(code);
      this.outcome.hasPlayedOptional ||= isOptional;
      for (const typed of await this.session.run(text)) this.#noteTyped({ file, line }, typed, isOptional ? code : undefined);
      await this.#claims.look({ file, line }, code.marker === 'fails');
    }
  }

  #noteUnplayed(code: PageCode, file: string): void {
    for (const { text, line, placeholders } of code.commands) {
      if (placeholders.length > 0) this.#skip({ file, line }, `needs a value for ${placeholders.join(', ')}`, text);
      else if (!this.#played.has(code)) this.#skip({ file, line }, 'has no {{exec}}', text);
    }
  }

  /** Runs a step's verify script. If it doesn't pass, the step's remaining blocks are tried as its solution. */
  async #verifyStep(index: number, codes: readonly PageCode[], file: string, before: Result): Promise<Result> {
    const blocks = codes.filter(({ maySolve }) => maySolve);
    const playedCount = (): number => blocks.filter((code) => this.#played.has(code)).length;
    const playedFirst = playedCount();
    const first = playedFirst > 0 ? await this.#verifyPatiently(index) : before;
    if (first.state === 'passed') return first;
    this.#isIncomplete ||= blocks.some((code) => code.isOpen || this.#interactive.has(code));
    for (const code of blocks) if (!this.#played.has(code)) await this.#playUnmarked(code, file, false);
    return playedCount() > playedFirst ? this.#verifyPatiently(index) : first;
  }

  async #playPage(page: ScenarioPage, index: number): Promise<void> {
    const { session } = this;
    const file = page.files.text ?? this.#scenario.path;
    const codes = pageCode(page.text, this.#scenario.editorFolder);
    const wasIncomplete = this.#isIncomplete;
    await this.#setUp(page, index);
    // A setup may break a claim for the learner to repair.
    await this.#claims.look({ file, line: 1 }, true);
    const before = page.verify === undefined ? undefined : await session.verify(index);
    const needsSolution = before !== undefined && before.state !== 'passed' && !codes.some(changesLab);
    for (const code of codes) {
      await this.#playMarked(code, file);
      const isSolution = needsSolution && code.maySolve;
      const isPlayed = isSolution || (this.outcome.playsAll && code.marker !== 'skip');
      if (isPlayed) await this.#playUnmarked(code, file, !isSolution);
    }
    if (before) {
      const after = await this.#verifyStep(index, codes, file, before);
      const hasCommands = codes.some((code) => code.maySolve && this.#played.has(code));
      this.#judge(page, before, after, hasCommands, wasIncomplete);
    }
    for (const code of codes) if (code.marker !== 'skip') this.#noteUnplayed(code, file);
    for (const { message, image } of await gapsInCluster(session.cluster, this.#seenEvents))
      this.#noteGap({ file, line: lineWith(page.text, image ?? '') }, message, '', false);
    const imitated = await this.imitations.started();
    if (imitated) this.#verdict.doubts.unshift({ file, line: lineWith(page.text, imitated.split(' ').at(-1)!), message: imitated });
  }

  async #verifyPatiently(index: number): Promise<Result> {
    const first = await this.session.verify(index);
    if (first.state !== 'failed') return first;
    await this.session.cluster.simulation.run(RETRY_AFTER_MS);
    return this.session.verify(index);
  }

  #judge({ name, files }: ScenarioPage, before: Result, after: Result, hasCommands: boolean, wasIncomplete: boolean): void {
    const place = { file: files.verify!, line: 1 };
    const verb = ({ state }: Result): string => ({ passed: 'passes', failed: 'fails', timeout: 'times out' })[state];
    const message = hasCommands
      ? `${name}: verify ${verb(before)} before the step's commands, and ${verb(after)} after them`
      : `${name}: verify ${verb(before)}, and the step has no commands`;
    for (const gap of gapsInOutput('', after.output)) this.#noteGap(place, gap, '', after.state !== 'passed');
    if (after.state === 'passed') {
      this.#isIncomplete = wasIncomplete;
      if (before.state !== 'passed') this.#solved++;
      return before.state === 'passed' ? this.#warn(place, message) : this.#add('result', place, message);
    }
    this.#isIncomplete ||= !hasCommands;
    this.#add(this.#isIncomplete ? 'result' : 'warning', place, message, hasCommands ? after.output : '');
    if (this.#isIncomplete) this.#verdict.doubts.push({ ...place, message: `the solution of ${name} isn't only commands` });
    else this.#verdict.stops.push({ ...place, message, level: 'warning' });
  }

  /** It runs last, so that the probes don't disturb the scenario, and find the programs that the scenario has installed. */
  async #probeScripts(page: ScenarioPage): Promise<void> {
    for (const kind of ['background', 'foreground', 'verify'] as const)
      for (const { line, probe } of needsOf(page[kind] ?? '')) {
        const { stdout, stderr } = await this.session.cluster.run(probe);
        for (const gap of gapsInOutput(probe, stdout + stderr).filter((each) => /^(program|outside URL)/.test(each)))
          this.#noteGap({ file: page.files[kind]!, line }, gap, probe, kind !== 'verify' && gap.startsWith('outside URL'));
      }
  }
}
