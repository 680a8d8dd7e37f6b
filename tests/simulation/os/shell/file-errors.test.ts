/** Runs every program and builtin against files that can't be used. None of them may print a JavaScript error, or end its shell. */
// @covers src/cluster/shells/workstation-shell.ts
// @covers src/os/shell/programs/small.ts
import { beforeAll, describe, expect, it } from 'vitest';
import { seededRandom } from '#host';
import { busyboxPrograms, quoteForShell } from '#shell';
import { workstationPrograms } from '../../../../src/cluster/shells/workstation-shell.ts';
import { allBuiltins } from '../../../../src/os/shell/builtins/index.ts';
import { resumedCluster, type Student } from '../../student.ts';
import { NODE_FILE_OPTIONS, SHELL_FORMS, WORKSTATION_FILE_OPTIONS } from './file-error-lines.ts';

const SEED = process.env['SEED'] ?? 'files';
const JAVASCRIPT_ERROR = /panic:|\b(File|Type|Range|Reference|Syntax)Error\b|^\s+at .*:\d+:\d+|Cannot read prop|is not a function/m;
const POWER_COMMANDS = ['halt', 'poweroff', 'reboot', 'shutdown'];
const READ_ONLY = '/proc/self/status';
const TARGETS = ['none/file', 'directory', '/dev/full'];
const ODD_TARGETS = ['missing', 'loop', 'good/file', "''"];
/** `%` stands for a target. */
const OPERANDS = ['%', 'good %', '% good', '-f %', '-o % good'];
const REDIRECTIONS = ['>%', '>>%', '<%', '2>%', '&>>%'];
const DAMAGED = `for kind in CERTIFICATE 'PRIVATE KEY'; do printf '%s\\n' "-----BEGIN $kind-----" MIIB "-----END $kind-----"; done >damaged`;
const PREPARE = `rm -rf /tmp/work; mkdir -p /tmp/work/directory; cd /tmp/work; echo a=1 >good; ln -s loop loop; ${DAMAGED}`;
const IMAGES = { busybox: 'busybox:1.36', debian: 'nginx:1.27', redis: 'redis:7-alpine' };

let student: Student;

const podOf = (name: string, image: string): object => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name },
  spec: {
    securityContext: { runAsUser: name === 'debian' ? 1000 : 0 },
    containers: [{ name, image, command: ['sleep', '1000000'], volumeMounts: [{ name: 'config', mountPath: '/config' }] }],
    volumes: [{ name: 'config', configMap: { name: 'config' } }],
  },
});

beforeAll(async () => {
  student = await resumedCluster('file-errors', { controlPlanes: 1, workers: 1 });
  await student.sh('kubectl create configmap config --from-literal a=b; helm create /tmp/chart; openssl genrsa -out /tmp/key 2048');
  for (const [name, image] of Object.entries(IMAGES)) await student.sh(`echo '${JSON.stringify(podOf(name, image))}' | kubectl apply -f -`);
  await student.sh('kubectl wait --for=condition=Ready pods --all');
});

/** Each command meets each kind of target. The seed chooses where on its command line. */
function linesFor(command: string, readOnly: string): string[] {
  const random = seededRandom(`${SEED} ${command}`);
  const pick = (items: readonly string[]): string => items[Math.floor(random.next() * items.length)]!;
  const targets = [...TARGETS, readOnly, pick(ODD_TARGETS)];
  // Reading /dev/full never ends, which is slow, so it only stands where an output would.
  const endings = targets.map((target) => (target === '/dev/full' ? '-o % good' : pick(OPERANDS)).replace('%', target));
  endings.push('>/dev/full', `good >>${readOnly}`, `good ${pick(REDIRECTIONS).replace('%', pick(targets))}`);
  return endings.map((ending) => `${command} ${ending}`);
}

const withEachTarget = (forms: readonly string[], readOnly = READ_ONLY): string[][] =>
  forms.map((form) => [...TARGETS, readOnly, 'loop', 'damaged'].map((target) => form.replaceAll('%', target)));

