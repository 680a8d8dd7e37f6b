/**
 * Types lines into the workstation of a simulated cluster and prints what they print: the quickest look at what a change does.
 *
 *   node scripts/run.mjs tests/simulation/type.ts [--control-planes 1] [--workers 2] [--etcd 0] [--seed text] < lines
 *
 * Each line of standard input is typed and waited for, at most a minute of lab time; `-- 10 s` lets lab time pass; `-- off NAME` and `-- on NAME`
 * switch a machine; a line that ends in `\` goes on in the next one, and a here-document is read to its end.
 */
import { readFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { bootedCluster } from './student.ts';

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

const { values } = parseArgs({
  options: {
    'control-planes': { type: 'string', default: '1' },
    version: { type: 'string', default: '1.33' },
    workers: { type: 'string', default: '2' },
    etcd: { type: 'string', default: '0' },
    seed: { type: 'string', default: 'typed' },
  },
});
const etcdMembers = Number(values.etcd);
const student = await bootedCluster(values.seed, {
  controlPlanes: Number(values['control-planes']) as 1,
  kubernetesVersion: values.version,
  workers: Number(values.workers),
  ...(etcdMembers > 0 ? { topology: 'external' as const, etcdMembers: etcdMembers as 3 } : { topology: 'stacked' as const }),
});
for (const line of typedLines(readFileSync(0, 'utf8'))) {
  process.stdout.write(`$ ${line}\n`);
  const [, seconds] = /^-- (\d+) s$/.exec(line) ?? [];
  const [, power, machine] = /^-- (off|on) (\S+)$/.exec(line) ?? [];
  if (seconds !== undefined) await student.simulation.run(Number(seconds) * 1000);
  else if (machine !== undefined) await (power === 'on' ? student.powerOn(machine) : student.powerOff(machine));
  else {
    const outcome = await student.attempt(line, LINE_LIMIT_MS, 'typed');
    if (outcome) process.stdout.write(`${outcome.stdout}${outcome.stderr}${outcome.exitCode === 0 ? '' : `[exit ${outcome.exitCode}]\n`}`);
    else process.stdout.write('[still running after a minute: Ctrl-C]\n');
  }
}
student.lab.close();
process.exit(0);
