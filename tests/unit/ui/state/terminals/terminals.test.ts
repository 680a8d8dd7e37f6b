import { expect, onTestFinished, test, vi } from 'vitest';
import { Terminals, TERMINALS_MAX } from '../../../../../src/ui/state/terminals/terminals.svelte.ts';

test('terminals: the last tab stays, more than the limit are not opened, lines are handed out once', () => {
  const terminals = new Terminals();
  terminals.close(1);
  expect(terminals.tabs).toHaveLength(1);
  for (let extra = 0; extra < 10; extra++) terminals.add();
  expect(terminals.tabs).toHaveLength(TERMINALS_MAX);
  terminals.close(terminals.shown);
  expect(terminals.tabs.some(({ id }) => id === terminals.shown)).toBe(true);
  terminals.waitingLines = ['kubectl get pods'];
  expect([terminals.takeLines(), terminals.takeLines()]).toEqual([['kubectl get pods'], []]);
});

test('the next page load remembers screen reader mode', () => {
  const stored = new Map<string, string>();
  vi.stubGlobal('localStorage', { getItem: stored.get.bind(stored), setItem: stored.set.bind(stored) });
  onTestFinished(() => void vi.unstubAllGlobals());
  for (const isOn of [false, true, false]) {
    const terminals = new Terminals();
    expect(terminals.isScreenReaderMode).toBe(isOn);
    terminals.toggleScreenReaderMode();
  }
});

const titlesOf = ({ tabs }: Terminals): string[] => tabs.map(({ title }) => title);

test('closing the shown tab shows its left neighbor, and closing another changes nothing', () => {
  const terminals = new Terminals();
  for (let count = 0; count < 4; count++) terminals.add();
  terminals.choose(3);
  terminals.close(3);
  expect(terminals.shown).toBe(2);
  terminals.close(5);
  expect([terminals.shown, titlesOf(terminals)]).toEqual([2, ['workstation', 'workstation 2', 'workstation 4']]);
});

test('a tab for a command is added last and shown, until there are six', () => {
  const terminals = new Terminals();
  expect(terminals.addFor('worker-1', 'ssh worker-1')).toBe(true);
  expect([terminals.shown, terminals.tabs[1]]).toEqual([2, { id: 2, title: 'worker-1', line: 'ssh worker-1' }]);
  expect(['a', 'b', 'c', 'd', 'e'].map((title) => terminals.addFor(title, 'ls'))).toEqual([true, true, true, true, false]);
  expect(titlesOf(terminals)).toEqual(['workstation', 'worker-1', 'a', 'b', 'c', 'd']);
});

test('waiting lines go to the first tab, or to a new one if that is busy', () => {
  const terminals = new Terminals();
  terminals.add();
  terminals.queue(['ls']);
  expect([terminals.takeLines(true), terminals.tabForLines]).toEqual([[], 3]);
  expect([terminals.takeLines(), terminals.shown]).toEqual([['ls'], 3]);
  terminals.queue(['pwd']);
  expect([terminals.takeLines(), terminals.shown]).toEqual([['pwd'], 1]);
});

test('saved tabs reopen in order, with the one in front that was used last', () => {
  const terminals = new Terminals();
  const saved = [3, 1, 2].map((number) => ({ number, title: `shell ${number}` }));
  expect(terminals.shellChooser(terminals.tabs[0]!)(saved).number).toBe(2);
  terminals.add({ isCopy: true });
  expect(titlesOf(terminals)).toEqual(['shell 1', 'shell 2', 'shell 3', 'workstation 4']);
  expect(terminals.tabs.at(-1)?.copyOf).toBe(2);
});

test('a lesson gets one fresh tab, and the learner’s own tabs return after it', () => {
  const terminals = new Terminals();
  terminals.shellChooser(terminals.tabs[0]!)([]);
  terminals.add();
  terminals.followCluster({});
  expect([titlesOf(terminals), terminals.aside.length]).toEqual([['workstation'], 2]);
  terminals.followCluster(undefined);
  expect([titlesOf(terminals), terminals.shown, terminals.aside]).toEqual([['workstation', 'workstation 2'], 2, []]);
});

test('an editor gets more room, and gives it back unless the user has resized the terminal meanwhile', () => {
  const terminals = new Terminals();
  const quit = terminals.fitProgram(1_000);
  expect(terminals.heightPx).toBe(600);
  quit();
  expect(terminals.heightPx).toBeUndefined();
  const quitLater = terminals.fitProgram(1_000);
  terminals.resize(400, 1_000);
  quitLater();
  terminals.fitProgram(1_000);
  expect(terminals.heightPx).toBe(400);
});

test('a step opens or folds the terminal, and the Lab gets its own state back', () => {
  const terminals = new Terminals();
  const after = (change: () => void): boolean => {
    change();
    return terminals.isUnfolded;
  };
  const step = (isOpen: boolean | undefined): boolean => after(() => terminals.startStep(isOpen));
  const unfold = (): boolean => after(() => terminals.unfold());
  expect([terminals.isUnfolded, step(true), step(false), unfold(), step(false)]).toEqual([false, true, false, true, false]);
  expect([step(undefined), unfold(), step(false), step(undefined)]).toEqual([false, true, false, true]);
});

test('the next page load remembers whether the terminal was open, but only on a page that keeps it', () => {
  const stored = new Map<string, string>();
  vi.stubGlobal('localStorage', { getItem: stored.get.bind(stored), setItem: stored.set.bind(stored) });
  onTestFinished(() => void vi.unstubAllGlobals());
  const load = (isKept = true): Terminals => new Terminals({ isKept });
  load(false).unfold();
  load().startStep(true);
  expect(load().isUnfolded).toBe(false);
  load().unfold();
  expect([load().isUnfolded, load(false).isUnfolded]).toEqual([true, false]);
  load().resize(0, 800);
  expect(load().isUnfolded).toBe(false);
});
