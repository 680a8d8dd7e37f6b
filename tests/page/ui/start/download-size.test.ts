import { expect, onTestFinished, test } from 'vitest';
import { openLab } from '../../lab-page.ts';
import { weightAtFirstAnswer } from './download-size.ts';

test.each(['', '?kubernetesVersion=1.35'])('a first visit to "%s" stays within its limits until kubectl answers', async (query) => {
  const tab = await openLab(query, { prefetchesCode: true });
  onTestFinished(() => tab.close());
  const { downloadKiB, scriptMiB } = await weightAtFirstAnswer(tab.page, tab.served);
  expect(downloadKiB).toBeLessThanOrEqual(1_600);
  expect(scriptMiB).toBeLessThanOrEqual(12);
  // A count that missed the workers would be far lower.
  expect(downloadKiB).toBeGreaterThan(600);
  expect(scriptMiB).toBeGreaterThan(5);
});
