/** The runner on a scripted shell and clock. The adapters' tests run it on a real shell. */
import { expect, test, vi } from 'vitest';
import { CommandRunner, isPodStarting, TICK_MS, type Pod, type RunnerShell, type TrackedCommand } from '#runner';

type Options = Partial<ConstructorParameters<typeof CommandRunner<RunnerShell>>[0]>;
type Respond = (line: string, nowMs: number) => Partial<TrackedCommand>;

function openRunner(options: Options = {}, respond: Respond = () => ({})) {
  const clock = { nowMs: 0 };
  const typed: { line: string; atMs: number }[] = [];
  const states: string[] = [];
  const tracker: { status: 'ready' | 'running' | 'login'; current?: TrackedCommand } = { status: 'ready' };
  const note = (line: string): void => void typed.push({ line, atMs: clock.nowMs });
  const shell: RunnerShell = { tracker, hasPendingLine: false, send: note, interrupt: () => note('^C') };
  const runner = new CommandRunner<RunnerShell>({
    front: () => shell,
    type(_shell, line) {
      note(line);
      const command = { line, written: '', output: '', isRunning: false, exitCode: 0, ...respond(line, clock.nowMs) };
      if (command.isRunning) Object.assign(tracker, { status: command.hasLoggedIn ? 'login' : 'running', current: command });
      return command;
    },
    onBlock: ({ state }) => states.push(state),
    ...options,
  });
  function pass(ms: number): void {
    for (const endMs = clock.nowMs + ms; clock.nowMs < endMs; clock.nowMs += TICK_MS) runner.tick(TICK_MS);
  }
  return { runner, clock, typed, states, pass, lines: () => typed.map(({ line }) => line) };
}

const podWith = (status: Pod['status'], more: Partial<Pod> = {}): Pod => ({
  metadata: { creationTimestamp: new Date(0).toISOString() },
  spec: { nodeName: 'worker-1' },
  status,
  ...more,
});

const unreadyPod = (sinceMs: number, startedAtMs: number): Pod =>
  podWith({
    conditions: [{ type: 'Ready', status: 'False', lastTransitionTime: new Date(sinceMs).toISOString() }],
    containerStatuses: [{ state: { running: { startedAt: new Date(startedAtMs).toISOString() } } }],
  });

test('a command succeeds after a pod that takes 40 seconds to become ready, as it does in check', async () => {
  const podAt = (nowMs: number): Pod => podWith({ conditions: [{ type: 'Ready', status: nowMs < 40_000 ? 'False' : 'True' }] });
  const { runner, clock, typed, pass } = openRunner(
    { arePodsStarting: (): boolean => isPodStarting(podAt(clock.nowMs), clock.nowMs) },
    (line, nowMs) => ({ exitCode: line.startsWith('curl') && nowMs < 40_000 ? 7 : 0 }),
  );
  const result = runner.add(['kubectl apply -f slow.yaml', 'curl localhost:30080']);
  pass(60_000);
  expect(await result).toEqual({ exitCode: 0 });
  expect(typed[1]!.atMs).toBeLessThan(41_000);
});

test.each([
  ['kubectl --namespace shop exec web -- ls', true],
  ['for i in 1 2; do curl -s web; done', true],
  ['NAME=$(kubectl exec web -- hostname)', true],
  ["kubectl get pod web -o jsonpath='{.status.podIP}'", true],
  ['kubectl run box --rm -it --image=busybox -- sh', true],
  ['k -n shop logs web', true],
  ['kubectl get pods -o wide', false],
  ['kubectl describe pod web', false],
  ['kubectl run curl --image=curlimages/curl', false],
  ['cat > a.sh <<END\ncurl web\nEND', false],
])('%j waits for pods: %s', (line, waits) => {
  const { runner, typed, pass } = openRunner({ arePodsStarting: () => true });
  void runner.add([line]);
  pass(100_000);
  expect(typed).toEqual([{ line, atMs: waits ? 90_000 : 0 }]);
});

