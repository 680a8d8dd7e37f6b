import { expect, test } from 'vitest';
import { exampleCommandFor } from '../../../../../../src/ui/features/inspect/dashboard/example-commands.ts';
import { resourceOf } from '../../../../../../src/ui/features/inspect/dashboard/resources.ts';

test.each([
  ['pods', '', 'kubectl run web --image=nginx'],
  ['pods', 'shop', 'kubectl run web --image=nginx -n shop'],
  ['jobs', 'shop', 'kubectl create job hello --image=busybox -n shop -- date'],
  ['priorityclasses', 'shop', 'kubectl create priorityclass high --value=1000'],
  ['nodes', '', undefined],
])('the example for %s in the namespace "%s" is %s', (plural, namespace, line) => {
  expect(exampleCommandFor(resourceOf(plural)!, namespace)).toBe(line);
});
