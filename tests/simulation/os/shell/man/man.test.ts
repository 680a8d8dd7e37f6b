/** man has a page for every command of the workstation and of a node, and reading them changes nothing. */
// @covers src/cluster/shells/workstation-shell.ts
// @covers src/os/shell/programs/lazy.ts
// @covers src/tools/etcdctl/help.ts
// @covers src/tools/helm/help.ts
import { afterAll, beforeAll, expect, test } from 'vitest';
import { workstationPrograms } from '../../../../../src/cluster/shells/workstation-shell.ts';
import { openTypist } from '../../../../terminal/typist.ts';
import { bootedCluster, type Student } from '../../../student.ts';

let student: Student;
beforeAll(async () => {
  student = await bootedCluster('man', { controlPlanes: 1, workers: 0 });
});
afterAll(() => student.lab.close());

test.each(['', 'ssh control-plane'])('every program, builtin and subcommand has a page: %s man', async (prefix) => {
  const programs = prefix
    ? await student.sh(`${prefix} ls /usr/bin`)
    : [...workstationPrograms(() => Promise.resolve({})).keys()].join(' ');
  const names = new Set(`${programs} ${await student.sh('compgen -b')}`.match(/\S+/g));
  let changes = 0;
  student.lab.on('change', () => changes++);
  const broken: string[] = [];
  for (const name of names) {
    const { stdout } = await student.settle(student.lab.run(`${prefix} man '${name}'`));
    const [, text = ''] = stdout.split(/^(?:SYNOPSIS|DESCRIPTION)\n/m);
    // The help of a command that the lab lacks says why.
    if (/Error: (?:the lab doesn't have|can't reach Artifact Hub)/.test(text)) continue;
    if (!stdout.includes(` ${name} - `) || /^\s*(?:$|error|fata|warning|unknown)/i.test(text))
      broken.push(`${name}: ${text.slice(0, 100)}`);
    if (name !== 'k') for (const [other] of stdout.matchAll(/[a-z][\w.-]*(?=\(1\))/g)) names.add(other);
  }
  expect({ broken, changes }).toEqual({ broken: [], changes: 0 });
  expect([...names]).toEqual(
    expect.arrayContaining([
      'kubectl-create-secret-docker-registry',
      'kubeadm-reset',
      'etcdctl-snapshot-save',
      prefix ? 'crictl-rm' : 'helm-repo-add',
    ]),
  );
});

test('a page has the help or the options of its command', async () => {
  expect(await student.sh('man kubectl get')).toBe(await student.sh('man 1 kubectl-get'));
  expect(await student.sh('man kubectl config set-context | cut -c8-')).toContain(
    (await student.sh('kubectl config set-context -h')).trim(),
  );
  expect(await student.sh('ssh control-plane man tail')).toMatch(/tail \[OPTION\]\.\.\. \[FILE\][^]*-n, --lines VALUE/);
  expect(await student.sh('man -k yaml')).toBe('yq (1)               - query and edit YAML\n');
});

test.each([
  ['man nope', 'No manual entry for nope\n', 16],
  ['man crictl', 'No manual entry for crictl\n', 16],
  ['man kubectl-delete-pods', 'No manual entry for kubectl-delete-pods\n', 16],
  ['man 5 ls', 'No manual entry for ls in section 5\n', 16],
  ['man -k zzzz', 'zzzz: nothing appropriate.\n', 16],
  ['man', "What manual page do you want?\nFor example, try 'man man'.\n", 1],
])('%s fails as man-db does', async (line, stderr, exitCode) => {
  expect(await student.settle(student.lab.run(line))).toMatchObject({ stdout: '', stderr, exitCode });
});

test("a user's script never runs", async () => {
  await student.sh('mkdir own; for n in mine kubectl kubectl-mine less; do echo "touch /tmp/ran" > own/$n; done; chmod +x own/*');
  await student.sh('PATH=$PWD/own:$PATH PAGER=mine man mine own/mine kubectl-mine kubectl mine; test ! -e /tmp/ran');
});

test('a terminal shows the page in less, also through ssh', async () => {
  const { type } = await openTypist(student.lab, (ms) => student.simulation.run(ms));
  for (const login of ['', 'ssh control-plane']) {
    expect(await type(`${login}\r`, 1000, 'man kubectl get\r', 1000)).toMatch(/^KUBECTL-GET\(1\)/);
    expect(await type('/--sort-by\r')).toContain('--sort-by');
    expect(await type('q', 'echo $?\r')).toMatch(/man kubectl get\n.*\n0\n.*$/);
    expect(await type('man cd | grep DIR\r', 500)).toMatch(/grep DIR\n +cd \[DIR \| -\]\n.*$/);
  }
});

test('a page breaks its lines between words on a narrow terminal', async () => {
  const { type } = await openTypist(student.lab, (ms) => student.simulation.run(ms), { columns: 40 });
  expect(await type('man kubectl get\r', 1000)).toMatch(/^KUBECTL-GET\(1\) +KUBECTL-GET\(1\)\n[^]* print them in\n {7}full/);
});
