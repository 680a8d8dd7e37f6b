/** Terminals, sessions and their jobs, after a restore and in another lab that resumes the cluster as a reloaded page does. */
// @covers src/lab/api/internals.ts
// @covers src/lab/workstation/terminals.ts
// @covers src/tools/workstation/terminals.ts
// @covers src/tools/workstation/workstation.ts
import { afterEach, beforeAll, beforeEach, expect, test } from 'vitest';
import { internalsOf, type TerminalTab } from '#lab';
import { simulatedLab } from '#lab/simulated';
import { openTypist, type Typist } from '../../../terminal/typist.ts';
import { atTheKeyboard, type Student } from '../../student.ts';
import { preparedCluster } from '../../lab/snapshots/resumed.ts';

let student: Student;
let withPod: Awaited<ReturnType<typeof copy>>;
let savedTabs: readonly TerminalTab[];

const copy = async () => (await student.settle(internalsOf(student.lab).copy())).snapshot;

async function reload(snapshot?: typeof withPod): Promise<void> {
  const from = snapshot ?? (await copy());
  student.lab.close();
  student = atTheKeyboard(await simulatedLab('shells', from.state.spec, undefined, { from }));
  await student.settle(student.lab.ready);
}

function openTab(number = 1): Promise<Typist> {
  let connections = 0;
  return openTypist(student.lab, (ms) => student.simulation.run(ms), {
    columns: 120,
    rows: 50,
    marks: true,
    chooseTab(tabs) {
      savedTabs = tabs;
      return { tab: { number, title: `tab ${number}` }, showsEarlierOutput: connections++ === 0 };
    },
  });
}

const statusAt = (port: number | string): Promise<string> => student.sh(`curl -so /dev/null -w '%{http_code}' localhost:${port}; true`);

beforeAll(async () => {
  student = await preparedCluster('shells', { controlPlanes: 1, workers: 1 });
  await student.sh('kubectl run web --image=nginx && kubectl wait --for=condition=Ready pod/web');
  withPod = await copy();
});
beforeEach(() => reload(withPod));
afterEach(() => student.lab.close());

test('each open tab gets its own screen back, once, and a script gets none', async () => {
  const [first, second, third] = [await openTab(1), await openTab(2), await openTab(3)];
  await third.type('A=third\r', 'sleep 99 &\r', 'A=temporary vim\r', 500);
  const screen = await second.type('echo gone\r', 'clear\r', 'cd /tmp\r', 'cho kept', '\x01e\r');
  first.close();
  for (let round = 0; round < 2; round++) {
    await reload();
    expect(await (await openTab(2)).type()).toBe(screen);
  }
  expect(savedTabs.map(({ title }) => title)).toEqual(['tab 3', 'tab 2']);
  expect(await (await openTypist(student.lab, (ms) => student.simulation.run(ms))).type()).toMatch(/^\S+:~\$$/);
  const tab = await openTab(3);
  await student.settle(student.lab.snapshots.restore((await student.settle(student.lab.snapshots.take())).id));
  expect(await tab.type('echo $A\r')).toMatch(/vim\nEnded.*: sleep 99\nEnded.*: A=temporary vim\n\S+\n\S+ echo \$A\nthird\n\S+$/);
});

test('a forward in the foreground keeps its random port, and the rest of its line never runs', async () => {
  const started = await (await openTab()).type('echo once >> count; kubectl port-forward web :80; echo after >> count\r', 500);
  const port = /127.0.0.1:(\d+)/.exec(started)![1]!;
  await reload();
  expect(await statusAt(port)).toBe('200');
  await reload();
  const screen = await (await openTab()).type();
  expect(screen).toMatch(/-> 80\nEnded.*: echo once.*\nRunning again: kubectl port-forward web :80$/);
  await reload();
  const tab = await openTab();
  expect(await tab.type()).toBe(screen);
  expect(await statusAt(port)).toBe('200');
  expect(await tab.type('\x03', 'cat count\r')).toMatch(/Handling connection[^]*count\nonce\n\S+$/);
  await reload();
  expect(await statusAt(port)).toBe('000');
});

test('background forwards keep their jobs, process IDs and files, and need no API server to resume', async () => {
  let tab = await openTab();
  await tab.type('nohup kubectl port-forward web 8080:80 >log 2>&1 &\r', 'minikube kubectl -- proxy >/dev/null & echo $! >pid\r', 500);
  await tab.type('kubectl proxy -p 8002\r', 500, '\x1a');
  const jobs = await tab.type('clear; jobs -l\r');
  await student.settle(student.lab.machines.freeze('control-plane'));
  await reload();
  await reload();
  await student.settle(student.lab.machines.thaw('control-plane'));
  tab = await openTab();
  expect(await tab.type('clear; jobs -l\r')).toBe(jobs);
  await tab.type('fg\r');
  expect([await statusAt(8080), await statusAt(8001), await statusAt(8002)]).toEqual(['200', '200', '200']);
  expect(await student.sh('kill $(cat pid); cat log')).toMatch(/^Forwarding.*\nHandling.*\n$/);
  await tab.type('\x03', 'kill %1\r');
  expect([await statusAt(8080), await statusAt(8001), await statusAt(8002)]).toEqual(['000', '000', '000']);
});

test("a session's forwards run again before it's used, also from a script, but not under timeout", async () => {
  const line = 'cd /tmp; A=1; bash -c "kubectl proxy & sleep 1"; timeout 99 kubectl proxy -p 8002 & kubectl port-forward web 8080:80';
  void Promise.allSettled([student.lab.run(line, { session: 'mine' })]);
  await student.simulation.run(1_500);
  await reload();
  expect([await statusAt(8080), await statusAt(8001), await statusAt(8002)]).toEqual(['200', '200', '000']);
  expect((await student.settle(student.lab.run('kill %1 %2; echo $PWD $A', { session: 'mine' }))).stdout).toBe('/tmp 1\n');
  expect([await statusAt(8080), await statusAt(8001)]).toEqual(['000', '000']);
});

test('jobs in an ssh login and its nested shell are restarted or reported', async () => {
  await (await openTab()).type('ssh control-plane\r', 500, 'kubectl proxy &\r', 500, 'bash\r', 'sleep 99\r');
  await reload();
  expect(await (await openTab()).type(500, 'curl -s localhost:8001/healthz\r', 500)).toMatch(
    /# sleep 99\nEnded.*: sleep 99\nRunning again: kubectl proxy\nroot@.*healthz\nok/,
  );
});
