// Puts the consensus core under the vectors: one member with its disk and application, made from a vector's settings
// and shown in a vector's form. Nothing here decides anything about Raft.

import { NONE, Raft, type Configuration, type Entry, type Message, type Snapshot } from '#raft';
import { changedConfiguration, RaftDisk } from '../simulation/control-plane/raft/raft-disk.ts';
import { seededRandom } from '../simulation/random.ts';
import { roleMachine } from '../unit/control-plane/raft/role-machine.ts';
import { confFields, readConf, readEntry, readMessage, readSnapshot, writeMessage } from './raft-forms.ts';
import { asList, asNumber, asString, onlyFields, type Json, type JsonObject } from './strict.ts';

const inFlightFields = ['inflight', 'maxInflight', 'maxInflightMsgs'];
const sizeFields = ['maxSizePerMsg', 'maxMessageBytes'];

/** Every setting of a member that a vector may name. */
export const configFields = [
  'id',
  'electionTick',
  'heartbeatTick',
  'preVote',
  'checkQuorum',
  'readOnly',
  ...inFlightFields,
  ...sizeFields,
  ...confFields,
];

/** A member's settings from a vector's `node` or `options`; unknown ones are refused. */
export function readConfig(from: JsonObject, id: number, where: string) {
  onlyFields(from, configFields, where);
  if ((from['readOnly'] ?? 'safe') !== 'safe') throw new Error(`${where}: the core has no lease reads`);
  const bound = (names: string[]): number => asNumber(names.map((name) => from[name]).find(Boolean) ?? Infinity, where);
  return {
    id,
    electionTicks: asNumber(from['electionTick'] ?? 3, where),
    heartbeatTicks: asNumber(from['heartbeatTick'] ?? 1, where),
    random: seededRandom(id * 7919),
    hasPreVote: from['preVote'] === true,
    checkQuorum: from['checkQuorum'] === true,
    maxAppendsInFlight: bound(inFlightFields),
    maxAppendLength: from['maxSizePerMsg'] === 0 ? 0 : bound(sizeFields),
  };
}

/** One member under test: the core, its disk, and an application that appends what it is given. */
export class VectorMember {
  node!: Raft;
  /** Committed entries handed to the application, since the start or the last clearing. */
  applied: Entry[] = [];
  /** Answers to read requests, since the start. */
  reads: { index: number; ctx: string }[] = [];
  /** The application's state after each applied entry. */
  #history: Snapshot[] = [];
  #outbox: Message[] = [];
  /** A vector's heartbeat names the latest read that it confirms, and the core's has a number. */
  #ctxOfRound = new Map<number, string>();
  #latestRead = '';

  constructor(
    readonly config: ReturnType<typeof readConfig>,
    readonly disk: RaftDisk,
  ) {
    this.restart();
  }

  get state(): Snapshot {
    return this.#history.at(-1)!;
  }

  get log(): Entry[] {
    const { firstIndex, lastIndex } = this.node;
    return Array.from({ length: lastIndex - firstIndex + 1 }, (_, at) => this.node.entryAt(firstIndex + at)!);
  }

