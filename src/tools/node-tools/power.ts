/** systemd's commands `reboot`, `poweroff`, `halt` and `shutdown`. In the lab, `halt` also powers the machine off. */
import type { Process, Program } from '#host';
import { applet, UsageError, type GivenOptions, type OptionSpec } from '#shell';
import type { Shutdown, ShutdownPlan } from '#systemd';
import { timestampText } from './systemctl/unit-text.ts';

type Action = ShutdownPlan['action'];

const MINUTE_MS = 60_000;
const DAY_MS = 24 * 60 * MINUTE_MS;

const POWER_OPTIONS: OptionSpec = { flags: 'pf', long: { poweroff: 'p', force: 'f' }, longFlags: ['help', 'halt', 'reboot', 'no-wall'] };
const SHUTDOWN_OPTIONS: OptionSpec = {
  flags: 'HPrhc',
  long: { halt: 'H', poweroff: 'P', reboot: 'r' },
  longFlags: ['help', 'no-wall', 'show'],
};

const powerOnHint = ({ machineName }: Shutdown): string =>
  `To power it on again, run "minikube node start ${machineName}" on the workstation.\n`;

const POWER_HELP = `[OPTIONS...]

Options:
  -p --poweroff  Switch the machine off; reboot ignores this
     --halt      Switch the machine off
     --reboot    Boot the machine again
  -f --force     Kill the processes without waiting for them
     --no-wall   Don't print the broadcast message
`;

const SHUTDOWN_HELP = `shutdown [OPTIONS...] [TIME] [MESSAGE...]

TIME is now, +MINUTES or HH:MM. The default is +1.

Options:
  -P -h --poweroff  Switch the machine off (the default)
  -H --halt         The same, in this lab
  -r --reboot       Boot the machine again
  -c                Cancel a scheduled shutdown
     --show         Show the scheduled shutdown
     --no-wall      Don't print the broadcast message
`;

const timeOf = ({ clock }: Process, atMs: number): string => timestampText(clock.wallMs() + atMs - clock.monotonicMs());

const scheduledText = (process: Process, { action, atMs }: ShutdownPlan): string =>
  `${action === 'reboot' ? 'Reboot' : 'Shutdown'} scheduled for ${timeOf(process, atMs)}, use 'shutdown -c' to cancel.\n`;

function changePlan(process: Process, shutdown: Shutdown, plan: ShutdownPlan | undefined): void {
  if (process.credentials.uid !== 0) throw new UsageError('Access denied');
  if (plan ?? shutdown.plan()) process.kernel?.noteChange();
  shutdown.schedule(plan);
}

/** Schedules a shutdown and announces it. The operands after the first are a message. Throws UsageError unless the user is root. */
export async function requestShutdown(
  process: Process,
  shutdown: Shutdown,
  action: Action,
  options: GivenOptions,
  delayMs = 0,
): Promise<number> {
  const { clock, stderr, terminal, hostname } = process;
  const plan = { action, atMs: clock.monotonicMs() + delayMs, isForced: options.has('f') };
  changePlan(process, shutdown, plan);
  if (terminal && !options.has('no-wall')) {
    const message = options.operands.slice(1).join(' ');
    const notice = `The system will ${action === 'reboot' ? action : 'power off'} ${delayMs > 0 ? `at ${timeOf(process, plan.atMs)}` : 'now'}!`;
    await stderr.write(
      `\nBroadcast message from root@${hostname} on pts/0 (${timestampText(clock.wallMs())}):\n\n${message && `${message}\n`}${notice}\n\n`,
    );
  }
  if (delayMs > 0) await stderr.write(scheduledText(process, plan));
  if (action === 'poweroff') await stderr.write(powerOnHint(shutdown));
  return 0;
}

/** Creates the reboot, poweroff or halt program. */
export const powerCommand = (shutdown: Shutdown, usual: Action): Program =>
  applet(POWER_OPTIONS, async (process, options) => {
    if (options.has('help')) return process.stdout.write(`${process.name} ${POWER_HELP}\n${powerOnHint(shutdown)}`).then(() => 0);
    const chosen = options.last('reboot', 'halt')?.name;
    const action = chosen === undefined ? usual : chosen === 'reboot' ? chosen : 'poweroff';
    // Allow one operand for reboot. The real command passes it to the firmware, which is why `reboot now` works.
    if (options.operands.length > (action === 'reboot' ? 1 : 0)) return process.stderr.write('Too many arguments.\n').then(() => 1);
    return requestShutdown(process, shutdown, action, options);
  });

function delayOf(time: string, wallMs: number): number | undefined {
  if (time === 'now') return 0;
  if (/^\+?\d{1,7}$/.test(time)) return Number(time) * MINUTE_MS;
  const [, hours, minutes] = /^([01]?\d|2[0-3]):([0-5]?\d)$/.exec(time) ?? [];
  return hours === undefined ? undefined : DAY_MS - ((wallMs - (Number(hours) * 60 + Number(minutes)) * MINUTE_MS) % DAY_MS);
}

export const shutdownCommand = (shutdown: Shutdown): Program =>
  applet(SHUTDOWN_OPTIONS, async (process, options) => {
    const { stdout, stderr, clock } = process;
    if (options.has('help')) return stdout.write(`${SHUTDOWN_HELP}\n${powerOnHint(shutdown)}`).then(() => 0);
    if (options.has('show')) {
      const plan = shutdown.plan();
      await stderr.write(plan ? scheduledText(process, plan) : 'No scheduled shutdown.\n');
      return plan ? 0 : 1;
    }
    if (options.has('c')) {
      changePlan(process, shutdown, undefined);
      return 0;
    }
    const [time = '+1'] = options.operands;
    const delayMs = delayOf(time, clock.wallMs());
    if (delayMs === undefined) return stderr.write(`Failed to parse time specification: ${time}\n`).then(() => 1);
    return requestShutdown(process, shutdown, options.last('r', 'h', 'H', 'P')?.name === 'r' ? 'reboot' : 'poweroff', options, delayMs);
  });
