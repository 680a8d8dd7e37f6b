/** Lets years pass for a saved cluster. */
import { labFile } from '#lab/file';
import type { SimulatedLab } from './simulated-lab.ts';

/** The file as if its cluster's clock had run on for `laterMs` while all machines were off. */
export async function movedOn(file: Blob, laterMs: number): Promise<Blob> {
  const [state, ...disks] = (await labFile.read(file)) as [{ lastWallMs: number }];
  return labFile.write([{ ...state, lastWallMs: state.lastWallMs + laterMs }, ...disks]);
}

/** Loads the file `laterMs` after it was saved, and waits until the cluster is ready. */
export async function openLater({ lab, settle }: SimulatedLab, file: Blob, laterMs: number): Promise<void> {
  await settle(lab.load(await movedOn(file, laterMs)), 300_000);
  await settle(lab.ready);
}
