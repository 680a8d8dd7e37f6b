// The expected errors are those of kube-apiserver 1.33.4.
import { expect, test } from 'vitest';
import { write } from '../submit.ts';

test.each<[string, object, string]>([
  [
    'RuntimeClass',
    { handler: 'a', scheduling: { tolerations: [{ key: 'a', operator: 'Is' }] } },
    'scheduling.tolerations.tolerations[0].operator: Unsupported value',
  ],
])('a new %s is refused: %j', (kind, body, error) => {
  expect(write(kind, body).errors).toEqual([expect.stringContaining(error)]);
});
