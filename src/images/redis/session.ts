/** One client's session. It handles authentication, transactions and subscriptions, and looks up other commands in the command table. */
import { commands, globMatcher, type CommandContext } from './commands/index.ts';
import { CommandError } from './database.ts';
import { encodeReply, isError, OK, type Reply } from './resp.ts';
import type { ServerState, Subscriber } from './server-state.ts';

export interface SessionParts {
  readonly context: CommandContext;
  readonly self: Subscriber;
  readonly address: string;
  /** Called after a write command, to send it to the append-only file and the replicas. */
  readonly onWrite: (words: readonly string[]) => void;
}

/** One client's session. `run` returns a command's reply, or undefined if there is nothing more to send. */
export interface Session {
  run(words: readonly string[]): Reply | undefined;
  /** Cleans up after the client disconnects. */
  end(): void;
  /** True after QUIT, when the connection should close. */
  readonly isOver: boolean;
}

const IN_SUBSCRIPTION: readonly string[] = ['subscribe', 'unsubscribe', 'psubscribe', 'punsubscribe', 'ping', 'quit'];
/** The session's own commands that EXEC can run. */
const IN_TRANSACTION: readonly string[] = ['auth', 'hello', 'publish', 'unwatch'];

const unknownCommand = (name: string, args: readonly string[]): Reply => ({
  error: `ERR unknown command '${name}', with args beginning with: ${args.map((arg) => `'${arg}' `).join('')}`,
});

/** Returns the error reply for an unknown command or a wrong number of arguments, or undefined if there is none. */
function findCommandError([name = '', ...args]: readonly string[]): Reply | undefined {
  const lower = name.toLowerCase();
  if (!Object.hasOwn(commands, lower)) return unknownCommand(name, args);
  const { arity } = commands[lower]!;
  const fits = arity > 0 ? args.length + 1 === arity : args.length + 1 >= -arity;
  return fits ? undefined : { error: `ERR wrong number of arguments for '${lower}' command` };
}

/** Runs a command from the `commands` table, and passes it to `onWrite` if it's a write. */
export function execute(context: CommandContext, words: readonly string[], onWrite: SessionParts['onWrite']): Reply {
  const errorReply = findCommandError(words);
  if (errorReply) return errorReply;
  const [name = '', ...args] = words;
  const command = commands[name.toLowerCase()]!;
  if (command.isWrite && context.server.master) return { error: "READONLY You can't write against a read only replica." };
  try {
    const reply = command.run(context, args);
    context.server.commandsProcessed++;
    if (!command.isWrite) return reply;
    // Wrap a write to another database in SELECT commands, so that a reader of the log can join at any write and assume database 0.
    const { index } = context.db;
    for (const logged of index === 0 ? [words] : [['SELECT', String(index)], words, ['SELECT', '0']]) onWrite(logged);
    return reply;
  } catch (error) {
    if (error instanceof CommandError) return { error: error.message };
    throw error;
  }
}

/** Publishes a message, and returns the number of subscribers that received it. */
function publish({ channels, patterns }: ServerState, channel: string, message: string): number {
  let reached = 0;
  for (const subscriber of channels.get(channel) ?? []) {
    subscriber.send(encodeReply(['message', channel, message]));
    reached++;
  }
  for (const [pattern, subscribers] of patterns) {
    if (!globMatcher(pattern)(channel)) continue;
    for (const subscriber of subscribers) subscriber.send(encodeReply(['pmessage', pattern, channel, message]));
    reached += subscribers.size;
  }
  return reached;
}

/** Tracks one client's pub/sub subscriptions. */
function subscriptions(server: ServerState, self: Subscriber) {
  const own = { subscribe: new Set<string>(), psubscribe: new Set<string>() };
  const registry = { subscribe: server.channels, psubscribe: server.patterns };
  const count = (): number => own.subscribe.size + own.psubscribe.size;
  const leave = (kind: 'subscribe' | 'psubscribe', name: string): void => {
    own[kind].delete(name);
    const subscribers = registry[kind].get(name);
    subscribers?.delete(self);
    if (subscribers?.size === 0) registry[kind].delete(name);
  };
  return {
    count,
    join(kind: 'subscribe' | 'psubscribe', names: readonly string[]): void {
      for (const name of names) {
        own[kind].add(name);
        registry[kind].set(name, (registry[kind].get(name) ?? new Set()).add(self));
        self.send(encodeReply([kind, name, count()]));
      }
    },
    leave(kind: 'subscribe' | 'psubscribe', names: readonly string[]): void {
      const leaving = names.length ? names : [...own[kind]];
      const word = kind === 'subscribe' ? 'unsubscribe' : 'punsubscribe';
      if (!leaving.length) self.send(encodeReply([word, null, count()]));
      for (const name of leaving) {
        leave(kind, name);
        self.send(encodeReply([word, name, count()]));
      }
    },
    leaveAll(): void {
      for (const kind of ['subscribe', 'psubscribe'] as const) for (const name of [...own[kind]]) leave(kind, name);
    },
  };
}

