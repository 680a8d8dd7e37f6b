/** Three control plane nodes under write load lose their page, their renderer or their browser at any moment: no acknowledged write may be lost. */
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { sampleOf } from '../../../../sample.ts';
import { CRASHES, crashOnce } from './crash-runs.ts';
import { CURRENT_VERSION, openLab, type LabPage } from '../../../lab-page.ts';
import { createRegisters, keepAcknowledged, type Acknowledged } from './write-load.ts';

/** A sample has each kind of crash once, either with resuming or without. */
const RUNS = sampleOf(
  CRASHES.flatMap((crash, run) => (run % 2 === 0 ? [0, 1] : [1, 0]).map((resume) => ({ crash, run, resume }))),
  2,
);

describe.each([1, 0])('three control plane nodes under write load, with resume=%i', (resume) => {
  let tab: LabPage;
  let acknowledged: Acknowledged;

  beforeAll(async () => {
    tab = await openLab(`?controlPlanes=3&workers=1&${CURRENT_VERSION}&resume=${resume}`);
    acknowledged = await keepAcknowledged(tab);
    await tab.ready();
    await createRegisters(tab.page);
  });
  afterAll(() => tab?.close());

  it.each(RUNS.filter((each) => each.resume === resume))('keep every acknowledged write over $crash', async ({ crash, run }) => {
    const { lost, verdict, acknowledgedWrites } = await crashOnce(tab, crash, acknowledged, run);
    expect(lost).toEqual([]);
    expect(verdict).toBe('legal');
    expect(acknowledgedWrites).toBeGreaterThan(0);
  });
});
