import { expect, test } from 'vitest';
import { readTask, translateTask } from '../../../../../src/lessons/engine/file/read-task.ts';
import { explainCheck } from '../../../../../src/lessons/engine/practice/explain-check.ts';

const VALUES: Record<string, unknown> = {
  pods: [],
  widgets: [{ name: 'w' }],
  before: { pods: [] },
  requests: [],
  printed: { out: '', code: -1 },
};

const HEAD = '---\nkind: task\nid: own\ntitle: Own\nminutes: 1\ndomain: storage\nresources: [widgets]\n---\n';
const body = (check: object) => `## Task\nDo it.\n\n~~~checks\nown: ${JSON.stringify({ says: 'Done', ...check })}\n~~~\n`;
const taskWith = (check: object) => readTask(`${HEAD}${body(check)}\n~~~solution\n- ls\n~~~\n`, 'own.md');
const explained = (task: ReturnType<typeof readTask>) => explainCheck(task.checks[0]!, task, (name) => VALUES[name], 'en').explanation;

test.each([
  'sets.equivalent(["a"], widgets.map(w, w.name))',
  'size(before.pods.filter(b, true)) == 1',
  'pods.exists(p, p.spec.?requests.hasValue())',
])('the author’s words explain %s', (when) => {
  expect(explained(taskWith({ when, found: '{{ size(widgets) }} widget', expected: 'two' }))).toEqual({
    found: '1 widget',
    expected: 'two',
  });
});

test('a translation can name the task’s custom resources', () => {
  const task = taskWith({ when: 'size(widgets) == 2', found: '{{ size(widgets) }} widget', expected: 'two' });
  const translated = translateTask(
    task,
    `---\ntitle: Eigene\n---\n${body({ found: '{{ size(widgets) }} Widget', expected: 'zwei' })}`,
    'own.de.md',
  );
  expect(explained(translated)).toEqual({ found: '1 Widget', expected: 'zwei' });
});
