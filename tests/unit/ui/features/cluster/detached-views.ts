/** Lets code that opens a copy of the cluster run in Node. */
import { onTestFinished, vi } from 'vitest';
import { LabView } from '../../../../../src/ui/state/lab/lab-view.svelte.ts';

/** Until the end of the test, a `LabView` can be created without a browser, and doesn't follow its lab. */
export function detachViews(): void {
  for (const name of ['requestAnimationFrame', 'cancelAnimationFrame']) vi.stubGlobal(name, () => 0);
  const spies = (['attach', 'detach'] as const).map((name) => vi.spyOn(LabView.prototype, name).mockReturnValue());
  onTestFinished(() => {
    for (const spy of spies) spy.mockRestore();
    vi.unstubAllGlobals();
  });
}
