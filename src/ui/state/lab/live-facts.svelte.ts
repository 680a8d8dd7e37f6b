/**
 * Supplies the cluster state that diagnoses read. It starts watching a resource, or polling a pod's port, when a diagnosis asks for it, and
 * stops when no diagnosis needs it anymore.
 */
import { untrack } from 'svelte';
import { SvelteMap } from 'svelte/reactivity';
import type { decisions, management } from '#lab';
import { initAndAppStatuses } from '#rules';
import { ignoreFailure } from '#stdlib';
import { CHECKED_PROGRAMS, KIND_PATHS, type Facts, type Kind, type KubeObject, type PodObject } from '#diagnoses';
import { requestApi } from './api.ts';
import { followList } from './follow-list.svelte.ts';
import { leasesOfOthers } from './other-actors.ts';
import type { LabView } from './lab-view.svelte.ts';
import { WatchedList } from './watched-list.svelte.ts';

/** No more ports or logs are followed once this many lists, ports and logs are being followed. */
const FOLLOWED_MAX = 100;
/** A list or a port is dropped after no diagnosis has needed it for this much lab time. */
const UNUSED_MS = 30_000;
/** A machine whose units have a problem is asked again after this much lab time. */
const UNITS_AGAIN_MS = 5_000;
/** Pods and scripts install files without a user's command, so a machine is asked what it has after this much lab time. */
const INSTALLATION_AGAIN_MS = 2_000;
/** Limits the part of a failed container's log that is searched for a well-known error. */
const LOG_TAIL = 'tailLines=20&limitBytes=8192';

export class LiveFacts implements Facts {
  readonly #view: LabView;
  readonly #lists = new SvelteMap<string, WatchedList<KubeObject>>();
  readonly #ports = new SvelteMap<string, decisions.PortState | undefined>();
  readonly #logs = new SvelteMap<string, string | undefined>();
  readonly #units = new SvelteMap<string, readonly management.UnitProblem[] | undefined>();
  readonly #installations = new SvelteMap<string, management.Installation | undefined>();
  // eslint-disable-next-line svelte/prefer-svelte-reactivity -- no view reads it
  readonly #stops = new Map<string, () => void>();
  // eslint-disable-next-line svelte/prefer-svelte-reactivity -- no view reads it
  readonly #used = new Set<string>();
  /** The time of the last sweep. Every diagnosis depends on it, so each sweep makes them ask again for what they need. */
  #sweptMs = $state(0);
  #users = 0;

  constructor(view: LabView) {
    this.#view = view;
  }

