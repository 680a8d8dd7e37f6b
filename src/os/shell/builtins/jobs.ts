/** Job control: jobs, fg, bg, wait, kill, disown. */
import { jobLine, waitInForeground } from '../job-control.ts';
import { maySignal, parseSignal, SIGNAL_NUMBERS, type Job } from '../jobs.ts';
import type { Builtin, RunningShell } from '../running-shell.ts';
import type { DialectMessage } from '../dialect.ts';
import { refuse } from './builtin.ts';
import { waitUnlessTrapped } from '../traps.ts';

function findJob(shell: RunningShell, word: string | undefined): Job | undefined {
  const { jobs } = shell.state;
  if (word === undefined || word === '%%' || word === '%+' || word === '%') return jobs.at(-1);
  if (word === '%-') return jobs.at(-2);
  if (/^%\d+$/.test(word)) return jobs.find((job) => job.id === Number(word.slice(1)));
  if (word.startsWith('%')) return jobs.findLast((job) => job.text.startsWith(word.slice(1)));
  return jobs.find((job) => job.pid === Number(word));
}

/** For fg and bg, the percent sign is optional. */
const asJobSpec = (word = ''): string => word.replace(/^%?/, '%');

function forget(shell: RunningShell, job: Job): void {
  const at = shell.state.jobs.indexOf(job);
  if (at >= 0) shell.state.jobs.splice(at, 1);
}

async function listJobs(args: readonly string[], shell: RunningShell): Promise<number> {
  const { jobs: own, parentJobs = [] } = shell.state;
  const jobs = own.length > 0 ? [...own] : parentJobs.filter(({ state }) => state !== 'done');
  for (const job of [...jobs].sort((a, b) => a.id - b.id)) {
    if ((args.includes('-r') && job.state !== 'running') || (args.includes('-s') && job.state !== 'stopped')) continue;
    const line = jobLine(job, jobs);
    await shell
      .writer(1)
      .write(args.includes('-p') ? `${job.pid ?? ''}\n` : args.includes('-l') ? line.replace(/^(\[\d+\].) /, `$1 ${job.pid ?? ''}`) : line);
    if (job.state === 'done') forget(shell, job);
  }
  return 0;
}

/** Why there is no job to bring forward; without a prompt there is no job control. */
function noJob(shell: RunningShell, command: 'fg' | 'bg', word: string | undefined): Promise<number> {
  const { isInteractive, dialect } = shell.state;
  if (dialect === 'bash') return refuse(shell, command, isInteractive ? `${word ?? 'current'}: no such job` : 'no job control');
  return refuse(shell, command, word === undefined ? 'No current job' : `No such job: ${word}`, 2);
}

async function foreground(args: readonly string[], shell: RunningShell): Promise<number> {
  const job = findJob(shell, asJobSpec(args[0]));
  if (!job) return noJob(shell, 'fg', args[0]);
  await shell.writer(1).write(`${job.text}\n`);
  job.send('CONT');
  if (shell.job.terminal) return waitInForeground(job, shell.state.jobs, shell.job.terminal);
  // Without a terminal, the shell passes its own signal on.
  const code = await shell.job.untilSignalled(job.done).catch(async (error: unknown) => {
    job.send(shell.job.signal ?? 'INT');
    await job.done;
    throw error;
  });
  forget(shell, job);
  return code;
}

async function background(args: readonly string[], shell: RunningShell): Promise<number> {
  const job = findJob(shell, asJobSpec(args[0]));
  if (!job) return noJob(shell, 'bg', args[0]);
  job.send('CONT');
  await shell.writer(1).write(`[${job.id}]+ ${job.text} &\n`);
  return 0;
}

/** Waits for all of these jobs or for the first to end, and returns that one's status. A trapped signal ends the wait. */
async function waitForJobs(shell: RunningShell, jobs: readonly Job[], until: 'all' | 'first'): Promise<number | string> {
  const ends = jobs.map(({ done }) => done);
  const result = await waitUnlessTrapped(shell, until === 'all' ? Promise.all(ends).then(() => 0) : Promise.race(ends));
  const ended = typeof result === 'string' ? [] : jobs.filter(({ state }) => state === 'done');
  for (const job of until === 'all' ? ended : ended.slice(0, 1)) forget(shell, job);
  return result;
}

