/** Caches the ConfigMaps and Secrets that this node's pods reference, with one watch per object (the kubelet's watch-based manager). */
import { notFound, type KubeObject } from '#apimachinery';
import { createInformer, type Resource, type RestClient } from '#client';
import type { Process } from '#host';

/** Objects of one kind by namespace and name. */
export interface ObjectCache<T> {
  /** Returns the cached object. Rejects with StatusError if it doesn't exist, and with Error if it can't be read within a second. */
  get(namespace: string, name: string): Promise<T>;
  /** Stops all watches except those for these `namespace/name` keys. */
  keepOnly(keys: ReadonlySet<string>): void;
}

const SYNC_TIMEOUT_MS = 1_000;

/** Creates the cache for one kind. `kind` is its name in messages, such as `configmap`. */
export function createObjectCache<T extends KubeObject>(
  { clock, random, telemetry, checkpoint }: Process,
  client: RestClient,
  resource: Resource<T>,
  kind: string,
): ObjectCache<T> {
  const jitter = random.fork(`${kind}s`);
  const watched = new Map<string, { informer: ReturnType<typeof createInformer<T>>; aborter: AbortController }>();
  /** Entries from a snapshot, which are served until their watch has synced. Null means that the object didn't exist. */
  const resumed: Map<string, T | null> = new Map(
    checkpoint.keepEach(`${kind}s`, () => [
      ...resumed,
      ...[...watched].flatMap(([key, { informer }]) => (informer.hasSynced ? [[key, informer.lister.get(key) ?? null] as const] : [])),
    ]),
  );
  const watch = (namespace: string, name: string) => {
    const key = `${namespace}/${name}`;
    const known = watched.get(key);
    if (known) return known;
    const scope = { namespace, fieldSelector: `metadata.name=${name}` };
    const made = {
      informer: createInformer(resource, { client, clock, random: jitter.fork(key), telemetry, ...scope }),
      aborter: new AbortController(),
    };
    made.informer.run(made.aborter.signal);
    watched.set(key, made);
    return made;
  };
  for (const key of resumed.keys()) {
    const [namespace = '', name = ''] = key.split('/');
    void watch(namespace, name)
      .informer.synced()
      .then(() => resumed.delete(key));
  }
  return {
    async get(namespace, name) {
      const { informer } = watch(namespace, name);
      const key = `${namespace}/${name}`;
      if (!informer.hasSynced && !resumed.has(key)) {
        const isLate = await Promise.race([informer.synced().then(() => false), clock.sleep(SYNC_TIMEOUT_MS).then(() => true)]);
        if (isLate) throw new Error(`failed to sync ${kind} cache: timed out waiting for the condition`);
      }
      const object = resumed.get(key) ?? informer.lister.get(key);
      if (!object) throw notFound({ group: '', resource: kind }, name);
      return object;
    },
    keepOnly(keys) {
      for (const key of resumed.keys()) if (!keys.has(key)) resumed.delete(key);
      for (const [key, { aborter }] of watched) {
        if (keys.has(key)) continue;
        aborter.abort(new Error('no pod names it any more'));
        watched.delete(key);
      }
    },
  };
}