test.each([
  ['comes first', 'ready', 0, ['cd ~/a', 'ls', 'pwd'], 'done'],
  ['ends its block if it fails', 'ready', 1, ['cd ~/a'], 'failed'],
  ["isn't typed on a node", 'login', 0, ['ls', 'pwd'], 'done'],
] as const)("a page's cd %s", async (_, status, exitCode, expected, state) => {
  const shell: RunnerShell = { tracker: { status }, hasPendingLine: false, send: vi.fn(), interrupt: vi.fn() };
  const { runner, states, pass, lines } = openRunner({ front: () => shell }, (line) => (line.startsWith('cd') ? { exitCode } : {}));
  void runner.add(['ls', 'pwd'], 'a', undefined, undefined, async () => (lines().length === 0 ? 'cd ~/a' : undefined));
  for (let ticks = 0; ticks < 20; ticks++) await Promise.resolve(pass(TICK_MS));
  expect([lines(), states.at(-1)]).toEqual([expected, state]);
});

test.each<[string, Pod, number, boolean]>([
  ['pending', podWith({ phase: 'Pending' }), 89_000, true],
  ['pending for long', podWith({ phase: 'Pending' }), 90_000, false],
  ['without a node', podWith({ phase: 'Pending' }, { spec: {} }), 14_000, true],
  ['without a node for long', podWith({ phase: 'Pending' }, { spec: {} }), 15_000, false],
  ['in a back-off', podWith({ containerStatuses: [{ state: { waiting: { reason: 'ImagePullBackOff' } } }] }), 0, false],
  ['crashed', podWith({ initContainerStatuses: [{ state: { terminated: { exitCode: 1 } } }] }), 0, false],
  ['running, but not ready yet', unreadyPod(0, 2_000), 10_000, true],
  ['no longer ready', unreadyPod(8_000, 2_000), 10_000, false],
  ['finished', podWith({ phase: 'Succeeded' }), 0, false],
])('a pod that is %s', (_name, pod, nowMs, isStarting) => expect(isPodStarting(pod, nowMs)).toBe(isStarting));

test.each([
  [[['kubectl create deployment web --image=nginx', 'kubectl wait --for=condition=Ready pod -l app=web']], 800],
  [[['kubectl apply -f - <<END\nkind: CustomResourceDefinition\nEND', 'kubectl apply -f widget.yaml']], 800],
  [[['kubectl apply -f web.yaml'], ['kubectl get pods']], TICK_MS],
  [[['kubectl get nodes', 'kubectl get pods']], TICK_MS],
  [[['echo create', 'ls']], TICK_MS],
])('the second command of the blocks %j is typed after %i ms', (blocks, atMs) => {
  const { runner, typed, pass } = openRunner({ arePodsStarting: () => true });
  for (const block of blocks) void runner.add(block);
  pass(2_000);
  expect(typed.map((each) => each.atMs)).toEqual([0, atMs]);
});

test('the user can skip the wait for pods', () => {
  const { runner, lines, pass } = openRunner({ arePodsStarting: () => true });
  void runner.add(['kubectl logs web']);
  pass(2_000);
  expect([runner.podWaitMs, lines()]).toEqual([2_000, []]);
  runner.runNow();
  expect([runner.podWaitMs, lines()]).toEqual([0, ['kubectl logs web']]);
});

test('exit is typed only in a login', () => {
  const { runner, lines, pass } = openRunner({ inPlaceOfStrayExit: () => '# skipped' }, (line) =>
    line.startsWith('ssh') ? { isRunning: true, hasLoggedIn: true } : {},
  );
  void runner.add(['exit 0', 'ssh worker-1', 'exit']);
  pass(1_000);
  expect(lines()).toEqual(['# skipped', 'ssh worker-1', 'exit']);
});

test.each([
  [true, ['ssh nowhere'], ['failed', 'stopped']],
  [false, ['ssh nowhere', 'rm -r data'], ['failed', 'done']],
])('stopsAfterFailedLogin: %s', (stopsAfterFailedLogin, expected, ends) => {
  const { runner, lines, states, pass } = openRunner({ stopsAfterFailedLogin }, (line) => ({ exitCode: line.startsWith('ssh') ? 255 : 0 }));
  void runner.add(['ssh nowhere']);
  void runner.add(['rm -r data']);
  pass(1_000);
  expect(lines()).toEqual(expected);
  expect(states.filter((state) => state !== 'queued' && state !== 'running')).toEqual(ends);
});