async function waitForOperands(args: readonly string[], shell: RunningShell): Promise<number | string> {
  if (args.length === 0) return waitForJobs(shell, shell.state.jobs, 'all');
  if (args[0] === '-n') {
    const jobs = args.length === 1 ? shell.state.jobs : args.slice(1).flatMap((word) => findJob(shell, word) ?? []);
    return jobs.length === 0 ? 127 : waitForJobs(shell, jobs, 'first');
  }
  let status: number | string = 0;
  for (const word of args) {
    const job = findJob(shell, word);
    if (!job) {
      status = 127;
      if (shell.state.dialect === 'bash')
        await refuse(shell, 'wait', word.startsWith('%') ? `${word}: no such job` : `pid ${word} is not a child of this shell`);
      continue;
    }
    status = await waitForJobs(shell, [job], 'first');
    if (typeof status === 'string') break;
  }
  return status;
}

async function wait(args: readonly string[], shell: RunningShell): Promise<number> {
  const result = await waitForOperands(args, shell);
  return typeof result === 'string' ? 128 + SIGNAL_NUMBERS[result]! : result;
}

async function kill(args: readonly string[], shell: RunningShell): Promise<number> {
  const words = [...args];
  if (words[0] === '-l' && words[1] !== undefined) {
    const asked = words[1].toUpperCase().replace(/^SIG/, '');
    const found = Object.entries(SIGNAL_NUMBERS).find(([name, number]) => name === asked || number === Number(asked) % 128);
    if (!found) return refuse(shell, 'kill', `${words[1]}: invalid signal specification`);
    return shell
      .writer(1)
      .write(`${/^\d+$/.test(asked) ? found[0] : found[1]}\n`)
      .then(() => 0);
  }
  if (words[0] === '-l') {
    await shell.writer(1).write(
      `${Object.entries(SIGNAL_NUMBERS)
        .map(([name, number]) => `${number}) SIG${name}`)
        .join(' ')}\n`,
    );
    return 0;
  }
  let signalName = 'TERM';
  if (words[0] === '-s' || words[0] === '-n') signalName = words.splice(0, 2)[1] ?? '';
  else if (/^-\w/.test(words[0] ?? '')) signalName = words.shift()!.slice(1);
  const signal = parseSignal(signalName);
  if (signal === undefined) return refuse(shell, 'kill', `${signalName}: invalid signal specification`);
  if (words[0] === '--') words.shift();
  const { dialect } = shell.state;
  if (words.length === 0) {
    if (dialect === 'ash') await shell.complain('you need to specify whom to kill');
    else if (dialect === 'dash')
      await refuse(shell, 'kill', 'Usage: kill [-s sigspec | -signum | -sigspec] [pid | job]... or\nkill -l [exitstatus]');
    else await shell.writer(2).write('kill: usage: kill [-s sigspec | -n signum | -sigspec] pid | jobspec ... or kill -l [sigspec]\n');
    return dialect === 'ash' ? 1 : 2;
  }
  // ash does not name the builtin here.
  const fail = async (words: DialectMessage, code = 1): Promise<number> => {
    await shell.complain(words, dialect === 'ash' ? undefined : 'kill');
    return code;
  };
  const invalid = words.find((word) => !/^(%|\d+$)/.test(word));
  if (invalid !== undefined) {
    const bash = invalid === '' ? "`': not a pid or valid job spec" : `${invalid}: arguments must be process or job IDs`;
    return fail({ bash, dash: `Illegal number: ${invalid}`, ash: `invalid number '${invalid}'` }, dialect === 'dash' ? 2 : 1);
  }
  let status = 0;
  for (const word of words) {
    const job = findJob(shell, word);
    if (job && job.state !== 'done') {
      if (signal) job.send(signal);
    } else if (word.startsWith('%')) status = await refuse(shell, 'kill', `${word}: no such job`);
    else {
      const { kernel, peers, userProcesses } = shell.host.process;
      const table = maySignal(shell.host.process, Number(word)) ? (peers ?? kernel ?? userProcesses) : undefined;
      const found = signal ? table?.signal(Number(word), signal) : table?.processes().some((info) => info.pid === Number(word));
      const reason = table ? 'No such process' : 'Operation not permitted';
      if (!found) status = await fail({ bash: `(${word}) - ${reason}`, dash: `${reason}\n`, ash: `can't kill pid ${word}: ${reason}` });
    }
  }
  return status;
}

/** The builtins of this file. */
export const jobBuiltins: readonly Builtin[] = [
  { name: 'jobs', run: listJobs },
  { name: 'fg', run: foreground },
  { name: 'bg', run: background },
  { name: 'wait', run: wait },
  { name: 'kill', run: kill },
  {
    name: 'disown',
    run: async (args, shell) => {
      const job = findJob(shell, args[0]);
      if (job) forget(shell, job);
      return job ? 0 : refuse(shell, 'disown', 'current: no such job');
    },
  },
];
