/**
 * The form in which the page keeps a snapshot. Its lists have thousands of items, of which few change from one snapshot to the next. So each
 * list is cut into runs, and a snapshot shares the unchanged runs with the one before.
 */
import type { management } from '#contracts';
import type { ClusterSnapshot, MachineImage } from '../storage/cluster-snapshot.ts';
import { joinNumbers, splitNumbers, type FilledTemplate } from './number-template.ts';

/** A shorter run isn't shared, so that a list doesn't fall into ever smaller pieces. */
const RUN_LENGTH = { min: 8, max: 32 } as const;

export type Runs<T> = readonly (readonly T[])[];

/** Stands in for the entry with the kernel's state. Its counters change in every snapshot, so it's kept apart, as a template. */
const KERNEL: management.ImageEntry = ['kernel', ''];

interface PackedMemory {
  readonly uptimeMs: number;
  readonly entries: Runs<management.ImageEntry>;
  readonly kernel: FilledTemplate;
}

interface PackedImage {
  readonly batches: Runs<management.DiskImage['batches'][number]>;
  readonly records: Runs<management.DiskImage['records'][number]>;
  readonly files: Runs<management.ImageEntry>;
  readonly memory: PackedMemory | undefined;
}

export type PackedSnapshot = Omit<ClusterSnapshot, 'machines'> & { readonly machines: ReadonlyMap<string, PackedImage> };

function runsOf<T>(items: readonly T[], earlier: Runs<T> = []): Runs<T> {
  const byFirstItem = new Map<T, readonly T[]>();
  for (const run of earlier) if (run.length >= RUN_LENGTH.min) byFirstItem.set(run[0]!, run);
  const sharedAt = (start: number): readonly T[] | undefined => {
    const run = byFirstItem.get(items[start]!);
    return run?.every((item, at) => item === items[start + at]) ? run : undefined;
  };
  const newAt = (start: number): readonly T[] => {
    const limit = Math.min(items.length, start + RUN_LENGTH.max);
    let end = start + 1;
    while (end < limit && !sharedAt(end)) end++;
    return items.slice(start, end);
  };
  const runs: (readonly T[])[] = [];
  for (let at = 0; at < items.length; at += runs.at(-1)!.length) runs.push(sharedAt(at) ?? newAt(at));
  return runs.length === earlier.length && runs.every((run, at) => run === earlier[at]) ? earlier : runs.slice();
}

function packMemory({ uptimeMs, entries }: NonNullable<MachineImage['memory']>, earlier: PackedMemory | undefined): PackedMemory {
  const at = entries.findIndex(([key]) => key === KERNEL[0]);
  return {
    uptimeMs,
    entries: runsOf(at < 0 ? entries : entries.with(at, KERNEL), earlier?.entries),
    kernel: splitNumbers(entries[at]?.[1] ?? '', earlier?.kernel),
  };
}

const unpackMemory = ({ uptimeMs, entries, kernel }: PackedMemory): MachineImage['memory'] => ({
  uptimeMs,
  entries: entries.flat().map((entry) => (entry === KERNEL ? [KERNEL[0], joinNumbers(kernel)] : entry)),
});

const packImage = ({ disk, files, memory }: MachineImage, earlier: PackedImage | undefined): PackedImage => ({
  batches: runsOf(disk.batches, earlier?.batches),
  records: runsOf(disk.records, earlier?.records),
  files: runsOf(files, earlier?.files),
  memory: memory && packMemory(memory, earlier?.memory),
});

const unpackImage = ({ batches, records, files, memory }: PackedImage): MachineImage => ({
  disk: { batches: batches.flat(), records: records.flat() },
  files: files.flat(),
  memory: memory && unpackMemory(memory),
});

export const packSnapshot = (snapshot: ClusterSnapshot, earlier: PackedSnapshot | undefined): PackedSnapshot => ({
  ...snapshot,
  machines: new Map(Object.entries(snapshot.machines).map(([name, image]) => [name, packImage(image, earlier?.machines.get(name))])),
});

export const unpackSnapshot = (packed: PackedSnapshot): ClusterSnapshot => ({
  ...packed,
  machines: Object.fromEntries([...packed.machines].map(([name, image]) => [name, unpackImage(image)])),
});
