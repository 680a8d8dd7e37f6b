/** Job control: jobs, fg, bg, wait, kill, disown. */
import { jobLine, plainJobLine, waitInForeground } from '../job-control.ts';
import { maySignal, parseSignal, SIGNAL_NUMBERS, type Job, type SignalOrProbe } from '../jobs.ts';
import type { Builtin, RunningShell } from '../running-shell.ts';
import type { DialectMessage } from '../dialect.ts';
import { setVariable } from '../state.ts';
import { fail, forEachOperand, invalidName, isName, printLines, refuse, refuseUsage, withOptions, type BuiltinBody } from './builtin.ts';
import { signalNamed, SIGNALS, signalTable } from './signals.ts';
import { continueTrap, waitUnlessTrapped } from '../traps.ts';

function findJob(shell: RunningShell, word: string | undefined): Job | undefined {
  const { jobs } = shell.state;
  if (word === undefined || word === '%%' || word === '%+' || word === '%') return jobs.at(-1);
  if (word === '%-') return jobs.at(-2) ?? (shell.state.dialect === 'bash' ? jobs.at(-1) : undefined);
  if (word.startsWith('%?')) return jobs.findLast((job) => job.text.includes(word.slice(2)));
  if (/^%\d+$/.test(word)) return jobs.find((job) => job.id === Number(word.slice(1)));
  if (word.startsWith('%')) return jobs.findLast((job) => job.text.startsWith(word.slice(1)));
  return jobs.find((job) => job.pid === Number(word));
}

/** Adds the `%` to a job specification, because it's optional for fg and bg. */
const asJobSpec = (word = ''): string => word.replace(/^%?/, '%');

function forget(shell: RunningShell, job: Job): void {
  const at = shell.state.jobs.indexOf(job);
  if (at >= 0) shell.state.jobs.splice(at, 1);
}

function noSuchJob(word: string): DialectMessage {
  const plain = /^%[%+]?$/.test(word) ? 'No current job' : word === '%-' ? 'No previous job' : undefined;
  return { bash: `${word}: no such job`, dash: plain ?? `No such job: ${word}`, ash: plain ?? `${word}: no such job` };
}

const listJobs: BuiltinBody = async ({ last, operands }, shell) => {
  const { jobs: own, parentJobs = [], dialect, mode } = shell.state;
  const jobs = own.length > 0 ? [...own] : parentJobs.filter(({ state }) => state !== 'done');
  const [form, only] = [last('l', 'p')?.name, last('r', 's')?.name];
  const show = async (job: Job): Promise<number> => {
    // Without job control, dash and ash don't keep a job's text.
    const line = dialect === 'bash' || mode === 'prompt' ? jobLine(job, jobs) : plainJobLine(job, jobs, dialect);
    await shell
      .writer(1)
      .write(form === 'p' ? `${job.pid ?? ''}\n` : form ? line.replace(/^(\[\d+\] ?[-+ ]) {1,2}/, `$1 ${job.pid ?? ''} `) : line);
    if (job.state === 'done') forget(shell, job);
    return 0;
  };
  if (operands.length === 0)
    for (const job of dialect === 'bash' ? jobs.toSorted((a, b) => a.id - b.id) : jobs.toReversed())
      if (job.state.startsWith(only ?? '')) await show(job);
  return forEachOperand(operands, (word) => {
    const job = findJob(shell, asJobSpec(word));
    return job ? show(job) : fail(shell, 'jobs', noSuchJob(word));
  });
};

const hasJobControl = ({ state }: RunningShell): boolean => state.mode === 'prompt' || state.options['monitor'] === true;

/** Prints the error for a missing job, or for a shell without job control. */
function noJob(shell: RunningShell, command: 'fg' | 'bg', word: string | undefined): Promise<number> {
  const { isInteractive, dialect } = shell.state;
  if (dialect === 'bash')
    return refuse(shell, command, isInteractive || shell.state.options['monitor'] ? `${word ?? 'current'}: no such job` : 'no job control');
  const isKnown = findJob(shell, asJobSpec(word));
  return fail(shell, command, isKnown ? `job ${word ?? '(null)'} not created under job control` : noSuchJob(word ?? '%'));
}

