/** `etcdctl lease`: grant, revoke, timetolive, list, keep-alive. */
import { isEtcdError } from '#etcd/errors';
import { CommandError, EXIT, id16, idOf, RequestError, type Command, type Context } from '../command.ts';
import { failureOf } from '../failure.ts';

/**
 * Awaits a call, and turns a failure into a CommandError: "failed to ACTION lease". Without `action`, or after a failed login, the error
 * has the plain message and the exit code `badConnection`.
 */
async function attempt<Response>({ process, endpoints }: Context, call: Promise<Response>, action?: string): Promise<Response> {
  try {
    return await call;
  } catch (error) {
    const text = await failureOf(process, error, endpoints[0] ?? '');
    const isLoggedIn = !isEtcdError(error, 'authFailed');
    throw action && isLoggedIn ? new RequestError(`failed to ${action} lease (${text})`) : new RequestError(text, EXIT.badConnection);
  }
}

function oneId({ args }: Context, complaint: string): string {
  if (args.length !== 1) throw new CommandError(complaint, EXIT.badArgs);
  return idOf(args[0]!, 'lease ID arg');
}

const grant: Command = {
  name: 'lease grant',
  usage: '<ttl>',
  summary: 'Start a lease, whose keys are deleted when it expires',
  async run(context) {
    const { args, client, printer, process, timeoutMs } = context;
    if (args.length !== 1) throw new CommandError('lease grant command needs TTL argument', EXIT.badArgs);
    if (!/^[-+]?\d+$/.test(args[0]!))
      throw new CommandError(`bad TTL (strconv.ParseInt: parsing "${args[0]!}": invalid syntax)`, EXIT.badArgs);
    await process.stdout.write(
      printer.grant(await attempt(context, client().leaseGrant({ ttl: Number(args[0]) }, { timeoutMs }), 'grant')),
    );
  },
};

const revoke: Command = {
  name: 'lease revoke',
  usage: '<leaseID>',
  summary: 'End a lease now, and delete its keys',
  async run(context) {
    const { client, printer, process, timeoutMs } = context;
    const id = oneId(context, 'lease revoke command needs 1 argument');
    await process.stdout.write(printer.revoke(id, await attempt(context, client().leaseRevoke({ id }, { timeoutMs }), 'revoke')));
  },
};

const timeToLive: Command = {
  name: 'lease timetolive',
  usage: '<leaseID> [options]',
  summary: 'Show how long a lease has left',
  flags: [{ name: 'keys', initial: 'false', type: 'bool', usage: 'also list the keys that expire with it' }],
  async run(context) {
    const { client, printer, process, timeoutMs, flags } = context;
    const id = oneId(context, 'lease timetolive command needs lease ID as argument');
    await process.stdout.write(
      printer.timeToLive(await attempt(context, client().leaseTimeToLive({ id, keys: flags.on('keys') }, { timeoutMs })), flags.on('keys')),
    );
  },
};

const list: Command = {
  name: 'lease list',
  usage: '',
  summary: "Show the IDs of the leases that haven't expired",
  async run(context) {
    const { client, printer, process, timeoutMs } = context;
    await process.stdout.write(printer.leases(await attempt(context, client().leases({}, { timeoutMs }))));
  },
};

const keepAlive: Command = {
  name: 'lease keep-alive',
  usage: '[options] <leaseID>',
  summary: 'Renew a lease again and again, until Ctrl+C',
  flags: [
    {
      name: 'once',
      initial: 'false',
      type: 'bool',
      usage: 'renew it one time and exit',
    },
  ],
  async run(context) {
    const { client, printer, process, flags, interrupted, timeoutMs } = context;
    const id = oneId(context, 'lease keep-alive command needs lease ID as argument');
    for (;;) {
      const answer = await attempt(context, client().leaseKeepAliveOnce({ id }, { timeoutMs }));
      if (answer.ttl <= 0) {
        if (flags.on('once')) throw new CommandError('etcdserver: requested lease not found', EXIT.badConnection);
        await process.stdout.write(`lease ${id16(id)} expired or revoked.\n`);
        return;
      }
      await process.stdout.write(printer.keepAlive(answer));
      if (flags.on('once') || interrupted.aborted) return;
      // clientv3 renews after a third of the TTL.
      await process.clock.sleep((answer.ttl * 1_000) / 3, interrupted).catch((error: unknown) => {
        if (!interrupted.aborted) throw error;
      });
      if (interrupted.aborted) return;
    }
  },
};

export const leaseCommands: readonly Command[] = [grant, revoke, timeToLive, list, keepAlive];
