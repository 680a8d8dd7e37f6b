/** Found and Expected are derived from expressions whose authors have done nothing for them. */
// @covers src/texts/de/findings.ts
import type { Lab } from '#lab';
import { lessonHeads, lessonOf, readLesson, readTask, shownChoices, taskHeads, taskOf } from '#lessons';
import { expect, test } from 'vitest';
import { allSteps } from '../../../../../src/lessons/engine/file/lesson.ts';
import { asStrings } from '../../../../../src/lessons/engine/findings/explanation.ts';
import { findingOf, isInterim } from '../../../../../src/lessons/engine/findings/finding.ts';
import { explainCheck } from '../../../../../src/lessons/engine/practice/explain-check.ts';
import { StepRun } from '../../../../../src/lessons/engine/step-run.ts';

const pod = (name: string, namespace = 'default') => ({
  metadata: { name, namespace, uid: name, labels: { tear: 'front' } },
  spec: { nodeName: 'worker-1', containers: [{ name: 'app', image: 'redis', env: [{ name: 'A' }, { name: 'B' }], memory: '1Gi' }] },
  status: {
    phase: 'Pending',
    conditions: [
      { type: 'Ready', status: 'False' },
      { type: 'Initialized', status: 'True' },
    ],
  },
});
const old = pod('dns', 'kube-system');
const VALUES: Record<string, unknown> = {
  pods: [old, pod('web'), pod('cache')],
  before: { pods: [old] },
  requests: [],
  printed: { out: 'one\n', code: 0 },
};

function explain(check: object, domain = 'storage', language = 'en', values = VALUES) {
  const head = `---\nkind: task\nid: own\ntitle: Own\nminutes: 1\ndomain: ${domain}\n---\n## Task\nRepair \`web\`.\n`;
  const task = readTask(
    `${head}\n~~~checks\nown: ${JSON.stringify({ says: 'Do it', ...check })}\n~~~\n\n~~~solution\n- ls\n~~~\n`,
    'own.md',
  );
  const { explanation } = explainCheck(task.checks[0]!, task, (name) => values[name], language);
  return explanation && asStrings(explanation);
}
const ofWeb = (test: string): string => `pods.exists(p, p.metadata.name == "web" && ${test})`;

test.each([
  [ofWeb('p.spec.containers[0].image == "redis:7"'), 'redis (pod/web, spec.containers[0].image)', 'redis:7'],
  [ofWeb('"Running" == p.status.phase'), 'Pending (pod/web, status.phase)', 'Running'],
  [ofWeb('p.spec.nodeName in ["a", "b"]'), 'worker-1 (pod/web, spec.nodeName)', 'a or b'],
  [ofWeb('p.spec.nodeName != "worker-1"'), 'worker-1 (pod/web, spec.nodeName)', 'another node'],
  [ofWeb('[p.spec.nodeName, p.spec.hostname].all(n, n == "worker-1")'), 'not set (pod/web, spec.hostname)', 'worker-1'],
  [ofWeb('has(p.spec.affinity)'), 'not set (pod/web, spec.affinity)', 'any value'],
  [ofWeb('p.spec.?priority.orValue(0) > 5'), '0 (pod/web, spec.priority)', 'more than 5'],
  [ofWeb('p.metadata.labels.tier == "front"'), 'tear: front (pod/web, metadata.labels)', 'includes tier: front'],
  [ofWeb('p.spec.containers[0].env.exists(e, e.name == "C")'), 'A, B (pod/web, spec.containers[0].env[*].name)', 'C'],
  [ofWeb('p.spec.containers.all(c, quantity(c.memory) == quantity("2Gi"))'), '1Gi (pod/web, spec.containers[0].memory)', '2Gi'],
  [
    ofWeb('p.status.conditions.exists(c, c.type == "Ready" && c.status == "True")'),
    'Ready: False (pod/web, status.conditions[?(@.type=="Ready")].status)',
    'Ready: True',
  ],
  [ofWeb('p.spec.containers.exists(c, has(c.name) ? c.name == "db" : true)'), 'app (pod/web, spec.containers[0].name)', 'db'],
  [ofWeb('p.metadata.namespace == "shop"'), 'default (pod/web, metadata.namespace)', 'shop'],
  ['pods.exists(p, p.metadata.name == "caches")', 'cache (pod/cache, metadata.name)', 'caches'],
  ['pods.filter(p, p.metadata.name == "dns2")[0].status.phase == "Running"', 'no pod/dns2', 'pod/dns2'],
  ['!pods.exists(p, p.metadata.name == "web")', 'pod/web', 'no pod/web'],
  [ofWeb('p.spec.containers.map(c, c.env).exists(e, e[1].value == "C")'), 'not set (pod/web, spec.containers[0].env[1].value)', 'C'],
  [ofWeb('"nginx" in p.spec.containers.map(c, c.image)'), 'redis (pod/web, spec.containers[*].image)', 'nginx'],
  [ofWeb('p.spec.hostNetwork'), 'hostNetwork: not set (pod/web, spec.hostNetwork)', 'hostNetwork: true'],
  [
    'pods.exists(p, p.metadata.name == "dns" && !before.pods.exists(b, b.metadata.uid == p.metadata.uid))',
    'the original object (pod/dns in the namespace kube-system)',
    'a new object',
  ],
  ['pods.size() >= 5', '3 (number of pods)', 'at least 5'],
])('%s', (when, found, expected) => {
  expect(explain({ when })).toEqual({ found, expected });
});

