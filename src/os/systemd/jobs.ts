/** Starts and stops units together with those that they depend on, in the order that `After=` and `Before=` ask for. */
import type { Files } from '#host';
import type { JobResult } from './service-manager.ts';
import type { Service } from './service.ts';
import { loadError } from './unit-definition.ts';
import { BOOT_TARGETS, fullName, isTemplate, linkedUnits, primaryName } from './unit-files.ts';

export interface Units {
  readonly files: Files;
  readonly loaded: ReadonlyMap<string, Service>;
  /** Loads a unit. If it can't be loaded, returns the reason. */
  load(name: string): Service | string;
}

export class Jobs {
  readonly #starts = new Map<Service, Promise<JobResult>>();
  /** The units that are waiting for other units to start or stop before they start. Stopping a unit removes it from this set. */
  readonly queued = new Set<Service>();

  constructor(private readonly units: Units) {}

  /** Returns why a unit or one that it requires can't start. */
  refusal(name: string, seen = new Set<Service>()): string | undefined {
    if (isTemplate(name)) return `Unit name ${fullName(name)} is missing the instance name.`;
    const service = this.units.load(name);
    if (typeof service === 'string') return service;
    if (seen.has(service)) return undefined;
    const { loadState, isService } = service.definition;
    if (loadState !== 'loaded') return loadError(service.name, loadState);
    if (!isService && !name.endsWith('.target')) return `The lab runs only service and target units, so it can't start ${name}.`;
    seen.add(service);
    return this.#unitsListedIn(service, 'Requires').flatMap((other) => this.refusal(other, seen) ?? [])[0];
  }

  /** Starts units and their dependencies, skipping those that can't start. Returns the result of the first unit's job. */
  start(names: readonly string[]): Promise<JobResult> {
    const all = new Set(this.#startable(names));
    const [first] = all;
    for (const service of all) for (const other of this.#startable(this.#unitsListedIn(service, 'Requires', 'Wants'))) all.add(other);
    for (const service of this.#inOrder(all)) {
      if (this.queued.has(service) && this.#starts.has(service)) continue;
      const job = this.#startInTurn(service);
      this.#starts.set(service, job);
      void job.then(() => this.#starts.get(service) === job && this.#starts.delete(service));
    }
    return first ? this.#starts.get(first)! : Promise.resolve('failed');
  }

  async stop(services: Iterable<Service>): Promise<JobResult> {
    const jobs = new Map<Service, Promise<JobResult>>();
    for (const service of this.#inOrder(this.#withDependents(services)).reverse()) {
      this.queued.delete(service);
      this.#starts.delete(service);
      const later = [...jobs].flatMap(([other, job]) => (this.#isAfter(other, service) ? [job] : []));
      jobs.set(service, later.length > 0 ? Promise.all(later).then(() => service.stop()) : service.stop());
    }
    await Promise.all(jobs.values());
    return 'done';
  }

  async restart(service: Service): Promise<JobResult> {
    const all = [...this.#withDependents([service])];
    const stopped = this.stop(all);
    for (const each of all) this.queued.add(each);
    await stopped;
    const names = all.filter((each) => this.queued.delete(each)).map(({ name }) => name);
    if (names[0] === service.name) return this.start(names);
    return this.#starts.get(service) ?? 'canceled';
  }

  async #startInTurn(service: Service): Promise<JobResult> {
    const earlier = [...this.#starts].filter(([other]) => this.#isAfter(service, other));
    const conflicts = [...this.units.loaded.values()].filter(
      (other) => !other.isDown && (this.#listsUnit(service, other, 'Conflicts') || this.#listsUnit(other, service, 'Conflicts')),
    );
    this.queued.add(service);
    if (conflicts.length > 0) await this.stop(conflicts);
    let hasRequirements = true;
    for (const [other, job] of earlier) if ((await job) !== 'done' && this.#listsUnit(service, other, 'Requires')) hasRequirements = false;
    if (!this.queued.delete(service)) return this.#starts.has(service) && !service.isDown ? service.start() : 'canceled';
    return hasRequirements ? service.start() : service.failDependency();
  }

  #startable(names: readonly string[]): Service[] {
    return names.filter((name) => this.refusal(name) === undefined).map((name) => this.units.load(name) as Service);
  }

  /** Lists the units that these settings name. Boot targets are omitted, because they're always active. */
  #unitsListedIn({ name, definition }: Service, ...keys: string[]): string[] {
    const { files } = this.units;
    const linked = (key: string): string[] =>
      key === 'Wants' || key === 'Requires' ? linkedUnits(files, name, key === 'Wants' ? 'wants' : 'requires') : [];
    return keys
      .flatMap((key) => [...definition.list(key), ...linked(key)])
      .filter((other) => !BOOT_TARGETS.includes(other))
      .map((other) => primaryName(files, other));
  }

  #listsUnit(service: Service, other: Service, ...keys: string[]): boolean {
    return service !== other && this.#unitsListedIn(service, ...keys).includes(other.name);
  }

  /** Whether `service` is ordered after `other`. A target is implicitly ordered after the units that it wants or requires. */
  #isAfter(service: Service, other: Service): boolean {
    const isMember =
      !service.definition.isService && this.#listsUnit(service, other, 'Wants', 'Requires') && !this.#listsUnit(other, service, 'After');
    return isMember || this.#listsUnit(service, other, 'After') || this.#listsUnit(other, service, 'Before');
  }

  #withDependents(services: Iterable<Service>): Set<Service> {
    const all = new Set(services);
    for (const service of all)
      for (const other of this.units.loaded.values())
        if (!all.has(other) && (!other.isDown || this.queued.has(other)) && this.#listsUnit(other, service, 'Requires', 'PartOf'))
          all.add(other);
    return all;
  }

  /** Sorts units by their start order. A job waits only for earlier jobs in this list, so an ordering cycle can't block it. */
  #inOrder(services: ReadonlySet<Service>): Service[] {
    const [visited, ordered] = [new Set<Service>(), new Set<Service>()];
    const visit = (service: Service): void => {
      visited.add(service);
      for (const other of services) {
        if (ordered.has(other) || !this.#isAfter(service, other)) continue;
        if (visited.has(other)) service.log.about('warning', `Found ordering cycle on ${fullName(other.name)}/start`);
        else visit(other);
      }
      ordered.add(service);
    };
    for (const service of services) if (!visited.has(service)) visit(service);
    return [...ordered];
  }
}
