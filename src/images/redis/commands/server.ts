/** Commands on the server itself. */
import { parseSetting, SettingError } from '../configuration.ts';
import { CommandError, DATABASE_COUNT } from '../database.ts';
import { OK } from '../resp.ts';
import { infoText, type ServerState } from '../server-state.ts';
import { isOtherDirective } from '../setting-names.ts';
import { integer, read, syntaxError, type CommandContext, type CommandTable } from './command.ts';
import { globMatcher } from './keys.ts';

const IMMUTABLE = ['databases', 'appenddirname', 'appendfilename', 'replicaof'];

/** Checks all pairs of CONFIG SET before any of them is applied. */
function checkedSettings(server: ServerState, words: readonly string[]): Map<string, string> {
  const settings = new Map<string, string>();
  for (let at = 0; at < words.length; at += 2) {
    const name = words[at]!.toLowerCase();
    const failure = (reason: string): Error =>
      new CommandError(`ERR CONFIG SET failed (possibly related to argument '${name}') - ${reason}`);
    if (!server.config.has(name) && isOtherDirective(name)) throw failure("the lab doesn't simulate this setting");
    if (!server.config.has(name)) throw new CommandError(`ERR Unknown option or number of arguments for CONFIG SET - '${words[at]}'`);
    if (IMMUTABLE.includes(name)) throw failure("can't set immutable config");
    try {
      settings.set(name, parseSetting(name, words[at + 1]!));
    } catch (error) {
      throw error instanceof SettingError ? failure(error.message) : error;
    }
  }
  return settings;
}

function config({ server }: CommandContext, [verb, ...words]: readonly string[]) {
  switch (verb!.toUpperCase()) {
    case 'GET':
      return [...server.config].filter(([name]) => words.some((glob) => globMatcher(glob.toLowerCase())(name))).flat();
    case 'SET':
      if (words.length < 2 || words.length % 2) throw new CommandError("ERR wrong number of arguments for 'config|set' command");
      for (const [name, value] of checkedSettings(server, words)) server.config.set(name, value);
      return OK;
    case 'RESETSTAT':
      server.commandsProcessed = 0;
      server.connectionsReceived = 0;
      return OK;
    default:
      throw new CommandError(`ERR unknown subcommand '${verb}'. Try CONFIG HELP.`);
  }
}

function client({ server }: CommandContext, [verb]: readonly string[]) {
  switch (verb!.toUpperCase()) {
    case 'SETNAME':
    case 'SETINFO':
      return OK;
    case 'GETNAME':
      return null;
    case 'ID':
      return server.connectionsReceived;
    default:
      throw new CommandError(`ERR unknown subcommand '${verb}'. Try CLIENT HELP.`);
  }
}

function pubsub({ server }: CommandContext, [verb, ...names]: readonly string[]) {
  switch (verb!.toUpperCase()) {
    case 'CHANNELS':
      return [...server.channels.keys()].filter((name) => names[0] === undefined || globMatcher(names[0])(name));
    case 'NUMSUB':
      return names.flatMap((name) => [name, server.channels.get(name)?.size ?? 0]);
    case 'NUMPAT':
      return server.patterns.size;
    default:
      throw new CommandError(`ERR unknown subcommand '${verb}'. Try PUBSUB HELP.`);
  }
}

/** Returns the reply to the ROLE command, for a master or a replica. */
function role({ master, replicas }: ServerState) {
  return master
    ? ['slave', master.host, master.port, master.isLinkUp ? 'connected' : 'connect', 0]
    : ['master', 0, [...replicas.values()].map((address) => [address, '6379', '0'])];
}

export const serverCommands: CommandTable = {
  ping: read(-1, (_context, [text]) => text ?? { simple: 'PONG' }),
  echo: read(2, (_context, [text]) => text!),
  info: read(-1, ({ server, nowMs }, [name]) => infoText(server, name, nowMs())),
  config: read(-2, config),
  client: read(-2, client),
  pubsub: read(-2, pubsub),
  command: read(-1, (_context, [verb]) => (verb?.toUpperCase() === 'COUNT' ? 241 : [])),
  time: read(1, ({ nowMs }) => [String(Math.floor(nowMs() / 1000)), String((nowMs() % 1000) * 1000)]),
  lastsave: read(1, ({ server }) => Math.floor(server.lastSaveMs / 1000)),
  role: read(1, ({ server }) => role(server)),
  select: read(2, (context, [text]) => {
    const index = integer(text);
    if (index < 0 || index >= DATABASE_COUNT) throw new CommandError('ERR DB index is out of range');
    context.db = context.db.select(index);
    return OK;
  }),
  save: read(1, ({ server }) => {
    server.save();
    return OK;
  }),
  bgsave: read(-1, ({ server }) => {
    server.save();
    return { simple: 'Background saving started' };
  }),
  bgrewriteaof: read(1, ({ server }) => {
    server.save();
    return { simple: 'Background append only file rewriting started' };
  }),
  replicaof: read(3, ({ server }, [host, port]) => {
    if (host!.toUpperCase() === 'NO' && port!.toUpperCase() === 'ONE') server.config.set('replicaof', '');
    else if (/^\d+$/.test(port!)) server.config.set('replicaof', `${host} ${port}`);
    else throw syntaxError();
    server.followMaster();
    return OK;
  }),
};
