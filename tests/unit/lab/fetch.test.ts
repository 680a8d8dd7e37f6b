import { expect, onTestFinished, test, vi } from 'vitest';
import type { workstation } from '#contracts';
import { labFetch } from '#lab/fetch';

/** Starts a request that has its headers, and whose body ends when the test says so. */
async function openRequest() {
  const close = vi.spyOn(ReadableStreamDefaultController.prototype, 'close');
  onTestFinished(() => close.mockRestore());
  let end = (): void => undefined;
  const ended = new Promise<void>((resolve) => (end = resolve));
  const fetcher: workstation.Fetcher = {
    fetch(_id, _request, onHead) {
      void onHead({ status: 200, headers: [] });
      return ended;
    },
    cancelFetch: () => Promise.resolve(),
  };
  return { response: await labFetch(() => fetcher)('/api/v1/pods?watch=1'), close, end, ended };
}

test('a body ends with its request', async () => {
  const { response, end } = await openRequest();
  end();
  expect(await response.text()).toBe('');
});

test("a canceled body isn't closed again when its request ends", async () => {
  const { response, close, end, ended } = await openRequest();
  await response.body!.cancel();
  end();
  await ended;
  expect(close).not.toHaveBeenCalled();
});
