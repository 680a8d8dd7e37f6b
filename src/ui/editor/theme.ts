/** The editor's colors and sizes. They come from the page's custom properties, which reach into the shadow root and follow the theme. */
import { HighlightStyle, syntaxHighlighting } from '@codemirror/language';
import type { Extension } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { tags } from '@lezer/highlight';

const TEXT = {
  '&': { height: '100%', background: 'var(--panel)', color: 'var(--ink)', fontSize: '13px' },
  '&.cm-focused': { outline: 'none' },
  '.cm-scroller': { fontFamily: 'var(--mono)', lineHeight: '19px', overflow: 'auto' },
  '.cm-content': { padding: '6px 0', caretColor: 'var(--ink)' },
  '.cm-line': { padding: '0 12px 0 8px' },
  '.cm-gutters': { background: 'var(--panel)', color: 'var(--ink-soft)', border: 'none', fontSize: '12px' },
  '&.cm-focused .cm-gutters': { boxShadow: 'inset 2px 0 var(--accent)' },
  '.cm-lineNumbers .cm-gutterElement': { minWidth: '44px', padding: '0 8px' },
  '.cm-activeLine': { background: 'none' },
  '&.cm-focused .cm-activeLine:not(.cm-problemLine)': { background: 'var(--hatch)' },
  '.cm-specialChar': { color: 'var(--bad)' },
} as const;

const SEARCH = {
  '.cm-panels': { background: 'var(--bg)', color: 'var(--ink)', fontFamily: 'var(--sans)', zIndex: '1' },
  '.cm-panels.cm-panels-top': { borderBottom: '1px solid var(--line)' },
  '.cm-panels.cm-panels-bottom': { borderTop: '1px solid var(--line)' },
  '.cm-panel.cm-search label, .cm-dialog label': { fontSize: '12px' },
  '.cm-panel.cm-search [name=close]': { width: '24px', height: '24px', color: 'inherit' },
  '.cm-panel.cm-search': { paddingRight: '32px' },
  '.cm-textfield, .cm-button, .cm-button:active': {
    minHeight: '26px',
    border: '1px solid var(--line-control)',
    borderRadius: 'var(--radius-cell)',
    background: 'var(--panel)',
    color: 'inherit',
    fontSize: '13px',
  },
  '.cm-searchMatch': { background: 'var(--warn-soft)', outline: '1px solid var(--warn)' },
  '.cm-searchMatch-selected': { background: 'var(--accent-soft)', outline: '2px solid var(--accent)' },
} as const;

/** iOS zooms into a field whose text is smaller than 16 px. */
const TOUCH = {
  '@media (pointer: coarse)': { '.cm-scroller': { lineHeight: '24px' }, '.cm-content, .cm-textfield': { fontSize: '16px' } },
} as const;

export function editorTheme(): Extension {
  const colors = HighlightStyle.define([
    { tag: [tags.propertyName, tags.keyword], color: 'var(--accent)' },
    { tag: [tags.labelName, tags.typeName], color: 'var(--warn)' },
    { tag: tags.string, color: 'color-mix(in srgb, var(--ok) 80%, var(--ink))' },
    { tag: [tags.comment, tags.meta], color: 'var(--ink-soft)' },
  ]);
  return [EditorView.theme({ ...TEXT, ...SEARCH, ...TOUCH }), syntaxHighlighting(colors)];
}
