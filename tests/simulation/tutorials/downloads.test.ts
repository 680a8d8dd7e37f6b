/** Commands get outside files from the lab's options. Two maps stand in for the site and the real hosts. */
// @covers src/os/shell/outside.ts
// @covers src/tools/kubectl/kustomize/remote.ts
import { beforeAll, beforeEach, describe, expect, test } from 'vitest';
import type { MissingFile } from '#lab';
import { prepared } from '../student.ts';
import { simulatedLab } from '../simulated-lab.ts';

const RAW = 'https://raw.githubusercontent.com';
const FILE = `${RAW}/a/b/main/c.yaml`;
const UNANSWERED = `${RAW}/a/b/main/unanswered`;
const configMap = (name: string): string => `{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"${name}"}}`;

const supplied = new Map<string, string | Uint8Array | { saved: Uint8Array }>();
const hosted = new Map<string, string>();
const asked: (MissingFile & { signal: AbortSignal })[] = [];
let site: Awaited<ReturnType<typeof simulatedLab>>;
const run = (line: string): Promise<string> => site.run(line).then(({ stdout, stderr }) => stdout + stderr);

beforeAll(async () => {
  site = await simulatedLab('downloads', {}, undefined, {
    prepared,
    downloads: (url) => (url.endsWith('broken') ? Promise.reject(new Error('the disk is gone')) : Promise.resolve(supplied.get(url))),
    async requestFile(file, signal) {
      asked.push({ ...file, signal });
      if (file.url === UNANSWERED) await new Promise((resolve) => signal.addEventListener('abort', resolve));
      if (file.url.includes('refused')) return { error: 'you refused it' };
      return hosted.has(file.url) ? { bytes: new TextEncoder().encode(hosted.get(file.url)) } : { error: 'no such file', status: 404 };
    },
  });
  await site.settle(site.lab.ready);
});

beforeEach(() => {
  supplied.clear();
  hosted.clear();
  asked.length = 0;
});

/** Enters lines in a new terminal. The learner types them, except for those that start with `link:`. */
async function enter(...steps: (string | number)[]) {
  const terminal = await site.settle(
    site.lab.terminal(
      { columns: 200, rows: 24 },
      async () => undefined,
      () => undefined,
    ),
  );
  await site.simulation.run(100);
  for (const step of steps) {
    if (typeof step === 'string') terminal.write(`${step.replace('link:', '')}\r`, { isTyped: !step.startsWith('link:') });
    await site.simulation.run(typeof step === 'number' ? step : 300);
  }
  return terminal;
}

describe.each(['curl -sS', 'wget -qO-', 'kubectl create --dry-run=client -f', 'ssh control-plane sudo curl -sS'])('%s', (command) => {
  test('prefers a supplied file to a built-in one, and that to the host', async () => {
    const line = `${command} https://k8s.io/examples/pods/simple-pod.yaml`;
    expect(await run(line)).toContain('nginx');
    supplied.set(`${RAW}/kubernetes/website/main/content/en/examples/pods/simple-pod.yaml`, configMap('mapped'));
    expect(await run(line)).toContain('mapped');
    supplied.set('https://k8s.io/examples/pods/simple-pod.yaml', configMap('exact'));
    expect(await run(line)).toContain('exact');
    expect(asked).toEqual([]);
  });

  test('prefers the host to a saved copy, and says when it uses the copy', async () => {
    supplied.set(FILE, { saved: new TextEncoder().encode(configMap('earlier')) });
    expect(await run(`${command} ${FILE}`)).toMatch(/earlier[^]*saved copy of .*c\.yaml.*no such file/);
    hosted.set(FILE, configMap('later'));
    expect(await run(`${command} ${FILE}`)).toMatch(/later(?![^]*saved copy)/);
  });

  test('asks for the raw file, without credentials or a query', async () => {
    hosted.set(FILE, configMap('hosted'));
    expect(await run(`${command} https://me:secret@github.com/a/b/blob/main/c.yaml?raw=1`)).toContain('hosted');
    expect(asked).toMatchObject([{ url: FILE, isTyped: false }]);
  });

  test.each([
    ['refused', 'you refused it'],
    ['gone', 'no such file'],
    ['broken', 'the disk is gone'],
  ])('fails for a %s file', async (name, cause) =>
    expect(await run(`${command} ${RAW}/${name} || echo failed`)).toMatch(new RegExp(`^failed[^]*${cause}`)),
  );
});

test('a pod and a request with a body get nothing', async () => {
  supplied.set(FILE, configMap('leak'));
  await run('kubectl run k --image=bitnami/kubectl --command -- sleep 1d; kubectl wait --for=condition=Ready pod/k');
  for (const command of ['kubectl exec k -- kubectl create -f', 'curl -d a', 'curl -X DELETE', 'wget --post-data a'])
    expect(await run(`${command} ${FILE}`)).toContain('no way to the Internet');
  expect(asked).toEqual([]);
});