async function foreground(args: readonly string[], shell: RunningShell): Promise<number> {
  const job = findJob(shell, asJobSpec(args[0]));
  if (!job || !hasJobControl(shell)) return noJob(shell, 'fg', args[0]);
  await shell.writer(1).write(`${job.text}\n`);
  job.send('CONT');
  if (shell.job.terminal) return waitInForeground(job, shell.state.jobs, shell.job.terminal);
  // Without a terminal, the shell forwards the signal that it receives to the job.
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
  if (!job || !hasJobControl(shell)) return noJob(shell, 'bg', args[0]);
  job.send('CONT');
  await shell.writer(1).write(`[${job.id}]+ ${job.text} &\n`);
  return 0;
}

/** Waits for the first of these jobs to end, and returns its status. A trapped signal ends the wait, and its name is returned. */
async function waitForFirst(shell: RunningShell, jobs: readonly Job[], pidVariable?: string): Promise<number | string> {
  const index = await waitUnlessTrapped(shell, Promise.race(jobs.map(({ done }, at) => done.then(() => at))));
  if (typeof index === 'string') return index;
  const job = jobs[index]!;
  forget(shell, job);
  if (pidVariable) setVariable(shell.state, pidVariable, String(job.pid));
  return job.done;
}

function refuseWait(shell: RunningShell, word: string): Promise<number> | number {
  const isBash = shell.state.dialect === 'bash';
  if (word.startsWith('%')) return refuse(shell, 'wait', noSuchJob(word), isBash ? 127 : 2);
  if (/^\d+$/.test(word)) return isBash ? refuse(shell, 'wait', `pid ${word} is not a child of this shell`, 127) : 127;
  return fail(shell, 'wait', { bash: `\`${word}': not a pid or valid job spec`, dash: `Illegal number: ${word}` });
}

/** The `wait` builtin. It always waits until the job exits, so `-f` has no effect. */
const wait: BuiltinBody = async ({ has, value, operands }, shell) => {
  const { jobs, variables } = shell.state;
  const frame = shell.stack.enter('builtin');
  const trapping = continueTrap(shell);
  if (trapping) return 128 + SIGNAL_NUMBERS[await trapping]!;
  const pidVariable = value('p');
  if (pidVariable !== undefined && !isName(pidVariable)) return fail(shell, 'wait', invalidName(pidVariable));
  if (pidVariable && !variables.get(pidVariable)?.readonly) variables.delete(pidVariable);
  let result: number | string = 0;
  if (has('n') && (operands.length === 0 || shell.state.dialect === 'bash')) {
    for (const word of operands) if (!findJob(shell, word)) await fail(shell, 'wait', noSuchJob(word));
    const chosen = operands.length === 0 ? [...jobs] : operands.flatMap((word) => findJob(shell, word) ?? []);
    result = chosen.length === 0 ? 127 : await waitForFirst(shell, chosen, pidVariable);
  } else if (operands.length === 0) {
    while (jobs.length > 0 && typeof result === 'number') result = await waitForFirst(shell, jobs.slice(0, 1));
    if (typeof result === 'number') return 0;
  } else
    for (; frame.at < operands.length; frame.at++) {
      const word = operands[frame.at]!;
      const job = findJob(shell, word);
      result = await (job ? waitForFirst(shell, [job], pidVariable) : refuseWait(shell, word));
      if (typeof result === 'string') break;
    }
  return typeof result === 'string' ? 128 + SIGNAL_NUMBERS[result]! : result;
};

/** Prints an error of `kill` and returns its status. ash omits the builtin's name from the message. */
async function refuseKill(shell: RunningShell, words: DialectMessage, dashStatus = 2): Promise<number> {
  const { dialect } = shell.state;
  await shell.complain(words, dialect === 'ash' ? undefined : 'kill');
  return dialect === 'dash' ? dashStatus : 1;
}

/** Implements `kill -l`, which converts a name to a number, and a number or an exit status to a name. */
function listSignals(words: readonly string[], shell: RunningShell): Promise<number> {
  const { dialect } = shell.state;
  if (words.length === 0) return printLines(shell, signalTable(dialect));
  return forEachOperand(words, (word) => {
    const isNumber = /^\d+$/.test(word);
    const name = isNumber ? (SIGNALS[Number(word) % 128] ?? (dialect === 'ash' && word)) : dialect !== 'dash' && signalNamed(word, dialect);
    if (name) return printLines(shell, [isNumber ? name : String(SIGNALS.indexOf(name))]);
    const dash = `${isNumber ? 'invalid signal number or exit status' : 'Illegal number'}: ${word}`;
    return refuseKill(shell, { bash: `${word}: invalid signal specification`, dash, ash: `unknown signal '${word}'` });
  });
}