/** Runs SHUTDOWN, which replies only with an error. */
function shutDown(server: ServerState, args: readonly string[]): Reply | undefined {
  if (args.length === 1 && args[0]!.toUpperCase() === 'ABORT') return { error: 'ERR No shutdown in progress.' };
  const has = (option: string): boolean => args.some((word) => word.toLowerCase() === option);
  if (!args.every((word) => /^(nosave|save|now|force)$/i.test(word)) || (has('save') && has('nosave')))
    return { error: 'ERR syntax error' };
  server.shutDown(has('save') ? 'save' : has('nosave') ? 'nosave' : 'default');
  return undefined;
}

export function createSession({ context, self, address, onWrite }: SessionParts): Session {
  const { server } = context;
  const subscribed = subscriptions(server, self);
  let isAuthenticated = false;
  let isOver = false;
  let queue: (readonly string[])[] | undefined;
  const password = (): string => server.config.get('requirepass') ?? '';
  const authenticate = (given: string | undefined): Reply => {
    if (!password())
      return {
        error:
          'ERR AUTH <password> called without any password configured for the default user. Are you sure your configuration is correct?',
      };
    if (given !== password()) return { error: 'WRONGPASS invalid username-password pair or user is disabled.' };
    isAuthenticated = true;
    return OK;
  };
  const own: Readonly<Record<string, (args: readonly string[]) => Reply | undefined>> = {
    auth: (args) => authenticate(args.at(-1)),
    hello: () => [
      'server',
      'redis',
      'version',
      server.version,
      'proto',
      2,
      'mode',
      'standalone',
      'role',
      server.master ? 'replica' : 'master',
    ],
    quit() {
      isOver = true;
      return OK;
    },
    multi() {
      if (queue) return { error: 'ERR MULTI calls can not be nested' };
      queue = [];
      return OK;
    },
    watch: () => OK,
    unwatch: () => OK,
    subscribe: (names) => void subscribed.join('subscribe', names),
    psubscribe: (names) => void subscribed.join('psubscribe', names),
    unsubscribe: (names) => void subscribed.leave('subscribe', names),
    punsubscribe: (names) => void subscribed.leave('psubscribe', names),
    publish: ([channel = '', message = '']) => publish(server, channel, message),
    sync() {
      server.replicas.set(self, address);
      return server.db.dump();
    },
    shutdown: (args) => shutDown(server, args),
  };
  const runQueued = (words: readonly string[]): Reply => {
    const name = words[0]!.toLowerCase();
    if (!Object.hasOwn(own, name)) return execute(context, words, onWrite);
    return IN_TRANSACTION.includes(name) ? own[name]!(words.slice(1))! : { error: 'ERR Command not allowed inside a transaction' };
  };
  /** Handles a command after MULTI. EXEC and DISCARD end the transaction, and any other command is queued. */
  const inTransaction = (name: string, words: readonly string[]): Reply => {
    const queued = queue!;
    if (name === 'exec') {
      queue = undefined;
      if (queued.some((waiting) => findCommandError(waiting) && !Object.hasOwn(own, waiting[0]!.toLowerCase())))
        return { error: 'EXECABORT Transaction discarded because of previous errors.' };
      return queued.map(runQueued);
    }
    if (name === 'discard') {
      queue = undefined;
      return OK;
    }
    if (name === 'multi') return { error: 'ERR MULTI calls can not be nested' };
    queued.push(words);
    return (Object.hasOwn(own, name) ? undefined : findCommandError(words)) ?? { simple: 'QUEUED' };
  };
  return {
    run(words) {
      const name = (words[0] ?? '').toLowerCase();
      if (!name) return undefined;
      if (password() && !isAuthenticated && !['auth', 'hello', 'quit'].includes(name)) return { error: 'NOAUTH Authentication required.' };
      if (subscribed.count() > 0 && !IN_SUBSCRIPTION.includes(name))
        return {
          error: `ERR Can't execute '${name}': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed in this context`,
        };
      if (queue) return inTransaction(name, words);
      if (name === 'exec' || name === 'discard') return { error: `ERR ${name.toUpperCase()} without MULTI` };
      if (Object.hasOwn(own, name)) return own[name]!(words.slice(1));
      return execute(context, words, onWrite);
    },
    end() {
      subscribed.leaveAll();
      server.replicas.delete(self);
    },
    get isOver() {
      return isOver;
    },
  };
}

export const isFailure = (reply: Reply | undefined): boolean => reply !== undefined && isError(reply);
