/** `etcdctl auth` enables and disables authentication, and shows its status. */
import { isEtcdError } from '#etcd/errors';
import { CommandError, EXIT, type Command, type Context } from '../command.ts';

const ROOT = 'root';

function requireNoArgs({ args }: Context, verb: string): void {
  if (args.length > 0) throw new CommandError(`auth ${verb} command does not accept any arguments`, EXIT.badArgs);
}

const enable: Command = {
  name: 'auth enable',
  usage: '',
  summary: 'Require clients to log in (create the root user first)',
  async run(context) {
    requireNoArgs(context, 'enable');
    const { client, timeoutMs, print } = context;
    const request = (method: string, request: Record<string, unknown>): Promise<unknown> => client().auth(method, request, { timeoutMs });
    try {
      await request('AuthEnable', {});
    } catch (error) {
      // If the root user lacks the root role, etcdctl creates and grants it, and then retries.
      if (!isEtcdError(error, 'rootRoleNotExist')) throw error;
      await request('RoleAdd', { name: ROOT }).catch((failure: unknown) => {
        if (!isEtcdError(failure, 'roleAlreadyExist')) throw failure;
      });
      await request('UserGrantRole', { user: ROOT, role: ROOT });
      await request('AuthEnable', {});
    }
    await print('Authentication Enabled');
  },
};

const disable: Command = {
  name: 'auth disable',
  usage: '',
  summary: 'Let every client read and write without logging in',
  async run(context) {
    requireNoArgs(context, 'disable');
    await context.client().auth('AuthDisable', {}, { timeoutMs: context.timeoutMs });
    await context.print('Authentication Disabled');
  },
};

const status: Command = {
  name: 'auth status',
  usage: '',
  summary: 'Show whether clients have to log in',
  async run(context) {
    requireNoArgs(context, 'status');
    const { client, timeoutMs, printer, process } = context;
    const answer = await client().auth<{ enabled: boolean; authRevision: number }>('AuthStatus', {}, { timeoutMs });
    const text = `Authentication Status: ${answer.enabled}\nAuthRevision: ${answer.authRevision}\n`;
    await process.stdout.write(printer.auth(answer, text, { enabled: answer.enabled, authRevision: answer.authRevision }));
  },
};

export const authCommands: readonly Command[] = [enable, disable, status];
