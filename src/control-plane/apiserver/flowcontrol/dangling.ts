/** Maintains each FlowSchema's Dangling condition, which is true if its priority level is missing (apiserver util/flowcontrol). */
import { kindByGroupKind, storageKey, type FlowSchema } from '#api';
import type { Condition } from '#apimachinery';
import { writeCondition } from '../bootstrap/status-loop.ts';
import type { Core } from '../core.ts';

export const STATUS_MANAGER = 'api-priority-and-fairness-config-consumer-v1';
const schemas = kindByGroupKind('flowcontrol.apiserver.k8s.io', 'FlowSchema')!;
const levels = kindByGroupKind('flowcontrol.apiserver.k8s.io', 'PriorityLevelConfiguration')!;

export function danglingCondition(level: string, exists: boolean): Condition {
  const start = `This FlowSchema references the PriorityLevelConfiguration object named "${level}"`;
  return exists
    ? { type: 'Dangling', status: 'False', reason: 'Found', message: `${start} and it exists` }
    : { type: 'Dangling', status: 'True', reason: 'NotFound', message: `${start} but there is no such object` };
}

/** The kinds whose objects the Dangling condition depends on. */
export const flowControlKinds = [schemas, levels] as const;

/** Brings the condition of every FlowSchema up to date. */
async function checkFlowSchemas(core: Core): Promise<void> {
  const known = core.caches.of(levels);
  if (!known.isSynced) return;
  for (const { object } of core.caches.of(schemas).list()) {
    const level = (object as FlowSchema).spec?.priorityLevelConfiguration.name ?? '';
    await writeCondition(
      core,
      schemas,
      object,
      danglingCondition(level, known.get(storageKey(levels, level)) !== undefined),
      STATUS_MANAGER,
    );
  }
}

/** Returns a function that updates the conditions, unless no FlowSchema or priority level has changed since it last succeeded. */
export function flowSchemaCheck(core: Core): () => Promise<void> {
  let checkedGeneration = -1;
  return async () => {
    const generation = core.caches.of(schemas).generation + core.caches.of(levels).generation;
    if (generation === checkedGeneration) return;
    await checkFlowSchemas(core);
    checkedGeneration = generation;
  };
}