test('a search inside a search doesn’t pass over a long list once for each item', () => {
  let reads = 0;
  const pods = Array.from(
    { length: 500 },
    (_, at) => new Proxy(pod(`p${at}`), { get: (target, key) => (reads++, Reflect.get(target, key)) }),
  );
  const when = 'pods.exists(p, p.metadata.name == "p7" && pods.exists(q, q.spec.nodeName != p.spec.nodeName))';
  expect(explain({ when }, 'storage', 'en', { ...VALUES, pods })).toMatchObject({ expected: 'another node' });
  expect(reads).toBeLessThan(pods.length ** 2 / 2);
});

test('an object that neither the check nor the learner has picked is left out', () => {
  expect(explain({ when: 'pods.exists(p, p.spec.nodeName == "worker-2")' }, 'storage', 'en', { ...VALUES, pods: [old] })).toBeUndefined();
});

test.each([
  'replicasets.exists(r, r.metadata.name.startsWith("web-") && r.spec.template.spec.containers[0].image == "nginx:1.27")',
  'pods.exists(p, p.metadata.name.startsWith("web-") && p.spec.containers[0].image == "nginx:1.27")',
])('names the Deployment that the learner has changed, and not an old revision: %s', (when) => {
  const made = (name: string, image: string, kind?: string, uid?: string) => ({
    metadata: { name, uid: name, ownerReferences: kind && [{ kind, uid }] },
    spec: { containers: [{ image }], template: { spec: { containers: [{ image }] } } },
  });
  const replicasets = [made('web-a', 'nginx:1.26', 'Deployment', 'web'), made('web-b', '1.27', 'Deployment', 'web')];
  const pods = [made('web-a-1', 'nginx:1.26', 'ReplicaSet', 'web-a'), made('web-b-1', '1.27', 'ReplicaSet', 'web-b')];
  const after = (image: string) => explain({ when }, 'storage', 'en', { ...VALUES, pods, replicasets, deployments: [made('web', image)] });
  expect(after('1.27')).toMatchObject({ found: '1.27 (deployment/web, spec.template.spec.containers[0].image)' });
  expect(after('nginx:1.27')).toBeUndefined();
});

test.each([
  ['p.metadata.generation == 1', 'changed (pod/web)', 'unchanged'],
  ['p.metadata.generation == 3', '2 (pod/web, metadata.generation)', '3'],
  [
    'before.pods.exists(b, b.metadata.uid == p.metadata.uid && b.metadata.generation == p.metadata.generation)',
    'changed (pod/web)',
    'unchanged',
  ],
  ['before.pods.exists(b, b.metadata.uid == p.metadata.uid && b.spec == p.spec)', 'nginx (pod/web, spec.containers[0].image)', 'redis'],
  [
    'before.pods.exists(b, b.metadata.name == "web" && b.metadata.labels == p.metadata.labels)',
    'b (pod/web, metadata.labels.added)',
    'not set',
  ],
])('a change since the start is described, and not counted: %s', (condition, found, expected) => {
  const was = pod('web');
  const now = {
    metadata: { ...was.metadata, generation: 2, labels: { ...was.metadata.labels, added: 'b' } },
    spec: { ...was.spec, containers: [{ ...was.spec.containers[0], image: 'nginx' }] },
  };
  const before = { pods: [old, { ...was, metadata: { ...was.metadata, generation: 1 } }] };
  expect(explain({ when: ofWeb(condition) }, 'storage', 'en', { ...VALUES, pods: [old, now], before })).toEqual({ found, expected });
});

