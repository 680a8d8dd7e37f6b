/** A learner breaks a real cluster on the map, watches the election there, and starts typing without clicking the terminal. */
// @covers src/ui/features/cluster/map/power-button.svelte
// @covers src/ui/features/cluster/replay/election-player.svelte
// @covers src/ui/features/cluster/failover/failover-buttons.svelte
// @covers src/ui/app/shell/type-anywhere.ts
import { afterAll, beforeAll, expect, test } from 'vitest';
import { seriousViolations } from '../../../../axe.ts';
import { cutOffIn } from '../../../../in-sight.ts';
import { openLab, until, type LabPage } from '../../../../lab-page.ts';
import { step, STORY } from '../../../../story.ts';
import { drawingFlaws } from './drawing-flaws.ts';

let open: LabPage;
beforeAll(async () => {
  open = await openLab('', { viewport: { width: 1366, height: 650 } });
  await open.ready();
});
afterAll(() => open?.close());

const leader = (): Promise<string> =>
  until('a leader', async () => {
    const machines = await open.page.evaluate(() => lab.machines.list());
    return machines.find(({ components }) => components.some(({ raft }) => raft?.role === 'leader'))?.name;
  });
const card = (name: string) => open.page.getByRole('article', { name, exact: true });
const balancer = (): Promise<string> => open.page.locator('.map [data-machine=load-balancer]').first().innerText();
const terminalPx = (): Promise<number> => open.page.locator('section.terminal').evaluate((terminal) => terminal.clientHeight);

/** Steps through the election that the loss of `old` caused, and stops at its last step. */
async function expectElection(old: string): Promise<void> {
  const { page } = open;
  await page.getByRole('button', { name: 'Every message' }).waitFor();
  const next = await leader();
  const sentences: string[] = [];
  for (;;) {
    const sentence = await page.locator('[data-sentence]').innerText();
    sentences.push(sentence);
    await page.locator('[data-beat-arrows] .line').first().waitFor({ state: 'attached' });
    expect(await page.locator('.map .sheet').evaluate(drawingFlaws)).toEqual([]);
    if (sentence.includes('is committed')) break;
    await page.locator('[data-does=next-beat]').click();
    await expect.poll(() => page.locator('[data-sentence]').innerText()).not.toBe(sentence);
  }
  // A split vote adds a step.
  expect(sentences.filter((sentence) => !sentence.includes('No candidate'))).toEqual([
    expect.stringContaining(`The etcd leader, ${old}, has lost power`),
    expect.stringMatching(`${next}.* asks for votes`),
    expect.stringContaining(`${next} has 2 of 3 votes`),
    expect.stringContaining('2 of 3 members'),
  ]);
  expect(await card(next).locator('.etcd').innerText()).toContain('leader');
}

test('a learner powers machines off and on, twice, and types a command', STORY, async () => {
  const { page } = open;

  await step('Power off the etcd leader plays the election, and leads to the rest of the story', async () => {
    const old = await leader();
    await page.getByRole('button', { name: 'Power off the etcd leader' }).click();
    await expectElection(old);
    expect(await seriousViolations(page)).toEqual([]);
    await page.getByRole('button', { name: 'What’s next' }).click();
    const story = page.locator('aside');
    await story.getByText('The cluster survived').waitFor();
    await expect.poll(() => cutOffIn(story)).toEqual([]);
    await card(old)
      .getByRole('button', { name: `Power on ${old}` })
      .click();
    await expect.poll(() => card(old).locator('.etcd').innerText()).toContain('follower');
    await expect.poll(balancer).toContain('3 of 3 ready');
    await page.getByRole('button', { name: 'Close the panel' }).click();
  });

  await step('a power button does the same, and the load balancer says that it has not noticed yet', async () => {
    const old = await leader();
    await page.getByRole('button', { name: 'Pause' }).click();
    await card(old)
      .getByRole('button', { name: `Power off ${old}` })
      .click();
    await expect.poll(balancer).toContain('hasn’t noticed');
    await page.getByRole('button', { name: 'Resume' }).click();
    await page.locator('[data-does=replay-election]').click();
    await expectElection(old);
    await page.keyboard.press('Escape');
    await expect.poll(balancer).toContain('2 of 3 ready');
  });

  await step('typing opens the terminal with every key, and it stays open', async () => {
    expect(await terminalPx()).toBe(30);
    await page.keyboard.type('echo $((6 * 7)) Keys > typed.txt\n');
    await expect.poll(async () => (await open.run('cat typed.txt')).stdout).toBe('42 Keys\n');
    const openPx = await terminalPx();
    expect(openPx).toBeGreaterThan(150);
    await open.reload();
    await expect.poll(terminalPx).toBe(openPx);
    expect(open.errors).toEqual([]);
  });
});
