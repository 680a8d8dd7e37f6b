/** `edit` and `download` on the workstation and on a node, with a test in the page's place. */
// @covers src/os/host/contracts/page.ts
import { unzipSync } from 'fflate';
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import type { pageRequests, TerminalSession } from '#lab';
import { resumedCluster, type Student } from '../../../student.ts';

let student: Student;
let terminal: TerminalSession;
let screen: string;
let requests: pageRequests.Request[];
let answer: (reply: pageRequests.Reply) => void;

const decode = (bytes: Uint8Array | undefined): string => new TextDecoder().decode(bytes);
const lastEdit = (): Extract<pageRequests.Request, { kind: 'edit' }> => requests.findLast((request) => request.kind === 'edit')!;

async function after(act: () => void): Promise<string> {
  screen = '';
  act();
  await student.simulation.run(500);
  return screen;
}
const type = (line: string): Promise<string> => after(() => terminal.write(`${line}\r`));
const save = (text: string): Promise<string> => after(() => answer({ save: new TextEncoder().encode(text) }));
const close = (): Promise<string> => after(() => answer({}));

function onRequest(request: pageRequests.Request): Promise<pageRequests.Reply> {
  requests.push(request);
  return request.kind === 'edit' ? new Promise((resolve) => (answer = resolve)) : Promise.resolve({});
}

async function openTerminal(options: { onRequest?: typeof onRequest }): Promise<void> {
  const show = (data: string): Promise<void> => Promise.resolve(void (screen += data));
  terminal = await student.settle(
    student.lab.terminal({ columns: 200, rows: 24 }, show, () => undefined, options),
    5_000,
    'a terminal',
  );
}

beforeAll(async () => {
  student = await resumedCluster('edit', { controlPlanes: 1, workers: 1 });
});
beforeEach(() => {
  requests = [];
  terminal?.close();
  return openTerminal({ onRequest });
});
afterAll(() => student.lab.close());

it('opens files on the workstation and returns, and names each one that it cannot open', async () => {
  const output = await type('edit new.yaml . missing/a; echo status $?');
  expect(requests).toEqual([{ kind: 'open', path: '/home/student/new.yaml' }]);
  expect(output).toMatch(/edit: \.: Is a directory\s+edit: missing\/a: No such file or directory\s+status 1/);
});

it('waits as the editor of kubectl edit', async () => {
  await student.sh('kubectl create configmap colors --from-literal=sky=blue');
  await type('KUBE_EDITOR=edit kubectl edit configmap colors');
  expect(await save(decode(lastEdit().file.content).replace('sky: blue', 'sky: red'))).not.toContain('edited');
  expect(await close()).toContain('configmap/colors edited');
  expect(await student.sh('kubectl get configmap colors -o jsonpath={.data.sky}')).toBe('red');
});

it("edits a node's file with the user's permissions, and reports changes by other programs", async () => {
  await type('ssh worker-1');
  await type('echo old > /etc/motd; sudo -u nobody edit /etc/motd');
  await save('nobody\n');
  expect(lastEdit()).toMatchObject({ saveError: 'Permission denied', file: { machine: 'worker-1', path: '/etc/motd' } });
  await close();
  await type('sudo edit /etc/motd');
  await save('root\n');
  expect(lastEdit().saveError).toBeUndefined();
  expect(await student.sh(`ssh worker-1 'cat /etc/motd; sed -i s/root/sed/ /etc/motd'`)).toBe('root\n');
  await student.simulation.run(100);
  expect(requests.at(-1)).toMatchObject({ kind: 'changed', file: { content: new TextEncoder().encode('sed\n') } });
  expect(await close()).toContain('root@worker-1');
});

it('writes nothing after Ctrl+C', async () => {
  await type('echo old > kept; edit --wait kept');
  expect(await after(() => terminal.write('\x03'))).toContain('student@workstation');
  await save('late\n');
  expect(await student.sh('cat kept')).toBe('old\n');
});

it('downloads a file byte for byte, and a directory of a node as a zip', async () => {
  await type(`echo /w0K | base64 -d > raw; download raw; ssh -t worker-1 'mkdir d; echo hi > d/a; download d'`);
  const [file, folder] = requests.filter((request) => request.kind === 'download');
  expect([file!.name, [...file!.data], folder!.name]).toEqual(['raw', [0xff, 13, 10], 'd.zip']);
  expect(decode(unzipSync(folder!.data)['d/a'])).toBe('hi\n');
});

it('fails with a sentence without a page', async () => {
  const sentence = "only works in the terminal of the lab's page";
  for (const line of ['edit a', 'download .bashrc', 'ssh worker-1 edit a', 'KUBE_EDITOR=edit kubectl edit namespace default'])
    expect(await student.attempt(line, 5_000)).toMatchObject({ exitCode: 1, stderr: expect.stringContaining(sentence) });
  terminal.close();
  await openTerminal({});
  expect(await type('edit a')).toContain(sentence);
  await type('ssh worker-1');
  expect(await type('edit a')).toContain(sentence);
  expect(requests).toEqual([]);
});

it('gives a single command of ssh -t a terminal, with Ctrl+C and whole-screen programs', async () => {
  expect(await type('ssh -t worker-1 edit a')).toContain('to cancel.\r\n');
  expect(await after(() => terminal.write('\x03'))).toContain('student@workstation');
  expect(await type('ssh -t worker-1 nano a')).toContain('Write Out');
  expect(await after(() => terminal.write('\x18'))).toContain('student@workstation');
});

it('passes each key to nano in a nested shell', async () => {
  await type('ssh worker-1');
  await type('sudo -i');
  await type('nano nested');
  expect(await after(() => terminal.write('text\x13'))).toContain('Wrote 1 line');
  await type('\x18sleep 100');
  await after(() => terminal.write('\x03'));
  expect(await type('echo by $SUDO_USER')).toContain('by root\r\n');
});

it('lets nano be the editor of kubectl edit, and edit files on a node', async () => {
  await student.sh('kubectl create configmap sizes --from-literal=shirt=small');
  await type('KUBE_EDITOR=nano kubectl edit configmap sizes');
  expect(await type('\x1csmall\rlarge\ra\x18y')).toContain('configmap/sizes edited');
  await type('ssh worker-1');
  await type('sudo nano /etc/note');
  await type('hello\x18y');
  expect(await student.sh('ssh worker-1 cat /etc/note')).toBe('hello\n');
});