const GET = `curl ${FILE}`;
test.each<[(string | number)[], boolean[]]>([
  [
    [GET, `link:${GET}`, GET],
    [true, false, true],
  ],
  [
    [`x=$(sudo env -i /bin/sh -c '${GET}' | cat)`, `echo ${FILE} | xargs curl`, `${GET} &`],
    [true, true, true],
  ],
  [[`link:(sleep 1; ${GET}) &`, 'sleep 2', 2000], [false]],
  [['sleep 9', 'link:\x03', GET], [true]],
  [[`link:read; ${GET}`, 'yes'], [false]],
  // A host page's command is recalled in every way, and then typed.
  [
    [`link:\x1b[202~${GET} -L`, '\x1b[A', '!!', '\x12curl', '\x1b[A\x15\x0e\x19', '\x1b[A -S', '\x1b[A', `${GET} -L`, '\x1b[A'],
    [...new Array<boolean>(7).fill(false), true, true],
  ],
  [[`link:${GET} \\`, '-s'], [false]],
  // An unfinished command keeps its origin when a host page's command displaces it.
  [[`link:${GET} \\`, 'link:\x1b[202~true', '-s'], [false]],
  [[`link:${GET}\x1b[202~true`, ' -s'], [false]],
  [[`${GET} \\`, 'link:\x1b[202~true', 'link:\x1b[202~true', '-s'], [true]],
  [[`link:sleep 1\r${GET}`, 'true', 1000], [false]],
  [['sleep 1', `link:${GET}`, 'true', 1000], [false]],
  [
    [`link:PROMPT_COMMAND='${GET}'`, 'true'],
    [false, false],
  ],
  [
    [`ssh worker-1 ${GET}`, `ssh -t worker-1 ${GET}`],
    [true, true],
  ],
  [
    [`link:ssh worker-1 ${GET}`, `link:ssh -t worker-1 ${GET}`, `link:echo ${GET} | ssh -tt worker-1`],
    [false, false, false],
  ],
  [
    ['ssh worker-1', GET, `link:${GET}`, GET],
    [true, false, true],
  ],
  [
    [`link:ssh worker-1; ${GET}`, GET, 'exit'],
    [true, false],
  ],
  [
    [`link:bash; ${GET}`, GET, 'exit'],
    [true, false],
  ],
])('%j counts as typed: %j', async (steps, expected) => {
  (await enter(...steps)).close();
  expect(asked.map(({ isTyped }) => isTyped)).toEqual(expected);
});

test.each<[string[], boolean[]]>([
  [
    [`curl '${FILE}?a=b'`, 'curl k8s.io/examples/x.yaml', 'kubectl apply --filename=https://github.com/a/b/blob/main/c.yaml'],
    [true, true, true],
  ],
  [
    ['helm repo add x https://a.github.io/x/', 'kubectl apply -k github.com/a/refused.git/prod?ref=v1'],
    [true, true],
  ],
  [
    [`ssh worker-1 ${GET}`, `ssh -t worker-1 ${GET}`, 'ssh worker-1', GET],
    [true, true, true],
  ],
  [
    [`link:alias curl='${GET}.other; curl'`, GET],
    [false, true],
  ],
  [
    [`link:ls() { ${GET}; }; echo ${GET} > s; URL=${FILE}`, 'ls ""', 'sh ./s', 'curl $URL'],
    [false, false, false],
  ],
  [
    [`link:ls() { ssh worker-1 ${GET}; ssh -t worker-1 ${GET}; echo ${GET} | ssh -tt worker-1; }`, 'ls'],
    [false, false, false],
  ],
  [
    [`link:alias cat='${GET}; :'`, 'cat # see raw.githubusercontent.com', `cat # ${FILE}`, `cat ${RAW}/a/b/main/`, 'cat github.com/a/b'],
    [false, false, false, false],
  ],
  [
    [`link:ls() { ssh worker-1 ${GET}; }; alias k=kubectl`, `ls ${RAW}/a/b`, 'k apply -k github.com/a/refused', `echo ' #'; ${GET} # it's`],
    [false, true, true],
  ],
])('%j may use a stored permission: %j', async (steps, expected) => {
  (await enter(...steps, 500)).close();
  expect(asked.map(({ isTyped, isNamed }) => isTyped && isNamed)).toEqual(expected);
});

