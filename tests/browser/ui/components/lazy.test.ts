/** A lazy view that can't be downloaded, or that throws. */
import { SvelteMap } from 'svelte/reactivity';
import { afterEach, expect, test, vi } from 'vitest';
import { render } from 'vitest-browser-svelte';
import { page, userEvent } from 'vitest/browser';
import Lazy from '../../../../src/ui/components/lazy.svelte';
import { violations } from './support.ts';

afterEach(() => vi.restoreAllMocks());

const load = () => import('./name-list.svelte');
const alert = () => expect.element(page.getByRole('alert'));

test('a view that throws shows the error with its details, and comes back on Retry, the second time too', async () => {
  const report = vi.spyOn(window, 'reportError').mockReturnValue();
  const write = vi.spyOn(navigator.clipboard, 'writeText').mockResolvedValue();
  const names = new SvelteMap(['web', 'web'].entries());
  await render(Lazy, { props: { load, props: { names } } });
  for (const round of [1, 2]) {
    await alert().toMatchTextContent(/has stopped .* each_key_duplicate/);
    expect(report).toHaveBeenCalledTimes(round);
    expect(await violations()).toEqual([]);
    await userEvent.type(page.getByRole('button', { name: 'Copy details' }), '{Enter}');
    expect(write.mock.lastCall?.[0]).toMatch(/each_key_duplicate[^]*Mozilla/);
    names.set(1, 'redis');
    await userEvent.keyboard('{Shift>}{Tab}{/Shift}{Enter}');
    await expect.element(page.getByText('redis')).toBeVisible();
    await alert().not.toBeInTheDocument();
    if (round === 1) names.set(1, 'web');
  }
});

test("a view that can't be downloaded names its file, and loads on Retry, the second time too", async () => {
  const error = new Error('the file page/help-1.js could not be loaded');
  const flaky = vi.fn(load).mockRejectedValueOnce(error).mockRejectedValueOnce(error);
  await render(Lazy, { props: { load: flaky, props: { names: new SvelteMap([[0, 'redis']]) } } });
  for (const calls of [1, 2]) {
    await alert().toMatchTextContent(/couldn’t download the file help-1\.js/);
    expect(flaky).toHaveBeenCalledTimes(calls);
    await page.getByRole('button', { name: 'Retry' }).click();
  }
  await expect.element(page.getByText('redis')).toBeVisible();
});
