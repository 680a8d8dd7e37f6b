import { describe, expect, test } from 'vitest';
import {
  HELPER_KEYS,
  isTerminalReport,
  meaningOf,
  withControl,
  type Key,
} from '../../../../../../src/ui/features/workbench/terminal/keys.ts';

test('the reports of a terminal are not keys', () => {
  const reports = ['\x1b[3;1R', '\x1b[?1;2c', '\x1b]11;rgb:0/0/0\x1b\\'];
  expect([...reports, 'c', '\x1b', '\x1b[A', '\x1b[200~ls\x1b[201~'].filter(isTerminalReport)).toEqual(reports);
});

const key = (name: string, ...modifiers: ('ctrlKey' | 'shiftKey' | 'altKey' | 'metaKey')[]): Key => ({
  key: name,
  ctrlKey: modifiers.includes('ctrlKey'),
  shiftKey: modifiers.includes('shiftKey'),
  altKey: modifiers.includes('altKey'),
  metaKey: modifiers.includes('metaKey'),
});

describe('a key in the terminal', () => {
  test('Ctrl-C copies what is selected, else it interrupts', () => {
    expect(meaningOf(key('c', 'ctrlKey'), true, false).kind).toBe('copy');
    expect(meaningOf(key('c', 'ctrlKey'), false, false).kind).toBe('terminal');
  });

  test.each([
    [key('C', 'ctrlKey', 'shiftKey'), 'copy'],
    [key('Insert', 'ctrlKey'), 'copy'],
    [key('V', 'ctrlKey', 'shiftKey'), 'browser'],
    [key('v', 'ctrlKey'), 'browser'],
    [key('v', 'metaKey'), 'browser'],
    [key('Insert', 'shiftKey'), 'browser'],
    [key('Insert'), 'terminal'],
    [key('w', 'ctrlKey'), 'terminal'],
    [key('ArrowUp'), 'terminal'],
  ])('%o means %s', (pressed, kind) => {
    expect(meaningOf(pressed, false, false).kind).toBe(kind);
  });

  test('there is always a way out: Esc then Tab, Shift-Tab, F6', () => {
    expect(meaningOf(key('Tab'), false, false).kind).toBe('terminal');
    expect(meaningOf(key('Tab'), false, true).kind).toBe('browser');
    expect(meaningOf(key('Tab', 'shiftKey'), false, false).kind).toBe('browser');
    expect(meaningOf(key('F6'), true, false).kind).toBe('browser');
  });

  test('Ctrl-Alt-W deletes a word, because Ctrl-W closes the tab', () => {
    expect(meaningOf(key('w', 'ctrlKey', 'altKey'), false, false)).toEqual({ kind: 'send', data: '\u0017' });
  });
});

test('the helper row’s Ctrl makes control letters of letters, and leaves the rest', () => {
  expect([withControl('c'), withControl('D'), withControl('['), withControl('1'), withControl('ls')]).toEqual([
    '\u0003',
    '\u0004',
    '\u001b',
    '1',
    'ls',
  ]);
  expect(new Set(HELPER_KEYS.map(({ name }) => name)).size).toBe(HELPER_KEYS.length);
});

test('the helper row sends what a keyboard does', () => {
  expect(Object.fromEntries(HELPER_KEYS.map(({ name, data }) => [name, data]))).toEqual({
    tab: '\t',
    escape: '\x1b',
    up: '\x1b[A',
    down: '\x1b[B',
    right: '\x1b[C',
    left: '\x1b[D',
    colon: ':',
    pipe: '|',
    slash: '/',
    hyphen: '-',
    enter: '\r',
  });
});

test('Cmd-C copies a selection', () => {
  expect([true, false].map((hasSelection) => meaningOf(key('c', 'metaKey'), hasSelection, false).kind)).toEqual(['copy', 'browser']);
});
