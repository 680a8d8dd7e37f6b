/** Sends visitors to the targets in the first copy, and keeps those that work. */
import { drillError, hasBeenServed, internalsOf, type DrillFinding, type DrillNote, type DrillStart, type Unmeasured } from '#lab';
import { errorMessage } from '#stdlib';
import { reportedWords, type PodObject } from '#diagnoses';
import type { Copy } from './copy.ts';
import { requireAnswer } from './reading.ts';
import type { AvailabilityRecord } from './results.ts';
import { defaultTargets, DNS_TARGET, exists, isDnsTarget, isPeerService, kindOf, nameOf, policiesFor, selects } from './services.ts';
import { servicesOf, tcpPortsOf, whyNotVisitable } from './services.ts';
import type { NetworkPolicy, Routes, Scalable, Service, Target } from './services.ts';
import { gatherWhy, type Lists } from './why.ts';
import { isWorking, rowKey } from './workloads.ts';

/** How long visits and changes have to succeed to count as healthy. */
export const HEALTHY_FOR_MS = 5_000;
const START_LIMIT_MS = 20_000;
/** How many ports after its first a failing Service gets, and for how long. */
const OTHER_PORTS = { max: 4, forMs: 20_000 } as const;
const NETWORK_POLICIES = '/apis/networking.k8s.io/v1/networkpolicies';

type Visit = AvailabilityRecord['visits'][number];

export const unmeasuredLine = (target: Pick<Unmeasured, 'kind' | 'name' | 'reason'>): string => `${rowKey(target)}: ${target.reason}`;

export interface Measured extends Pick<DrillStart, 'targets' | 'unmeasured' | 'notes'> {
  /** The Services that list unready pods on purpose. They get no visitors, and are judged by their pods. */
  readonly peers: readonly Service[];
}

export const textOf = (finding: DrillFinding): string => reportedWords(finding).summary;

const isHealthy = ({ periods }: Visit): boolean => hasBeenServed(periods, HEALTHY_FOR_MS);
const errorOf = ({ periods }: Visit): string => periods.findLast((period) => period.error)?.error ?? '';

export class Targets {
  readonly #unmeasured: Unmeasured[] = [];
  readonly #notes: DrillNote[] = [];
  readonly #lists: Lists = {};
  #policies: readonly NetworkPolicy[] = [];

  /** The caller's `chosen` targets are visited exactly as given. */
  constructor(
    private readonly copy: Copy,
    private readonly routes: Routes,
    private readonly chosen: readonly Target[] | undefined,
  ) {}

