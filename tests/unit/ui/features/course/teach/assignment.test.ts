import { expect, test } from 'vitest';
import { assignmentLink } from '../../../../../../src/ui/features/course/teach/assignment.ts';

test('of the teacher’s URL, a link keeps only the folder and the language', () => {
  const link = assignmentLink('https://lab.example/k8s/?workers=1&lang=de&tasks=old#learn', { lessons: ['jobs', 'a&b.md'], tasks: [] });
  expect(link).toBe('https://lab.example/k8s/?lessons=jobs,a%26b.md&lang=de');
});
