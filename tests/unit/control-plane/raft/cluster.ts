/** Raft members in memory. A test plays the peers of one `Host` itself, or connects several in a `Cluster`. */
import { Raft } from '#raft';
import type { Message } from '#raft';
import type {
  Configuration,
  Entry,
  RaftSettings,
  RoleEvent,
  Snapshot,
  StoredState,
  Write,
} from '../../../../src/control-plane/raft/types.ts';
import type { MessageBody } from '../../../../src/control-plane/raft/messages.ts';
import { roleMachine } from './role-machine.ts';

const MAX_PASSES = 100;

interface Options extends Partial<RaftSettings>, Partial<Configuration>, Partial<StoredPosition> {
  /** The terms of the stored entries. */
  log?: number[];
  /** The index and term of the stored snapshot. */
  base?: [number, number];
  hasPreVote?: boolean;
  /** An event that has no transition. */
  without?: RoleEvent;
}
type StoredPosition = Pick<StoredState, 'term' | 'vote' | 'commit'>;

/** Empty entries with the given terms, after `index`. */
export const entries = (index: number, terms: number[]): Entry[] =>
  terms.map((term, offset) => ({ index: index + offset + 1, term, kind: 'normal', data: '' }));
/** The data of a membership change. The host refuses a change without data. */
export const change = (voters: number[], learners: number[] = []) => JSON.stringify({ voters, learners });
export const append = (index: number, logTerm: number, terms: number[] = [], commit = 0) =>
  ({ type: 'append', index, logTerm, commit, entries: entries(index, terms) }) as const;
export const ack = (index: number) => ({ type: 'appendReply', success: true, index }) as const;
export const refusal = (index: number, hintIndex: number, hintTerm: number) =>
  ({ type: 'appendReply', success: false, index, hintIndex, hintTerm }) as const;
export const heartbeat = (commit = 0, round = 0) => ({ type: 'heartbeat', commit, round }) as const;
export const heartbeatReply = (round = 0) => ({ type: 'heartbeatReply', round }) as const;
export const vote = (index = 0, logTerm = 0, transfer = false) => ({ type: 'vote', index, logTerm, transfer }) as const;
export const preVote = (index = 0, logTerm = 0) => ({ type: 'preVote', index, logTerm, transfer: false }) as const;
export const voteReply = (granted: boolean) => ({ type: 'voteReply', granted }) as const;
export const preVoteReply = (granted: boolean) => ({ type: 'preVoteReply', granted }) as const;
export const snapshot = (index: number, term: number, voters = [1, 2, 3], learners: number[] = []) =>
  ({ type: 'snapshot', snapshot: { index, term, conf: { voters, learners }, data: 'state' } }) as const;
/** A message from member 1. */
export const sent = (to: number, term: number, body: MessageBody): Message => ({ from: 1, to, term, ...body });

/** One member and its disk. By default it's member 1 of three in term 1, with a timeout of 10 ticks and a heartbeat on each. */
export class Host {
  raft: Raft;
  disk: StoredState;
  isDiskStalled = false;
  draws = 0;
  snapshotsTaken = 0;
  readonly events: string[] = [];
  readonly applied: Entry[] = [];
  readonly #options: Options;
  #write: Write | undefined;

  constructor(options: Options = {}) {
    const { log = [], base = [0, 0], term = log.at(-1) ?? 1, vote = 0, commit = 0, voters = [1, 2, 3], learners = [] } = options;
    this.#options = options;
    this.disk = {
      term,
      vote,
      commit,
      snapshot: { index: base[0], term: base[1], conf: { voters, learners } },
      entries: entries(base[0], log),
    };
    this.raft = this.restart();
  }

