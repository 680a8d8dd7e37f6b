import { expect, test } from 'vitest';
import { render } from 'vitest-browser-svelte';
import GrowingLog from './growing-log.svelte';

test('a log follows its end, except while the user has scrolled up', async () => {
  const view = await render(GrowingLog, { lines: 10 });
  const log = view.getByRole('log').element();
  const scrollTo = (top: number): void => {
    log.scrollTop = top;
    log.dispatchEvent(new Event('scroll'));
  };
  await view.rerender({ lines: 20 });
  expect(log.scrollTop).toBe(300);
  scrollTo(50);
  await view.rerender({ lines: 30 });
  expect(log.scrollTop).toBe(50);
  scrollTo(490);
  await view.rerender({ lines: 40 });
  expect(log.scrollTop).toBe(700);
});
