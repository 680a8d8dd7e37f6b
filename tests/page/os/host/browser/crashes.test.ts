/** Three control plane nodes under write load lose their page, their renderer or their browser at any moment: no acknowledged write may be lost. */
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { isSampled } from '../../../../simulation/sample.ts';
import { CRASHES, crashOnce } from './crash-runs.ts';
import { CURRENT_VERSION, openLab, type LabPage } from '../../../lab-page.ts';
import { createRegisters, keepAcknowledged, type Acknowledged } from './write-load.ts';

/** CRASH_RUNS=50 makes a long session of it. */
const RUNS = Number(process.env['CRASH_RUNS'] ?? CRASHES.length);

/** The sample has each kind of crash once. lab/storage/resume.test.ts also reloads and crashes a cluster that resumes. */
const runsWith = (resume: string) =>
  Array.from({ length: RUNS }, (_, run) => [CRASHES[run % CRASHES.length]!, run] as const).filter(
    ([crash]) => !isSampled || (crash === CRASHES.at(-1)) === (resume === 'resume=1'),
  );

describe.each(['resume=1', 'resume=0'])('three control plane nodes under write load, with %s', (resume) => {
  let tab: LabPage;
  let acknowledged: Acknowledged;

  beforeAll(async () => {
    tab = await openLab(`?controlPlanes=3&workers=1&${CURRENT_VERSION}&${resume}`);
    acknowledged = await keepAcknowledged(tab);
    await tab.ready();
    await createRegisters(tab.page);
  });
  afterAll(() => tab?.close());

  it.each(runsWith(resume))('keep every acknowledged write over %s (run %i)', async (crash, run) => {
    const { lost, verdict, acknowledgedWrites } = await crashOnce(tab, crash, acknowledged, run);
    expect(lost).toEqual([]);
    expect(verdict).toBe('legal');
    expect(acknowledgedWrites).toBeGreaterThan(0);
  });
});
