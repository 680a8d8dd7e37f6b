import { expect, test, vi } from 'vitest';
import { render } from 'vitest-browser-svelte';
import UsageText from './usage-text.svelte';

test('polls every 15 seconds once metrics-server is ready, and shows an error instead of old metrics', async () => {
  const read = vi.fn().mockResolvedValue({ items: [{ usage: { cpu: '250m' } }] });
  const view = await render(UsageText, { nowMs: 0, readyReplicas: 0, read });
  const text = () => expect.poll(() => view.container.textContent, { interval: 1 });
  expect(read).not.toHaveBeenCalled();
  await view.rerender({ readyReplicas: 1 });
  await text().toBe('250m');
  await view.rerender({ nowMs: 14_999 });
  expect(read).toHaveBeenCalledExactlyOnceWith('/apis/metrics.k8s.io/v1beta1/nodes');
  read.mockRejectedValueOnce(new Error('service unavailable'));
  await view.rerender({ nowMs: 15_000 });
  await text().toBe('service unavailable');
  await view.rerender({ nowMs: 30_000 });
  await text().toBe('250m');
});
