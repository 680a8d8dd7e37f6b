import { expect, test } from 'vitest';
import { Terminals, TERMINALS_MAX } from '../../../../../src/ui/state/terminals/terminals.svelte.ts';

test('terminals: the last tab stays, more than the limit are not opened, lines are handed out once', () => {
  const terminals = new Terminals();
  terminals.close(1);
  expect(terminals.tabs).toHaveLength(1);
  for (let extra = 0; extra < 10; extra++) terminals.add();
  expect(terminals.tabs).toHaveLength(TERMINALS_MAX);
  terminals.close(terminals.shown);
  expect(terminals.tabs.some(({ id }) => id === terminals.shown)).toBe(true);
  terminals.waitingLines = ['kubectl get pods'];
  expect([terminals.takeLines(), terminals.takeLines()]).toEqual([['kubectl get pods'], []]);
});
