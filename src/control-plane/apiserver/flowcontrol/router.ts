/**
 * Routes each request to its priority level, according to the FlowSchemas and PriorityLevelConfigurations in the watch caches. The levels
 * are refreshed on use, so an idle server needs no timer for them.
 */
import type { FlowSchema, PriorityLevelConfiguration } from '#api';
import type { KubeObject } from '#apimachinery';
import type { HeaderPairs } from '#host';
import type { User } from '../authentication/user.ts';
import { isLongRunning, isReadOnly } from '../limits.ts';
import type { ApiServerOptions, Core } from '../core.ts';
import type { RequestInfo } from '../request-info.ts';
import type { WatchCache } from '../watch-cache/cache.ts';
import { currentLimits, seatBounds, type Demand } from './borrowing.ts';
import { byPrecedence, matchesSchema } from './classification.ts';
import { defaultFlowSchemas, defaultPriorityLevels, isMandatory } from './configuration.ts';
import { flowControlKinds } from './dangling.ts';
import type { Queuing } from './fair-queues.ts';
import { Level } from './level.ts';

const BORROWING_PERIOD_MS = 10_000;

export interface Route {
  readonly level: Level;
  /** The matching FlowSchema. Undefined if API Priority and Fairness is off. */
  readonly schema?: FlowSchema;
  readonly headers: HeaderPairs;
}

export interface Router {
  /** Returns undefined for a request that flow control doesn't limit, such as an exec. */
  route(info: RequestInfo, user: User): Route | undefined;
  /** Applies changed FlowSchemas and priority levels, and redistributes the seats among the levels if that's due. */
  refresh(): void;
  readonly levels: readonly Level[];
}

/**
 * Creates the router for --enable-priority-and-fairness=false: all clients share one limit for reads and one for writes. A limit of 0 means
 * unlimited.
 */
export function createInFlightRouter({ config, clock }: ApiServerOptions): Router {
  const routeOf = (limit: number): Route => ({ level: new Level('', clock, limit || Infinity), headers: [] });
  const routes = [routeOf(config.maxInFlight), routeOf(config.maxMutatingInFlight), routeOf(0)];
  const [reads, writes, masters] = routes;
  return {
    route(info, user) {
      if (isLongRunning(info)) return undefined;
      return user.groups.includes('system:masters') ? masters : isReadOnly(info) ? reads : writes;
    },
    refresh: () => undefined,
    levels: routes.map(({ level }) => level),
  };
}

/**
 * Returns the cached objects by name, plus missing defaults: all of them until the cache is synced, and afterward only the mandatory ones.
 */
function objectsInEffect<T extends KubeObject>(cache: WatchCache, defaults: readonly T[]): Map<string, T> {
  const assumed = defaults.filter(({ metadata }) => !cache.isSynced || isMandatory(metadata.name));
  return new Map([...assumed, ...cache.list().map(({ object }) => object as T)].map((object) => [object.metadata.name, object]));
}

export class PriorityRouter implements Router {
  levels: Level[] = [];
  private routes: Required<Route>[] = [];
  private generation = -1;
  private nextBorrowingMs = 0;
  private readonly resumedDemand: Map<string, Demand>;

  constructor(private readonly core: Core) {
    this.resumedDemand = new Map(
      core.checkpoint?.keep('seat-demand', () => this.levels.map(({ name, demand }) => [name, demand] as const)),
    );
  }

  route(info: RequestInfo, user: User): Route | undefined {
    if (info.verb !== 'watch' && isLongRunning(info)) return undefined;
    this.refresh();
    for (const route of this.routes) if (matchesSchema(route.schema, info, user)) return route;
    return this.routes.find(({ schema }) => schema.metadata.name === 'catch-all');
  }

  refresh(): void {
    const { caches, clock } = this.core;
    const schemas = caches.of(flowControlKinds[0]);
    const levels = caches.of(flowControlKinds[1]);
    const generation = schemas.generation + levels.generation;
    if (generation !== this.generation || this.levels.some(isDrained)) {
      this.generation = generation;
      this.configure(objectsInEffect(schemas, defaultFlowSchemas), objectsInEffect(levels, defaultPriorityLevels));
    } else if (clock.monotonicMs() < this.nextBorrowingMs) return;
    this.lend(clock.monotonicMs());
  }

  private configure(schemas: ReadonlyMap<string, FlowSchema>, objects: ReadonlyMap<string, PriorityLevelConfiguration>): void {
    const { config, clock } = this.core;
    const byName = new Map(this.levels.map((level) => [level.name, level]));
    for (const [name, { spec }] of objects) {
      const level = byName.get(name) ?? new Level(name, clock);
      level.shares = spec?.limited ?? spec?.exempt ?? {};
      level.queuing = spec?.limited?.limitResponse?.queuing as Queuing | undefined;
      byName.set(name, level);
    }
    for (const level of byName.values()) level.isQuiescing = !objects.has(level.name);
    this.levels = [...byName.values()].filter((level) => !isDrained(level)).sort((a, b) => (a.name < b.name ? -1 : 1));
    const shares = this.levels.map((level) => level.shares);
    seatBounds(config.maxInFlight + config.maxMutatingInFlight, shares).forEach((bounds, index) => (this.levels[index]!.bounds = bounds));
    this.routes = [...schemas.values()].sort(byPrecedence).flatMap((schema) => {
      const target = objects.get(schema.spec?.priorityLevelConfiguration.name ?? '')?.metadata;
      if (!target) return [];
      const headers: HeaderPairs = [
        ['x-kubernetes-pf-flowschema-uid', schema.metadata.uid ?? ''],
        ['x-kubernetes-pf-prioritylevel-uid', target.uid ?? ''],
      ];
      return [{ schema, level: byName.get(target.name)!, headers }];
    });
    for (const level of this.levels)
      level.schemas = this.routes.filter((route) => route.level === level).map(({ schema }) => schema.metadata.name);
  }

  private lend(nowMs: number): void {
    this.nextBorrowingMs = nowMs - (nowMs % BORROWING_PERIOD_MS) + BORROWING_PERIOD_MS;
    for (const level of this.levels) {
      level.demand = this.resumedDemand.get(level.name) ?? level.meter.endPeriod(level.demand, nowMs);
      this.resumedDemand.delete(level.name);
    }
    currentLimits(this.levels).forEach((seats, index) => this.levels[index]!.setLimit(seats));
  }
}

const isDrained = (level: Level): boolean => level.isQuiescing && level.isIdle;
