import { expect, onTestFinished, test, vi } from 'vitest';
import { MINORS } from '#releases';
import { endOfLifeNote, versionLabel } from '../../../../../../src/ui/features/cluster/new-cluster/end-of-life.ts';

test("a release ends on its day, by the device's date", () => {
  onTestFinished(() => void vi.useRealTimers());
  vi.setSystemTime('2027-02-27T23:59:59Z');
  expect(MINORS.slice(0, 4).map(versionLabel)).toEqual(['1.33 (end of life)', '1.34 (end of life)', '1.35', '1.36']);
  expect(endOfLifeNote('1.35')).toBeUndefined();
  vi.setSystemTime('2027-02-28T00:00:00Z');
  expect(endOfLifeNote('1.35')).toContain('Kubernetes 1.35 reached its end of life on February 28, 2027');
});
