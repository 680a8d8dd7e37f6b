/**
 * Types lines into the workstation of a simulated cluster and prints what they print: the quickest look at what a change does.
 *
 *   node scripts/run.mjs tests/simulation/type.ts [--control-planes 1] [--workers 2] [--etcd 0] [--hosts a,b] [--version 1.37]
 *     [--profile killercoda] [--seed text] [--terminal] < lines
 *
 * Each line of standard input is typed and waited for, at most a minute of lab time; `-- 10 s` lets lab time pass; `-- off NAME` and `-- on NAME`
 * switch a machine; a line that ends in `\` goes on in the next one, and a here-document is read to its end.
 *
 * With `--terminal`, each line is typed at the next prompt of a real terminal. A login with ssh then lasts until `exit`, any command may span
 * lines, and a line can answer a question.
 */
import { readFileSync } from 'node:fs';
import { parseArgs, stripVTControlCharacters } from 'node:util';
import { CURRENT } from '#releases';
import { bootedCluster, type Student } from './student.ts';

const LINE_LIMIT_MS = 60_000;

/** Lines as somebody types them: continued ones and here-documents are one. */
function typedLines(text: string): string[] {
  const typed: string[] = [];
  let open: { lines: string[]; end: string | undefined } | undefined;
  for (const line of text.split('\n')) {
    if (!open && (line.trim() === '' || line.startsWith('#'))) continue;
    open ??= { lines: [], end: /<<-?\s*['"]?(\w+)/.exec(line)?.[1] };
    open.lines.push(line);
    const isOpen = open.end === undefined ? line.endsWith('\\') : line.trim() !== open.end;
    if (isOpen) continue;
    typed.push(open.lines.join('\n'));
    open = undefined;
  }
  return typed;
}

const PROMPT = /(^>|[$#]|\]\??|\)\?|(password|passphrase).*:) $/i;
const STEP_MS = 50;

/** Opens a terminal, and returns a function that types a line and resolves to the screen's text up to the next prompt. */
async function openTerminal({ lab, settle, simulation }: Student): Promise<(line: string) => Promise<string>> {
  let output = '';
  const opening = lab.terminal(
    { columns: 1_000, rows: 1_000 },
    async (data) => void (output += data),
    () => undefined,
  );
  const terminal = await settle(opening, LINE_LIMIT_MS, 'the terminal opens');
  const lines = (): string[] =>
    stripVTControlCharacters(output)
      .split(/\r*\n/)
      .map((line) => line.split('\r').at(-1)!);
  const press = async (keys: string): Promise<boolean> => {
    terminal.write(keys);
    for (let waitedMs = 0; waitedMs < LINE_LIMIT_MS; waitedMs += STEP_MS) {
      await simulation.run(STEP_MS);
      if (lines().length > 1 && PROMPT.test(lines().at(-1)!)) return true;
    }
    return false;
  };
  await press('\r');
  return async (line) => {
    output = lines().at(-1)!;
    // A tab would ask for completion.
    if (!(await press(`${line.replaceAll('\t', '  ')}\r`))) await press('\x03');
    return `${lines().slice(0, -1).join('\n')}\n`;
  };
}

const { values } = parseArgs({
  options: {
    'control-planes': { type: 'string', default: '1' },
    version: { type: 'string', default: CURRENT },
    workers: { type: 'string' },
    hosts: { type: 'string' },
    profile: { type: 'string' },
    terminal: { type: 'boolean' },
    etcd: { type: 'string', default: '0' },
    seed: { type: 'string', default: 'typed' },
  },
});
const etcdMembers = Number(values.etcd);
const student = await bootedCluster(values.seed, {
  controlPlanes: Number(values['control-planes']) as 1,
  kubernetesVersion: values.version,
  workers: Number(values.workers ?? (values['control-planes'] === '0' ? 0 : 2)),
  ...(values.profile && { profile: values.profile as 'killercoda' }),
  ...(values.hosts && { hosts: values.hosts.split(',') }),
  ...(etcdMembers > 0 ? { topology: 'external' as const, etcdMembers: etcdMembers as 3 } : { topology: 'stacked' as const }),
});
const script = readFileSync(0, 'utf8');
const type = values.terminal ? await openTerminal(student) : undefined;
for (const line of type ? script.trimEnd().split('\n') : typedLines(script)) {
  if (!type || line.startsWith('-- ')) process.stdout.write(`$ ${line}\n`);
  const [, seconds] = /^-- (\d+) s$/.exec(line) ?? [];
  const [, power, machine] = /^-- (off|on) (\S+)$/.exec(line) ?? [];
  if (seconds !== undefined) await student.simulation.run(Number(seconds) * 1000);
  else if (machine !== undefined) await (power === 'on' ? student.powerOn(machine) : student.powerOff(machine));
  else if (type) process.stdout.write(await type(line));
  else {
    const outcome = await student.attempt(line, LINE_LIMIT_MS, 'typed');
    if (outcome) process.stdout.write(`${outcome.stdout}${outcome.stderr}${outcome.exitCode === 0 ? '' : `[exit ${outcome.exitCode}]\n`}`);
    else process.stdout.write('[still running after a minute: Ctrl-C]\n');
  }
}
student.lab.close();
process.exit(0);
