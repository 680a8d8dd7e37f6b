/**
 * Holds the saved drawing of the map (a "picture") that is shown while a cluster resumes, and decides when to switch to the live cluster.
 */
import type { LabFault, MachineInfo } from '#lab';
import type { ClusterSpec } from '#spec';
import { componentOf, healthyBackends, keyOf, missingPart, stateStyle, type KubeObject, type NodeObject, type PodObject } from '#diagnoses';
import type { LeaseObject } from '../../model/leases.ts';
import type { MapPicture } from '../../model/map-picture.ts';
import { clusterVersions, type ClusterVersions } from '../../model/versions.ts';
import type { BootStatus } from './boot-status.svelte.ts';

/**
 * How many ticks to wait, with all machines up, before showing the live cluster anyway. A broken cluster would never match its saved
 * drawing.
 */
const TICKS_MAX = { booting: 16, ready: 3 };
/** The previous cluster stays on the map for at most this many ticks while the next one's saved drawing is loading. */
const LOADING_TICKS_MAX = 3;

interface DrawnList<T> {
  readonly items: ReadonlyMap<string, T>;
  readonly all: readonly T[];
  readonly state: 'waiting' | 'watching' | 'broken';
}

export interface DrawnCluster {
  readonly spec: (Pick<ClusterSpec, 'topology' | 'profile'> & Partial<Pick<ClusterSpec, 'zones'>>) | undefined;
  readonly nowMs: number;
  readonly machines: ReadonlyMap<string, MachineInfo>;
  readonly versions: ClusterVersions;
  readonly faults: readonly LabFault[];
  readonly pods: DrawnList<PodObject>;
  readonly nodes: DrawnList<NodeObject>;
  readonly leases: DrawnList<LeaseObject>;
}

interface LiveCluster extends DrawnCluster {
  readonly phase: BootStatus['phase'];
  readonly isRestoring: boolean;
}

const mapOf = <T>(all: readonly T[], key: (item: T) => string): ReadonlyMap<string, T> => new Map(all.map((item) => [key(item), item]));

const listOf = <T extends KubeObject>(all: readonly T[]): DrawnList<T> => ({ all, items: mapOf(all, keyOf), state: 'watching' });

export const clusterOf = ({ topology, wallMs, machines, faults, pods, nodes, leases }: MapPicture): DrawnCluster => ({
  spec: { topology },
  nowMs: wallMs,
  machines: mapOf(machines, ({ name }) => name),
  versions: clusterVersions(machines),
  faults,
  pods: listOf(pods),
  nodes: listOf(nodes),
  leases: listOf(leases),
});

/** Captures the data that the map needs to draw a cluster later. Returns undefined until the cluster's machines are known. */
export const pictureOf = ({ spec, nowMs, machines, faults, pods, nodes, leases }: DrawnCluster): MapPicture | undefined =>
  spec && machines.size > 0
    ? {
        topology: spec.topology,
        wallMs: nowMs,
        machines: [...machines.values()],
        faults,
        pods: pods.all,
        nodes: nodes.all,
        leases: leases.all,
      }
    : undefined;

/**
 * Whether every component that is serving in the saved drawing is serving again in the live cluster. The cluster responds before that, but
 * showing it earlier would look like a short outage.
 */
function hasCaughtUp(live: DrawnCluster, { machines }: DrawnCluster): boolean {
  const isBack = ({ name: machine, components }: MachineInfo): boolean =>
    components.every(({ name, state, leader }) => {
      const now = componentOf(live.machines.get(machine), name);
      return stateStyle(state).tone !== 'serving' || (now && stateStyle(now.state).tone !== 'waiting' && (!leader || now.leader));
    });
  return (
    (missingPart(machines.values()) !== undefined || [live.pods, live.nodes, live.leases].every(({ state }) => state !== 'waiting')) &&
    [...machines.values()].every(isBack) &&
    healthyBackends(live.machines.values()).healthy >= healthyBackends(machines.values()).healthy
  );
}

export class ShownPicture {
  cluster = $state.raw<DrawnCluster>();
  #savedPods = $state.raw<DrawnList<PodObject>>();
  readonly #live: LiveCluster;
  #ticks = { loading: 0, booting: 0, ready: 0 };
  #awaited: unknown;

  constructor(live: LiveCluster) {
    this.#live = live;
  }

  /** What the map draws. Without an API server, no pods arrive, so the saved ones stay, as they would have without a reload. */
  get drawn(): DrawnCluster {
    if (this.cluster) return this.cluster;
    if (!this.#savedPods || this.#live.pods.state !== 'waiting') return this.#live;
    const { spec, nowMs, machines, versions, faults, nodes, leases } = this.#live;
    return { spec, nowMs, machines, versions, faults, nodes, leases, pods: this.#savedPods };
  }

  /** Shows a saved drawing on the map, or the live cluster if `picture` is undefined. */
  show(picture: MapPicture | undefined): void {
    this.cluster = picture && clusterOf(picture);
    this.#savedPods = undefined;
    this.#ticks = { loading: 0, booting: 0, ready: 0 };
    this.#awaited = undefined;
  }

  /**
   * Shows a saved drawing once it has loaded, and `meanwhile` until then, so that the map isn't torn down. The drawing is dropped if the
   * live pods arrive first.
   */
  async showWhenLoaded(loading: Promise<MapPicture | undefined>, meanwhile?: MapPicture): Promise<void> {
    this.show(meanwhile);
    this.#awaited = loading;
    const picture = await loading;
    if (this.#awaited === loading) this.show(this.#live.phase !== 'failed' && this.#live.pods.state === 'waiting' ? picture : undefined);
  }

  tick(): void {
    const { phase, machines, isRestoring } = this.#live;
    if (!this.cluster) return;
    if (this.#awaited && ++this.#ticks.loading >= LOADING_TICKS_MAX) this.cluster = undefined;
    const areUp = !isRestoring && [...machines.values()].every(({ state }) => state !== 'booting');
    if (areUp && (phase === 'booting' || phase === 'ready') && ++this.#ticks[phase] >= TICKS_MAX[phase]) this.#showLive();
  }

  #showLive(): void {
    const saved = this.#awaited ? undefined : this.cluster?.pods;
    this.show(undefined);
    if (saved && saved.all.length > 0 && this.#live.pods.state === 'waiting') this.#savedPods = { ...saved, state: 'broken' };
  }

  /**
   * Switches from the saved drawing to the live cluster once that has caught up, or has a failure that the drawing would hide. Call it in
   * an effect.
   */
  compare(): void {
    const [live, shown] = [this.#live, this.cluster];
    if (!shown) return;
    const machines = [...live.machines.values()];
    const hasFailed = ({ name, state }: MachineInfo): boolean => !['booting', 'running', shown.machines.get(name)?.state].includes(state);
    // During a restore, the view still has the old cluster's machines, and only a stuck one is updated.
    const shouldShowLive = live.isRestoring
      ? machines.some(({ state }) => state === 'stuck')
      : live.phase === 'failed' || machines.some(hasFailed) || (live.phase === 'ready' && hasCaughtUp(live, shown));
    if (shouldShowLive) this.#showLive();
  }
}