test("a block's guide learns of a failed login, so that it can offer a hint", () => {
  const { runner, pass } = openRunner({ stopsAfterFailedLogin: true }, () => ({ exitCode: 1 }));
  const failed: string[] = [];
  const line = 'kubectl exec -it web -- sh';
  void runner.add([line], 'a', undefined, { lineFor: (text) => text, hasFailed: () => false, onFailure: (each) => failed.push(each.line) });
  pass(1_000);
  expect(failed).toEqual([line]);
});

test.each([
  ['sh', '', false, [440]],
  ['psql', '', false, [5_040]],
  ['psql', 'select', false, []],
  ['psql', 'select', true, [5_040]],
])('Enter for the missed prompt of %s, after %j, unattended: %s', (program, after, isUnattended, times) => {
  const written = `If you don't see a command prompt, try pressing enter.\r\n${after}`;
  const { runner, typed, pass } = openRunner({ isUnattended }, () => ({ isRunning: true, written, output: written.trimEnd() }));
  void runner.add([`kubectl run box -it --image=postgres -- ${program}`]);
  pass(20_000);
  expect(typed.slice(1)).toEqual(times.map((atMs) => ({ line: '\r', atMs })));
});

test('a command that is held back keeps the later ones waiting, until it is canceled', () => {
  const { runner, lines, pass } = openRunner({ lineOf: (key) => (key === 'a' ? undefined : `echo ${key}`) });
  for (const key of ['a', 'b']) void runner.add([key], key);
  pass(1_000);
  expect([runner.waiting, lines()]).toEqual([['a', 'b'], []]);
  runner.cancel('a');
  pass(1_000);
  expect([runner.openBlocks, lines()]).toEqual([0, ['echo b']]);
});

test("a block continues after a failure, and ends with the first failed command's exit code", async () => {
  const failed: string[] = [];
  const exitCodes: Record<string, number> = { a: 0, b: 2, c: 3, d: 0 };
  const { runner, lines, states, pass } = openRunner({ onFailure: ({ line }) => failed.push(line) }, (line) => ({
    exitCode: exitCodes[line],
  }));
  const result = runner.add(['a', 'b', 'c', 'd']);
  pass(1_000);
  expect([lines(), failed, states]).toEqual([['a', 'b', 'c', 'd'], ['b'], ['queued', 'running', 'failed']]);
  expect(await result).toEqual({ exitCode: 2 });
});

test('a watch that Ctrl+C ends counts as stopped', () => {
  const { runner, states, pass } = openRunner({}, () => ({ exitCode: 130 }));
  void runner.add(['kubectl get pods -w']);
  pass(1_000);
  expect(states).toEqual(['queued', 'running', 'stopped']);
});

test.each([
  ['first', ['sleep 9', '^C'], ['pwd']],
  ['second', ['sleep 9'], ['ls']],
  [undefined, ['sleep 9', '^C'], []],
])('stopping the block %s types %j and leaves %j waiting', (id, typed, waiting) => {
  const { runner, lines, pass } = openRunner({}, () => ({ isRunning: true }));
  void runner.add(['sleep 9', 'ls'], 'first');
  void runner.add(['pwd'], 'second');
  pass(1_000);
  runner.interrupt(id);
  expect([lines(), runner.waiting]).toEqual([typed, waiting]);
});

test.each<[string, Partial<TrackedCommand>, number]>([
  ['an editor', { isFullScreen: true }, 1],
  ['a question', { written: 'Continue? [y/N] ' }, 1],
  ['a login with no more commands', { hasLoggedIn: true }, 1],
  ['a slow command', { written: 'Waiting...\r\n' }, 0],
])('%s with %j is handed to the user %i times', (_name, command, count) => {
  const onInteractive = vi.fn();
  const { runner, pass } = openRunner({ onInteractive }, () => ({ isRunning: true, ...command }));
  void runner.add(['a']);
  pass(2_000);
  expect(onInteractive).toHaveBeenCalledTimes(count);
});

test.each([
  ['kubectl port-forward svc/web 8080:80', []],
  ['sleep 9', ['sleep 9']],
])('running %s again while it runs leaves %j waiting', (line, waiting) => {
  const { runner, lines, pass } = openRunner({}, () => ({ isRunning: true }));
  void runner.add([line]);
  void runner.add([line]);
  pass(1_000);
  expect([lines(), runner.waiting]).toEqual([[line], waiting]);
});