const programLines = (names: Iterable<string>, readOnly = READ_ONLY): string[][] =>
  [...names].map((name) => linesFor(`timeout -s KILL 0.2 ${quoteForShell(name)}`, readOnly));

const shellLines = (readOnly = READ_ONLY): string[][] => [
  ...[...allBuiltins().keys()].map((name) => linesFor(name, readOnly)),
  ...withEachTarget(SHELL_FORMS, readOnly),
];

/** Runs each group of lines in a fresh directory, and checks what they print on standard error. */
async function check(shell: string, groups: readonly string[][], prepare = PREPARE): Promise<void> {
  const guarded = (line: string): string => `echo @@ ${quoteForShell(line)} >&2; (${line}) </dev/null | head -c 20000 >/dev/null`;
  const stdin = `${groups.flatMap((lines) => [prepare, ...lines.map(guarded)]).join('\n')}\necho finished\n`;
  const { stdout, stderr } = await student.settle(student.lab.run(shell, { stdin }), 3_600_000, shell);
  const answers = stderr.split('@@ ').slice(1);
  expect(answers.filter((answer) => JAVASCRIPT_ERROR.test(answer))).toEqual([]);
  expect({ stdout, count: answers.length }).toEqual({ stdout: 'finished\n', count: groups.flat().length });
  expect(stderr).toMatch(/is a directory|no space left/i);
}

async function programsIn(shell: string): Promise<string[]> {
  const listing = await student.sh(`echo 'IFS=:; for d in $PATH; do ls $d; done; true' | ${shell}`);
  return [...new Set(listing.trim().split('\n'))];
}

describe('a file that is missing, read-only, full or a directory', () => {
  const ofWorkstation = [...workstationPrograms(() => Promise.reject(new Error('only the names are used'))).keys()];
  const isHarmless = (name: string): boolean => !POWER_COMMANDS.includes(name);

  it('is reported on the workstation', async () => {
    await check('bash', [...programLines(ofWorkstation.filter(isHarmless)), ...shellLines(), ...withEachTarget(WORKSTATION_FILE_OPTIONS)]);
  });

  it.each(Object.keys(IMAGES))('is reported in a %s container', async (name) => {
    const shell = `kubectl exec -i ${name} -- sh`;
    const covered = name === 'redis' ? busyboxPrograms() : new Set();
    const names = (await programsIn(shell)).filter((program) => !covered.has(program));
    await check(shell, [...programLines(names, '/config/a'), ...shellLines('/config/a')]);
  });

  it('is reported on a node', async () => {
    const shell = 'ssh control-plane bash';
    const names = (await programsIn(shell)).filter(isHarmless);
    await check(shell, [...withEachTarget(NODE_FILE_OPTIONS), ...programLines(names)]);
  });

  it('is reported when the disk is full', async () => {
    await student.sh(`${PREPARE}; cd; truncate -s 120M /tmp/filler; ! cat /dev/zero >/tmp/rest`);
    await student.sh('for size in 999 1; do while printf %${size}s >>/tmp/rest; do :; done; done; ! touch /tmp/work/new');
    await check('bash', [[...SHELL_FORMS, ...WORKSTATION_FILE_OPTIONS].map((form) => form.replaceAll('%', 'new'))], 'cd /tmp/work');
    await student.sh('rm /tmp/filler /tmp/rest');
  });

  // These may take their node down, so each has its own login.
  it.each(POWER_COMMANDS)('is reported by %s', async (name) => {
    const output = await student.attempt(`ssh worker-1 ${quoteForShell([PREPARE, ...linesFor(name, READ_ONLY)].join('\n'))}`, 30_000);
    expect(output?.stderr).not.toMatch(JAVASCRIPT_ERROR);
    await student.powerOff('worker-1');
    await student.powerOn('worker-1');
    await student.sh('until ssh worker-1 true; do sleep 1; done');
  });
});
