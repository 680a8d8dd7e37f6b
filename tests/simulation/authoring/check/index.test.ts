/** Runs `tabernetes check` on small courses with planted mistakes. */
import { expect, it } from 'vitest';
import { check, fence, sh } from './check-course.ts';

const hasConfigMap = (name: string): string => `configmaps.exists(c, c.metadata.name == "${name}")`;

it('reports failures, what the lab lacks and what it skips, and never hangs', async () => {
  const { exitCode, findings } = await check({
    'a.md': [
      sh('kubectl run shop --image=example/shop:2', 'kubectl exec -it shop -- sh', 'ls /nothing', 'exit'),
      sh('kubectl exec -it <workload> -- sh', 'rm -r .kube', 'exit'),
      sh('docker ps', 'kubectl delete widgets --all', 'kubectl apply -f https://example.org/a.yaml', 'helm list --burst-limit 5'),
      sh('A=1', 'kubectl edit pod shop', 'read -p "Name: " name', '(vim a)', 'watch date', 'yes | cat', 'echo "open'),
      fence('sh', '# tabernetes: fails', 'ls -l'),
      sh('(sleep 20; kubectl create cm late) &', 'kubectl get cm late'),
      sh('test $A = 1', 'kubectl run typo --image=nginx:nope'),
    ].join(''),
  });
  expect(findings).toMatchInlineSnapshot(`
    [
      "kubectl run shop --image=example/shop:2 ⇒ lacks: image: a stand-in runs in place of example/shop:2",
      "ls /nothing ⇒ error: exit code 2: ls /nothing",
      "kubectl exec -it <workload> -- sh ⇒ skipped: needs a value for <workload>: kubectl exec -it <workload> -- sh",
      "rm -r .kube ⇒ skipped: needs the shell of line 12: rm -r .kube",
      "exit ⇒ skipped: needs the shell of line 12: exit",
      "docker ps ⇒ lacks: program: docker ps",
      "docker ps ⇒ error: exit code 127: docker ps",
      "kubectl delete widgets --all ⇒ lacks: API: widgets",
      "kubectl delete widgets --all ⇒ error: exit code 1: kubectl delete widgets --all",
      "kubectl apply -f https://example.org/a.yaml ⇒ lacks: outside URL: https://example.org/a.yaml",
      "kubectl apply -f https://example.org/a.yaml ⇒ error: exit code 1: kubectl apply -f https://example.org/a.yaml",
      "helm list --burst-limit 5 ⇒ lacks: flag: Warning: the lab doesn't support --burst-limit and ignores it: the lab's Helm doesn't throttle its requests",
      "kubectl edit pod shop ⇒ skipped: opens an editor: kubectl edit pod shop",
      "read -p "Name: " name ⇒ skipped: waits for input: read -p "Name: " name",
      "(vim a) ⇒ skipped: waits for input: (vim a)",
      "yes | cat ⇒ error: was stopped, because it doesn't end or prints too much: yes | cat",
      "echo "open ⇒ error: exit code 2: echo "open",
      "ls -l ⇒ warning: this block is marked "fails", but it succeeds",
      "kubectl get cm late ⇒ warning: fails at first, so readers may have to run it again: kubectl get cm late",
      "kubectl run typo --image=nginx:nope ⇒ warning: these pods don't become ready: typo",
      "kubectl run typo --image=nginx:nope ⇒ lacks: image: nginx:nope can't be pulled",
    ]
  `);
  expect(exitCode).toBe(1);
});

it('follows the order of its arguments, and can give each page a new cluster', async () => {
  const files = { 'a.md': sh('kubectl delete cm a'), 'b.md': sh('kubectl create cm a') };
  expect(await check(files, 'b.md', 'a.md')).toMatchObject({ exitCode: 0 });
  expect(await check(files, 'b.md', 'a.md', '--fresh')).toMatchObject({ exitCode: 1 });
});

it('finds the mistakes of lessons, and continues after a broken file', async () => {
  const head = '---\nid: a\ntitle: A\nminutes: 1\n---\n';
  const { findings } = await check({
    'a.md': `${head}## One${fence('checks', 'a: { says: A, when: "pods.(" }')}${fence('solution', '- jump: high')}`,
    'b.md': [
      `${head}## Early`,
      fence('checks', 'any: { says: A, when: pods.size() > 0 }'),
      fence('solution', '- kubectl create cm first'),
      '## Guarded',
      sh('kubectl get cm -w', 'ls /nothing', 'kubectl create cm b'),
      fence('checks', `made: { says: A, when: '${hasConfigMap('b')}' }`, 'kept: { says: B, when: "true", never: nodes.size() == 0 }'),
      fence('solution', '- kubectl create cm b'),
      fence('solution', '- kubectl get cm', '- kubectl create cm'),
      fence('trick', '- kubectl create cm c'),
      fence('trick', '- kubectl create cm b -n kube-public'),
    ].join(''),
  });
  expect(findings).toMatchInlineSnapshot(`
    [
      "a: { says: A, when: "pods.(" } ⇒ error: "pods.(" isn't a valid expression: Syntax error: extraneous input '('",
      "- jump: high ⇒ error: "jump" isn't an action; the actions are a command, run, fault, end, remove, wait, request, cluster, drill, guess and act",
      "any: { says: A, when: pods.size() > 0 } ⇒ error: the check "any" passes before the student acts",
      "\`\`\`trick ⇒ error: this trick passes the step",
      "- kubectl create cm ⇒ error: "kubectl create cm" ended with 1: error: exactly one NAME is required, got 0",
      "ls /nothing ⇒ error: exit code 2: ls /nothing",
    ]
  `);
});

