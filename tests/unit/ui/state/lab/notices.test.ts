import { expect, onTestFinished, test, vi } from 'vitest';
import { Notices } from '../../../../../src/ui/state/lab/notices.svelte.ts';

const textsOf = ({ all }: Notices): string => all.map(({ text }) => text).join('');

test('the newest six texts are shown, each once, until they are dismissed', () => {
  const notices = new Notices();
  for (const text of 'abcdefgg') notices.add(text);
  notices.dismiss('d');
  expect(textsOf(notices)).toBe('bcefg');
});

test('the notices of the learner’s own cluster return after any number of lessons', () => {
  const notices = new Notices();
  notices.add('own');
  notices.changeCluster(false, true);
  notices.add('lesson');
  expect(textsOf(notices)).toBe('lesson');
  notices.changeCluster(true, true);
  notices.changeCluster(true, false);
  expect(textsOf(notices)).toBe('own');
});

test('a failed load is reported, and retried when the network is back', async () => {
  const page = new EventTarget();
  vi.stubGlobal('addEventListener', page.addEventListener.bind(page));
  onTestFinished(() => void vi.unstubAllGlobals());
  const notices = new Notices();
  const load = vi.fn<() => Promise<string>>().mockRejectedValueOnce(new Error('offline')).mockResolvedValue('view');
  const loading = notices.untilLoaded(load);
  await Promise.resolve();
  expect(textsOf(notices)).toContain('offline');
  page.dispatchEvent(new Event('online'));
  expect([await loading, notices.all]).toEqual(['view', []]);
});
