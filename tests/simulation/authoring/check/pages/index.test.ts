import { expect, it } from 'vitest';
import { check, configMap, fence, sh } from '../check-course.ts';

it('plays pages in a terminal, on one cluster', async () => {
  const { exitCode, findings, output } = await check(
    {
      'start/a.yaml': configMap('a'),
      '2-first.md': [
        sh('POD=web', 'kubectl run web --image=nginx', 'kubectl exec -it web -- sh', 'echo "in $(hostname)!x"', 'exit'),
        sh('kubectl get pods -w', 'kubectl port-forward $POD 8080:80', 'kubectl port-forward pod/web 8080:80', 'curl -s localhost:8080'),
        sh('kubectl run -it --rm box --image=busybox -- sh', 'echo "in $(hostname)"', 'kubectl get pod web'),
        sh('cat a.yaml'),
        fence('yaml', configMap('example')),
        sh('kubectl apply -f .'),
        'That applied the folder.\n\n',
        'Save this as `mine.yaml`.',
        fence('yaml', configMap('b')),
        sh('kubectl create -f mine.yaml'),
      ].join(''),
      '10-second.md':
        sh('kubectl get cm a b', 'test "$PWD $POD" = "$HOME/start web"') +
        fence('sh', '# tabernetes: fails', 'ls -l', 'kubectl get cm example'),
    },
    '--verbose',
  );
  expect(findings).toMatchInlineSnapshot(`
    [
      "kubectl get pod web ⇒ warning: the open session has no kubectl, so readers have to exit it first",
      "cat a.yaml ⇒ warning: no command changes to the directory that this one needs, so readers have to type: cd ~/start",
    ]
  `);
  for (const text of ['\n    in web!x\n', '\n    in box\n', 'Welcome to nginx!', 'Checked 2 pages with 20 commands: 0 errors'])
    expect(output).toContain(text);
  expect(exitCode).toBe(0);
});

it('warns about a block that works when typed, but not with one click', async () => {
  const spec = { containers: [{ name: 'cache', image: 'redis', readinessProbe: { tcpSocket: { port: 6379 }, initialDelaySeconds: 10 } }] };
  const { exitCode, findings } = await check({
    'is-ready.sh': 'kubectl get pod cache | grep 1/1',
    '1.md': sh('kubectl create namespace shop', 'cd /tmp'),
    '2.md': sh('kubectl -n shop create deployment web --image=nginx', 'kubectl -n shop wait --for=condition=Ready pod -l app=web', 'cd'),
    '3.md': sh(`kubectl run cache --image=redis --overrides='${JSON.stringify({ spec })}'`, 'sh is-ready.sh'),
  });
  expect(findings).toEqual([expect.stringMatching(/^sh is-ready.sh ⇒ warning: fails if its block is run with one click/)]);
  expect(exitCode).toBe(0);
});

it('runs pods on the only node of an untainted cluster', async () => {
  const { exitCode, findings } = await check({
    'course.yaml': 'cluster: { workers: 0, untainted: true }',
    'page.md': sh('kubectl run web --image=nginx', 'kubectl wait --for=condition=Ready pod/web'),
  });
  expect(findings).toEqual([]);
  expect(exitCode).toBe(0);
});

it("finds a page's folder in the home directory of a profile", async () => {
  const { exitCode, findings } = await check({
    'course.yaml': 'cluster: { profile: killercoda, workers: 0 }',
    'start/a.yaml': configMap('a'),
    'start/page.md': sh('kubectl apply -f a.yaml'),
  });
  expect(findings).toEqual([]);
  expect(exitCode).toBe(0);
});

it("plays each chapter in its folder, and doesn't borrow another chapter's file", async () => {
  const apply = (name: string): string => sh('kubectl apply -f app.yaml', `kubectl get cm ${name}`);
  const { findings, verdicts } = await check({
    'course.yaml': 'cluster: { workers: 1 }\ncontent: [6/README.md]',
    ...Object.fromEntries(['1', '2', '4', '6'].map((chapter) => [`${chapter}/app.yaml`, configMap(`c${chapter}`)])),
    '1/README.md': apply('c1') + sh('ssh worker-1', 'cd /etc', 'ls hostname', 'exit', 'ls app.yaml'),
    '2/README.md': apply('c2'),
    '3/README.md': `The folder \`2\` has an example.${sh('kubectl apply -f app.yaml')}`,
    '4/README.md': sh('cd 4') + apply('c4'),
    '6/README.md': apply('c6'),
  });
  expect(findings).toEqual([expect.stringMatching(/^kubectl apply -f app.yaml ⇒ error/)]);
  expect(verdicts).toEqual([
    '1/README.md: all commands ran',
    '2/README.md: all commands ran',
    '3/README.md: stopped at line 4: error: the path "app.yaml" does not exist',
    '4/README.md: all commands ran',
  ]);
});
