/**
 * Keeps the default FlowSchemas and PriorityLevelConfigurations as this release defines them. To keep changes to a default that isn't
 * mandatory, an administrator sets its autoupdate annotation to false. An object that has the annotation set to true but isn't a default
 * counts as left over from an earlier release, and is deleted.
 */
import type { Kind } from '#api';
import { deepCopy, deepEqual, formatTime, isConflict, isNotFound, type KubeObject } from '#apimachinery';
import { ensureInBatches, ensureWithStatus } from '../bootstrap/ensure.ts';
import type { Core } from '../core.ts';
import { deleteObject } from '../registry/delete.ts';
import { updateObject } from '../registry/update.ts';
import { loopbackContext } from '../registry/write-context.ts';
import {
  AUTO_UPDATE,
  defaultFlowSchemas,
  defaultPriorityLevels,
  isMandatory,
  isRetiredIn,
  withDanglingCondition,
} from './configuration.ts';
import { flowControlKinds, STATUS_MANAGER } from './dangling.ts';

export const UPKEEP_INTERVAL_MS = 60_000;
const MANAGER = 'api-priority-and-fairness-config-producer-v1';

type Configuration = KubeObject & { readonly spec?: object };

/** Reads the autoupdate annotation. Returns undefined if it's missing or isn't a boolean. */
function autoUpdateOf({ metadata }: KubeObject): boolean | undefined {
  const text = metadata.annotations?.[AUTO_UPDATE] ?? '';
  return /^(1|t|true)$/i.test(text) ? true : /^(0|f|false)$/i.test(text) ? false : undefined;
}

/** Returns a default object with its spec and autoupdate annotation brought up to date, or `stored` itself if nothing changes. */
function revised(stored: Configuration, wanted: Configuration): Configuration {
  const { metadata } = stored;
  const isAutoUpdated = isMandatory(metadata.name) || (autoUpdateOf(stored) ?? metadata.generation === 1);
  // Never overwrite the exempt level's spec, because the administrator may always change its shares.
  const { spec } = isAutoUpdated && !('exempt' in wanted.spec!) ? wanted : stored;
  if (autoUpdateOf(stored) === isAutoUpdated && deepEqual(spec, stored.spec)) return stored;
  return { ...stored, metadata: { ...metadata, annotations: { ...metadata.annotations, [AUTO_UPDATE]: String(isAutoUpdated) } }, spec };
}

async function correct(core: Core, kind: Kind, stored: Configuration, wanted: Configuration | undefined): Promise<void> {
  if (wanted ? revised(stored, wanted) === stored : !autoUpdateOf(stored)) return;
  const { name } = stored.metadata;
  const context = { ...loopbackContext(core), manager: MANAGER };
  try {
    if (wanted) await updateObject(core, { kind, namespace: '', name, make: (now = stored) => deepCopy(revised(now, wanted)) }, context);
    else await deleteObject(core, kind, '', name, { dryRun: false }, context);
  } catch (error) {
    // Another server changed the object first. The next pass checks it again.
    if (!isConflict(error) && !isNotFound(error)) throw error;
  }
}

async function maintain(core: Core, kind: Kind, defaults: readonly Configuration[], statusManager?: string): Promise<void> {
  const cache = core.caches.of(kind);
  await cache.start();
  const wanted = new Map(defaults.map((object) => [object.metadata.name, object]));
  await Promise.all([
    ensureInBatches(core, defaults, (_, object) => ensureWithStatus(core, object, MANAGER, statusManager)),
    ...cache.list().map(({ object }) => correct(core, kind, object, wanted.get(object.metadata.name))),
  ]);
}

export async function ensureFlowControl(core: Core): Promise<void> {
  const now = formatTime(core.clock.wallMs());
  const [schemaKind, levelKind] = flowControlKinds;
  const schemas = defaultFlowSchemas
    .filter(({ metadata }) => !isRetiredIn(core.config.release, metadata.name))
    .map((schema) => withDanglingCondition(schema, now));
  const levels = defaultPriorityLevels.map((level) => ({ ...level, status: {} }));
  // The levels come first, so that no FlowSchema refers to a missing one.
  await maintain(core, levelKind, levels);
  await maintain(core, schemaKind, schemas, STATUS_MANAGER);
}
