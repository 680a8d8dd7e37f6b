import { expect, test } from 'vitest';
import { Layout } from '../../../../src/ui/state/layout.svelte.ts';

test.each([
  [false, 900, 480, false],
  [false, 899, 480, true],
  [false, 900, 479, true],
  [true, 720, 100, false],
  [true, 719, 800, true],
])('a page that is embedded (%s) and %i×%i is compact: %s', (isEmbedded, widthPx, heightPx, isCompact) => {
  expect(new Layout(isEmbedded, widthPx, heightPx).isCompact).toBe(isCompact);
});

test('the tab in front is the terminal, else the lesson, else the view', () => {
  const layout = new Layout(false, 400, 800);
  const front = () => layout.tabAmong(['lesson', 'view', 'terminal']);
  expect(front()).toBe('view');
  layout.show({ lesson: true });
  expect(front()).toBe('lesson');
  layout.show({ terminal: true });
  expect(front()).toBe('terminal');
});

test('the learner’s choice of the large region lasts until the next step, and the editor overrides it', () => {
  const layout = new Layout(false, 1280, 720);
  layout.startStep('terminal');
  layout.enlarge('scene');
  expect(layout.large).toBe('scene');
  layout.startStep('terminal');
  expect(layout.large).toBe('terminal');
  layout.show({ editor: true });
  expect(layout.large).toBe('scene');
});