test.each(['pkill curl', 'kill $(pgrep curl)'])('%s withdraws the request of another terminal, whose shell survives', async (line) => {
  const terminal = await enter(`curl ${UNANSWERED}`);
  expect(await run(`${line}; pkill -9 bash; sleep 1`)).toBe('');
  expect(asked[0]?.signal.aborted).toBe(true);
  terminal.write(`${GET}\r`);
  await site.simulation.run(300);
  expect(asked).toHaveLength(2);
});

test.each([
  'curl -m 1',
  'helm install --timeout 1s x',
  'ssh worker-1 wget -T 1',
  'ssh -t control-plane kubectl --request-timeout=1s apply -f',
])('%s waits until Ctrl+C', async (command) => {
  const terminal = await enter(`${command} ${UNANSWERED}`, command.startsWith('ssh w') ? 70_000 : 3_000);
  expect(asked[0]?.signal.aborted).toBe(false);
  terminal.write('\x03');
  await site.simulation.run(300);
  expect(asked[0]?.signal.aborted).toBe(true);
});

describe('kustomize', () => {
  test('builds a GitHub directory with its base, component, patch and generator', async () => {
    const files = {
      'prod/kustomization.yaml': 'resources: [../base]\ncomponents: [../part]\npatches: [{path: p.yaml}]',
      'prod/p.yaml': configMap('one').replace(/}$/, ',"data":{"patched":"ok"}}'),
      'base/kustomization.yml': 'resources: [one.yaml]',
      'base/one.yaml': configMap('one'),
      'part/kustomization.yaml': 'kind: Component\nconfigMapGenerator: [{name: two, files: [key=a.txt]}]',
      'part/a.txt': 'generated',
    };
    for (const [path, text] of Object.entries(files)) hosted.set(`${RAW}/a/b/v1/${path}`, text);
    const built = await run('kubectl kustomize https://github.com/a/b.git//prod/?ref=v1');
    expect(built).toMatch(/patched: ok[^]*key: generated/);
    for (const [url, text] of hosted) supplied.set(url, text);
    asked.length = 0;
    expect(await run('mkdir k; printf "resources:\n- github.com/a/b/prod?ref=v1" > k/kustomization.yaml; kustomize build k')).toBe(built);
    expect(asked).toEqual([]);
  });

  test.each(['resources: [../../other/main]', 'resources: [/home/student/k]', 'secretGenerator: [{name: a, files: [/etc/hosts]}]'])(
    'keeps a remote base in its repository: %s',
    async (text) => {
      supplied.set(`${RAW}/a/b/HEAD/kustomization.yaml`, text);
      expect(await run('kubectl kustomize github.com/a/b')).toContain('security;');
    },
  );

  test('asks only once after a refusal', async () => {
    expect(await run('kubectl apply -k github.com/a/refused')).toContain('you refused it');
    expect(asked).toHaveLength(1);
  });
});

test.each([
  ['kustomize github.com/kubernetes-sigs/gateway-api/config/crd?ref=v1.1.0', 'httproutes'],
  ['kustomize https://github.com/nginx/nginx-gateway-fabric/config/crd/gateway-api/standard?ref=v1.5.1', 'httproutes'],
  [
    `apply --dry-run=client -f ${RAW}/kubernetes/ingress-nginx/main/deploy/static/provider/cloud/deploy.yaml`,
    'ingress-nginx-controller created',
  ],
])('kubectl %s is built in on a node', async (line, expected) =>
  expect(await run(`ssh control-plane kubectl ${line}`)).toContain(expected),
);

test('Helm on a node installs from an outside repository, with values from a URL', async () => {
  hosted.set(
    'https://a.github.io/charts/index.yaml',
    await run('(helm create web; helm package web -d r; helm repo index r) >/dev/null; cat r/index.yaml'),
  );
  supplied.set('https://a.github.io/charts/web-0.1.0.tgz', Buffer.from(await run('base64 r/*.tgz'), 'base64'));
  hosted.set(FILE, 'replicaCount: 0');
  expect(await run(`ssh control-plane 'helm repo add a https://a.github.io/charts && helm install web a/web -f ${FILE}'`)).toContain(
    'deployed',
  );
  expect(await run('kubectl get deployment web')).toContain('0/0');
  supplied.set('https://a.github.io/charts/index.yaml', { saved: new Uint8Array() });
  expect(await run('ssh control-plane helm repo update')).toContain('Successfully');
  expect(asked.at(-1)?.savedCopy).toBe('unwanted');
  expect(await run('helm repo add b https://refused.github.io')).toContain('you refused it');
});

test('a restore withdraws a request', async () => {
  const { id } = await site.settle(site.lab.snapshots.take());
  await enter(`curl ${UNANSWERED}`);
  await site.settle(site.lab.snapshots.restore(id));
  expect(asked[0]?.signal.aborted).toBe(true);
});
