/**
 * Provides the variables of a lesson's expressions: machines, etcd, API objects, and the requests and commands since the step began. It
 * uses lab events and watches, and doesn't poll.
 */
import type { Lab, LabEvents, MachineInfo } from '#lab';
import { endWallMsOf, History, push } from './history.ts';
import { ObjectLists, type DeletedObject, type ListsMark, type ObservedObject } from './object-lists.ts';
import type { KubectlRecord, RequestRecord } from './requests.ts';
import { RESOURCES } from './resources.ts';

/** The tolerance for floating-point error in a span's end time. */
const ROUNDING_MS = 0.01;

/** A machine, with its components keyed by name in `parts`. */
type MachineFact = MachineInfo & { readonly parts: Readonly<Record<string, MachineInfo['components'][number]>> };

interface MemberFact {
  readonly machine: string;
  readonly state: string;
  readonly role: string;
  readonly term: number;
  readonly commit: number;
}

/** etcd's state, as its members report it. */
interface EtcdFact {
  /** The leader's machine, or an empty string while there is no leader. */
  readonly leader: string;
  readonly term: number;
  readonly members: readonly MemberFact[];
  /** The number of serving members. */
  readonly running: number;
  /** The leaders elected since the step began, oldest first. */
  readonly led: readonly { readonly machine: string; readonly term: number; readonly seconds: number }[];
  /** The number of serving members over time, in seconds since the step began. The last interval is open-ended. */
  readonly served: readonly { readonly running: number; readonly from: number; readonly until: number }[];
}

/** The state when the step began. `requests`, `commands` and `etcd.led` are from the previous step. */
interface Before {
  readonly machines: readonly MachineFact[];
  readonly machine: Readonly<Record<string, MachineFact>>;
  readonly etcd: EtcdFact;
  readonly requests: readonly RequestRecord[];
  readonly commands: readonly KubectlRecord[];
  readonly [plural: string]: unknown;
}

const factOf = (machine: MachineInfo): MachineFact => ({
  ...machine,
  parts: Object.fromEntries(machine.components.map((component) => [component.name, component])),
});

const serverOf = (workstation: MachineFact | undefined): unknown => workstation?.parts.cluster?.facts?.server;

type Machines = ReadonlyMap<string, MachineFact>;

/** The observer's state at the time of a snapshot. */
export interface ObserverMark {
  readonly machines: Machines;
  readonly lists: ListsMark;
  readonly historyAt: (wallMs: number) => History;
  readonly led: EtcdFact['led'];
  readonly served: EtcdFact['served'];
  readonly goneBefore: readonly DeletedObject[];
  readonly before: Before | undefined;
}

function membersOf(machines: Machines): Pick<EtcdFact, 'leader' | 'term' | 'members' | 'running'> {
  const members = [...machines.values()].flatMap(({ name, state, parts }): MemberFact[] => {
    const { etcd } = parts;
    if (!etcd) return [];
    const { role = '', term = 0, commit = 0 } = etcd.raft ?? {};
    return [{ machine: name, state: state === 'running' ? etcd.state : state, role, term, commit }];
  });
  const serving = members.filter(({ state }) => state.startsWith('serving'));
  const term = Math.max(0, ...serving.map((member) => member.term));
  // Require the latest term, because a partitioned member may still report itself as the leader of an older one.
  const leader = serving.find((member) => member.role === 'leader' && member.term === term);
  return { leader: leader?.machine ?? '', term, members, running: serving.length };
}

/** The current state of the machines and etcd, without any history. */
export interface MachineFacts extends Pick<Before, 'machines' | 'machine'> {
  readonly etcd: ReturnType<typeof membersOf>;
}

export function factsOf(listed: readonly MachineInfo[]): MachineFacts {
  const machines = new Map(listed.map((machine) => [machine.name, factOf(machine)]));
  return { machines: [...machines.values()], machine: Object.fromEntries(machines), etcd: membersOf(machines) };
}

const statesOf = (machine: MachineFact | undefined): string =>
  JSON.stringify([machine?.state, machine?.components.map(({ name, state, leader = false }) => [name, state, leader]).sort()]);

const withHigherTerms = (etcd: EtcdFact, by: number): EtcdFact => ({
  ...etcd,
  term: etcd.term + by,
  members: etcd.members.map((member) => ({ ...member, term: member.term + by })),
});

