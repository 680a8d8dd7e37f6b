/** Plays a fault on either side, and returns a trace of everything that happened. agreement.ts judges the traces. */
import { PERIODS_S } from './agreement.ts';
import { allOf, BALANCER, ETCD_LEADER, etcdctl, isSignal, kubectl, numberOf } from './fault.ts';
import type { Action, Fault, Probe, ProcessName, Request, Shape } from './fault.ts';

const POLL_MS = 500;
const POLLS_MAX = 240;

export interface Answer {
  /** An exit code, or the status of an HTTP response. It's missing if the request was canceled. */
  readonly code?: number;
  readonly output: string;
}

export interface Exit {
  readonly process: ProcessName;
  readonly code: number;
  readonly atMs: number;
}

export interface Line {
  readonly process: ProcessName;
  readonly text: string;
  readonly atMs: number;
}

/** A healthy cluster whose first control plane node holds both Leases. */
export interface Site {
  now(): number;
  sleep(ms: number): Promise<unknown>;
  act(action: Action, process: ProcessName): Promise<void>;
  send(tool: Request['tool'], target: number, args: readonly string[], signal?: AbortSignal): Promise<Answer>;
  exits(): Promise<readonly Exit[]>;
  logOf(process: ProcessName): Promise<readonly Line[]>;
}

export interface Call extends Answer {
  readonly probe: string;
  readonly atMs: number;
  readonly tookMs: number;
}

/** Times count from the fault. */
export interface Trace {
  readonly calls: readonly Call[];
  readonly exits: readonly Exit[];
  readonly lines: readonly Line[];
}

const wordsOf = (line: string): string[] => [...line.matchAll(/'([^']*)'|\S+/g)].map(([word, quoted]) => quoted ?? word);

export async function until(site: Pick<Site, 'sleep'>, what: string, isDone: () => Promise<boolean> | boolean): Promise<void> {
  for (let polls = 0; !(await isDone()); polls++) {
    if (polls === POLLS_MAX) throw new Error(`Gave up waiting until ${what}.`);
    await site.sleep(POLL_MS);
  }
}

export async function outputOf(site: Site, { tool, target, line }: Request): Promise<string> {
  const { code, output } = await site.send(tool, target, wordsOf(line));
  if (code !== 0) throw new Error(`${tool} ${line}: ${output}`);
  return output;
}

async function moveEtcdLeader(site: Site, shape: Shape): Promise<void> {
  const members = allOf('etcd', shape).map(numberOf);
  const rows = await Promise.all(members.map(async (member) => (await outputOf(site, etcdctl(member, 'endpoint status'))).split(', ')));
  const leader = members.find((member) => rows[member - 1]![4] === 'true');
  if (leader === undefined) throw new Error(`etcd has no leader: ${rows.join('')}`);
  if (leader !== ETCD_LEADER) await outputOf(site, etcdctl(leader, `move-leader ${rows[ETCD_LEADER - 1]![1]}`));
}

async function prepare(site: Site, { shape, setup = [], afterHeartbeatOf: node }: Fault, namespace: string): Promise<void> {
  const run = (line: string, target = 1): Promise<string> => outputOf(site, kubectl(target, `-n ${namespace} ${line}`));
  await moveEtcdLeader(site, shape);
  await run(`create namespace ${namespace}`);
  await until(site, 'the namespace has its ServiceAccount', async () => (await run('get serviceaccounts -o name')) !== '');
  // This fills kubectl's discovery cache for each address.
  for (const target of [BALANCER, ...allOf('apiserver', shape).map(numberOf)]) await run('get pods', target);
  for (const line of setup) await run(line);
  if (node === undefined) return;
  const heartbeat = kubectl(
    1,
    `-n kube-node-lease get node/${node} lease/${node} --ignore-not-found -o jsonpath={..renewTime}{..lastHeartbeatTime}`,
  );
  const before = await outputOf(site, heartbeat);
  await until(site, `${node} sends a heartbeat`, async () => (await outputOf(site, heartbeat)) !== before);
}

function repetitionsOf(step: Probe): Probe[] {
  const count = Math.floor(((step.untilS ?? step.atS) - step.atS) / PERIODS_S.sampling) + 1;
  return Array.from({ length: count }, (_, index) => ({ ...step, atS: step.atS + index * PERIODS_S.sampling }));
}

/** `namespace` is created for the fault's objects, so that a cluster can be used again. */
export async function play(site: Site, fault: Fault, namespace: string): Promise<Trace> {
  const startMs = site.now();
  await prepare(site, fault, namespace);
  const steps = fault.steps.flatMap<Fault['steps'][number]>((step) => (isSignal(step) ? step : repetitionsOf(step)));
  steps.sort((a, b) => a.atS - b.atS);
  const zeroMs = Math.floor(site.now()) - steps[0]!.atS * 1000;
  const sleepUntil = (atS: number): Promise<unknown> => site.sleep(Math.max(0, zeroMs + atS * 1000 - site.now()));
  const ended = new AbortController();
  const answered = new Set<string>();

  async function call({ name, request: { tool, target, line } }: Probe, number: number): Promise<Call> {
    const args = wordsOf(line.replace('#', String(number)));
    const sentMs = site.now();
    const answer = await site.send(tool, target, tool === 'kubectl' ? ['-n', namespace, ...args] : args, ended.signal);
    if (isSuccess(answer)) answered.add(name);
    return { probe: name, atMs: Math.round(sentMs - zeroMs), tookMs: Math.round(site.now() - sentMs), ...answer };
  }

  const calls: Promise<Call>[] = [];
  for (const step of steps) {
    await sleepUntil(step.atS);
    if (isSignal(step)) await Promise.all(step.processes.map((process) => site.act(step.action, process)));
    else if (!step.isWaiting || !answered.has(step.name)) calls.push(call(step, calls.length));
  }
  await sleepUntil(fault.endS);
  ended.abort();

  const during = <Event extends Exit | Line>(events: readonly Event[]): Event[] =>
    events
      .filter(({ atMs }) => atMs >= startMs && atMs <= zeroMs + fault.endS * 1000)
      .map((event) => ({ ...event, atMs: Math.round(event.atMs - zeroMs) }));
  const lines: Line[] = [];
  for (const { processes, pattern } of fault.logs ?? []) {
    const logs = await Promise.all(processes.map((process) => site.logOf(process)));
    const matches = during(logs.flat()).filter(({ text, atMs }) => atMs >= 0 && pattern.test(text));
    lines.push(...matches.sort((a, b) => a.atMs - b.atMs).slice(0, 1));
  }
  return { calls: await Promise.all(calls), exits: during(await site.exits()), lines };
}

export const isSuccess = ({ code }: Answer): boolean => code === 0 || code === 200;

/** Reduces an HTTP response's body to a Status's message, an object's kind, or the checks that failed. */
export function gistOf(body: string): string {
  if (!body.startsWith('{')) return body.replace(/^\[\+\].*\n/gm, '');
  const { message, kind } = JSON.parse(body) as { message?: string; kind: string };
  return message ?? kind;
}
