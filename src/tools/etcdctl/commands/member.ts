/** `etcdctl member`: list, add (as a learner too), promote, update, remove. */
import { CommandError, EXIT, idOf, type Command, type Context } from '../command.ts';

function memberId({ args }: Context): string {
  if (args.length !== 1) throw new CommandError('member ID is not provided', EXIT.badArgs);
  return idOf(args[0]!, 'member ID arg');
}

const list: Command = {
  name: 'member list',
  usage: '',
  summary: "Show each member's ID, name and URLs",
  flags: [
    {
      name: 'consistency',
      type: 'string',
      initial: 'l',
      usage: 'l (linearizable) needs a quorum and is current; s (serializable) asks one member and may be stale',
    },
  ],
  async run({ client, printer, process, timeoutMs, flags }) {
    await process.stdout.write(
      printer.memberList(await client().memberList({ linearizable: flags.text('consistency') !== 's' }, { timeoutMs })),
    );
  },
};

const add: Command = {
  name: 'member add',
  usage: '<memberName> [options]',
  summary: 'Announce a new member, before you start it',
  flags: [
    {
      name: 'learner',
      initial: 'false',
      type: 'bool',
      usage: 'add it without a vote, so that the quorum stays the same while it catches up',
    },
    { name: 'peer-urls', initial: '', type: 'list', usage: 'where the other members will reach it, separated by commas' },
  ],
  async run({ args, flags, client, printer, process, timeoutMs, print }) {
    const [name] = args;
    if (name === undefined) throw new CommandError('member name not provided', EXIT.badArgs);
    if (args.length > 1) throw new CommandError(`too many arguments: ${args.join(' ')}`, EXIT.badArgs);
    const peerUrls = flags.list('peer-urls');
    if (peerUrls.length === 0) throw new CommandError('member peer urls not provided', EXIT.badArgs);
    const answer = await client().memberAdd({ peerUrls, ...(flags.on('learner') && { isLearner: true }) }, { timeoutMs });
    await process.stdout.write(printer.memberAdd(answer));
    if (printer.format !== 'simple') return;
    const cluster = answer.members.flatMap((member) =>
      member.peerUrls.map((url) => `${member.id === answer.member.id ? name : member.name}=${url}`),
    );
    await print(
      `\nETCD_NAME="${name}"\nETCD_INITIAL_CLUSTER="${cluster.join(',')}"\nETCD_INITIAL_ADVERTISE_PEER_URLS="${peerUrls.join(',')}"\nETCD_INITIAL_CLUSTER_STATE="existing"`,
    );
  },
};

const remove: Command = {
  name: 'member remove',
  usage: '<memberID>',
  summary: 'Take a member out, so that it no longer counts toward the quorum',
  async run(context) {
    const id = memberId(context);
    await context.process.stdout.write(
      context.printer.memberRemove(id, await context.client().memberRemove({ id }, { timeoutMs: context.timeoutMs })),
    );
  },
};

const update: Command = {
  name: 'member update',
  usage: '<memberID> [options]',
  summary: "Change a member's peer URLs",
  flags: [{ name: 'peer-urls', initial: '', type: 'list', usage: 'where the other members reach it from now on, separated by commas' }],
  async run(context) {
    const id = memberId(context);
    const peerUrls = context.flags.list('peer-urls');
    if (peerUrls.length === 0) throw new CommandError('member peer urls not provided', EXIT.badArgs);
    await context.process.stdout.write(
      context.printer.memberUpdate(id, await context.client().memberUpdate({ id, peerUrls }, { timeoutMs: context.timeoutMs })),
    );
  },
};

const promote: Command = {
  name: 'member promote',
  usage: '<memberID>',
  summary: 'Give a vote to a learner that has caught up',
  async run(context) {
    const id = memberId(context);
    await context.process.stdout.write(
      context.printer.memberPromote(id, await context.client().memberPromote({ id }, { timeoutMs: context.timeoutMs })),
    );
  },
};

export const memberCommands: readonly Command[] = [list, add, remove, update, promote];