  /** Replaces the copy's visitors with those of the drill. */
  async start(pods: readonly PodObject[], workloads: readonly Scalable[]): Promise<void> {
    const { copy, routes, chosen } = this;
    const missing = chosen?.find((target) => !exists(target, routes));
    if (missing) throw drillError('bad-options', `there is no ${kindOf(missing)} ${nameOf(missing)}`);
    this.#policies = (await requireAnswer(copy, () => copy.request<{ items: NetworkPolicy[] }>(NETWORK_POLICIES))).items;
    const targets: Target[] = [];
    for (const target of chosen ?? this.#defaults()) {
      const reasons = servicesOf(target, routes).map((service) => whyNotVisitable(service, workloads, pods));
      const what = reasons.every(Boolean) ? reasons[0] : undefined;
      if (what) this.#skip(target, { what });
      else targets.push(target);
    }
    await copy.settle(copy.lab.visitors.stop());
    for (const [at, refusal] of (await this.#visitOnly([...targets, DNS_TARGET])).entries()) {
      const target = targets[at];
      if (refusal === undefined) continue;
      if (target && chosen) throw drillError('bad-options', refusal);
      if (target) this.#skip(target, { what: 'notVisitable', detail: refusal });
      else this.#note(DNS_TARGET, { what: 'dnsUnmeasured', detail: refusal });
    }
  }

  /** Stops the visitors of the targets that are failing, and returns what is and isn't measured. */
  async keepWorking(pods: readonly PodObject[]): Promise<Measured> {
    const { visits } = this.copy.lab.visitors.record();
    const working = pods.filter(isWorking);
    const peers = new Map(visits.flatMap(({ target }) => this.#peerOf(target, working).map((service) => [target, service] as const)));
    const tried = visits.filter(({ target }) => !peers.has(target));
    const failing = tried.filter((visit) => !isHealthy(visit));
    const kept = tried.filter(isHealthy);
    const others = await this.#tryOtherPorts(kept, failing);
    for (const visit of failing) {
      const { target } = visit;
      const other = others.find((each) => nameOf(each.target) === nameOf(target) && kindOf(target) === 'Service');
      if (isDnsTarget(target)) this.#note(target, { what: 'dnsUnmeasured', detail: errorOf(visit) });
      else if (!other) this.#skip(target, await this.#explainFailing(target, errorOf(visit)));
      else {
        this.#note(target, { what: 'otherPort', count: Number(other.target.port), detail: errorOf(visit) });
        kept.push(other);
      }
    }
    await this.#visitOnly(kept.map(({ target }) => target));
    const own = kept.filter(({ target }) => !isDnsTarget(target));
    for (const { target, backends } of own.filter((visit) => visit.target.ignoresPolicies)) {
      const visited = pods.filter(({ status }) => backends.some(({ address }) => address === status?.podIP));
      const names = policiesFor(visited, this.#policies);
      if (names.length > 0) this.#note(target, { what: 'policyIgnored', detail: names.join(', ') });
    }
    for (const target of peers.keys()) this.#note(target, { what: 'peerService' });
    return {
      targets: [...own.map(({ target }) => target), ...peers.keys()],
      unmeasured: this.#unmeasured,
      ...(this.#notes.length > 0 && { notes: this.#notes }),
      peers: [...peers.values()],
    };
  }

  /** Visitors stand in for the application's own clients, which a policy usually admits, and which no load balancer shields. */
  #defaults(): Target[] {
    const visited = this.copy.lab.visitors.record().visits.map(({ target }) => target);
    const ignoresPolicies = this.#policies.length > 0;
    const fromInside = this.routes.services.some(({ spec }) => spec.externalTrafficPolicy === 'Local');
    const flags = { ...(ignoresPolicies && { ignoresPolicies }), ...(fromInside && { fromInside }) };
    return defaultTargets(visited, this.routes).map((target) => ({ ...target, ...flags }));
  }

  #peerOf(target: Target, working: readonly PodObject[]): Service[] {
    if (this.chosen || kindOf(target) !== 'Service') return [];
    return servicesOf(target, this.routes).filter((each) => isPeerService(each) && working.some((pod) => selects(each, pod)));
  }

  /** Returns the reason for each target that the visitors refuse. */
  async #visitOnly(targets: readonly Target[]): Promise<(string | undefined)[]> {
    const refuse = (error: unknown): never => {
      if (error instanceof TypeError) throw drillError('bad-options', error.message);
      throw drillError('no-api', `the visitors can't start: ${errorMessage(error)}`);
    };
    const refusals = await this.copy.within(internalsOf(this.copy.lab).visitors.visitOnly(targets).catch(refuse), START_LIMIT_MS);
    return refusals ?? refuse("the API doesn't respond");
  }

  /** Visits the later ports of the failing Services, and returns those that work. */
  async #tryOtherPorts(kept: readonly Visit[], failing: readonly Visit[]): Promise<Visit[]> {
    const { copy } = this;
    const open = this.chosen ? [] : failing.filter(({ target }) => target.port === undefined && kindOf(target) === 'Service');
    const others = open.flatMap(({ target }) => {
      const ports = servicesOf(target, this.routes).flatMap(tcpPortsOf);
      return ports.slice(1, 1 + OTHER_PORTS.max).map((port) => ({ ...target, port }));
    });
    if (others.length === 0) return [];
    await this.#visitOnly([...kept.map(({ target }) => target), ...others]);
    await copy.stepTo(copy.nowMs + OTHER_PORTS.forMs);
    return copy.lab.visitors.record().visits.slice(kept.length).filter(isHealthy);
  }

  async #explainFailing(target: Target, error: string): Promise<DrillFinding> {
    // An Ingress can have paths that only a cloud's controller understands, so these don't make the application unhealthy.
    if (!this.chosen && kindOf(target) === 'Ingress' && target.path !== undefined)
      return { what: 'pathFails', name: `${target.host ?? ''}${target.path}`, detail: error };
    const why = await gatherWhy(this.copy, [{ kind: kindOf(target), namespace: target.namespace, name: target.name }], this.#lists);
    if (!error.includes('NetworkPolicy')) return { what: 'failsAlready', detail: error, why };
    const policies = Object.values(why.ports).flatMap((port) => port?.policies?.names ?? []);
    return { what: 'isolated', detail: [...new Set(policies)].join(', ') || error };
  }

  #skip(target: Target, finding: DrillFinding): void {
    const isUnhealthy = finding.what === 'failsAlready';
    const idle = finding.what === 'scaledToZero' && { isScaledToZero: true as const };
    const entry = { kind: kindOf(target), name: nameOf(target), reason: textOf(finding), isUnhealthy, ...idle, finding };
    const isKnown = this.#unmeasured.some(
      ({ kind, name, reason }) => kind === entry.kind && name === entry.name && reason === entry.reason,
    );
    if (!isKnown) this.#unmeasured.push(entry);
  }

  #note(target: Target, finding: DrillFinding): void {
    const note = { kind: kindOf(target), name: nameOf(target), text: textOf(finding), finding };
    if (!this.#notes.some(({ kind, name, text }) => kind === note.kind && name === note.name && text === note.text)) this.#notes.push(note);
  }
}