test('an object that should have changed is reported as unchanged', () => {
  const pods = [{ metadata: { ...pod('web').metadata, generation: 1 } }];
  const when = ofWeb('p.metadata.generation > 1');
  expect(explain({ when }, 'storage', 'en', { ...VALUES, pods })).toEqual({ found: 'unchanged (pod/web)', expected: 'changed' });
});

test('a pod with the wrong kind of owner is itself the obstacle', () => {
  const web = { ...pod('web'), metadata: { ...pod('web').metadata, ownerReferences: [{ kind: 'ReplicaSet' }] } };
  const when = 'pods.all(p, p.spec.nodeName != "worker-1" || p.metadata.ownerReferences[0].kind == "DaemonSet")';
  expect(explain({ when }, 'storage', 'en', { ...VALUES, pods: [web] })).toEqual({ found: 'pod/web', expected: 'no pod/web' });
});

test('German has its own words', () => {
  expect(explain({ when: ofWeb('p.spec.priority >= 1') }, 'storage', 'de')).toEqual({
    found: 'nicht gesetzt (pod/web, spec.priority)',
    expected: 'mindestens 1',
  });
});

test("an author's texts and expression replace the derived ones", () => {
  const check = { probe: 'cat file', when: 'printed.out == "two"', found: 'the word {{ printed.out }}', expected: 'the next number' };
  expect(explain(check)).toEqual({ found: 'the word one', expected: 'the next number' });
  expect(explain({ ...check, explain: ofWeb('p.spec.nodeName == "worker-2"') })).toMatchObject({ expected: 'worker-2' });
});

test('a task gives away neither an answer nor a fault', () => {
  expect(explain({ probe: 'cat file', when: ofWeb('p.spec.nodeName == printed.out') })).toEqual({
    found: 'one',
    expected: 'a different value',
  });
  expect(explain({ probe: 'cat file', when: 'printed.out == "two"' })).toEqual({ found: 'one', expected: 'a different value' });
  expect(explain({ when: ofWeb('p.spec.nodeName == "worker-2"') }, 'troubleshooting')).toBeUndefined();
  expect(explain({ when: 'pods.all(p, p.status.phase == "Running")' }, 'troubleshooting')).toBeUndefined();
  expect(explain({ when: ofWeb('p.status.phase == "Running"') }, 'troubleshooting')).toMatchObject({ expected: 'Running' });
});

const lessons = await Promise.all((await lessonHeads()).map(async ({ id }) => (await lessonOf(id))!));
const steps = lessons.filter(({ variant }) => !variant).flatMap(allSteps);

test('every built-in probe says what it expects', async () => {
  const tasks = await Promise.all((await taskHeads()).map(async ({ id }) => (await taskOf(id))!));
  const silent = [...steps, ...tasks].filter(({ checks }) => checks.some(({ probe, expected }) => probe && !expected));
  expect(silent.map(({ title }) => title)).toEqual([]);
});

test('the last choice of a prediction is right about as often as chance has it', () => {
  const guesses = steps.flatMap(({ guess }) => (guess?.kind === 'one' && typeof guess.truth[0] === 'string' ? guess : []));
  const excess = guesses.flatMap((guess) =>
    Array.from(
      { length: 20 },
      (_, seed) => Number(shownChoices(guess, `${seed}`).at(-1)!.id === guess.truth[0]) - 1 / guess.choices.length,
    ),
  );
  expect(Math.abs(excess.reduce((sum, each) => sum + each) / excess.length)).toBeLessThan(0.04);
});

test('of two tries with a wrong key, the last is quoted', () => {
  const values: typeof VALUES = { ...VALUES, etcdctl: [{ key: 'colr' }, { key: 'paint' }] };
  const step = `~~~checks\nown: { says: Read it, when: 'etcdctl.exists(c, c.key == "color")' }\n~~~\n~~~solution\n- ls\n~~~\n`;
  const { checks } = readLesson(`---\nid: own\ntitle: Own\nminutes: 1\n---\n## Step\n${step}`, 'own.md').steps[0]!;
  expect(findingOf(checks[0]!, (name) => values[name], [])?.miss.found).toBe('paint');
});

