/** The verbs of systemctl that start, stop and signal units. */
import { fullName, signalNamed, type JobResult, type JobType, type UnitStatus } from '#systemd';
import { reloadWarning } from './unit-text.ts';
import { refuse, type Call, type Verb } from './verb.ts';

const NOT_APPLICABLE = 3;
const NOT_LOADED = 5;

const CAUSES: { readonly [result in UnitStatus['result']]?: string } = {
  'exit-code': 'the control process exited with error code',
  signal: 'a fatal signal was delivered to the control process',
  timeout: 'a timeout was exceeded',
  protocol: 'the service did not take the steps required by its unit configuration',
  resources: 'of unavailable resources or another system error',
  'start-limit-hit': 'start of the service was attempted too often',
};

function failureText(id: string, result: Exclude<JobResult, 'done'>, cause: string | undefined): string {
  return {
    canceled: `Job for ${id} canceled.`,
    dependency: `A dependency job for ${id} failed. See 'journalctl -xe' for details.`,
    assert: `Assertion failed on job for ${id}.`,
    invalid: `${id} is not active, cannot reload.`,
    failed: `Job for ${id} failed${cause ? ` because ${cause}` : ''}.\nSee "systemctl status ${id}" and "journalctl -xeu ${id}" for details.`,
  }[result];
}

export async function runJob({ process, services, options }: Call, type: JobType, name: string): Promise<number> {
  const id = fullName(name);
  const needsReload = services.unit(name)?.needsReload;
  const job = services.enqueue(type, name);
  if (typeof job === 'string') {
    const hint = job.includes('bad unit file') ? `\nSee system logs and 'systemctl status ${id}' for details.` : '';
    const code = /not (found|loaded)\.$/.test(job) ? NOT_LOADED : type === 'reload' ? NOT_APPLICABLE : 1;
    return refuse(process, `Failed to ${type} ${id}: ${job}${hint}`, code);
  }
  process.kernel?.noteChange();
  if (needsReload) await process.stderr.write(`${reloadWarning(name)}\n`);
  if (options.has('no-block')) return 0;
  const result = await job;
  const cause = CAUSES[services.unit(name)?.result ?? 'success'];
  // Yield before reporting, so that a systemctl that was interrupted during the job stops here. The job itself continues in systemd.
  await process.yield();
  return result === 'done' ? 0 : refuse(process, failureText(id, result, cause));
}

const isDown = (unit: UnitStatus | undefined): boolean => unit?.state === 'inactive' || unit?.state === 'failed';

const ifRunning =
  (verb: Verb): Verb =>
  async (call, name) =>
    isDown(call.services.unit(name)) ? 0 : verb(call, name);

const restart: Verb = (call, name) => runJob(call, 'restart', name);

const reloadOrRestart: Verb = (call, name) => {
  const unit = call.services.unit(name);
  return runJob(call, unit?.state === 'active' && unit.definition.value('ExecReload') ? 'reload' : 'restart', name);
};

export const JOB_VERBS: Readonly<Record<string, Verb>> = {
  start: (call, name) => runJob(call, 'start', name),
  stop: (call, name) => runJob(call, 'stop', name),
  reload: (call, name) => runJob(call, 'reload', name),
  restart,
  'try-restart': ifRunning(restart),
  'reload-or-restart': reloadOrRestart,
  'try-reload-or-restart': ifRunning(reloadOrRestart),
  'force-reload': ifRunning(reloadOrRestart),
  async 'reset-failed'({ process, services }, name) {
    const unit = services.unit(name);
    if (!unit) return refuse(process, `Failed to reset failed state of unit ${fullName(name)}: Unit ${fullName(name)} not loaded.`);
    if (unit.state === 'failed') process.kernel?.noteChange();
    services.resetFailed(unit.name);
    return 0;
  },
  async kill({ process, services, options }, name) {
    const [unit, signal, whom = 'all'] = [services.unit(name), signalNamed(options.value('s') ?? 'TERM'), options.value('kill-whom')];
    const failed = (reason: string): Promise<number> => refuse(process, `Failed to kill unit ${fullName(name)}: ${reason}`);
    if (!signal) return refuse(process, `Failed to parse signal string ${options.value('s')!}.`);
    if (!unit) return failed(`Unit ${fullName(name)} not loaded.`);
    if (!process.kernel) return failed('Access denied');
    if (whom !== 'all' && whom !== 'main' && whom !== 'control') return failed(`Invalid who argument: ${whom}`);
    const pids = unit.members.filter((pid) => whom === 'all' || pid === unit[whom]?.pid);
    if (pids.length === 0 && whom !== 'all') return failed(`No ${whom} process to kill`);
    for (const pid of pids) process.kernel.signal(pid, signal);
    return 0;
  },
};
