/** Lets a test damage a cluster that it shares with other tests. */
import { onTestFinished } from 'vitest';
import type { SimulatedLab } from './simulated-lab.ts';

/** Takes a snapshot, and restores it when the test ends. A restore starts each container's command again. */
export async function undoAfterTest({ lab, settle }: Pick<SimulatedLab, 'lab' | 'settle'>): Promise<void> {
  const { id } = await settle(lab.snapshots.take());
  onTestFinished(async () => {
    await settle(lab.snapshots.restore(id));
    await lab.snapshots.remove(id);
  });
}
