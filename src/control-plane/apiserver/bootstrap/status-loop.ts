/** The control loop that the API server's own controllers use to update the conditions of APIServices, FlowSchemas and ServiceCIDRs. */
import type { Kind } from '#api';
import { deepCopy, deepEqual, formatTime, isConflict, isNotFound, setCondition, type Condition, type KubeObject } from '#apimachinery';
import type { Stop } from '#host';
import { errorMessage } from '#stdlib';
import type { Core } from '../core.ts';
import { updateObject } from '../registry/update.ts';
import { loopbackContext } from '../registry/write-context.ts';
import type { WatchCache } from '../watch-cache/cache.ts';

/** The polling interval. Polling picks up changes to dependencies that aren't watched. */
const CHECK_INTERVAL_MS = 5_000;
/** The delay between a change and the check, so that a burst of changes causes only one check. */
const SETTLE_MS = 100;

/** Sets a condition of a cluster-scoped object through its status subresource, unless the object has it already. */
export async function writeCondition(
  core: Core,
  kind: Kind,
  object: KubeObject & { status?: { conditions?: readonly object[] } },
  condition: Condition,
  manager?: string,
): Promise<void> {
  const before = (object.status?.conditions ?? []) as Condition[];
  const conditions = setCondition(before, condition, formatTime(core.clock.wallMs()));
  if (deepEqual(conditions, before)) return;
  const subresource = kind.subresources.find(({ name }) => name === 'status')!;
  const make = (current: KubeObject | undefined): KubeObject => ({ ...deepCopy(current!), status: { conditions } }) as KubeObject;
  try {
    await updateObject(
      core,
      { kind, namespace: '', name: object.metadata.name, subresource, make },
      { ...loopbackContext(core), ...(manager && { manager }) },
    );
  } catch (error) {
    // Another server updated or deleted the object first. The next check picks that up.
    if (!isConflict(error) && !isNotFound(error)) throw error;
  }
}

/** Runs `check` periodically. After the first run, a change to any object of `kinds` also triggers it. */
export function startStatusLoop(core: Core, name: string, kinds: readonly Kind[], check: () => Promise<unknown>): { stop(): void } {
  let isChecking = false;
  let cancelSettling: Stop | undefined;
  let watched: readonly WatchCache[] | undefined;
  const run = async (): Promise<void> => {
    if (isChecking) return;
    isChecking = true;
    try {
      await check();
    } catch (error) {
      core.log('warning', `${name}: ${errorMessage(error)}`);
    } finally {
      isChecking = false;
    }
  };
  const onChange = (): void => {
    cancelSettling?.();
    cancelSettling = core.clock.after(SETTLE_MS, () => void run());
  };
  // A cache keeps its watchers when it relists, and the next poll picks up what changed meanwhile.
  const watcher = { scope: {}, onChange, onEnd: () => undefined };
  const stopChecks = core.clock.every(CHECK_INTERVAL_MS, () => {
    if (!watched) {
      watched = kinds.map((kind) => core.caches.of(kind));
      for (const cache of watched) cache.addWatcher(watcher);
    }
    void run();
  });
  return {
    stop() {
      stopChecks();
      cancelSettling?.();
      for (const cache of watched ?? []) cache.removeWatcher(watcher);
    },
  };
}
