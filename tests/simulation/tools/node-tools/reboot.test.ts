/** reboot, poweroff and shutdown take a node through a clean shutdown and the lab's power switch. */
// @covers src/lab/api/events.ts
// @covers src/os/systemd
import { afterAll, beforeAll, expect, test } from 'vitest';
import { openTypist } from '../../../terminal/typist.ts';
import { bootedCluster, type Student } from '../../student.ts';

let student: Student;
const states: string[] = [];
const errors: string[] = [];
beforeAll(async () => {
  student = await bootedCluster('reboot', { controlPlanes: 1, workers: 1, topology: 'external', etcdMembers: 1 });
  student.lab.on(
    'machine',
    ({ name, state }) => void (name === 'worker-1' && state !== (states.at(-1) ?? 'running') && states.push(state)),
  );
  student.lab.on('error', ({ message }) => errors.push(message));
});
afterAll(() => {
  student.lab.close();
  expect(errors).toEqual([]);
});

const onNode = (line: string): Promise<string> => student.sh(`ssh worker-1 '${line}' 2>&1; true`);

/** The states that the worker node passes through. */
async function statesWithin(ms: number): Promise<string> {
  states.length = 0;
  await student.simulation.run(ms);
  return states.join(' ');
}

test.each(['reboot', 'sudo reboot now', 'reboot -f', 'shutdown -r now', 'sudo systemctl reboot'])(
  '%s keeps a file from just before',
  async (line) => {
    await onNode(`echo ${line} > note; ${line}`);
    expect(await statesWithin(6000)).toBe('booting running');
    expect(await onNode('cat note')).toBe(`${line}\n`);
  },
);

test.each(['poweroff', 'sudo halt -p', 'shutdown -h now', 'systemctl poweroff'])('%s says how to start the node again', async (line) => {
  const hint = await onNode(`hostname other; ${line}`);
  expect(await statesWithin(10_000)).toBe('off');
  await student.sh(`${/"(.*)"/.exec(hint)![1]!}; sleep 1; ssh worker-1 true`);
});

test('an etcd host can be started again too, and ssh says how', async () => {
  const { type } = await openTypist(student.lab, (ms) => student.simulation.run(ms));
  expect(await type('ssh etcd-1 poweroff\r', 5000, 'clear; ssh etcd-1\r', 31_000)).toContain('"minikube node start etcd-1"');
  await student.sh('minikube node start etcd-1 | grep Starting && sleep 20 && kubectl get nodes');
});

test.each([
  ['poweroff now', 'Too many arguments.'],
  ['reboot --nope', 'unrecognized option'],
  ['shutdown 25:00', 'Failed to parse time specification: 25:00'],
  ['systemctl reboot kubelet', 'Too many arguments.'],
  ['systemctl --dry-run poweroff; shutdown --show', 'No scheduled shutdown.'],
  ['sudo -u nobody reboot', 'Access denied'],
])('%s leaves the node on', async (line, text) => {
  expect(await onNode(line)).toContain(text);
  expect(await statesWithin(5000)).toBe('');
});

test('shutdown waits a minute, and can be canceled', async () => {
  expect(await onNode('shutdown 3:05; shutdown; shutdown -c')).toContain('03:05:00 UTC');
  expect(await statesWithin(70_000)).toBe('');
  await onNode('shutdown -r');
  expect([await statesWithin(55_000), await statesWithin(15_000)]).toEqual(['', 'booting running']);
});

test('a container gets SIGTERM, and restarts after the boot', async () => {
  const command = ['sh', '-c', 'trap "echo stopped > /host/bye; exit" TERM; while true; do sleep 1; done'];
  const container = { name: 'a', image: 'busybox', command, volumeMounts: [{ name: 'host', mountPath: '/host' }] };
  const spec = { containers: [container], volumes: [{ name: 'host', hostPath: { path: '/root' } }] };
  await student.sh(`kubectl run a --image=busybox --overrides='${JSON.stringify({ spec })}'; kubectl wait --for=condition=Ready pod/a`);
  await onNode('reboot');
  expect(await student.sh('sleep 30; ssh worker-1 cat bye; kubectl get pod a')).toMatch(/^stopped\n[^]*1\/1 +Running +1 /);
  await student.sh('kubectl delete pod a');
});

test('only what was made permanent survives, and the login closes', async () => {
  const { type } = await openTypist(student.lab, (ms) => student.simulation.run(ms));
  await onNode('systemctl disable kubelet; sysctl -w vm.swappiness=1; echo kernel.panic=7 > /etc/sysctl.d/z.conf');
  for (let round = 0; round < 2; round++) {
    const screen = await type('clear; ssh worker-1\r', 1000, 'sudo reboot\r', 1000, 'echo $?\r', 6000);
    expect(screen).toMatch(/will reboot now!\n[^]*worker-1 closed by remote host\.\nConnection to worker-1 closed\.\n.*\n255\n/);
  }
  expect(await onNode('systemctl is-active kubelet; sysctl -n vm.swappiness kernel.panic; systemctl enable --now kubelet')).toMatch(
    /^inactive\n60\n7\n/,
  );
});

test.each(['poweroff', 'reboot', 'reboot -f'])('%s is a change, and a snapshot from its middle completes it', async (line) => {
  const { lab, settle, simulation } = student;
  await onNode('sysctl -w vm.swappiness=1');
  const before = await settle(lab.snapshots.take());
  let changes = 0;
  lab.on('change', () => changes++);
  await onNode(line);
  expect(changes).toBeGreaterThan(0);
  await simulation.run(line.endsWith('-f') ? 10 : 1000);
  const during = await settle(lab.snapshots.take());
  await settle(lab.snapshots.restore(during.id));
  await simulation.run(6000);
  expect(await onNode('sysctl -n vm.swappiness')).toMatch(line === 'poweroff' ? /connect to host/ : /^60\n/);
  await settle(lab.snapshots.restore(before.id));
  await simulation.run(6000);
  expect(await onNode('sysctl -n vm.swappiness')).toBe('1\n');
});
