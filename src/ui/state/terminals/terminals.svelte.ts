/** The state of the workstation's terminals: their tabs, their height, and the lines waiting to be typed into the first one. */
import { SvelteSet } from 'svelte/reactivity';
import type { SnapshotInfo, TerminalTab as SavedTab } from '#lab';
import type { Translatable } from '#texts/text-of.ts';
import { keepChoice, keptText } from '../preferences/kept-choices.ts';
import type { CommandListener, CommandTracker, ShellCommand } from './command-tracker.svelte.ts';
import type { TerminalMark } from './terminal-mark.ts';

/** Undo's record of a command: the snapshot from before it, or why there is none. */
interface Action {
  readonly label: Translatable;
  readonly before: SnapshotInfo | { readonly why: string };
}

/** The commands of one shell or queue that leaving the page would cut off. */
export interface PendingCommands {
  /** The background jobs and the foreground command. `login` is the command that opened the shell in which the line runs. */
  readonly running?: readonly { readonly line: string; readonly login: string | undefined; readonly action: Action | undefined }[];
  readonly queued: readonly string[];
  /** Whether they belong to a cluster that isn't shown. */
  readonly isAside?: boolean;
  readonly shell?: Shell;
}

/** Other views can use the shell in a tab through this interface. */
export interface Shell {
  readonly state: 'loading' | 'waiting' | 'open' | 'ended' | 'failed';
  readonly tracker: CommandTracker | undefined;
  readonly isFullScreen: boolean;
  /** Whether a line is on its way to the shell, so that the tracker's status is about to change. */
  readonly hasPendingLine: boolean;
  /** Resolves once the line that was just entered is running. Await it before leaving the cluster. */
  untilLineStarts(): Promise<void>;
  run(line: string, isFromHost?: boolean): ShellCommand | undefined;
  /** Scrolls to a mark, and returns whether its line is still there. `isChosen` means that the learner has asked for it. */
  revealMark(mark: TerminalMark, isChosen: boolean): boolean;
  /** Puts a line at the prompt, without pressing Enter. */
  paste(line: string): void;
  /** `isTyped` is true for the learner's own keys. */
  send(keys: string, isTyped?: boolean): void;
  interrupt(): void;
  directory(): Promise<string | undefined>;
  /** Makes the tab open a new shell in place of one that has ended, as soon as the workstation is reachable. */
  awaitWorkstation(): void;
}

/** Describes a program that occupies the shell while a host page's command is waiting. */
export interface BusyShell {
  readonly line: string;
  /** Stops the program. Undefined for an editor or a pager, which the user has to quit. */
  readonly stop: (() => void) | undefined;
  readonly useSecondShell: (() => void) | undefined;
}

/** Why a block that the reader has clicked is paused. */
export interface BlockQuestion {
  readonly kind: 'value' | 'address' | 'missing' | 'install';
  /** The placeholder, the address or the program. */
  readonly subject: string;
  readonly suggestion?: string | undefined;
  readonly proceed: (value: string) => void;
  readonly stop: () => void;
}

interface TerminalTab {
  readonly id: number;
  readonly title: string;
  /** A command that is typed into each shell that this tab opens. */
  readonly line?: string;
  /** The number of the shell that this tab's shell starts as a copy of. */
  readonly copyOf?: number | undefined;
}

export const TERMINALS_MAX = 6;
export const BAR_PX = 30;
/** The terminal takes at most this share of the page's height. */
const HEIGHT_SHARE_MAX = 0.8;
/** A full-screen program gets this share of the page, and at least about twelve rows. */
const PROGRAM_HEIGHT_SHARE = 0.6;
const PROGRAM_MIN_PX = 270;

/** How high the terminal may be in a page of `pagePx`. */
export const mostPx = (pagePx: number): number => Math.round(pagePx * HEIGHT_SHARE_MAX);

const titleOf = (number: number): string => `workstation ${number}`;

