/** The methods that an embedding page can call: the bridge's methods, short aliases, and user interface controls. */
import { callLab, labMethods, type Method } from '#lab/bridge';
import type { Lab } from '#lab';
import type { FileEdit, Verdict } from '#scenarios';
import type { DockSettings, FrameEvents, OpenFileOptions, Progress, TerminalRunOptions } from './protocol.ts';
import type { RunOrder } from './run-order.ts';

/** The page inside the iframe. Its methods throw if given an unknown value. */
export interface FramedPage {
  /** Waits for the lab, and rejects if it won't start. */
  lab(): Promise<Lab>;
  setTheme(theme: string): void;
  setLanguage(language: string): Promise<void>;
  openLesson(id: string, step?: number): Promise<void>;
  /** Resumes lab time at the rate that it had before the pause. */
  resume(): Promise<void>;
  /** Selects an item on the map or opens a view. `target` has the same syntax as in lessons. */
  focus(target: string): Promise<void>;
  progress(): Progress | undefined;
  runInTerminal(commands: string | readonly string[], options: TerminalRunOptions): Promise<{ readonly exitCode: number | null }>;
  interruptTerminal(id?: string): void;
  fillPlaceholder(placeholder: string, value: string): void;
  /** Names commands that an earlier page never got to run. Resolves once they're recorded. */
  reportNotRun(commands: readonly string[]): Promise<void>;
  openFile(path: string, options: OpenFileOptions): Promise<void>;
  setDock(settings: DockSettings): void;
  /** The calls for the scenario that the URL names. Its pages count from 0. */
  readonly scenario: {
    open(page: number): void;
    verify(page: number): Promise<Verdict>;
    /** Asks the learner, and resolves to whether they've agreed. */
    startOver(): Promise<boolean>;
    /** Opens the form that saves the results file. */
    handIn(): Promise<void>;
    edit(edit: FileEdit): Promise<void>;
    sendKeys(keys: string, target: string): Promise<void>;
  };
}

export interface Frame {
  readonly page: FramedPage;
  readonly runOrder: RunOrder;
  emit<Name extends keyof FrameEvents>(event: Name, detail: FrameEvents[Name]): void;
  /** Starts or stops forwarding a lab event to the parent. */
  setForwarding(event: string, isWanted: boolean): Promise<void>;
}

type Call = Method<Frame>['call'];
const harmless = (takes: string, call: Call): Method<Frame> => ({ takes, call, changesCluster: false });
const changes = (takes: string, call: Call): Method<Frame> => ({ takes, call, changesCluster: true });

function ofLab(name: string): Method<Frame> {
  const method = labMethods[name]!;
  return { ...method, call: async ({ page }, ...args) => method.call(await page.lab(), ...args) };
}

const save = harmless('', async (frame) => {
  const state = await (await frame.page.lab()).save();
  frame.emit('stateSnapshot', { state });
  return state;
});
const openLesson = changes('string, number?', ({ page }, id: string, step?: number) => page.openLesson(id, step));

const run = changes(labMethods['run']!.takes, async ({ page, runOrder }, line: string, options?: { session?: string }) => {
  const lab = await page.lab();
  return runOrder.inTurn(options?.session ?? 'default', line, () => callLab(lab, 'run', [line, options]));
});

const OPTION_TYPES = {
  'a string': (value: unknown) => typeof value === 'string',
  'true or false': (value: unknown) => typeof value === 'boolean',
  'an array of strings': (value: unknown) => Array.isArray(value) && value.every((each) => typeof each === 'string'),
};

/** Returns the options that aren't null. Throws if one is unknown or has the wrong type. */
function checkOptions(types: Readonly<Record<string, keyof typeof OPTION_TYPES>>, options: object = {}): object {
  if (Object.keys(options).some((name) => !Object.hasOwn(types, name)))
    throw new TypeError(`the options are ${Object.keys(types).join(', ')}`);
  const given = Object.entries(options).filter(([, value]) => value !== undefined && value !== null);
  for (const [name, value] of given) if (!OPTION_TYPES[types[name]!](value)) throw new TypeError(`"${name}" must be ${types[name]}`);
  return Object.fromEntries(given);
}

export const methods: Readonly<Record<string, Method<Frame>>> = {
  ...Object.fromEntries(Object.keys(labMethods).map((name) => [name, ofLab(name)])),
  run,
  'terminal.run': changes('string|array, object?', ({ page }, commands: string | string[], options?: Record<string, unknown>) =>
    page.runInTerminal(
      commands,
      checkOptions({ id: 'a string', target: 'a string', guided: 'true or false', asks: 'an array of strings', page: 'a string' }, options),
    ),
  ),
  'terminal.interrupt': changes('string?', ({ page }, id?: string) => page.interruptTerminal(id)),
  'terminal.fill': changes('string, string', ({ page }, placeholder: string, value: string) => page.fillPlaceholder(placeholder, value)),
  'terminal.reportNotRun': changes('array', ({ page }, commands: string[]) => page.reportNotRun(commands)),
  'files.open': changes('string, object?', ({ page }, path: string, options?: Record<string, unknown>) =>
    page.openFile(path, checkOptions({ text: 'a string', replaces: 'true or false', page: 'a string' }, options)),
  ),
  'scenario.open': changes('number', ({ page }, number: number) => page.scenario.open(number)),
  'scenario.verify': changes('number', ({ page }, number: number) => page.scenario.verify(number)),
  'scenario.startOver': changes('', ({ page }) => page.scenario.startOver()),
  'scenario.handIn': changes('', ({ page }) => page.scenario.handIn()),
  'scenario.edit': changes(
    'string, string, string, string?',
    ({ page }, path: string, text: string, mode: FileEdit['mode'], marker?: string) => page.scenario.edit({ path, text, mode, marker }),
  ),
  'scenario.sendKeys': changes('string, string', ({ page }, keys: string, target: string) => page.scenario.sendKeys(keys, target)),
  'dock.set': harmless('object', ({ page }, settings: DockSettings) => page.setDock(settings)),
  setTheme: harmless('string', ({ page }, theme: string) => page.setTheme(theme)),
  setLang: harmless('string', ({ page }, language: string) => page.setLanguage(language)),
  getProgress: harmless('', ({ page }) => page.progress()),
  focus: harmless('string', ({ page }, target: string) => page.focus(target)),
  load: openLesson,
  'lessons.open': openLesson,
  pause: changes('', async ({ page }) => (await page.lab()).time.setRate(0)),
  resume: changes('', ({ page }) => page.resume()),
  step: ofLab('time.step'),
  setSpeed: ofLab('time.setRate'),
  inject: ofLab('faults.begin'),
  'files.read': harmless('string', async ({ page }, path: string) => (await page.lab()).files.read(path)),
  save,
  getState: save,
  setState: changes('Blob', async ({ page }, state: Blob) => (await page.lab()).load(state)),
  on: harmless('string', (frame, event: string) => frame.setForwarding(event, true)),
  off: harmless('string', (frame, event: string) => frame.setForwarding(event, false)),
};

/** Methods that even an untrusted parent may call, because they offer nothing beyond the frame's URL parameters and public events. */
export const UNRESTRICTED_METHODS: readonly string[] = [
  ...['version', 'setTheme', 'setLang', 'getProgress'],
  ...['load', 'lessons.open', 'lessons.close', 'lessons.list', 'lessons.state'],
];
