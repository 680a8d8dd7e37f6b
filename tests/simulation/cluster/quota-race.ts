/** The race behind the invariant that no quota is ever exceeded. */
import { BrokenPromise } from './cluster-invariants.ts';

/** Sends a request about the Secrets under the quota, and returns the body of the response. `path` follows that of the collection. */
export type SendSecrets = (method: string, path: string, body?: string) => Promise<string>;

export interface QuotaRace {
  /** Creates three Secrets at once, and then lists them. Every other round also deletes one, which makes the controller recount. */
  round(): Promise<void>;
  /** Throws BrokenPromise if a list was ever longer than the quota allows. */
  check(): void;
}

const SECRET = JSON.stringify({ apiVersion: 'v1', kind: 'Secret', metadata: { generateName: 'race-' } });

/** Creates a race for a quota of `hard` Secrets. The rounds without a deletion fill the quota, so that one Secret too many shows. */
export function createQuotaRace(send: SendSecrets, hard: number): QuotaRace {
  let [names, longest]: [string[], string[]] = [[], []];
  let rounds = 0;
  return {
    async round() {
      const deletions = names.slice(0, rounds++ % 2).map((name) => send('DELETE', `/${name}`));
      await Promise.all([...deletions, ...[1, 2, 3].map(() => send('POST', '', SECRET))]);
      const { items = [] } = JSON.parse(await send('GET', '')) as { items?: { metadata: { name: string } }[] };
      names = items.map(({ metadata }) => metadata.name);
      if (names.length > longest.length) longest = names;
    },
    check() {
      if (longest.length > hard) throw new BrokenPromise(`a quota of ${hard} was exceeded by ${longest.join(', ')}`);
    },
  };
}
