/** Commands and outputs fit a narrow column without changing their meaning. */
import { expect, test } from 'vitest';
import { breakCommand, foldLines, isTable, tighten } from '../../../src/ui/features/course/steps/fit-text.ts';

test.each([
  ['get -o=A:.first,B:.second', ['get -o=A:.first,', 'B:.second']],
  ['kubectl run web --image=nginx', ['kubectl run web ', '--image=nginx']],
  ["echo 'a long quoted text stays whole'", ['echo ', "'a long quoted text stays whole'"]],
  ['cat <<EOF\na long line in a here-document\nEOF', ['cat <<EOF\na long line in a here-document\nEOF']],
  ['kubectl get pods -A \\\n  -o name', ['kubectl get pods ', '-A \\\n  -o name']],
])('%s breaks only where a backslash is safe', (command, parts) => expect(breakCommand(command, 20)).toEqual(parts));

test('a table gives up only the space that it has to', () => {
  const table = ['NAME   READY   AGE', 'web    1/1     5s'];
  expect(isTable(table)).toBe(true);
  expect(tighten(table, 18)).toEqual(table);
  expect(tighten(table, 16)).toEqual(['NAME  READY  AGE', 'web   1/1    5s']);
  expect(tighten(table, 5)).toEqual(['NAME READY AGE', 'web  1/1   5s']);
  expect(isTable(table.map((row) => row + ' a message'.repeat(9)))).toBe(false);
});

test('folding keeps every mark, and the end of a watch', () => {
  const kept = (marked: number[], keepsEnd: boolean) =>
    foldLines(50, new Set(marked), keepsEnd).flatMap(({ lines, isFolded }) => (isFolded ? [] : lines));
  expect(kept([20, 40], false)).toEqual([0, 19, 20, 21, 40]);
  expect(kept([20], true)).toEqual([0, 20, 44, 45, 46, 47, 48, 49]);
});
