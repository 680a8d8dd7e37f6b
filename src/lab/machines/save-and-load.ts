/**
 * Copies a cluster's disks out of the data center for `lab.save`, and into it for `lab.load`. No transaction spans the machines' databases,
 * so a load writes a journal first. A single write of the lab's state then commits it, so the tab can close at any point.
 */
import type { management } from '#contracts';
import { errorMessage } from '#stdlib';
import { LabError } from '#facts';
import type { LabOptions } from '../api/lab-options.ts';
import { type StoredLab, diskName, type SavedState } from '../storage/lab-store.ts';
import type { Power } from './power.ts';
import { requireSizeWithinLimit, FILES, type SavedCluster } from '../storage/saved-cluster.ts';
import { STORED_FORMAT } from '../storage/stored-format.ts';

/**
 * Two temporary disks, under names that no machine can have. `JOURNAL` holds the disks being loaded. `ROOM` holds a second copy, only to
 * prove that there is enough space to unpack them.
 */
const JOURNAL = '.journal';
const ROOM = '.room';

/**
 * Returns the disks' contents, including unsynced writes. Call it while lab time is paused. It writes nothing, so it works on full storage.
 */
export async function copyDisks(
  { dataCentre, cluster }: LabOptions,
  state: StoredLab,
  { running }: Power,
): Promise<management.DiskImage[]> {
  // Make a round trip to each machine first, so that even a busy one has received the pause.
  await Promise.all([...running.values()].map((machine) => machine.counts()));
  const images: management.DiskImage[] = [];
  let length = 0;
  const count = (records: management.DiskImage['records']): void =>
    requireSizeWithinLimit((length += records.reduce((sum, { value }) => sum + value.length, 0)));
  // Copy one disk at a time and check the total size as it grows, because a few full disks together would exhaust the page's memory.
  for (const { name } of state.plan) {
    const cache = await running.get(name)?.pageCache();
    if (cache) count(cache.records);
    const disk = await dataCentre.readDisk(cluster, diskName(state, name));
    const stored = cache ? disk.records.filter(({ set }) => set !== FILES) : disk.records;
    count(stored);
    images.push({ batches: [...disk.batches, ...(cache?.batches ?? [])], records: [...stored, ...(cache?.records ?? [])] });
  }
  return images;
}

/** Returns the part of the lab's state that goes into a saved cluster or snapshot. */
export function savedStateOf(stored: StoredLab, nowMs: number): SavedState {
  const { spec, createdWallMs, machines, plan, links, disks, removed, certificates, diskLatencies } = stored;
  return {
    spec,
    createdWallMs,
    lastWallMs: Math.ceil(nowMs),
    machines,
    plan,
    removed,
    links,
    disks,
    certificates,
    ...(diskLatencies && { diskLatencies }),
    ...(stored.hasNoisyClient && { hasNoisyClient: true }),
    ...(stored.builtImages && { builtImages: stored.builtImages }),
    ...(stored.visitors && { visitors: stored.visitors }),
  };
}

/**
 * Returns the lab's state after `saved` replaces `old`. Each machine's boot number increases, so no boot is mistaken for an earlier one.
 */
export function stateAfter(old: StoredLab, saved: SavedState): StoredLab {
  const machines = Object.keys({ ...old.machines, ...saved.machines }).map((name) => {
    const incarnation = Math.max(old.machines[name]?.incarnation ?? 0, saved.machines[name]?.incarnation ?? 0) + 1;
    return [name, { power: 'on', ...saved.machines[name], incarnation }] as const;
  });
  return {
    format: STORED_FORMAT,
    ...saved,
    machines: Object.fromEntries(machines),
    ...(old.snapshots && { snapshots: old.snapshots }),
  };
}

/** Writes the loaded disks to the journal, leaving the old cluster intact, then calls `commit`. If either fails, it deletes the journal. */
export async function beginLoad(
  { dataCentre, cluster }: LabOptions,
  [{ plan }, ...disks]: SavedCluster,
  commit: () => Promise<void>,
): Promise<void> {
  try {
    const records = plan.map(({ name }, at) => ({ set: 'disks', key: name, value: JSON.stringify(disks[at]) }));
    await dataCentre.writeDisk(cluster, JOURNAL, { batches: [], records });
    await dataCentre.writeDisk(cluster, ROOM, {
      batches: disks.flatMap(({ batches }) => batches),
      records: disks.flatMap((disk, at) => disk.records.map((record) => ({ ...record, set: `${at}/${record.set}` }))),
    });
    await commit();
  } catch (cause) {
    await dataCentre.wipe(cluster, [JOURNAL, ROOM]);
    throw new LabError({ what: 'not-loaded', reason: errorMessage(cause) }, { cause });
  }
}

/** Replaces the disks in `replaces` with the journal's, then calls `done`. It's safe to run again after an interruption. */
export async function finishLoad(
  { dataCentre, cluster }: LabOptions,
  replaces: readonly string[],
  done: () => Promise<void>,
): Promise<void> {
  try {
    const { records } = await dataCentre.readDisk(cluster, JOURNAL);
    await dataCentre.wipe(cluster, [ROOM, ...replaces]);
    await Promise.all(records.map(({ key, value }) => dataCentre.writeDisk(cluster, key, JSON.parse(value) as management.DiskImage)));
    await done();
    await dataCentre.wipe(cluster, [JOURNAL]);
  } catch (cause) {
    throw new LabError({ what: 'load-unfinished', reason: errorMessage(cause) }, { cause });
  }
}
