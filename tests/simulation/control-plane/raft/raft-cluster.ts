// A whole Raft cluster in virtual time under faults drawn from a seed: lost, repeated, late and reordered messages,
// one-way partitions, crashes at any point of a write, paused members, compaction, membership changes, transfers.
// No etcd above it: the state machine is a running digest. The same seed gives the same trace.

import { Raft, type Configuration, type Entry, type Message, type Write } from '#raft';
import { roleMachine } from '../../../unit/control-plane/raft/role-machine.ts';
import { EventQueue } from './event-queue.ts';
import { changedConfiguration } from './raft-disk.ts';
import { drawFaults, drawOptions, noFaults, noMarks, type Faults, type Marks, type Options } from './raft-faults.ts';
import { describeMember, digestEntry, foundMember, slots, snapshotOf, type Member } from './raft-member.ts';
import { RaftInvariants } from './raft-invariants.ts';
import { seededRandom } from '../../random.ts';

/** What a run came to. */
export interface SimulationResult {
  readonly seed: number;
  readonly events: number;
  /** Hash of everything that happened, in order. */
  readonly trace: number;
  readonly marks: Marks;
}

type Event =
  | { type: 'tick'; member: Member }
  | { type: 'deliver'; message: Message }
  | { type: 'written'; member: Member; life: number; write: Write }
  | { type: 'restart'; member: Member }
  | { type: 'resume'; member: Member }
  | { type: 'heal' }
  | { type: 'client' }
  | { type: 'fault' };

const tickInterval = 10;

export class RaftClusterSimulation {
  readonly #seed: number;
  readonly #queue = new EventQueue<Event>();
  readonly #invariants = new RaftInvariants();
  readonly #members: Member[] = [];
  /** One source of chance per concern, so that a draw more in one does not shift the others. */
  readonly #chance: Record<'network' | 'disk' | 'fault' | 'client', () => number>;
  readonly #options: Options;
  /** Most time that a write takes. */
  readonly #slowestWrite: number;
  #faults: Faults;
  /** Links that lose everything, as from*16+to. */
  readonly #cut = new Set<number>();
  #trace = 0x811c9dc5;
  #proposed = 0;
  #events = 0;
  readonly marks: Marks = noMarks();

