/** The code editor: its status line, its error messages, the diff, and CodeMirror's own phrases. */
import { defineTexts } from '../active-language.svelte.ts';
import { counted } from '../counted.ts';

export const english = {
  loading: 'Loading the editor…',
  keys: 'Ctrl+Space suggests fields, and F8 goes to the next error. To leave the editor, press F6, or Escape and then Tab.',
  status: {
    errors: (count: number, line: number) => (count === 1 ? `1 error, line ${line}` : `${count} errors, first on line ${line}`),
    next: 'Go to the next error (F8)',
    position: (line: number, column: number) => `Line ${line}, column ${column}`,
  },
  diff: {
    label: 'Changes',
    none: 'Nothing would change.',
    summary: (added: number, removed: number) => `${counted(added, 'line', 'lines')} added, ${removed} removed`,
    more: (count: number) => `Show more (${counted(count, 'line', 'lines')} left)`,
  },
  /** The keys are CodeMirror's, and `$` stands for a number. */
  phrases: {
    Completions: 'Suggestions',
    'Control character': 'Control character',
    'Selection deleted': 'Selection deleted',
    'Go to line': 'Go to line',
    go: 'Go',
    close: 'Close',
    Find: 'Find',
    Replace: 'Replace with',
    next: 'Next',
    previous: 'Previous',
    all: 'Select all',
    'match case': 'Match case',
    regexp: 'Regular expression',
    'by word': 'Whole words',
    replace: 'Replace',
    'replace all': 'Replace all',
    'current match': 'Current match',
    'on line': 'on line',
    'replaced $ matches': 'Replaced $ matches',
    'replaced match on line $': 'Replaced the match on line $',
  },
};

export type EditorTexts = typeof english;

export const editorTexts = defineTexts('editor', english);
