import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { readParameters } from '../../../../../src/ui/state/parameters.ts';
import { Preferences } from '../../../../../src/ui/state/preferences/preferences.svelte.ts';

beforeEach(() => {
  const stored = new Map<string, string>();
  vi.stubGlobal('localStorage', { getItem: stored.get.bind(stored), setItem: stored.set.bind(stored) });
});
afterEach(() => void vi.unstubAllGlobals());

const visit = (query = ''): Preferences => new Preferences(readParameters(query));

test('the next visit has the user’s choices, unless its URL names others', () => {
  const first = visit();
  first.chooseTheme('dark');
  first.chooseDisplayMode('projector');
  expect(visit('theme=light&looks=normal')).toMatchObject({ theme: 'light', displayMode: 'normal' });
  expect(visit()).toMatchObject({ theme: 'dark', displayMode: 'projector' });
});

test('a course page’s theme isn’t remembered', () => {
  const framed = visit();
  framed.overrideTheme('dark');
  expect([framed.theme, visit().theme]).toEqual(['dark', 'auto']);
});
