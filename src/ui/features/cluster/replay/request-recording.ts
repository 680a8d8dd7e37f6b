/** Turns the hops of a traced request into a sequence diagram. Each step comes from a recorded span. */
import { replayTexts } from '#texts/en/replay.ts';
import type { FollowedRequest, Hop, Span } from '../../../model/trace/followed-request.ts';
import { count, endMsOf, text } from '../../../model/trace/span-fields.ts';
import { placesOf, type Place, type Recording, type Step } from './recording.ts';

const LANES = [
  'client',
  'balancer',
  'apiServer',
  'extension',
  'etcd',
  'followers',
  'controllers',
  'scheduler',
  'kubelet',
  'runtime',
] as const;
type LaneId = (typeof LANES)[number];
type Phase = keyof ReturnType<typeof replayTexts>['request']['phases'];
type Words = Pick<Step, 'label' | 'title' | 'caption'>;

type TracedHop = Hop & { readonly span: Span };

const objectOf = (span: Span): string => text(span, 'k8s.object.name') || text(span, 'k8s.pod.name') || text(span, 'k8s.object.key');

const COMPONENTS: Partial<Record<LaneId, string>> = {
  apiServer: 'kube-apiserver',
  etcd: 'etcd',
  followers: 'etcd',
  controllers: 'kube-controller-manager',
  scheduler: 'kube-scheduler',
  kubelet: 'kubelet',
  runtime: 'containerd',
};

function placeOf(lane: LaneId, machine: string): Place {
  const isWhole = lane === 'client' || lane === 'balancer';
  const target = COMPONENTS[lane] ? `${machine}/${COMPONENTS[lane]}` : machine;
  return { lane, machine, target, part: isWhole ? '' : replayTexts().lanes[lane === 'followers' ? 'etcd' : lane] };
}

class RequestSteps {
  readonly steps: Step[] = [];
  readonly #texts = replayTexts().request;
  readonly #followed: FollowedRequest;
  readonly #hops: readonly TracedHop[];

  constructor(followed: FollowedRequest) {
    this.#followed = followed;
    this.#hops = followed.hops.filter((hop): hop is TracedHop => hop.span !== undefined);
  }

