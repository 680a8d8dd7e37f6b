import { readFileSync } from 'node:fs';
import { readTask } from '#lessons';
import { expect, test } from 'vitest';

const EXAMPLE = /\n## Tasks\n[^]+?````markdown\n([^]+?)````/.exec(readFileSync('docs/teach/AUTHORING.md', 'utf8'))![1]!;

test.each([
  ['kind: task\n', '', 'a task has "kind: task" in its front matter'],
  ['[self-healing]', '[healing]', 'competencies has to be one of rbac'],
  ['points: 3', 'points: 3\n  penalty: 1', 'either points or a penalty'],
  ['points: 3', 'penalty: 3', 'a task needs a check that earns points'],
  ['points: 3', 'never: 3s', 'there is no field "never"'],
  ['when: deployments', 'when: commands.size() > 0 && deployments', 'its checks can\'t use "commands"'],
  ['image:\n', 'collateral:\n', 'every task has a check "collateral" already'],
  ['```solution', '```trick', 'a task needs a "solution" block'],
  ['- kubectl rollout status deployment [[name]]', '- act', 'a task can\'t use the action "act"'],
])('a task with %j replaced by %j is refused', (old, replacement, reason) => {
  expect(() => readTask(EXAMPLE.replace(old, replacement), 'task.md')).toThrow(reason);
});

test('a word in a string or after a dot is no history', () => {
  const text = EXAMPLE.replace('when: deployments', 'when: pods.all(p, p.requests != "commands") && deployments');
  expect(readTask(text, 'task.md').checks).toHaveLength(2);
});