  get foreignLeases(): NonNullable<Facts['foreignLeases']> {
    return leasesOfOthers(this.#view);
  }

  get machines(): Facts['machines'] {
    return this.#view.machines;
  }

  /** Keeps the facts up to date until the returned function is called. */
  retain(): () => void {
    this.#users++;
    // Release a microtask later, so that a scene that replaces another can take over its watches.
    return () =>
      void Promise.resolve().then(() => {
        if (--this.#users === 0) for (const key of this.#stops.keys()) this.#stop(key);
      });
  }

  /** Stops following the lists and ports that no diagnosis has used since the last sweep. Call it as the clock advances. */
  sweep(nowMs: number): void {
    if (Math.abs(nowMs - this.#sweptMs) < UNUSED_MS) return;
    for (const key of this.#stops.keys()) if (!this.#used.has(key)) this.#stop(key);
    this.#used.clear();
    this.#sweptMs = nowMs;
  }

  list<T extends KubeObject>(kind: Kind): readonly T[] | undefined {
    const shared = this.#view.lists.find(({ path }) => path === KIND_PATHS[kind]);
    const list = shared ?? this.#lists.get(kind);
    if (!shared)
      this.#follow(kind, () => {
        const added = new WatchedList(KIND_PATHS[kind], this.#view);
        this.#lists.set(kind, added);
        followList(this.#view, () => added);
      });
    return list?.state === 'watching' ? (list.all as readonly KubeObject[] as readonly T[]) : undefined;
  }

  port(pod: PodObject, port: number, protocol: string): decisions.PortState | undefined {
    const view = this.#view;
    const address = pod.status?.podIP;
    const key = [pod.metadata.uid, address, port, protocol].join();
    let isAsking = false;
    const ask = async (): Promise<void> => {
      if (isAsking) return;
      isAsking = true;
      const answers = await ignoreFailure(
        view.lab?.machines.inspect(pod.spec.nodeName!, 'kernel', [{ address, port, protocol }]),
        "a node that is down says nothing about its pods' ports",
      );
      isAsking = false;
      const answer = (answers as decisions.PortState[] | undefined)?.[0];
      if (this.#stops.has(key) && JSON.stringify(answer) !== JSON.stringify(this.#ports.get(key))) this.#ports.set(key, answer);
    };
    if (this.#stops.has(key) || this.#hasRoom())
      this.#follow(key, () => {
        $effect(() => {
          void view.nowMs;
          void untrack(ask);
        });
      });
    return this.#ports.get(key);
  }

  /** Reads the log once for each exit. Until the next one has arrived, it returns the last, so that the diagnosis doesn't flicker. */
  log({ metadata, status }: PodObject, container: string, isPrevious: boolean): string | undefined {
    const { state, lastState } = initAndAppStatuses(status).find(({ name }) => name === container) ?? {};
    const key = `log ${metadata.uid} ${container}`;
    const exitKey = `${key} ${(isPrevious ? lastState : state)?.terminated?.finishedAt}`;
    const path = `/api/v1/namespaces/${metadata.namespace}/pods/${metadata.name}/log?container=${container}&previous=${isPrevious}&${LOG_TAIL}`;
    const ask = async (): Promise<void> => {
      const { lab } = this.#view;
      const text = await ignoreFailure(lab && requestApi(lab, path), 'without the log, the diagnosis names the command that shows it');
      if (this.#stops.has(key)) this.#logs.set(key, text);
    };
    if (this.#stops.has(exitKey) || this.#hasRoom()) {
      this.#follow(key, () => undefined);
      this.#follow(exitKey, () => void ask());
    }
    return this.#logs.get(key);
  }

  /** Asks the machine once, and again whenever a user changes it or one of its components changes state. */
  unitProblems(machine: string): readonly management.UnitProblem[] | undefined {
    const view = this.#view;
    const key = `units ${machine}`;
    const ask = async (): Promise<void> => {
      const answer = await ignoreFailure(view.lab?.machines.inspect(machine, 'units'), 'a machine that is down has no running units');
      if (this.#stops.has(key)) this.#units.set(key, answer as management.UnitProblem[] | undefined);
    };
    this.#follow(key, () => {
      const states = $derived(
        view.machines
          .get(machine)
          ?.components.map(({ state }) => state)
          .join(),
      );
      // While there's a problem, also ask as the clock advances, because a quick restart may leave the states as they were.
      const round = $derived(this.#units.get(key)?.length ? Math.floor(view.nowMs / UNITS_AGAIN_MS) : undefined);
      $effect(() => {
        void [view.spec, states, round];
        void untrack(ask);
      });
      $effect(() => view.lab?.on('change', (change) => void (change.machine === machine && ask())));
    });
    return this.#units.get(key);
  }

  installation(machine: string): management.Installation | undefined {
    const view = this.#view;
    const key = `installation ${machine}`;
    let isAsking = false;
    const ask = async (): Promise<void> => {
      if (isAsking) return;
      isAsking = true;
      const answer = await ignoreFailure(
        view.lab?.machines.inspect(machine, 'installation', CHECKED_PROGRAMS),
        "a machine that is down can't tell",
      );
      isAsking = false;
      if (this.#stops.has(key) && JSON.stringify(answer) !== JSON.stringify(this.#installations.get(key)))
        this.#installations.set(key, answer as management.Installation | undefined);
    };
    this.#follow(key, () => {
      const round = $derived(Math.floor(view.nowMs / INSTALLATION_AGAIN_MS));
      $effect(() => {
        void [view.spec, round];
        void untrack(ask);
      });
    });
    return this.#installations.get(key);
  }

  /**
   * Marks a list or port as used, and starts following it if it's new. The start is deferred to a microtask, because this is called from
   * `$derived` values, which must not change state.
   */
  #follow(key: string, start: () => void): void {
    void this.#sweptMs;
    this.#used.add(key);
    if (this.#stops.has(key)) return;
    void Promise.resolve().then(() => {
      if (this.#users > 0 && !this.#stops.has(key)) this.#stops.set(key, $effect.root(start));
    });
  }

  #hasRoom(): boolean {
    return this.#stops.size - untrack(() => this.#units.size) < FOLLOWED_MAX;
  }

  #stop(key: string): void {
    this.#stops.get(key)?.();
    for (const map of [this.#stops, this.#lists, this.#ports, this.#logs, this.#units, this.#installations]) map.delete(key);
  }
}
