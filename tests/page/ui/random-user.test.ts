/** `SEEDS=a,b` chooses other runs, and `REPLAY=FILE` repeats one that failed. */
import { readFileSync } from 'node:fs';
import { expect, test, onTestFinished } from 'vitest';
import { useAtRandom, type Action } from './random-user/random-user.ts';
import { pageProblem } from './random-user/in-page.ts';
import { openLab } from '../lab-page.ts';

const { SEEDS = 'suite', REPLAY } = process.env;
const script = REPLAY ? (JSON.parse(readFileSync(REPLAY, 'utf8')) as Action[]) : undefined;
const count = script?.length ?? 150;

test.each(SEEDS.split(','))('the page survives a random user with the seed %s', { timeout: 120_000 + count * 5_000 }, async (seed) => {
  expect((await useAtRandom(seed, count, script)).seen.size).toBeGreaterThan(1);
});

test('files, drafts and results survive each disaster', async () => {
  const steps = 'write:file tab:own open:task write:file write:draft tab:same crash fill open:lesson write:file crash open:task';
  const actions = steps.split(' ').map((step) => step.split(':') as unknown as Action);
  const { ledger } = await useAtRandom('disasters', actions.length, actions);
  expect(ledger.entries.length).toBeGreaterThan(1);
  expect([...ledger.results.values()]).toEqual([1]);
});

test('its checks notice a wrong URL and a covered control', async () => {
  const { page, close } = await openLab();
  onTestFinished(close);
  const problem = () => expect.poll(() => page.evaluate(pageProblem));
  await page.getByRole('button', { name: 'Dashboard' }).press('Enter');
  await problem().toBe('');
  await page.evaluate(() => history.replaceState(null, '', '#etcd'));
  await problem().toContain("doesn't name the view");
  await page.evaluate(() => document.body.insertAdjacentHTML('beforeend', '<div style="position: fixed; inset: 0; z-index: 9999"></div>'));
  await problem().toContain('covers the focused <button');
});