  /** Replaces the core with one that knows only the disk. */
  restart(): void {
    const { config, disk } = this;
    [this.#history, this.#outbox, this.reads, this.#ctxOfRound] = [[disk.snapshot], [], [], new Map([[0, '']])];
    const roles = roleMachine({ hasPreVote: config.hasPreVote, isLearner: disk.snapshot.conf.learners.includes(config.id) });
    this.node = new Raft({ ...config, roles, snapshot: () => this.state }, disk.read());
  }

  propose(data: string, kind: Entry['kind'] = 'normal'): boolean {
    return this.node.propose(kind, data) === 'accepted';
  }

  read(ctx: string): void {
    this.node.read((this.#latestRead = ctx));
  }

  receive(value: Json, where: string): void {
    const message = readMessage(value, where, (ctx) => {
      const round = [...this.#ctxOfRound].findLast(([, known]) => known === ctx)?.[0] ?? -this.#ctxOfRound.size;
      this.#ctxOfRound.set(round, ctx);
      return round;
    });
    if (message.type === 'readIndex') this.#latestRead = message.ctx;
    this.node.receive(message);
  }

  describe(message: Message): JsonObject {
    return writeMessage(message, (round) => this.#ctxOfRound.get(round) ?? '');
  }

  /** The vectors expect each step's messages apart, and the core would combine those that wait together. */
  collectMessages(): void {
    for (const message of this.node.takeMessages()) {
      if (message.type === 'heartbeat' && !this.#ctxOfRound.has(message.round)) this.#ctxOfRound.set(message.round, this.#latestRead);
      this.#outbox.push(message);
    }
  }

  compact(index: number): void {
    const snapshot = this.#history.find((state) => state.index === index);
    if (!snapshot) throw new Error(`entry ${index} can't be compacted`);
    this.disk.compact(snapshot);
    this.node.compact(index);
  }

  /** Writes and applies all that is pending, and returns the messages since the last call. */
  finishWork(): Message[] {
    for (;;) {
      this.collectMessages();
      this.node.applyCommitted((entry) => this.#apply(entry));
      this.collectMessages();
      this.reads.push(...this.node.takeReads());
      const write = this.node.takeWrite();
      if (!write) break;
      this.disk.write(write);
      if (write.snapshot) this.#history = [write.snapshot];
      this.node.finishWrite();
    }
    // The vectors' disk always has the commit index, which the core writes only along with other changes.
    this.disk.state = { ...this.disk.state, commit: this.node.commit };
    return this.#outbox.splice(0);
  }

  #apply(entry: Entry): Configuration | undefined {
    const { index, term, kind, data } = entry;
    const changed = kind === 'conf' ? changedConfiguration(this.state.conf, data) : undefined;
    this.applied.push(entry);
    this.#history.push({ index, term, conf: changed ?? this.state.conf, data: this.state.data + (kind === 'conf' ? '' : data) });
    return changed;
  }
}

const diskFields = ['term', 'vote', 'commit', 'log', 'snapshot', 'snapshotIndex', 'snapshotTerm', 'snapshotData'];

/** A disk as a vector describes it: hard state, and a log from index 1 or behind a snapshot. */
export function readDisk(from: JsonObject, conf: Configuration, where: string): RaftDisk {
  onlyFields(from, [...diskFields, ...confFields], where);
  const n = (name: string): number => asNumber(from[name] ?? 0, `${where}.${name}`);
  const stored = from['snapshot'] === undefined || from['snapshot'] === null ? undefined : readSnapshot(from['snapshot'], where);
  const index = stored?.index ?? n('snapshotIndex');
  const named = from['voters'] === undefined ? conf : readConf(from, where);
  const snapshot: Snapshot = {
    index,
    term: stored?.term ?? (from['snapshotTerm'] === undefined ? Math.min(index, 1) : n('snapshotTerm')),
    conf: stored !== undefined && stored.conf.voters.length > 0 ? stored.conf : named,
    data: stored?.data ?? asString(from['snapshotData'] ?? '', where),
  };
  const entries = asList(from['log'] ?? [], where).map((row, i): Entry => readRow(row, index + 1 + i, where));
  return new RaftDisk(snapshot, { term: n('term'), vote: n('vote') || NONE, commit: n('commit') }, entries);
}

function readRow(value: Json, index: number, where: string): Entry {
  if (typeof value === 'number') return { index, term: value, kind: 'normal', data: '' };
  const row = asList(value, where);
  if (row.length === 3) {
    const [term, kind, data] = row;
    const entry: JsonObject = { index, term: term!, data: data! };
    if (kind === 'conf') entry['kind'] = 'conf';
    return readEntry(entry, where);
  }
  if (row.length !== 2) throw new Error(`${where}: a log row is [term, data], not ${JSON.stringify(row)}`);
  return readEntry({ index, term: row[0]!, data: row[1]! }, where);
}
