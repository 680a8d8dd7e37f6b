import { expect, test } from 'vitest';
import { showNamedTerminal } from '../../../../../src/ui/state/terminals/aim.ts';
import { Terminals } from '../../../../../src/ui/state/terminals/terminals.svelte.ts';

test('a named terminal is opened once, and the second host’s tab has no number', () => {
  const terminals = new Terminals();
  const shown = ['HOST2', 'T2', 'T1', 'HOST2', 'T2'].map((name) => showNamedTerminal(terminals, name) && terminals.shown);
  expect([shown, terminals.tabs.length, terminals.isKeyboardWanted]).toEqual([[2, 3, 1, 2, 3], 3, false]);
  expect(showNamedTerminal(terminals, 'T6')).toBe(false);
});
