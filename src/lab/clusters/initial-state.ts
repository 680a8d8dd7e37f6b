/** Provides a lab's initial state, by loading the stored cluster or creating the state for a new cluster. */
import { assertValidSpec, completeSpec, planMachines, withSupportedValues, type ClusterSpec } from '#spec';
import { freshWallMs, type LabOptions } from '../api/lab-options.ts';
import { freshCertificates } from '../machines/certificate-checks.ts';
import { finishLoad, stateAfter } from '../machines/save-and-load.ts';
import { wipeDisks } from '../snapshots/disks.ts';
import { awaitingPrepared } from '../snapshots/prepared.ts';
import type { StoredLab } from '../storage/lab-store.ts';
import { inCurrentFormat, STORED_FORMAT } from '../storage/stored-format.ts';

/** Loads the stored state. If the tab closed midway, it finishes a pending `lab.load`, or wipes a partly written prepared cluster. */
async function loadAndRecover(options: LabOptions): Promise<StoredLab | undefined> {
  const loaded = await options.store.load();
  const stored = loaded && inCurrentFormat(loaded);
  if (stored?.isUnprepared) {
    await wipeDisks(
      options,
      stored,
      stored.plan.map(({ name }) => name),
    );
    return stored;
  }
  if (!stored?.replaces) return stored;
  const { replaces, ...whole } = stored;
  await finishLoad(options, replaces, () => options.store.save(whole));
  return whole;
}

function newState(options: LabOptions, spec: ClusterSpec): StoredLab {
  const plan = planMachines(spec);
  const createdWallMs = Math.ceil(freshWallMs(options));
  const fresh: StoredLab = {
    format: STORED_FORMAT,
    spec,
    createdWallMs,
    lastWallMs: createdWallMs,
    certificates: freshCertificates(createdWallMs),
    machines: {},
    plan,
    removed: [],
    links: {},
    disks: {},
  };
  if (options.from) return stateAfter(fresh, options.from.state);
  const isPrepared = options.spec?.seed === undefined && options.prepared?.(spec) !== undefined;
  const names = plan.map(({ name }) => name);
  return isPrepared ? { ...fresh, ...awaitingPrepared({}, names) } : fresh;
}

/**
 * Returns the stored state, or else a new one. Rejects with InvalidSpecError for an invalid spec, even if a stored cluster is used instead.
 */
export async function initialState(options: LabOptions): Promise<StoredLab> {
  const spec = completeSpec(options.spec ?? {});
  const stored = await loadAndRecover(options);
  assertValidSpec(stored ? withSupportedValues(spec) : spec);
  return stored ?? newState(options, spec);
}
