/** `kubectl create token` requests a ServiceAccount token from the TokenRequest API, and prints it. */
import { StatusError, type KubeObject } from '#apimachinery';
import { RequestError, resources } from '#client';
import { defineFlag, outputFlags } from '../../common-flags.ts';
import type { Command } from '../../command.ts';
import { pathOf } from '../../discovery.ts';
import { CommandError, UsageError } from '../../errors.ts';
import type { Flags } from '../../flags.ts';
import { objectPrinter } from '../../printers/output.ts';

const BOUND_KINDS = ['Node', 'Pod', 'Secret'];

function checkFlags(flags: Flags): void {
  const durationMs = flags.durationMs('duration');
  if (durationMs < 0) throw new CommandError('--duration must be greater than or equal to 0');
  if (durationMs % 1000 !== 0) throw new CommandError('--duration cannot be expressed in units less than seconds');
  if (flags.list('audience').includes('')) throw new CommandError('--audience must not be an empty string');
  const kind = flags.text('bound-object-kind');
  const stray = ['bound-object-name', 'bound-object-uid'].find((name) => kind === '' && flags.text(name) !== '');
  if (stray) throw new CommandError(`--${stray} can only be set if --bound-object-kind is provided`);
  if (kind === '') return;
  if (!BOUND_KINDS.includes(kind)) throw new CommandError(`supported --bound-object-kind values are ${BOUND_KINDS.join(', ')}`);
  if (flags.text('bound-object-name') === '') throw new CommandError('--bound-object-name is required if --bound-object-kind is provided');
}

export const createToken: Command = {
  name: 'token',
  short: 'Print a short-lived token that logs in as a ServiceAccount',
  usage: 'SERVICE_ACCOUNT_NAME [options]',
  completes: 'none',
  flags: [
    ...outputFlags,
    defineFlag('audience', 'array', 'Who should accept the token, by default the API server. You can repeat this flag.'),
    defineFlag('duration', 'duration', 'How long the token should be valid, such as 30m. The API server may choose another lifetime.', {
      initial: '0s',
    }),
    defineFlag('bound-object-kind', 'string', 'Make the token valid only while a Pod, Secret or Node exists. Give the kind here.'),
    defineFlag('bound-object-name', 'string', 'The object that --bound-object-kind refers to.'),
    defineFlag('bound-object-uid', 'string', 'Fail unless the bound object has this UID.'),
  ],
  async run({ session, flags, args, path }) {
    const [name] = args;
    if (name === undefined || args.length > 1) throw new UsageError(`exactly one NAME is required, got ${args.length}`, path);
    if (name === '') throw new CommandError('service account name is required');
    checkFlags(flags);
    const printer = objectPrinter(session, flags, false);
    const kind = flags.text('bound-object-kind');
    const spec = {
      audiences: flags.list('audience').length ? flags.list('audience') : null,
      expirationSeconds: flags.durationMs('duration') / 1000 || null,
      boundObjectRef: kind ? { kind, apiVersion: 'v1', name: flags.text('bound-object-name'), uid: flags.text('bound-object-uid') } : null,
    };
    try {
      const answer = await session.json<KubeObject & { status: { token: string } }>({
        method: 'POST',
        path: pathOf(resources.serviceaccounts, session.namespace, name, 'token'),
        contentType: 'application/json',
        body: {
          apiVersion: 'authentication.k8s.io/v1',
          kind: 'TokenRequest',
          metadata: { creationTimestamp: null },
          spec,
          status: { token: '', expirationTimestamp: null },
        },
      });
      await session.out(printer ? printer.text(answer) : `${answer.status.token}\n`);
    } catch (error) {
      if (error instanceof StatusError || error instanceof RequestError) throw new CommandError(`failed to create token: ${error.message}`);
      throw error;
    }
  },
};
