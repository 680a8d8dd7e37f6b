/** Plays pages one after the other on a shared cluster, which it repairs between them, and gives each a verdict. */
import { errorMessage } from '#stdlib';
import type { FolderCourse } from '../folder/read-course.ts';
import { codeInMarkdown } from '../pages/markdown/find-code.ts';
import type { CheckedFile } from './check-file.ts';
import { Claims } from './claims.ts';
import type { StartCluster } from './cluster.ts';
import type { CourseWithFiles } from './find-cure.ts';
import { Failure } from './finding.ts';
import { Imitations } from './imitations.ts';
import { ClickTrial } from './pages/click-trial.ts';
import { Guesses } from './pages/guesses.ts';
import { PagePlayer, type PageToPlay, type Session } from './pages/page-player.ts';
import { readPage } from './pages/page.ts';
import { workspaceOn, type Workspace } from './pages/reader.ts';
import { expectsCluster, Resumer } from './pages/resume.ts';
import { fillVariables, hiddenCommands } from './pages/templates.ts';
import type { Report } from './report.ts';
import { emptyVerdict, oneLine, type Stop, type Verdict } from './verdict.ts';

const IGNORED_CHECKS = 'these checks are ignored: a lesson or task has to start with front matter between two "---" lines';

function reportError({ report }: CheckedFile, line: number, message: string): Stop {
  report.add({ level: 'error', at: line, message });
  return { level: 'error', line, message: oneLine(message) };
}

export class PageCheck {
  #session: Session | undefined;
  #clickTrial: ClickTrial | undefined;
  #withFiles: CourseWithFiles | undefined;

  constructor(
    private readonly course: FolderCourse,
    private readonly report: Report,
    private readonly start: StartCluster,
  ) {}

  async check(path: string, written: CheckedFile): Promise<void> {
    const checks = codeInMarkdown(written.text).find(({ info, marker }) => info === 'checks' && marker !== 'skip');
    const mistakes = checks ? [reportError(written, checks.line - 1, IGNORED_CHECKS)] : [];
    const text = fillVariables(written.text, this.course.values);
    const file = { ...written, path, text, page: readPage(text) };
    const hasCommands = file.page.blocks.length > 0 || hiddenCommands(text, file.page).length > 0;
    if (!hasCommands && file.page.manifests.length === 0) return;
    const verdict = await this.#play(file).catch((error: unknown): Verdict => {
      const line = error instanceof Failure && typeof error.at === 'number' ? error.at : 1;
      this.closeCluster();
      return { ...emptyVerdict(path), stops: [reportError(file, line, errorMessage(error))] };
    });
    // A page without commands is listed only for a broken manifest.
    if (!hasCommands && verdict.stops.length === 0) return;
    verdict.stops.push(...mistakes);
    this.report.played.page++;
    this.report.verdicts.push(verdict);
  }

  closeCluster(): void {
    this.#session?.workspace.cluster.lab.close();
    this.#session = undefined;
    this.#clickTrial?.close();
    this.#clickTrial = undefined;
  }

  async #newWorkspace(): Promise<Workspace> {
    return workspaceOn(await this.start('pages', this.course.cluster), this.course.pageFolders);
  }

  async #newSession(): Promise<Session> {
    const workspace = await this.#newWorkspace();
    const imitations = new Imitations(workspace.cluster, this.course.images);
    // What the cluster starts with isn't the first page's doing.
    await imitations.started();
    return {
      workspace,
      imitations,
      resumer: await Resumer.start(workspace),
      guesses: new Guesses(),
      claims: new Claims(workspace.cluster),
    };
  }

  /** Repairs what the previous page has broken, or else replaces the cluster. */
  async #resume({ page, report }: PageToPlay): Promise<void> {
    if (!this.#session || !expectsCluster(page)) return;
    const repairs = await this.#session.resumer.resume();
    if (repairs?.length === 0) return;
    const message = `the previous page leaves no working cluster, so check ${repairs?.join(' and ') ?? 'starts a new one'}`;
    report.add({ level: 'warning', at: 1, message });
    if (repairs) this.#clickTrial?.close();
    else this.closeCluster();
  }

  async #play(file: PageToPlay): Promise<Verdict> {
    this.#withFiles ??= { ...this.course, homeFiles: Object.keys(await this.course.read('files')) };
    await this.#resume(file);
    this.#session ??= await this.#newSession();
    this.#clickTrial ??= new ClickTrial(() => this.#newWorkspace());
    const player = new PagePlayer(this.#session, this.#withFiles, file);
    const verdict = await player.play();
    // The trial plays the commands as they're written, so its cluster would differ after a guess or a failure.
    if (verdict.stops.length === 0 && !player.hasImprovised) await this.#clickTrial.follow({ ...file, reader: player.reader });
    else this.#clickTrial.close();
    return verdict;
  }
}
