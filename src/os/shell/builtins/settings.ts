/** Builtins that show or set how the shell works: shopt, ulimit, times, umask, enable, help, caller, hash. */
import type { Builtin, RunningShell } from '../running-shell.ts';
import { refuse } from './builtin.ts';

/** Options of shopt that change something here; the others of bash are taken and forgotten. */
const SHOPT = ['dotglob', 'expand_aliases', 'failglob', 'inherit_errexit', 'nullglob'];

async function shopt(args: readonly string[], shell: RunningShell): Promise<number> {
  const { shopt: set } = shell.state;
  const [flag, ...rest] = args[0]?.startsWith('-') ? args : ['', ...args];
  const names = rest.length ? rest : SHOPT;
  if (flag === '-s' || flag === '-u') {
    for (const name of rest)
      if (flag === '-s') set.add(name);
      else set.delete(name);
    return 0;
  }
  if (flag !== '-q') await shell.writer(1).write(names.map((name) => `${name.padEnd(15)}\t${set.has(name) ? 'on' : 'off'}\n`).join(''));
  return names.every((name) => set.has(name)) || rest.length === 0 ? 0 : 1;
}

/** Letter → what it limits, and how much: those of a container. */
const LIMITS: readonly (readonly [letter: string, about: string, limit: string])[] = [
  ['c', 'core file size              (blocks, -c)', 'unlimited'],
  ['d', 'data seg size               (kbytes, -d)', 'unlimited'],
  ['f', 'file size                   (blocks, -f)', 'unlimited'],
  ['l', 'max locked memory           (kbytes, -l)', '8192'],
  ['m', 'max memory size             (kbytes, -m)', 'unlimited'],
  ['n', 'open files                          (-n)', '1048576'],
  ['s', 'stack size                  (kbytes, -s)', '8192'],
  ['t', 'cpu time                   (seconds, -t)', 'unlimited'],
  ['u', 'max user processes                  (-u)', 'unlimited'],
  ['v', 'virtual memory              (kbytes, -v)', 'unlimited'],
];

async function ulimit(args: readonly string[], shell: RunningShell): Promise<number> {
  const letter = /^-[SH]*([a-z])$/.exec(args[0] ?? '-f')?.[1];
  if (args.length > 1) return 0;
  if (letter === 'a')
    return shell
      .writer(1)
      .write(LIMITS.map(([, about, limit]) => `${about} ${limit}\n`).join(''))
      .then(() => 0);
  const found = LIMITS.find(([known]) => known === letter);
  if (!found) return refuse(shell, 'ulimit', `${args[0]}: invalid option`, 2);
  return shell
    .writer(1)
    .write(`${found[2]}\n`)
    .then(() => 0);
}

async function help(args: readonly string[], shell: RunningShell): Promise<number> {
  const names = [...shell.host.builtins.keys()].sort();
  if (shell.state.dialect === 'ash')
    return shell
      .writer(1)
      .write(`Built-in commands:\n------------------\n\t${names.join(' ')}\n`)
      .then(() => 0);
  const [topic] = args;
  if (topic === undefined) {
    const head = 'GNU bash, version 5.2.37(1)-release (x86_64-pc-linux-gnu)\nThese shell commands are defined internally.\n\n';
    return shell
      .writer(1)
      .write(`${head}${names.map((name) => ` ${name}\n`).join('')}`)
      .then(() => 0);
  }
  if (names.includes(topic))
    return shell
      .writer(1)
      .write(`${topic}: a shell builtin; the lab has no text for it.\n`)
      .then(() => 0);
  return refuse(shell, 'help', `no help topics match \`${topic}'.  Try \`help help' or \`man -k ${topic}' or \`info ${topic}'.`);
}

async function hash(args: readonly string[], shell: RunningShell): Promise<number> {
  if (args.length === 0 && shell.state.dialect === 'bash')
    return shell
      .writer(1)
      .write('hash: hash table empty\n')
      .then(() => 0);
  let status = 0;
  for (const name of args.filter((arg) => !arg.startsWith('-')))
    if (!shell.host.builtins.has(name) && !shell.find(name)) status = await refuse(shell, 'hash', `${name}: not found`);
  return status;
}

async function umask(args: readonly string[], shell: RunningShell): Promise<number> {
  if (args.length === 0 || args[0] === '-S') await shell.writer(1).write(args.length ? 'u=rwx,g=rx,o=rx\n' : '0022\n');
  return 0;
}

/** The builtins of this file. */
export const settingBuiltins: readonly Builtin[] = [
  { name: 'shopt', run: shopt },
  { name: 'ulimit', run: ulimit },
  { name: 'umask', run: umask },
  { name: 'hash', run: hash },
  { name: 'help', run: help },
  {
    name: 'times',
    run: (_args, shell) =>
      shell
        .writer(1)
        .write('0m0.000s 0m0.000s\n0m0.000s 0m0.000s\n')
        .then(() => 0),
  },
  {
    name: 'enable',
    run: (_args, shell) => {
      const names = [...shell.host.builtins.keys()].sort();
      return shell
        .writer(1)
        .write(names.map((name) => `enable ${name}\n`).join(''))
        .then(() => 0);
    },
  },
  { name: 'caller', run: (_args, shell) => Promise.resolve(shell.state.calls.length ? 0 : 1) },
];
