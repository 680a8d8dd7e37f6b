import { expect, test } from 'vitest';
import { readTask } from '../../../../../src/lessons/engine/file/read-task.ts';
import { measurablePart } from '../../../../../src/lessons/engine/practice/measurable.ts';
import { isTrue } from '../../../../../src/lessons/engine/values.ts';

const VALUES: Record<string, unknown> = { pods: [{ name: 'web' }], before: { pods: [{ name: 'old' }] }, printed: { out: '', code: -1 } };

function checkOf(fields: object) {
  const head = '---\nkind: task\nid: own\ntitle: Own\nminutes: 1\ndomain: storage\n---\n## Task\nDo it.\n';
  return readTask(`${head}\n~~~checks\nown: ${JSON.stringify({ says: 'Done', ...fields })}\n~~~\n\n~~~solution\n- ls\n~~~\n`, 'own.md')
    .checks[0]!;
}
const passes = (fields: object) => isTrue(measurablePart(checkOf(fields), ['secrets']).when, (name) => VALUES[name]);

test.each([
  ['before.secrets.size() == 1', true],
  ['!before["secrets"].exists(b, b.name == "web")', true],
  ['pods.exists(p, p.name == "web" && !before.secrets.exists(b, b.name == p.name))', true],
  ['!pods.exists(p, before.secrets.all(b, b.name != p.name))', true],
  ['pods.all(p, p.unset == 1 || before.secrets.size() == 0)', true],
  ['pods.size() == 1 ? before.secrets.size() == 0 : false', true],
  ['pods.size() == 2 ? before.secrets.size() == 0 : false', false],
  ['before.secrets.size() == 0 && pods.size() == 2', false],
  ['pods.exists(p, before.secrets.size() == 0 && p.unset == 1)', false],
  ['before.secrets.size() == 0 && before.pods.exists(b, b.name == "web")', false],
])('without before.secrets, %s is %s', (when, expected) => {
  expect(passes({ when })).toBe(expected);
});

test('a probe that cannot be filled in is not held against the learner', () => {
  const probe = 'cat {{ before.secrets[0].name }}';
  expect(passes({ probe, when: 'printed.code == 0 && pods.size() == 1' })).toBe(true);
  expect(passes({ probe, when: 'printed.code == 0 && pods.size() == 2' })).toBe(false);
});

test('a check that names the kind only in the present is left as it is', () => {
  const check = checkOf({ when: 'secrets.size() == before.pods.size()' });
  expect(measurablePart(check, ['secrets'])).toBe(check);
});