it('finds the mistakes of a task in each variant', async () => {
  const { findings } = await check({
    'task.md': [
      '---\nid: t\nkind: task\ntitle: T\nminutes: 1\ndomain: workloads\n---\n',
      fence('variants', 'one: { name: a }', 'two: { name: b }'),
      '## Task',
      fence(
        'checks',
        'made:',
        '  says: A',
        `  when: ${hasConfigMap('[[name]]')}`,
        'any: { says: B, when: pods.size() > 0 }',
        'kept: { says: C, when: nodes.size() > 0, penalty: 1 }',
      ),
      fence('solution', '- kubectl create cm a'),
      fence('trick', '- kubectl create cm b'),
    ].join(''),
  });
  expect(findings).toMatchInlineSnapshot(`
    [
      "any: { says: B, when: pods.size() > 0 } ⇒ error: (variant one) the check "any" passes before the student acts",
      "\`\`\`solution ⇒ error: (variant two) this solution earns 1 of 2 points, and fails: made (found: no configmap/b)",
      "\`\`\`trick ⇒ error: (variant two) this trick earns full points",
    ]
  `);
});

it("names the Run buttons of a lesson that it doesn't press", async () => {
  const { exitCode, findings } = await check(
    {
      'a.md': [
        '---\nid: a\ntitle: A\nminutes: 1\n---\n## One',
        fence('checks', `made: { says: A, when: '${hasConfigMap('a')}' }`),
        fence('solution', '- kubectl create cm a'),
        `### Hint: How?${fence('sh', 'kubectl create cm a', 'kubectl get cm')}`,
        `### Why${fence('sh', 'kubectl describe cm a')}`,
      ].join(''),
    },
    '--strict',
  );
  expect(findings).toEqual(
    ['kubectl get cm', 'kubectl describe cm a'].map(
      (command) => `${command} ⇒ skipped: not confirmed, because check doesn't press this Run button: ${command}`,
    ),
  );
  expect(exitCode).toBe(0);
});

it('quotes the error of a command in a pod', async () => {
  const { verdicts } = await check({ 'a.md': sh('kubectl run a -i --rm --restart=Never --image=busybox -- nslookup nowhere') });
  expect(verdicts).toEqual([expect.stringMatching(/^a.md: stopped at line 4: .*can't find nowhere.*NXDOMAIN$/)]);
});

it.each([
  ['help.handbook.lead: Lisez', 0],
  ['learn.step.of: Étape {0}', 0],
  ['learn.step.of: Étape {0} sur {1}, {2}', 0],
  ['learn.step.of: Étape {0} sur {total}', 1],
])('fails --strict for the text %j only if it fits no release', async (text, exitCode) => {
  const files = { 'course.yaml': 'cluster: { workers: 1 }\nlanguage: fr\ntexts: fr.yaml', 'fr.yaml': text, 'a.md': sh('true') };
  expect(await check(files, '--strict')).toMatchObject({ exitCode, output: expect.stringContaining('fr.yaml:1: ') });
});

it.each([
  [{ 'a.md': 'No commands.' }, [], 2, 'nothing to check'],
  [{ 'a.md': sh('ls') }, ['b.md'], 2, 'no page, lesson or task at "b.md"'],
  [{ 'a.md': `---\nid: a\n## One${fence('checks', 'a: {}')}` }, [], 1, 'a.md:4: error: these checks are ignored'],
  [{ 'course.yaml': 'language: fr\ntexts: fr.yaml', 'fr.yaml': 'a: b' }, [], 2, 'fr.yaml:1: skipped: '],
  [{}, ['--fast'], 2, "Unknown option '--fast'"],
  [{ 'course.yaml': 'titel: A' }, [], 1, 'course.yaml:1: error: '],
])('refuses %j with the arguments %j', async (files, args, exitCode, message) => {
  expect(await check(files, ...args)).toMatchObject({ exitCode, output: expect.stringContaining(message) });
});

it('says in which order it played the pages, if that may be why one failed', async () => {
  const pages = { 'access.md': sh('kubectl get configmap a'), 'deploy.md': sh('kubectl create configmap a') };
  expect((await check(pages)).output).toContain('The pages ran in the order of their paths.');
  const listed = await check({ ...pages, 'course.yaml': 'cluster: { workers: 1 }\npages: [access.md, deploy.md]' });
  expect(listed).toMatchObject({ exitCode: 1, output: expect.not.stringContaining('order of their paths') });
});
