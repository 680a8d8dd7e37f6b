import { getIndentation, IndentContext } from '@codemirror/language';
import { EditorState } from '@codemirror/state';
import { expect, test } from 'vitest';
import { languageSupport } from '../../../../../../src/ui/features/workbench/editor/languages.ts';

test.each([
  ['  name: web', 2],
  ['  labels:', 4],
  ['  - name: web', 4],
  ['  - env:', 6],
  ['  - sleep', 2],
  ['  script: |', 4],
  ['  # note:', 2],
])('in YAML, Enter after %j indents by %i', (doc, columns) => {
  const state = EditorState.create({ doc, extensions: languageSupport('yaml') });
  expect(getIndentation(new IndentContext(state, { simulateBreak: doc.length }), doc.length)).toBe(columns);
});
