/** The operations that the faults are written in, and the observations of one run on either site. */
import { CLIENT_WARNING } from '../../scenarios/terminals.ts';
import { masked } from '../failover/agreement.ts';
import { until } from '../failover/play.ts';
import { addressOf, type Daemon, type Running, type Site, type Tool } from './site.ts';

/** Longer than an election, and than the 5 s for which etcd wants its peers connected before it changes the membership. */
const SETTLE_MS = 8_000;
const WARNINGS = new RegExp(`(${CLIENT_WARNING.source})+`, 'gm');

export type Observations = Record<string, string>;

export interface Fault {
  readonly id: string;
  readonly title: string;
  /** Such a fault needs much more CPU time, so it runs alone. */
  readonly hasApiServer?: boolean;
  play(trial: Trial): Promise<void>;
}

interface Status {
  readonly header: { readonly revision: number };
  readonly raftTerm: number;
  readonly errors?: readonly string[];
}

export const peerUrlOf = (host: number): string => `http://${addressOf(host)}:2380`;
export const clusterOf = (...hosts: number[]): string => `--initial-cluster=${hosts.map((host) => `m${host}=${peerUrlOf(host)}`).join()}`;
export const identityOf = (host: number): string[] => [
  `--name=m${host}`,
  `--data-dir=m${host}`,
  `--initial-advertise-peer-urls=${peerUrlOf(host)}`,
];

/** Keeps the fact that etcdctl logged warnings, but not their number or their text, which differs by version. */
const textOf = (code: number | undefined, output: string): string =>
  masked(`[${code ?? 'still running'}] ${output.replace(WARNINGS, '[warning]\n')}`).replace(/(?<=memberID:)\d+/g, 'ID');

/** A program whose state can be read without waiting for it. */
export class Started {
  #code: number | undefined;

  constructor(readonly running: Running) {
    void running.exit.then((code) => (this.#code = code));
  }

  get result(): string {
    return textOf(this.#code, this.running.output());
  }

  /** Returns the exit code, and the first match in the log. */
  state(pattern: RegExp): string {
    return textOf(this.#code, pattern.exec(this.running.output())?.[0] ?? 'not logged');
  }

  async stop(signal: 'TERM' | 'KILL' = 'KILL'): Promise<void> {
    this.running.kill(signal);
    await this.running.exit;
  }
}

export class Trial {
  readonly observations: Observations = {};
  readonly #members = new Map<number, Started>();
  #cuts: [number, number][] = [];

  constructor(readonly site: Site) {}

  note(name: string, value: string | number | boolean): void {
    if (name in this.observations) throw new Error(`Two observations are named "${name}".`);
    this.observations[name] = String(value);
  }

  /** Notes etcdctl's exit code and output. */
  async see(name: string, host: number, line: string): Promise<void> {
    this.note(name, await this.etcdctl(host, line));
  }

  start(program: Daemon | Tool, args: readonly string[], host?: number): Started {
    return new Started(this.site.spawn(program, args, host));
  }

  async run(program: Tool, args: readonly string[], host?: number): Promise<string> {
    const running = this.site.spawn(program, args, host);
    return textOf(await running.exit, running.output());
  }

  etcdctl(host: number, line: string): Promise<string> {
    return this.run('etcdctl', this.etcdctlArgs(host, line));
  }

  etcdctlArgs(host: number, line: string): string[] {
    return [`--endpoints=http://${addressOf(host)}:2379`, ...line.split(' ')];
  }

  /** Returns the unmasked output of a command that must succeed. */
  async outputOf(host: number, line: string): Promise<string> {
    const running = this.site.spawn('etcdctl', this.etcdctlArgs(host, line));
    if ((await running.exit) !== 0) throw new Error(`etcdctl ${line}: ${running.output()}`);
    return running.output();
  }

  async statusOf(host: number): Promise<Status> {
    return (JSON.parse(await this.outputOf(host, 'endpoint status -w json')) as { Status: Status }[])[0]!.Status;
  }

  async idOf(host: number): Promise<string> {
    return (await this.outputOf(host, 'endpoint status')).split(', ')[1]!;
  }

  async isLeader(host: number): Promise<boolean> {
    return (await this.outputOf(host, 'endpoint status')).split(', ')[4] === 'true';
  }

  async errorsOf(host: number): Promise<string> {
    return (await this.statusOf(host)).errors?.join() ?? '';
  }

  untilServing(host: number): Promise<void> {
    return until(this.site, `m${host} serves`, async () => (await this.etcdctl(host, 'get key')).startsWith('[0]'));
  }

  member(host: number): Started {
    return this.#members.get(host)!;
  }

  /** Stops the host's member if it runs, and starts it with these flags. Pre-vote is the default from etcd 3.5 on. */
  async startMember(host: number, ...flags: string[]): Promise<Started> {
    await this.#members.get(host)?.stop();
    const url = `http://${addressOf(host)}:2379`;
    const urls = [`--listen-client-urls=${url}`, `--advertise-client-urls=${url}`, `--listen-peer-urls=${peerUrlOf(host)}`];
    this.#members.set(host, this.start('etcd', [...identityOf(host), ...urls, '--pre-vote=true', ...flags], host));
    return this.member(host);
  }

  async erase(host: number): Promise<void> {
    await this.member(host).stop();
    this.site.remove(`m${host}`, host);
  }

  /** Starts a cluster that m1 leads, and in which `key` is `old`. */
  async found(hosts: readonly number[], ...flags: string[]): Promise<void> {
    for (const host of hosts) await this.startMember(host, clusterOf(...hosts), ...flags);
    for (const host of hosts) await this.untilServing(host);
    for (const host of hosts.slice(1)) if (await this.isLeader(host)) await this.outputOf(host, `move-leader ${await this.idOf(1)}`);
    await this.site.sleep(SETTLE_MS);
    if (!(await this.isLeader(1))) throw new Error("m1 doesn't lead.");
    await this.outputOf(1, 'put key old');
  }

  /** Returns the new member's ID. */
  async add(host: number, ...flags: string[]): Promise<string> {
    const output = await this.outputOf(1, ['member add', `m${host}`, `--peer-urls=${peerUrlOf(host)}`, ...flags].join(' '));
    this.note(`add m${host}`, masked(output.split('\n')[0]!.replace(/ +/g, ' ')));
    return /^Member +(\w+)/.exec(output)![1]!;
  }

  cut(from: number, to: number): void {
    this.site.setLink(from, to, true);
    this.#cuts.push([from, to]);
  }

  /** Cuts both directions between a host and each of the others. */
  separate(host: number, ...others: number[]): void {
    for (const other of others) {
      this.cut(host, other);
      this.cut(other, host);
    }
  }

  heal(): void {
    for (const [from, to] of this.#cuts) this.site.setLink(from, to, false);
    this.#cuts = [];
  }

  settle(): Promise<void> {
    return this.site.sleep(SETTLE_MS);
  }
}