test("a list that the check has filtered isn't called empty", () => {
  const when = ofWeb('"C" in p.spec.containers[0].env.map(e, e.name).filter(n, n > "B")');
  expect(explain({ when })?.found).toMatch(/^doesn't include C /);
});

test('a reference to a missing object is the found value, not the expected one', () => {
  const values = { ...VALUES, roles: [], rolebindings: [{ metadata: { name: 'mine', uid: 'mine' }, roleRef: { name: 'edit' } }] };
  expect(explain({ when: 'rolebindings.all(b, roles.exists(r, r.metadata.name == b.roleRef.name))' }, 'storage', 'en', values)).toEqual({
    found: 'edit (rolebinding/mine, roleRef.name)',
    expected: 'the name of an existing role',
  });
});

test("a request that passes one check isn't quoted for another", () => {
  const checks = ['a', 'b'].map((url) => `${url}: { says: A, when: 'fetches.exists(f, f.url == "${url}")' }`).join('\n');
  const text = `---\nid: own\ntitle: Own\nminutes: 1\n---\n## Step\n~~~checks\n${checks}\n~~~\n~~~solution\n- ls\n~~~\n`;
  const all = readLesson(text, 'own.md').steps[0]!.checks;
  const found = (url: string) => findingOf(all[1]!, (name) => (name === 'fetches' ? [{ url }] : VALUES[name]), all)?.miss.found;
  expect(['a', 'c'].filter((url) => found(url) === url)).toEqual(['c']);
});

test("a probe or a request from before the learner's last try isn't quoted", async () => {
  const checks = `file: { says: A, probe: cat a, when: printed.out == "two" }\nsent: { says: B, when: 'fetches.exists(f, f.code == 200)' }`;
  const text = `---\nid: own\ntitle: Own\nminutes: 1\n---\n## Step\n~~~checks\n${checks}\n~~~\n~~~solution\n- ls\n~~~\n`;
  const lab = { run: () => Promise.resolve({ stdout: 'one', stderr: '', exitCode: 0 }) } as unknown as Lab;
  const run = new StepRun(readLesson(text, 'own.md').steps[0], lab);
  const values = (name: string) => (name === 'fetches' ? [{ code: 404, seconds: 1 }] : VALUES[name]);
  const probe = (seconds: number) => new Promise<void>((done) => run.evaluate(values, seconds, done));
  const found = () => ['file', 'sent'].map((id) => run.findingOf(id, values)?.miss.found);
  await probe(0);
  run.noteAttempt(1);
  expect(found()).toEqual([undefined, 404]);
  run.noteAttempt(2);
  await probe(3);
  expect(found()).toEqual(['one', undefined]);
});

const stepWith = (check: object) =>
  readLesson(
    `---\nid: own\ntitle: Own\nminutes: 1\n---\n## Step\n~~~checks\none: ${JSON.stringify({ says: 'A', ...check })}\n~~~\n~~~solution\n- ls\n~~~\n`,
    'own.md',
  ).steps[0]!;
const WEB = { metadata: { name: 'web', uid: 'web' }, spec: { replicas: 2, up: { window: 60 } }, status: { replicas: 1 } };
const WITH_WEB: Record<string, unknown> = {
  ...VALUES,
  deployments: [WEB],
  before: { deployments: [{ ...WEB, spec: { ...WEB.spec, replicas: 1 } }] },
};
const withWeb = (name: string) => WITH_WEB[name];
const ofDeployment = (condition: string) => `deployments.exists(d, d.metadata.name == "web" && ${condition})`;

test.each([
  ['d.status.replicas == 2', true],
  ['d.spec.minReadySeconds == 5', true],
  ['d.spec.up.window == 5', true],
  ['d.spec.replicas == 3', false],
])('only a value that the learner has set is a warning: %s', (condition, expected) => {
  const check = stepWith({ when: ofDeployment(condition) }).checks[0]!;
  expect(isInterim(findingOf(check, withWeb, [])!, check, withWeb)).toBe(expected);
});

test('a value in a parallel field is named', () => {
  expect(explain({ when: ofDeployment('d.spec.down.window == 60') }, 'storage', 'en', WITH_WEB)?.found).toContain(
    'in spec.up.window instead',
  );
});

test('a failed check says what has failed it', () => {
  const run = new StepRun(stepWith({ when: 'seconds > 9', never: ofDeployment('d.status.replicas < 2') }), {} as Lab);
  run.noteAttempt(0);
  run.evaluate(withWeb, 1, () => undefined);
  expect(run.findingOf('one', withWeb)).toMatchObject({ isViolation: true, miss: { field: 'status.replicas', found: 1 } });
});