  /** Loses everything that isn't on the disk. */
  restart(): Raft {
    const { id = 1, hasPreVote = false, without, random = () => 0 } = this.#options;
    const machine = roleMachine({ hasPreVote, isLearner: this.disk.snapshot.conf.learners.includes(id) });
    const decide = (event: RoleEvent, term: number) => {
      this.events.push(`${event} ${term}`);
      return event === without ? undefined : machine.decide(event, term);
    };
    const draw = () => {
      this.draws++;
      return random();
    };
    const defaults = { id, electionTicks: 10, heartbeatTicks: 1, checkQuorum: false, maxAppendLength: 1000, maxAppendsInFlight: 8 };
    const roles = { role: machine.role, decide };
    this.#write = undefined;
    return (this.raft = new Raft({ ...defaults, ...this.#options, roles, random: draw, snapshot: () => this.#snapshot() }, this.disk));
  }

  #snapshot(): Snapshot {
    this.snapshotsTaken++;
    return { index: this.raft.applied, term: this.raft.termAt(this.raft.applied)!, conf: this.raft.configuration, data: 'state' };
  }

  get writeInProgress(): Write | undefined {
    return this.#write;
  }

  get terms(): number[] {
    const { firstIndex, lastIndex } = this.raft;
    return Array.from({ length: lastIndex - firstIndex + 1 }, (_, offset) => this.raft.entryAt(firstIndex + offset)!.term);
  }

  receive(from: number, body: MessageBody, term = this.raft.term): this {
    this.raft.receive({ from, to: this.raft.id, term, ...body });
    return this;
  }

  tick(count = 1): this {
    for (let done = 0; done < count; done++) this.raft.tick();
    return this;
  }

  campaign(): this {
    this.raft.campaign();
    return this;
  }

  propose(data = '', kind: Entry['kind'] = 'normal'): this {
    this.raft.propose(kind, data);
    return this;
  }

  read(ctx: string): this {
    this.raft.read(ctx);
    return this;
  }

  transfer(to: number): this {
    this.raft.transferLeadership(to);
    return this;
  }

  compact(index: number): this {
    this.raft.compact(index);
    return this;
  }

  /** Takes all messages, and returns those for one member if it's named. */
  take(to?: number): Message[] {
    return this.raft.takeMessages().filter((message) => to === undefined || message.to === to);
  }

  /** Lets the messages leave without looking at them. */
  flush(): this {
    this.take();
    return this;
  }

  startWrite(): this {
    this.#write ??= this.raft.takeWrite();
    return this;
  }

  /** Finishes the write in progress, or else starts and finishes one if it's needed. */
  write(): this {
    const write = this.startWrite().#write;
    if (!write) return this;
    const kept = write.snapshot ? [] : this.disk.entries.filter(({ index }) => index < write.firstIndex);
    this.disk = { ...write.state, snapshot: write.snapshot ?? this.disk.snapshot, entries: [...kept, ...write.entries] };
    this.#write = undefined;
    this.raft.finishWrite();
    return this;
  }

  apply(): this {
    this.raft.applyCommitted((entry) => {
      this.applied.push(entry);
      return entry.kind === 'conf' && entry.data ? (JSON.parse(entry.data) as Configuration) : undefined;
    });
    return this;
  }

  /** Wins the next term. Its empty entry is neither sent nor written yet. */
  elect(): this {
    this.campaign().write().flush();
    for (const id of this.raft.configuration.voters.slice(1)) this.receive(id, voteReply(true));
    return this;
  }

  /** Sends and writes a leader's log, receives these members' acknowledgments, and applies what's committed. */
  replicateTo(...ids: number[]): this {
    this.flush().write();
    for (const id of ids) this.receive(id, ack(this.raft.lastIndex));
    return this.flush().apply();
  }
}

/** An idle leader whose empty entry every member has. By default that's entry 1 of term 2. */
export function leader(options: Options = {}): Host {
  const host = new Host(options).elect();
  const { voters, learners } = host.raft.configuration;
  return host.replicateTo(...voters.slice(1), ...learners);
}

/** Three members on a network that delivers in order, and loses every message from or to an isolated member. */
export class Cluster {
  readonly hosts: [Host, Host, Host];
  readonly isolated = new Set<number>();
  readonly delivered: Message[] = [];

  constructor(optionsOf: (id: number) => Options = () => ({})) {
    const create = (id: number) => new Host({ id, ...optionsOf(id) });
    this.hosts = [create(1), create(2), create(3)];
  }

  /** Runs until no member has anything left to do. */
  settle(): void {
    for (let pass = 0; pass < MAX_PASSES; pass++) {
      const disks = this.hosts.map(({ disk }) => disk);
      const messages = this.hosts.flatMap((host) => host.apply().take());
      for (const host of this.hosts) if (!host.startWrite().isDiskStalled) host.write();
      if (messages.length === 0 && this.hosts.every(({ disk }) => disks.includes(disk))) return;
      for (const message of messages.filter(({ from, to }) => !this.isolated.has(from) && !this.isolated.has(to))) {
        this.delivered.push(message);
        this.hosts[message.to - 1]!.raft.receive(message);
      }
    }
    throw new Error("The cluster didn't settle.");
  }

  tick(count = 1): void {
    for (let done = 0; done < count; done++) {
      for (const host of this.hosts) host.tick();
      this.settle();
    }
  }
}