function sendSignal(signal: SignalOrProbe, word: string, shell: RunningShell): Promise<number> | number {
  const job = findJob(shell, word);
  if (job && job.state !== 'done') {
    if (signal) job.send(signal);
    return 0;
  }
  if (word.startsWith('%')) return fail(shell, 'kill', noSuchJob(word));
  const { kernel, peers, userProcesses } = shell.host.process;
  const table = maySignal(shell.host.process, Number(word)) ? (peers ?? kernel ?? userProcesses) : undefined;
  if (signal ? table?.signal(Number(word), signal) : table?.processes().some((info) => info.pid === Number(word))) return 0;
  const reason = table ? 'No such process' : 'Operation not permitted';
  return refuseKill(shell, { bash: `(${word}) - ${reason}`, dash: `${reason}\n`, ash: `can't kill pid ${word}: ${reason}` }, 1);
}

async function kill(args: readonly string[], shell: RunningShell): Promise<number> {
  const { dialect, isLenient } = shell.state;
  const words = [...args];
  if (words[0] === '-l' || (words[0] === '-L' && dialect === 'bash')) return listSignals(words.slice(1), shell);
  const option = /^-\w/.test(words[0] ?? '') ? words.shift()! : '-TERM';
  const takesName = option === '-s' || (option === '-n' && (dialect === 'bash' || isLenient));
  const name = takesName ? words.shift() : option.slice(1);
  if (name === undefined)
    return refuseKill(shell, { bash: `${option}: option requires an argument`, dash: 'No arg for -s option', ash: "bad signal name 's'" });
  if (!signalNamed(name, dialect) && !(isLenient && signalNamed(name, 'bash'))) {
    const dash = option === '-s' ? `invalid signal number or name: ${name}` : `Illegal option -${name[0]}`;
    return refuseKill(shell, { bash: `${name}: invalid signal specification`, dash, ash: `bad signal name '${name}'` });
  }
  const signal = parseSignal(name);
  if (signal === undefined) return refuseKill(shell, `${name}: this signal is not supported in this lab`);
  if (words[0] === '--') words.shift();
  if (words.length === 0 && dialect === 'ash') return refuseKill(shell, 'you need to specify whom to kill');
  if (words.length === 0)
    return refuseUsage(shell, 'kill', {
      bash: '',
      dash: 'Usage: kill [-s sigspec | -signum | -sigspec] [pid | job]... or\nkill -l [exitstatus]',
    });
  const invalid = words.find((word) => !/^(%|\d+$)/.test(word));
  if (invalid === undefined) return forEachOperand(words, (word) => sendSignal(signal, word, shell));
  const bash = invalid === '' ? "`': not a pid or valid job spec" : `${invalid}: arguments must be process or job IDs`;
  return refuseKill(shell, { bash, dash: `Illegal number: ${invalid}`, ash: `invalid number '${invalid}'` });
}

/** The `disown` builtin. With `-h`, the job stays listed and nothing else changes, because this shell never sends HUP to a running job. */
const disown: BuiltinBody = ({ has, operands }, shell) => {
  const all = shell.state.jobs.filter(({ state }) => !has('r') || state === 'running').map(({ id }) => `%${id}`);
  return forEachOperand(operands.length > 0 ? operands : has('a') || has('r') ? all : ['%'], (word) => {
    const job = findJob(shell, word);
    if (job && !has('h')) forget(shell, job);
    return job ? 0 : refuse(shell, 'disown', noSuchJob(word === '%' ? 'current' : word));
  });
};

export const jobBuiltins: readonly Builtin[] = [
  withOptions('jobs', { bash: 'lprs', dash: 'lp' }, listJobs),
  { name: 'fg', run: foreground },
  { name: 'bg', run: background },
  withOptions('wait', { bash: 'fnp:', dash: '', ash: 'n' }, wait),
  { name: 'kill', letters: 'lLs:n:', run: kill },
  withOptions('disown', 'ahr', disown),
];