export class Terminals {
  tabs = $state.raw<readonly TerminalTab[]>([{ id: 1, title: 'workstation' }]);
  shown = $state(1);
  /** The terminal's height. While it's undefined, the page's layout decides. Output never changes it. */
  heightPx = $state<number>();
  /** Whether the terminal is open outside lessons, and in the step on screen. Until it's first needed, it's one line. */
  #isOpenInLab = $state(false);
  #isOpenInStep = $state<boolean>();
  /** Whether this device remembers that it's open. */
  readonly #isKept: boolean;
  /** Lines to type into the first terminal once it's open. See `takeLines`. */
  waitingLines = $state.raw<readonly string[]>([]);
  /** The ID of the tab that was added for the waiting lines, because the first tab was busy. */
  #addedForLines = $state<number>();
  isTranscript = $state(false);
  isScreenReaderMode = $state(false);
  /** Requests keyboard focus for the visible shell, as after a tab is added or closed. */
  isKeyboardWanted = $state(false);
  /** The shell of the tab that is shown. A lesson runs its commands there. */
  front = $state.raw<Shell>();
  busy = $state.raw<BusyShell>();
  question = $state.raw<BlockQuestion>();
  /** The marks of the lesson's step on screen. Each terminal draws those of its own commands. */
  marks = $state.raw<readonly TerminalMark[]>([]);
  /** Notified of the commands in all shells of the visible cluster. */
  listener: CommandListener | undefined;
  /** Counts the requests to show the terminal. On each one, terminal-panel.svelte closes any panel that covers the shell. */
  showRequestCount = $state(0);
  /**
   * The tabs of the clusters that aren't shown. `session` is the lesson's or task's session, or undefined for the learner's own cluster.
   */
  #backgroundClusters = $state.raw<
    readonly { readonly session: object | undefined; readonly tabs: readonly TerminalTab[]; readonly shown: number }[]
  >([]);
  #session: object | undefined;
  readonly aside = $derived(this.#backgroundClusters.flatMap(({ tabs }) => tabs));
  /** Each tab's shell in its cluster, keyed by the tab's ID. */
  readonly #shells: Record<number, SavedTab> = {};
  #hasOpenedShell = false;
  /**
   * The lowest tab ID so far. Tabs that the user adds count up, and their ID is the number in their title. So that those numbers have no
   * gaps, a new cluster's first tab and resumed tabs get negative IDs instead.
   */
  #lowestId = 0;
  #ids = 1;
  #isHeightChosen = false;
  readonly #sources = new SvelteSet<() => PendingCommands>();
  readonly pending = $derived([...this.#sources].map((read) => read()));

  constructor({ isTranscript = false, isScreenReaderMode = keptText('screen-reader') === 'on', isKept = false } = {}) {
    this.#isKept = isKept;
    this.#isOpenInLab = isKept && keptText('terminal') === 'open';
    this.isTranscript = isTranscript;
    this.isScreenReaderMode = isScreenReaderMode;
  }

  queue(lines: readonly string[]): void {
    this.waitingLines = lines;
  }

  /** Adds a shell or queue to `pending`, and returns a function that removes it. */
  followPending(read: () => PendingCommands): () => void {
    this.#sources.add(read);
    return () => void this.#sources.delete(read);
  }

  reportBusy(busy: BusyShell | undefined): void {
    this.busy = busy;
  }

  ask(question: BlockQuestion | undefined): void {
    this.question = question;
  }

  showMarks(marks: readonly TerminalMark[]): void {
    this.marks = marks;
  }

  clearFocusRequest(): void {
    this.isKeyboardWanted = false;
  }

  bringToFront(shell: Shell): void {
    this.front = shell;
  }

  listen(listener: CommandListener): () => void {
    this.listener = listener;
    return () => void (this.listener === listener && (this.listener = undefined));
  }

  /**
   * Switches to a cluster's earlier tabs, or to a fresh one. The shells of the `parked` sessions and of the learner's own cluster keep
   * running.
   */
  followCluster(session: object | undefined, parked: readonly object[] = []): void {
    // If the page begins with a lesson, the keys that were typed early are meant for that lesson.
    if (!this.#hasOpenedShell && !this.#session) this.#session = session;
    const all = [...this.#backgroundClusters, { session: this.#session, tabs: this.tabs, shown: this.shown }];
    const front = all.find((each) => each.session === session);
    const waiting = all.filter((each) => each !== front && (!each.session || parked.includes(each.session)));
    if (session === this.#session && waiting.length === this.#backgroundClusters.length) return;
    [this.#session, this.#backgroundClusters] = [session, waiting];
    this.tabs = front?.tabs ?? [{ id: --this.#lowestId, title: 'workstation' }];
    this.shown = front?.shown ?? this.#lowestId;
  }

  /**
   * Returns a function that picks a tab's shell from the saved ones, and reopens the cluster's other tabs. Call it when the tab opens its
   * shell.
   */
  shellChooser(tab: TerminalTab): (saved: readonly SavedTab[]) => SavedTab {
    this.#hasOpenedShell = true;
    return (saved) => {
      const shell = (this.#shells[tab.id] ??= this.#pickShell(tab, saved));
      if (this.tabs.some(({ id }) => id === tab.id)) this.#bringBack(saved);
      return shell;
    };
  }

  /**
   * Picks a tab's shell. A cluster's first tab resumes the shell that was used last, and a tab that the user has added gets a new one.
   */
  #pickShell({ id, title }: TerminalTab, saved: readonly SavedTab[]): SavedTab {
    this.#ids = Math.max(this.#ids, ...saved.map(({ number }) => number));
    if (id <= 1) return this.#withoutTab(saved).at(-1) ?? { number: 1, title };
    const number = saved.some((other) => other.number === id) ? ++this.#ids : id;
    return { number, title: title === titleOf(id) ? titleOf(number) : title };
  }

  #withoutTab(saved: readonly SavedTab[]): SavedTab[] {
    return saved.filter(({ number }) => !this.tabs.some(({ id }) => this.#shells[id]?.number === number));
  }

  #bringBack(saved: readonly SavedTab[]): void {
    if (this.tabs.some(({ id }) => !this.#shells[id])) return;
    const tabs = this.tabs.map((tab) => ({ ...tab, title: this.#shells[tab.id]!.title }));
    for (const shell of this.#withoutTab(saved).slice(0, TERMINALS_MAX - tabs.length)) {
      const id = --this.#lowestId;
      this.#shells[id] = shell;
      tabs.push({ id, title: shell.title });
    }
    this.tabs = tabs.sort((a, b) => this.#shells[a.id]!.number - this.#shells[b.id]!.number);
  }

  forgetOwn(): void {
    this.#backgroundClusters = this.#backgroundClusters.filter(({ session }) => session);
  }

  focus(): void {
    this.makeRoom();
    this.isKeyboardWanted = true;
  }

  /** Expands the terminal if it's collapsed, and closes any panel that covers it. */
  makeRoom(): void {
    this.unfold();
    this.showRequestCount++;
  }

  /** Makes room for a full-screen program. The returned function gives the room back, unless the height has been changed since. */
  fitProgram(pagePx: number, fillsPage = false): () => void {
    const beforePx = this.heightPx;
    const neededPx = fillsPage
      ? mostPx(pagePx)
      : Math.max(PROGRAM_MIN_PX, this.#isHeightChosen ? 0 : Math.round(pagePx * PROGRAM_HEIGHT_SHARE));
    const fittedPx = (this.heightPx = Math.max(beforePx ?? 0, neededPx));
    return () => {
      if (this.heightPx === fittedPx) this.heightPx = beforePx;
    };
  }

  /** Leaves the height to the page's layout again. */
  resetHeight(): void {
    this.heightPx = undefined;
  }

  choose(id: number): void {
    this.shown = id;
  }

  toggleTranscript(): void {
    this.isTranscript = !this.isTranscript;
    this.showRequestCount++;
  }

  toggleScreenReaderMode(): void {
    this.isScreenReaderMode = !this.isScreenReaderMode;
    keepChoice('screen-reader', this.isScreenReaderMode ? 'on' : 'off');
  }

  /** Adds a tab. With `isCopy`, its shell starts with the directory and variables of the one that is shown. */
  add({ isCopy = false } = {}): void {
    if (this.tabs.length >= TERMINALS_MAX) return;
    const id = ++this.#ids;
    this.tabs = [...this.tabs, { id, title: titleOf(id), ...(isCopy && { copyOf: this.#shells[this.shown]?.number }) }];
    this.shown = id;
    this.showRequestCount++;
    this.isKeyboardWanted = true;
  }

  /** Opens a tab that runs a line. Returns false at the tab limit. */
  addFor(title: string, line: string): boolean {
    if (this.tabs.length >= TERMINALS_MAX) return false;
    this.add();
    this.tabs = [...this.tabs.slice(0, -1), { id: this.shown, title, line }];
    return true;
  }

  /** Closes a tab; the last one stays. */
  close(id: number): void {
    if (this.tabs.length === 1) return;
    const index = this.tabs.findIndex((tab) => tab.id === id);
    this.tabs = this.tabs.filter((tab) => tab.id !== id);
    if (this.shown === id) this.shown = this.tabs[Math.max(0, index - 1)]?.id ?? 0;
    this.isKeyboardWanted = true;
  }

  get isHidden(): boolean {
    return this.heightPx === BAR_PX;
  }

  /** Sets the height that the user chose, clamped for a page of height `pagePx`. */
  resize(heightPx: number, pagePx: number): void {
    this.#isHeightChosen = true;
    this.heightPx = Math.round(Math.min(mostPx(pagePx), Math.max(BAR_PX, heightPx)));
    this.#keep(!this.isHidden);
  }

  unfold(): void {
    if (this.isHidden) this.resetHeight();
    if (this.#isOpenInStep === undefined) this.#isOpenInLab = true;
    else this.#isOpenInStep = true;
    this.#keep(true);
  }

  get isUnfolded(): boolean {
    return this.#isOpenInStep ?? this.#isOpenInLab;
  }

  /** Opens or folds the terminal for a lesson's new step. `undefined` returns to how it was in the Lab. */
  startStep(isOpen: boolean | undefined): void {
    this.#isOpenInStep = isOpen;
  }

  #keep(isOpen: boolean): void {
    if (this.#isKept && !this.#session) keepChoice('terminal', isOpen ? 'open' : 'closed');
  }

  /** Shows the first tab, for when another part of the page types into it. */
  show(): void {
    this.shown = this.tabs[0]?.id ?? this.shown;
    this.makeRoom();
  }

  /** The ID of the tab that takes the waiting lines. */
  get tabForLines(): number {
    return (this.tabs.find(({ id }) => id === this.#addedForLines) ?? this.tabs[0]!).id;
  }

  /**
   * Returns and clears the waiting lines, and shows their tab. With `isBusy`, it leaves them for a new tab instead, unless the tab limit is
   * reached.
   */
  takeLines(isBusy = false): readonly string[] {
    if (isBusy && this.tabs.length < TERMINALS_MAX) {
      this.add();
      this.#addedForLines = this.shown;
      return [];
    }
    const lines = this.waitingLines;
    [this.shown, this.waitingLines, this.#addedForLines] = [this.tabForLines, [], undefined];
    return lines;
  }
}
