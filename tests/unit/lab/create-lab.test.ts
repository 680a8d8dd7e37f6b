/** A lab may be closed before its boot has begun. */
import { memoryStore } from '#lab';
import { expect, test, vi } from 'vitest';
import { openFake } from './fake-data-centre.ts';

test('a lab that is closed during its first write switches no machine on', async () => {
  let finish = (): void => undefined;
  const written = new Promise<void>((resolve) => (finish = resolve));
  const { lab, dataCentre } = await openFake({ store: { ...memoryStore(), save: () => written } });
  const powerOn = vi.spyOn(dataCentre, 'powerOn');
  lab.close();
  finish();
  await expect(lab.ready).rejects.toThrow('another cluster was started');
  expect(powerOn).toHaveBeenCalledTimes(0);
});
