import { expect, test } from 'vitest';
import { assignmentLink } from '../../../../../../src/ui/features/course/teach/assignment.ts';
import { readParameters } from '../../../../../../src/ui/state/parameters.ts';

test('of the teacher’s URL, a link keeps only the folder and the language', () => {
  const link = assignmentLink('https://lab.example/k8s/?workers=1&lang=de&tasks=old#learn', { lessons: ['jobs', 'a&b.md'], tasks: [] });
  expect(link).toBe('https://lab.example/k8s/?lessons=jobs,a%26b.md&lang=de');
});

test('a title comes back from the link as it was', () => {
  const assignment = { lessons: ['jobs'], tasks: [], title: 'Übung 1, C++ & #2 = 100% 🚀' };
  expect(readParameters(new URL(assignmentLink('https://lab.example/', assignment)).search).assignment).toEqual(assignment);
});

test('a title that is too long is refused, and the assignment still opens', () => {
  const { assignment, notices } = readParameters(`lessons=jobs&title=${'a'.repeat(101)}`);
  expect(assignment).toEqual({ lessons: ['jobs'], tasks: [] });
  expect(notices).toEqual([expect.stringContaining('isn’t a title of up to 100 characters')]);
  expect(readParameters(`lessons=jobs&title=${'a'.repeat(100)}`).assignment?.title).toHaveLength(100);
});
