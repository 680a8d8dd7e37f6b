/** The timeline across real reloads, in the Lab and in a lesson. */
// @covers src/lab/visitors/timeline.ts
// @covers src/ui/state/lab/timeline-notes.ts
import { expect, onTestFinished, test } from 'vitest';
import { seriousViolations } from '../../../axe.ts';
import { openLab, SMALL, storedValues, until, untilSaved, type LabPage } from '../../../lab-page.ts';
import { step, STORY } from '../../../story.ts';

const verdict = ({ page }: LabPage, lane: string, text: string | RegExp) => page.locator(`[data-lane=${lane}]`).getByText(text).waitFor();
const timeline = ({ page }: LabPage) => page.getByRole('region', { name: 'Time', exact: true });
const outages = ({ page }: LabPage) => page.evaluate(() => lab.visitors.record().changes.filter(({ state }) => state === 'failing'));

/** Above real speed, time is granted, so a busy computer can't make a visit time out. */
const grantTime = ({ page }: LabPage) => page.evaluate(() => lab.time.setRate(2));

async function reload(tab: LabPage): Promise<void> {
  await untilSaved(tab.page);
  await tab.reload();
  await grantTime(tab);
}

test('a reload keeps the timeline of the Lab', STORY, async () => {
  const tab = await openLab(SMALL);
  onTestFinished(() => tab.close());
  const { page } = tab;
  async function since(): Promise<string | undefined> {
    await page.getByRole('button', { name: /^worker-1 ?, running/ }).click();
    return /\d\d:\d\d:\d\d/.exec(
      await page
        .getByText(/^\d\d:\d\d:\d\d \(/)
        .first()
        .innerText(),
    )?.[0];
  }
  await tab.ready();
  await grantTime(tab);
  await page.getByRole('button', { name: 'Deploy a shop with visitors' }).click();
  await verdict(tab, 'visits', 'No outage');
  const runningSince = await since();
  await page.evaluate(() => lab.machines.powerOff('control-plane'));
  await verdict(tab, 'changes', /Down for [1-9]\d+ s/);
  const [outage] = await outages(tab);

  await step('during an outage, twice and without an API server', async () => {
    for (const gaps of [1, 2]) {
      await reload(tab);
      await verdict(tab, 'changes', /Down for ≥ [1-9]\d+ s/);
      await verdict(tab, 'visits', 'Up for');
      expect(await outages(tab)).toHaveLength(gaps + 1);
      expect((await outages(tab))[0]!.fromMs).toBe(outage!.fromMs);
    }
    await timeline(tab).getByText('control-plane is off').first().waitFor();
    expect(
      await timeline(tab)
        .getByRole('img', { name: /failing.*not measured.*failing/ })
        .count(),
    ).toBe(1);
    await page.locator('.map-layer .serving').first().waitFor({ state: 'attached' });
    expect(await since()).toBe(runningSince);
    expect(await seriousViolations(page)).toEqual([]);
  });

  await step('an undone fault stays undone, and the earlier marks stay', async () => {
    await page.getByRole('button', { name: 'Power off', exact: true }).click();
    await verdict(tab, 'visits', 'Down for');
    await page.getByRole('button', { name: /^Undo/ }).first().click();
    await verdict(tab, 'visits', /Up for|No outage/);
    await expect.poll(() => timeline(tab).innerText()).not.toContain('worker-1 is off');
    await page.getByRole('button', { name: 'Pause' }).click();
    await reload(tab);
    await verdict(tab, 'visits', 'Up for');
    expect(await timeline(tab).innerText()).toContain('control-plane is off');
    expect(await timeline(tab).innerText()).not.toContain('worker-1 is off');
  });

  await step('another cluster has none of it', async () => {
    await page.evaluate(() => lab.reset());
    await reload(tab);
    await tab.ready();
    await timeline(tab)
      .getByText(/^Last \d+ min/)
      .waitFor();
    expect(await timeline(tab).innerHTML()).not.toContain('is off');
    expect(await outages(tab)).toEqual([]);
  });
});

test('a reload keeps the outage in a lesson', STORY, async () => {
  const tab = await openLab('?lesson=lose-quorum');
  onTestFinished(() => tab.close());
  await tab.ready();
  await grantTime(tab);
  await verdict(tab, 'visits', 'No outage');
  await tab.page.evaluate(() => Promise.all(['control-plane-2', 'control-plane-3'].map((name) => lab.machines.powerOff(name))));
  await verdict(tab, 'changes', /Down for [1-9]\d+ s/);
  const last = (await outages(tab)).at(-1)!;
  await until('the outage is stored', async () => {
    const bodies = (await storedValues(tab.page, 'attempts', 'body/')) as { snapshot: { timeline?: string }[] }[];
    return bodies[0]?.snapshot[0]?.timeline?.includes(`"fromMs":${last.fromMs},`);
  });
  await reload(tab);
  await verdict(tab, 'changes', 'Down for ≥');
  expect(await outages(tab)).toContainEqual(expect.objectContaining({ fromMs: last.fromMs, isBeforeGap: true }));
  await timeline(tab)
    .getByText(/is off/)
    .first()
    .waitFor();
});
