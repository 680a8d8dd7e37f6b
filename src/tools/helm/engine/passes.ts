/**
 * Templates run synchronously, but `lookup` has to wait for the cluster, so a chart is rendered in passes. A pass records its new lookups
 * and continues as if they found nothing. If the cluster then does return something, the chart is rendered again.
 * Later passes reuse the random values and keys of earlier ones, so they make the same lookups and don't repeat slow work.
 */
import { errorMessage } from '#stdlib';
import { fail, goFunction, goText, type GoFunction, type GoFunctions } from '#stdlib/template';
import type { Values } from '../chart/chart.ts';
import { fromData } from './data.ts';

export type Lookup = (apiVersion: string, kind: string, namespace: string, name: string) => Promise<Values>;

const REPLAY_STEPS = 10;
const LOOKUPS_MAX = 1_000;
/** The maximum number of calls that generate a key or hash a password. Each can take a few seconds. */
const SLOW_CALLS_MAX = 100;

/** Caches lookups and random results across the passes of one rendering. */
export class Passes {
  readonly #lookup: Lookup | undefined;
  readonly #lookupResults = new Map<string, Values | string>();
  readonly #pendingLookups = new Map<string, Parameters<Lookup>>();
  /** The results of each call with the same arguments, in order, and how many of them the current pass has used. */
  readonly #results = new Map<string, { readonly values: unknown[]; used: number }>();
  #slowCalls = 0;

  constructor(lookup: Lookup | undefined) {
    this.#lookup = lookup;
  }

  readonly lookup: GoFunction = goFunction(['string', 'string', 'string', 'string'], (...lookupArgs) => {
    const key = JSON.stringify(lookupArgs);
    const lookupResult = this.#lookupResults.get(key);
    if (lookupResult === undefined && this.#lookup) {
      if (this.#lookupResults.size + this.#pendingLookups.size >= LOOKUPS_MAX)
        fail(`the chart exceeds the lab's limit of ${LOOKUPS_MAX} lookups`);
      this.#pendingLookups.set(key, lookupArgs);
    }
    return typeof lookupResult === 'string' ? fail(lookupResult) : fromData(lookupResult ?? {}, 'object');
  });

  /** Wraps functions so that each pass gets the same results from them. */
  replaying(functions: GoFunctions, speed: 'fast' | 'slow'): GoFunctions {
    const replay = (name: string, one: GoFunction, args: unknown[]): unknown => {
      const key = JSON.stringify([name, ...args.map(goText)]);
      const results = this.#results.get(key) ?? { values: [], used: 0 };
      this.#results.set(key, results);
      if (results.used === results.values.length) {
        if (speed === 'slow' && ++this.#slowCalls > SLOW_CALLS_MAX)
          fail(`the chart exceeds the lab's limit of ${SLOW_CALLS_MAX} keys, certificates and password hashes`);
        results.values.push(one.call(...args));
      }
      return results.values[results.used++];
    };
    return Object.fromEntries(
      Object.entries(functions).map(([name, one]) => [
        name,
        { ...one, steps: (result) => REPLAY_STEPS + goText(result).length, call: (...args) => replay(name, one, args) },
      ]),
    );
  }

  /** Runs the last pass's pending lookups. Returns true if they all found nothing, so that no further pass is needed. */
  async settle(): Promise<boolean> {
    let isSettled = true;
    for (const [key, lookupArgs] of this.#pendingLookups) {
      // Store an error instead of throwing it. It fails the rendering only if the next pass makes this lookup again.
      const lookupResult = await this.#lookup!(...lookupArgs).catch(errorMessage);
      this.#lookupResults.set(key, lookupResult);
      isSettled &&= typeof lookupResult !== 'string' && Object.keys(lookupResult).length === 0;
    }
    this.#pendingLookups.clear();
    for (const results of this.#results.values()) results.used = 0;
    return isSettled;
  }
}