  constructor(seed: number, faults?: Partial<Faults>) {
    this.#seed = seed;
    this.#chance = {
      network: seededRandom(seed * 4 + 1),
      disk: seededRandom(seed * 4 + 2),
      fault: seededRandom(seed * 4 + 3),
      client: seededRandom(seed * 4 + 4),
    };
    const draw = seededRandom(seed ^ 0x5bd1e995);
    this.#faults = { ...drawFaults(draw), ...faults };
    this.#options = drawOptions(draw);
    this.#slowestWrite = draw() < 0.5 ? 5 : 80;
    const initial = draw() < 0.5 ? 3 : slots;
    for (let id = 1; id <= slots; id++) this.#members.push(foundMember(id, initial));
    for (const member of this.#members) {
      this.#boot(member);
      this.#queue.add(draw() * tickInterval, { type: 'tick', member });
    }
    this.#queue.add(20, { type: 'client' });
    this.#queue.add(100, { type: 'fault' });
  }

  #boot(member: Member): void {
    const { disk, id } = member;
    const { snapshot } = disk;
    member.digest = Number(snapshot.data);
    member.conf = snapshot.conf;
    member.reads = new Map();
    member.writing = undefined;
    member.life++;
    const random = seededRandom(this.#seed * 31 + id * 1009 + member.life * 9176);
    const roles = roleMachine({ hasPreVote: this.#options.hasPreVote, isLearner: snapshot.conf.learners.includes(id) });
    const settings = { id, electionTicks: 10, heartbeatTicks: 1, random, roles, snapshot: () => snapshotOf(member), ...this.#options };
    member.node = new Raft(settings, disk.read());
    this.#invariants.restartedFrom(id, disk.state, disk);
    this.#invariants.restarted(member.node);
  }

  /** Events so far. */
  get events(): number {
    return this.#events;
  }

  /** Runs so many events, or fewer if the cluster falls silent. Throws InvariantViolation. */
  run(events: number): SimulationResult {
    for (let n = 0; n < events; n++) {
      const event = this.#queue.take();
      if (event === undefined) break;
      this.#events++;
      this.#handle(event);
    }
    this.marks.committed = this.#invariants.highestCommit;
    return { seed: this.#seed, events: this.#events, trace: this.#trace >>> 0, marks: this.marks };
  }

  /** Ends all faults and lets everybody run; whether within so many events all voters agree on a new entry. */
  healAndConverge(events: number): boolean {
    this.#faults = noFaults;
    this.#cut.clear();
    for (const member of this.#members) {
      member.isPaused = false;
      if (member.node === undefined) this.#boot(member);
    }
    const target = this.#invariants.highestCommit + 5;
    for (let n = 0; n < events; n += 200) {
      this.run(200);
      this.#stopRemoved();
      const leader = this.#members.find(({ node }) => node?.role === 'leader');
      if (leader === undefined) continue;
      const { voters } = leader.node!.configuration;
      if (voters.every((id) => (this.#members[id - 1]!.node?.applied ?? 0) >= target)) return true;
    }
    return false;
  }

  /** As in etcd, a removed member stops, and starts if it is added again; a leader would else go on without taking proposals. */
  #stopRemoved(): void {
    const live = this.#members.filter(({ node }) => node !== undefined);
    const [newest] = live.sort((a, b) => b.node!.applied - a.node!.applied);
    const { voters, learners } = newest!.node!.configuration;
    for (const member of this.#members) {
      const isMember = [...voters, ...learners].includes(member.id);
      if (!isMember) member.node = undefined;
      else if (member.node === undefined) this.#boot(member);
    }
  }

  /** What every member is, for a failure's text. */
  describe(): string {
    return [JSON.stringify(this.#options), ...this.#members.map(describeMember)].join('\n');
  }

  #note(...numbers: readonly number[]): void {
    for (const number of numbers) this.#trace = Math.imul(this.#trace ^ number, 0x01000193) ^ (this.#trace >>> 15);
  }

  #handle(event: Event): void {
    switch (event.type) {
      case 'tick':
        this.#queue.add(tickInterval, event);
        if (event.member.node !== undefined && !event.member.isPaused) {
          event.member.node.tick();
          this.#after(event.member);
        }
        return;
      case 'deliver':
        return this.#deliver(event.message);
      case 'written':
        return this.#written(event.member, event.life, event.write);
      case 'restart':
        if (event.member.node === undefined) this.#boot(event.member);
        return;
      case 'resume':
        event.member.isPaused = false;
        return;
      case 'heal':
        this.#cut.clear();
        return;
      case 'client':
        this.#queue.add(1 + this.#chance.client() * 10, event);
        return this.#client();
      case 'fault':
        this.#queue.add(20 + this.#chance.fault() * 60, event);
        return this.#fault();
    }
  }

  #deliver(message: Message): void {
    const member = this.#members[message.to - 1]!;
    if (member.node === undefined) return;
    if (member.isPaused) {
      // What a frozen member is sent waits for it.
      this.#queue.add(tickInterval, { type: 'deliver', message });
      return;
    }
    this.#note(message.from, message.to, message.term, message.type.length);
    member.node.receive(message);
    this.#after(member);
  }

  /** Checks a member after an input, and carries out what follows. Sometimes that's put off, so that inputs also come in batches. */
  #after(member: Member): void {
    const node = member.node!;
    this.#invariants.step(node);
    if (node.role === 'leader' && member.lastLeader !== node.term) {
      member.lastLeader = node.term;
      this.marks.elections++;
    }
    const { disk } = this.#chance;
    if (disk() < 0.2) return;
    for (const message of node.takeMessages()) this.#send(member, message);
    if (disk() < 0.8) node.applyCommitted((entry) => this.#apply(member, entry));
    this.#invariants.step(node);
    for (const { ctx, index } of node.takeReads()) this.#readDone(member, ctx, index);
    const write = node.takeWrite();
    if (!write) return;
    member.writing = write;
    this.#queue.add(1 + disk() * this.#slowestWrite, { type: 'written', member, life: member.life, write });
  }

  #written(member: Member, life: number, write: Write): void {
    if (member.life !== life || member.node === undefined) return;
    if (member.isPaused) {
      this.#queue.add(tickInterval, { type: 'written', member, life, write });
      return;
    }
    this.#persist(member, write);
    if (write.snapshot !== undefined) {
      member.digest = Number(write.snapshot.data);
      member.conf = write.snapshot.conf;
      this.marks.snapshotsRestored++;
    }
    member.writing = undefined;
    member.node.finishWrite();
    this.#after(member);
  }

  #persist({ disk, id }: Member, write: Write): void {
    if (write.firstIndex <= disk.lastIndex()) this.marks.truncations++;
    disk.write(write);
    this.#invariants.persisted(id, write.state, write.entries, disk);
    this.#note(id, disk.lastIndex(), write.state.term);
  }

  #apply(member: Member, entry: Entry): Configuration | undefined {
    const changed = entry.kind === 'conf' ? changedConfiguration(member.conf, entry.data) : undefined;
    if (changed) this.marks.confChanges++;
    member.conf = changed ?? member.conf;
    member.digest = digestEntry(member.digest, entry);
    this.#invariants.applied(member.id, entry.index, member.digest, member.conf);
    return changed;
  }

  #send(member: Member, message: Message): void {
    this.#invariants.sent(message, member.disk);
    const { network } = this.#chance;
    if (this.#cut.has(message.from * 16 + message.to) || network() < this.#faults.drop) {
      this.marks.dropped++;
      return;
    }
    const copies = network() < this.#faults.duplicate ? 2 : 1;
    if (copies > 1) this.marks.duplicated++;
    for (let n = 0; n < copies; n++) {
      const delay = network() < this.#faults.slow ? network() * 300 : 1 + network() * 4;
      this.#queue.add(delay, { type: 'deliver', message });
    }
  }

  #pick(chance: () => number): Member {
    return this.#members[Math.floor(chance() * this.#members.length)]!;
  }

  #client(): void {
    const { client } = this.#chance;
    const member = this.#pick(client);
    const { node } = member;
    if (node === undefined || member.isPaused) return;
    const kind = client();
    if (kind < 0.7) {
      if (node.propose('normal', `p${++this.#proposed}`) === 'accepted') this.#note(this.#proposed);
    } else if (kind < 0.7 + this.#faults.reconfigure * 0.2) {
      this.#reconfigure(node, client);
    } else {
      const ctx = `${member.id}.${member.life}.${++this.#proposed}`;
      member.reads.set(ctx, this.#invariants.highestCommit);
      node.read(ctx);
    }
    this.#after(member);
  }

  #reconfigure(node: Raft, chance: () => number): void {
    const change = `${'vlrv'[Math.floor(chance() * 4)]}${1 + Math.floor(chance() * slots)}`;
    // Keep two voters at least, so that a quorum can be had at the end.
    if (!change.startsWith('r') || node.configuration.voters.length > 2) node.propose('conf', change);
  }

  #readDone(member: Member, ctx: string, index: number): void {
    const committedBefore = member.reads.get(ctx);
    if (committedBefore === undefined) return;
    member.reads.delete(ctx);
    this.marks.reads++;
    this.#invariants.read(member.id, index, committedBefore);
  }

  #fault(): void {
    const { fault } = this.#chance;
    const member = this.#pick(fault);
    if (fault() < this.#faults.crash) this.#crash(member);
    if (fault() < this.#faults.partition) this.#partition();
    const { node } = member;
    if (node === undefined) return;
    if (fault() < this.#faults.pause) {
      member.isPaused = true;
      this.marks.pauses++;
      this.#queue.add(fault() * 800, { type: 'resume', member });
    }
    if (fault() < this.#faults.compact) this.#compact(member);
    if (fault() < this.#faults.transfer) {
      node.transferLeadership(1 + Math.floor(fault() * slots));
      this.marks.transfers++;
      this.#after(member);
    }
  }

  #crash(member: Member): void {
    if (member.node === undefined) return;
    this.marks.crashes++;
    if (member.writing !== undefined) {
      // The write under way may have reached the disk although nobody was told.
      this.marks.crashesDuringWrite++;
      if (this.#chance.fault() < 0.5) this.#persist(member, member.writing);
      else this.marks.writesLost++;
    }
    member.node = undefined;
    member.isPaused = false;
    this.#queue.add(20 + this.#chance.fault() * 500, { type: 'restart', member });
  }

  #partition(): void {
    const { fault } = this.#chance;
    this.marks.partitions++;
    const side = new Set(this.#members.filter(() => fault() < 0.5).map(({ id }) => id));
    const isOneWay = fault() < 0.3;
    for (const from of this.#members) {
      for (const to of this.#members) {
        if (side.has(from.id) !== side.has(to.id) && (!isOneWay || side.has(from.id))) this.#cut.add(from.id * 16 + to.id);
      }
    }
    this.#queue.add(100 + fault() * 600, { type: 'heal' });
  }

  #compact(member: Member): void {
    const { applied, firstIndex } = member.node!;
    // A leader's snapshot may be waiting for its write.
    if (applied <= member.disk.snapshot.index || applied < firstIndex) return;
    member.disk.compact(snapshotOf(member));
    member.node!.compact(applied - Math.floor(this.#chance.fault() * 5));
  }
}