export class Observer {
  readonly #lab: Lab;
  #lists: ObjectLists;
  #plurals = [...RESOURCES.keys()];
  readonly #ends: (() => void)[] = [];
  readonly #machines = new Map<string, MachineFact>();
  /** While a snapshot is being restored, expressions see the machines as they were in it. */
  #restoring: Machines | undefined;
  #history: History;
  /** The time from which spans count. Those that ended earlier belong to a previous step or to a restore. */
  #spansFromMs: number;
  #led: EtcdFact['led'] = [];
  #served: EtcdFact['served'][number][] = [];
  /** The Raft term that began when a restored snapshot resumed. */
  #resumedTerm = 0;
  #goneBefore: readonly DeletedObject[] = [];
  #before: Before | undefined;

  constructor(lab: Lab, onUpdate: () => void) {
    const onChange = (): void => {
      this.#lists.retryDue();
      onUpdate();
    };
    this.#lab = lab;
    this.#spansFromMs = lab.time.now;
    this.#history = new History(lab.time.now);
    this.#lists = new ObjectLists(lab, onUpdate);
    this.#ends.push(
      lab.on('notice', ({ fact }) => {
        if (fact?.what !== 'taken-away') return;
        this.#machines.delete(fact.machine);
        this.#noteServing();
        onChange();
      }),
      lab.on('machine', (machine) => {
        // Retry the failed lists at once if the workstation's kubeconfig now points to another server.
        if (machine.name === 'workstation' && serverOf(this.#machines.get(machine.name)) !== serverOf(factOf(machine)))
          this.#lists.retryDue(true);
        this.#machines.set(machine.name, factOf(machine));
        this.#noteServing();
        onChange();
      }),
      lab.on('raft', ({ machine, role, term }) => {
        if (role === 'leader' && !this.#restoring) this.#noteLeader(machine, term);
      }),
      lab.on('log', (log) => this.#dateElection(log)),
      lab.on('span', (span) => {
        if (endWallMsOf(span) < this.#spansFromMs - ROUNDING_MS) return;
        this.#history.add(span);
        onChange();
      }),
      lab.on('cluster', () => {
        this.#machines.clear();
        if (this.#restoring) return;
        this.#lists = this.#lists.recreate();
        // Restart the step's timing, because the new cluster's clock may be behind the old one.
        this.#countFromNow();
      }),
      lab.on('faults', onChange),
      lab.on('time', onChange),
    );
  }

  #noteLeader(machine: string, term: number): void {
    if (term <= Math.max(this.#before?.etcd.term ?? 0, this.#led.at(-1)?.term ?? 0, this.#resumedTerm)) return;
    this.#led = [...this.#led, { machine, term, seconds: this.seconds }];
  }

  /** Corrects the time of the latest election from the leader's log line, which is exact, while the `raft` event arrives late. */
  #dateElection({ component, machine, message, wallMs }: LabEvents['log']): void {
    const last = this.#led.at(-1);
    if (component !== 'etcd' || last?.machine !== machine || !message.endsWith(` became leader at term ${last.term}`)) return;
    const seconds = Math.max(0, (wallMs - this.#history.sinceMs) / 1_000);
    if (seconds < last.seconds) this.#led = this.#led.with(-1, { ...last, seconds });
  }

  /** Lab seconds since the step began. */
  get seconds(): number {
    return (this.#lab.time.now - this.#history.sinceMs) / 1_000;
  }

  /** Starts watching the resources that these expressions name. */
  follow(texts: readonly string[], customResources: readonly string[] = []): void {
    const words = new Set(texts.flatMap((text) => text.split(/\W+/)));
    this.#plurals = [...RESOURCES.keys(), ...customResources];
    for (const plural of this.#plurals) if (words.has(plural)) this.#lists.follow(plural);
  }

  /** Refreshes the machines' states now, instead of waiting for their events. */
  async listMachines(): Promise<void> {
    for (const machine of await this.#lab.machines.list()) this.#machines.set(machine.name, factOf(machine));
  }

  /** Starts a step by saving the current state as `before` and clearing the history. */
  async begin(): Promise<void> {
    await this.listMachines();
    this.#before = {
      ...Object.fromEntries(this.#plurals.map((plural) => [plural, this.#lists.peek(plural)])),
      machines: [...this.#visibleMachines.values()],
      machine: Object.fromEntries(this.#visibleMachines),
      etcd: this.#etcd(),
      requests: this.#history.requests,
      commands: this.#history.commands,
    };
    this.#countFromNow();
  }

  #countFromNow(): void {
    this.#spansFromMs = this.#lab.time.now;
    this.#history = new History(this.#spansFromMs);
    this.#resumedTerm = 0;
    this.#led = [];
    this.#served = [];
    this.#noteServing();
    this.#goneBefore = this.#lists.gone;
  }

  #noteServing(): void {
    const { running } = this.#etcd();
    const last = this.#served.at(-1);
    if (last?.running === running) return;
    if (last) this.#served.splice(-1, 1, { ...last, until: this.seconds });
    push(this.#served, { running, from: this.seconds, until: Number.MAX_SAFE_INTEGER });
  }

  get #visibleMachines(): Machines {
    return this.#restoring ?? this.#machines;
  }

  #etcd(): EtcdFact {
    return { ...membersOf(this.#visibleMachines), led: this.#led, served: this.#served };
  }

  /** Whether etcd has a leader, and every member and API server is serving. It's also true in a lab of blank machines, which has none. */
  get isControlPlaneUp(): boolean {
    const { leader, members, running } = this.#etcd();
    if (members.length === 0) return this.#lab.spec.controlPlanes === 0;
    const nodes = [...this.#visibleMachines.values()].filter(({ roles }) => roles.includes('control-plane'));
    const areServersUp = nodes.every(({ parts }) => parts['kube-apiserver']?.state === 'running');
    return leader !== '' && running === members.length && areServersUp;
  }

  mark(): ObserverMark {
    return {
      machines: new Map(this.#visibleMachines),
      lists: this.#lists.mark(),
      historyAt: this.#history.mark(),
      led: this.#led,
      served: [...this.#served],
      goneBefore: this.#goneBefore,
      before: this.#before,
    };
  }

  /**
   * Resets the observer to `mark`, whose snapshot from `wallMs` is being restored. Resuming restarts every process and holds an election,
   * which checks must not mistake for the learner's work. So spans are ignored until `onAnswering`, and machine events until `endRestore`.
   */
  beginRestore(mark: ObserverMark, wallMs: number): void {
    this.#restoring = mark.machines;
    this.#lists = this.#lists.recreate(mark.lists);
    this.#history = mark.historyAt(wallMs);
    this.#spansFromMs = Infinity;
    this.#led = mark.led;
    this.#served = [...mark.served];
    this.#goneBefore = mark.goneBefore;
    this.#before = mark.before;
  }

  /** Called when the restored cluster is ready or has failed to start. */
  async onAnswering(): Promise<void> {
    this.#spansFromMs = this.#lab.time.now;
    this.#lists.retryDue(true);
    await this.listMachines();
  }

  /** Whether every machine and component is in the state that it had in the restored snapshot. */
  get isAsRestored(): boolean {
    return [...this.#visibleMachines].every(([name, machine]) => statesOf(machine) === statesOf(this.#machines.get(name)));
  }

  endRestore(): void {
    const was = this.#etcd();
    this.#restoring = undefined;
    const { leader, term } = this.#etcd();
    const hasKeptLeader = leader !== '' && leader === was.leader;
    this.#resumedTerm = hasKeptLeader ? term : 0;
    if (hasKeptLeader && this.#before) this.#before = { ...this.#before, etcd: withHigherTerms(this.#before.etcd, term - was.term) };
    if (leader !== '') this.#noteLeader(leader, term);
    this.#noteServing();
  }

  /** Whether every watched resource has been listed at least once. */
  get isListed(): boolean {
    return this.#lists.isListed;
  }

  /** Returns the value of a variable in an expression. */
  value(name: string): unknown {
    switch (name) {
      case 'machines':
        return [...this.#visibleMachines.values()];
      case 'machine':
        return Object.fromEntries(this.#visibleMachines);
      case 'etcd':
        return this.#etcd();
      case 'requests':
      case 'commands':
      case 'fetches':
      case 'spans':
        return this.#history[name];
      case 'looks':
        return this.#history.inspected;
      case 'etcdctl':
        return this.#history.etcdCalls;
      case 'gone':
        return this.#lists.gone.slice(this.#goneBefore.length);
      case 'faults':
        return this.#lab.faults.list();
      case 'before':
        return this.#before;
      case 'seconds':
        return this.seconds;
      default:
        return this.#lists.of(name) satisfies readonly ObservedObject[];
    }
  }

  close(): void {
    for (const end of this.#ends.splice(0)) end();
    this.#lists.close();
  }
}
