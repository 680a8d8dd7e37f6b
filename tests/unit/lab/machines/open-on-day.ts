/** Opens a fake lab some days after its cluster was created. */
import type { LabStore } from '#lab';
import { openFake, type FakeDataCentre } from '../fake-data-centre.ts';
import { flushPromises } from '../flush-promises.ts';

export const DAY_MS = 24 * 60 * 60 * 1_000;
export const CREATED_MS = Date.UTC(2026, 0, 5);

export async function openOnDay(day: number, store: LabStore, prepare?: (dataCentre: FakeDataCentre) => void) {
  const opened = await openFake({ store, realWallMs: () => CREATED_MS + day * DAY_MS, ...(prepare && { prepare }) });
  await flushPromises();
  const orders = (): string[] =>
    opened.dataCentre.boots.flatMap(({ message }) => (message.certificates ? [`${message.machine} ${message.certificates.action}`] : []));
  return { ...opened, orders };
}
