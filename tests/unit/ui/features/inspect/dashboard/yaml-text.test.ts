import { expect, test } from 'vitest';
import { keyParts, withoutManagedFields, withoutStatus } from '../../../../../../src/ui/features/inspect/dashboard/yaml-text.ts';

test('leaving out managedFields or the status keeps the fields around them', () => {
  expect(withoutManagedFields('metadata:\n  managedFields:\n  - manager: a\n    time: b\n  name: web\n')).toBe('metadata:\n  name: web\n');
  expect(withoutStatus('spec:\n  status: mine\nstatus:\n  phase: Bound\ntype: a\n')).toBe('spec:\n  status: mine\ntype: a\n');
});

test.each([
  ['  - image: nginx:1.27', ['  - ', 'image', ': nginx:1.27']],
  ['spec:', ['', 'spec', ':']],
  ['  - http://web', ['  - http://web', '', '']],
])('the key in %j stands out', (line, parts) => {
  expect(keyParts(line)).toEqual(parts);
});
