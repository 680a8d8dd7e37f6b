/** These tests cover what undo and redo restore. */
import { expect, test } from 'vitest';
import { Buffer } from '../../../../../src/os/shell/vim/buffer.ts';

const sixLines = (): Buffer => new Buffer([' aa', ' bb', ' cc', ' dd', ' ee', ' ff'], () => true);
const stateOf = (buffer: Buffer): unknown[] => [buffer.lines(), buffer.isEmpty, buffer.version];

test('undo and redo alternate between two states', () => {
  const buffer = sixLines();
  const before = stateOf(buffer);
  buffer.splice(2, 1, ['x', 'y']);
  buffer.splice(0, 7, []);
  const after = stateOf(buffer);
  for (let round = 0; round < 2; round++) {
    expect([buffer.undoOrRedo('undo'), buffer.undoOrRedo('undo')]).toEqual([true, false]);
    expect([stateOf(buffer), buffer.marks.get('.')?.row]).toEqual([before, 2]);
    expect([buffer.undoOrRedo('redo'), buffer.undoOrRedo('redo')]).toEqual([true, false]);
    expect([stateOf(buffer), buffer.marks.get('.')?.row]).toEqual([after, 0]);
  }
});

test('undo restores lowercase marks, and moves newer marks with their lines', () => {
  const buffer = sixLines();
  buffer.marks.set('a', { row: 1, column: 0 }).set('A', { row: 1, column: 0 });
  buffer.splice(1, 1, []);
  buffer.marks.set('b', { row: 3, column: 0 });
  buffer.undoOrRedo('undo');
  expect(['a', 'A', 'b'].map((name) => buffer.marks.get(name)?.row)).toEqual([1, undefined, 4]);
});

test.each([
  { changed: [], inserted: [], row: 5, column: 2 },
  { changed: [4], inserted: [], row: 5, column: 2 },
  { changed: [5, 1, 3], inserted: [], row: 1, column: 1 },
  { changed: [3], inserted: [0], row: 3, column: 1 },
  { changed: [], inserted: [2, 0], row: 2, column: 1 },
])('undo goes to row $row after changing rows $changed and inserting rows $inserted', ({ changed, inserted, row, column }) => {
  const buffer = sixLines();
  buffer.cursor = { row: 5, column: 2 };
  buffer.startStep();
  for (const at of changed) buffer.setLine(at, 'x');
  for (const at of inserted) buffer.splice(at, 0, ['x']);
  buffer.cursor = { row: 0, column: 0 };
  buffer.undoOrRedo('undo');
  expect(buffer.cursor).toEqual({ row, column });
});