  /** Adds the steps from the command to its response. */
  addRequest(): void {
    const texts = this.#texts;
    const root = this.#find('command')!.span;
    const client = placeOf('client', root.machine);
    const served = this.#find('apiserver');
    if (!served) return this.#add('request', root, root.wallMs, texts.unanswered(root.name), client);
    const main = served.span;
    const server = placeOf('apiServer', main.machine);
    const sent = texts.send(root.name, text(main, 'http.request.method'), text(main, 'url.path'), this.#followed.earlierRequests);
    const balancer = this.#followed.hops.find(({ kind }) => kind === 'balancer');
    const entry = balancer ? placeOf('balancer', balancer.at) : server;
    this.#add('request', main, main.wallMs, sent, client, entry);
    if (balancer) this.#add('request', main, main.wallMs, { ...texts.balance, caption: balancer.did }, entry, server);
    for (const { span, label, did } of served.stages ?? [])
      this.#add('apiServer', span, span.wallMs, { label, title: label, caption: did }, server);
    const phase = this.#addAggregation(server) ?? this.#addStorage(server) ?? 'apiServer';
    const code = count(main, 'http.response.status_code');
    this.#add(phase, main, endMsOf(main), texts.respond(root.name, code, this.#find('commit') !== undefined), server, client);
  }

  /** Adds what the controllers, the scheduler and the kubelet did about the write. */
  addConsequences(): void {
    const texts = this.#texts;
    const hops = this.#followed.hops.slice(this.#followed.ownHops).filter((hop): hop is TracedHop => hop.span !== undefined);
    /**
     * Returns the API server that delivered a watch event. A watch has no span, so this assumes the server that the watcher writes to next.
     */
    const serverAfter = (at: number): Place => {
      const { span } = hops.slice(at).find((hop) => hop.span.component === 'kube-apiserver') ?? this.#find('apiserver')!;
      return placeOf('apiServer', span.machine);
    };
    let actor: Place | undefined;
    hops.forEach(({ kind, span, did, title }, at) => {
      const add = (phase: Phase, words: Omit<Words, 'caption'>, from: Place, to?: Place, wallMs = span.wallMs): void =>
        this.#add(phase, span, wallMs, { ...words, caption: did }, from, to);
      const here = (lane: LaneId): Place => placeOf(lane, span.machine);
      if (kind === 'reconcile')
        add('controllers', texts.reconcile(text(span, 'controller.name'), objectOf(span)), serverAfter(at), (actor = here('controllers')));
      else if (kind === 'write') {
        const words = texts.write(text(span, 'k8s.verb'), text(span, 'k8s.resource'));
        add('controllers', words, actor ?? here('apiServer'), actor && here('apiServer'));
      } else if (kind === 'schedule') add('scheduler', texts.schedule, serverAfter(at), (actor = here('scheduler')));
      else if (kind === 'bind') add('scheduler', texts.bind, actor ?? here('apiServer'), actor && here('apiServer'));
      else if (kind === 'sync') add('node', texts.sync(span.machine), serverAfter(at), (actor = here('kubelet')));
      else if (kind === 'status') add('node', texts.status, actor ?? here('apiServer'), actor && here('apiServer'));
      else add('node', { label: span.name, title: texts.runtime[span.name] ?? title }, here('kubelet'), here('runtime'));
    });
  }

  #addAggregation(server: Place): Phase | undefined {
    const [aggregator, extension] = [this.#find('aggregator'), this.#find('extension')];
    if (!aggregator) return undefined;
    const { span, did } = aggregator;
    const to = extension && placeOf('extension', extension.span.machine);
    this.#add('apiServer', span, span.wallMs, { ...this.#texts.aggregate, caption: did }, server, to);
    if (to)
      this.#add('apiServer', extension.span, endMsOf(extension.span), { ...this.#texts.extension, caption: extension.did }, to, server);
    return 'apiServer';
  }

  #addStorage(server: Place): Phase | undefined {
    const texts = this.#texts;
    const [read, leader, forward, commit] = [this.#find('read'), this.#find('leader'), this.#find('forward'), this.#find('commit')];
    // Draw a read at the etcd on the API server's own machine, because the span doesn't say which member responded.
    if (read)
      this.#add('etcd', read.span, read.span.wallMs, { ...texts.read, caption: read.did }, server, placeOf('etcd', read.at.split('/')[0]!));
    if (!leader) return read && 'etcd';
    const head = placeOf('etcd', leader.span.machine);
    const member = forward ? placeOf('followers', forward.span.machine) : head;
    const { span } = forward ?? leader;
    this.#add('etcd', span, span.wallMs, texts.transaction(member.machine), server, member);
    if (forward) this.#add('etcd', span, span.wallMs, { ...texts.forward, caption: forward.did }, member, head);
    const index = count(leader.span, 'raft.index');
    const followers = this.#hops.filter(({ kind, span: each }) => kind === 'follower' && count(each, 'raft.index') === index);
    const places = followers.map((hop) => placeOf('followers', hop.span.machine));
    this.#add('etcd', leader.span, leader.span.wallMs, { ...texts.append(index), caption: leader.did }, head, ...places);
    // Time this step by the first follower that stored the entry, because the commit doesn't wait for the slower ones.
    const [stored] = followers.map((hop) => hop.span).sort((a, b) => endMsOf(a) - endMsOf(b));
    if (stored) {
      this.#add('etcd', stored, endMsOf(stored), texts.stored(places.map(({ machine }) => machine)), head);
      this.steps.push({ ...this.steps.pop()!, marks: [], arrows: places.map((from) => ({ from, to: head })) });
    }
    if (commit)
      this.#add(
        'etcd',
        commit.span,
        commit.span.wallMs,
        { ...texts.commit(count(commit.span, 'etcd.revision')), caption: commit.did },
        member,
        server,
      );
    return 'etcd';
  }

  /** Returns the last hop of a kind. A conflicting write is retried, so only the last attempt counts. */
  #find(kind: Hop['kind']): TracedHop | undefined {
    return this.#hops.findLast((hop) => hop.kind === kind);
  }

  /** Adds a step with an arrow to each of `to`. Without a receiver, the step happens inside `from`. */
  #add(phase: Phase, span: Span, wallMs: number, words: Words, from: Place, ...to: (Place | undefined)[]): void {
    const arrows = to.flatMap((place) => (place ? [{ from, to: place }] : []));
    this.steps.push({
      ...words,
      phase: this.#texts.phases[phase],
      atMs: Math.max(this.steps.at(-1)?.atMs ?? 0, wallMs - this.#followed.wallMs),
      arrows,
      marks: arrows.length > 0 ? [] : [{ at: from, text: words.label }],
      raw: { name: span.name, fields: span.attributes },
    });
  }
}

/** Returns the recording of a request to the API server. Its lanes are the components that it reached. */
export function requestRecording(followed: FollowedRequest): Recording {
  const request = new RequestSteps(followed);
  request.addRequest();
  request.addConsequences();
  const { steps } = request;
  const reached = new Set(steps.flatMap(placesOf).map(({ lane }) => lane));
  const { lanes } = replayTexts();
  const names = { ...lanes, client: followed.command.split(' ')[0]!, etcd: reached.has('followers') ? lanes.leader : lanes.etcd };
  return {
    title: followed.command,
    wallMs: followed.wallMs,
    lanes: LANES.filter((id) => reached.has(id)).map((id) => ({ id, name: names[id] })),
    steps,
  };
}
