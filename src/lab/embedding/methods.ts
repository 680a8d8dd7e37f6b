/** What a page around the lab can call: all that the bridge can, short names for the usual, and what only a page has. */
import { labMethods, type Method } from '#lab/bridge';
import type { Lab } from '#lab';
import type { FrameEvents, Progress } from './protocol.ts';

/** The page in the frame. Each of its methods throws a sentence for a value that it does not know. */
export interface FramedPage {
  /** Waits until there is one; rejects where none will come. */
  lab(): Promise<Lab>;
  setTheme(theme: string): void;
  setLanguage(language: string): Promise<void>;
  openLesson(id: string, step?: number): Promise<void>;
  /** Time goes on as fast as before its pause. */
  resume(): Promise<void>;
  /** Selects a thing of the map or goes to a view, named as lessons name them. */
  focus(target: string): Promise<void>;
  progress(): Progress | undefined;
}

/** What methods act on. */
export interface Frame {
  readonly page: FramedPage;
  emit<Name extends keyof FrameEvents>(event: Name, detail: FrameEvents[Name]): void;
  /** Begins or ends to pass on an event of the lab. */
  passOn(event: string, isWanted: boolean): Promise<void>;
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

/** By name. */
export const methods: Readonly<Record<string, Method<Frame>>> = {
  ...Object.fromEntries(Object.keys(labMethods).map((name) => [name, ofLab(name)])),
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
  on: harmless('string', (frame, event: string) => frame.passOn(event, true)),
  off: harmless('string', (frame, event: string) => frame.passOn(event, false)),
};

/** What any parent may call: it could have the same by another address for its frame, or hears it anyway. */
export const OPEN_METHODS: readonly string[] = [
  ...['version', 'setTheme', 'setLang', 'getProgress'],
  ...['load', 'lessons.open', 'lessons.close', 'lessons.list', 'lessons.state'],
];
