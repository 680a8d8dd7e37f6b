/** One learner visits a course several times. */
// @covers src/lab/api/internals.ts
// @covers src/lab/workstation
// @covers src/os/host/network/loopback-fallback.ts
// @covers src/os/shell/repository-url.ts
// @covers src/tools/workstation/workstation.ts
import { afterAll, beforeAll, expect, test } from 'vitest';
import { CURRENT } from '#releases';
import { withCourseVersion, type ClusterSpec } from '#spec';
import { internalsOf, memoryStore } from '#lab';
import { simulatedLab } from '#lab/simulated';
import { prepared } from '../../../student.ts';
import { step } from '../../../step.ts';

const REPOSITORY = 'https://github.com/ada/shop';
const FILES = {
  'a.txt': 'one',
  'b.txt': 'one',
  'run.sh': 'echo ran',
  CNAME: 'shop.example.org\r\n',
  'shop/a.txt': 'inner',
  'base/kustomization.yml': 'resources: [map.yaml]',
  'base/map.yaml': '{apiVersion: v1, kind: ConfigMap, metadata: {name: based}}',
};

const store = memoryStore();
let site: Awaited<ReturnType<typeof simulatedLab>>;
let [reads, isOffline] = [0, false];
let messages: string[] = [];
const run = (line: string): Promise<string> => site.run(line).then(({ stdout, stderr }) => stdout + stderr);

async function visit(texts: Record<string, string>, cluster: Partial<ClusterSpec> = {}): Promise<void> {
  await site?.simulation.run(1_000);
  site?.lab.close();
  [reads, messages] = [0, []];
  const course = {
    id: 'shop',
    cluster,
    repository: { url: REPOSITORY, folder: '' },
    servicesOnLocalhost: true,
    executables: ['run.sh'],
    filesHash: JSON.stringify(texts),
    async read() {
      reads++;
      if (isOffline) throw new Error('offline');
      return Object.fromEntries(Object.entries(texts).map(([path, text]) => [path, Buffer.from(text)]));
    },
  };
  const start = site ? { simulation: site.simulation } : { prepared };
  site = await simulatedLab('course', withCourseVersion(cluster, course), store, { ...start, course, resume: true });
  for (const type of ['notice', 'error'] as const) site.lab.on(type, ({ message }) => messages.push(message));
  await site.settle(site.lab.ready);
}

beforeAll(() => visit(FILES));
afterAll(() => site.lab.close());

const DOWNLOADS = [
  ['curl -s https://raw.githubusercontent.com/Ada/shop/refs/heads/main/b.txt', 'one'],
  ['ssh control-plane curl -sL https://github.com/ada/shop/raw/x/y/a.txt', 'one'],
  ['kubectl apply -k github.com/ada/shop/base?ref=v1', 'configmap/based created\n'],
  ['git clone --depth 1 -qb main git@github.com:ada/shop.git /tmp/x/y && /tmp/x/y/run.sh', 'ran\n'],
  [`printf mine > shop/a.txt; git clone ${REPOSITORY} 2>/dev/null; echo $?; cat shop/a.txt; printf inner > shop/a.txt`, '128\nmine'],
  [`git clone ${REPOSITORY}.git && cat shop/a.txt shop/shop/a.txt`, "oneinnerCloning into 'shop'...\n"],
  [`git clone ${REPOSITORY}`, "fatal: destination path 'shop' already exists and is not an empty directory.\n"],
  [`git clone ${REPOSITORY} a.txt/b`, "fatal: could not create leading directories of 'a.txt/b': Not a directory\n"],
  [`git clone --depth=0 ${REPOSITORY}`, 'fatal: depth 0 is not a positive number\n'],
  ['git clone -b; echo $?', "129\nerror: switch `b' requires a value\n"],
  ['git clone --foo 2>&1 | head -1', "error: unknown option `foo'\n"],
  [`git clone ${REPOSITORY}ping`, expect.stringContaining('Download https://github.com/ada/shopping/archive/HEAD.zip')],
  ['git push; echo $?', expect.stringMatching(/^1\n.*doesn't simulate "git push"/)],
];

test('a learner works through a course and its update', async () => {
  await step("the first keys, line and file operation find the files, which aren't the learner's work", async () => {
    const { lab, settle } = site;
    let screen = '';
    const typed = lab
      .terminal(
        { columns: 80, rows: 24 },
        async (text) => void (screen += text),
        () => undefined,
      )
      .then((terminal) => terminal.write('./run.sh\r'));
    const [{ stdout }, text] = await settle(Promise.all([lab.run('./run.sh'), lab.files.readText('a.txt'), typed]));
    await site.simulation.run(500);
    expect([stdout, text, screen]).toEqual(['ran\n', 'one', expect.stringContaining('ran\r\n')]);
    await run(`git clone ${REPOSITORY} copy; printf mine > b.txt`);
    expect(await settle(internalsOf(lab).homeFiles())).toMatchObject([{ path: 'b.txt' }]);
  });

  for (const [line, output] of DOWNLOADS) await step(line, async () => expect(await run(line)).toEqual(output));

  await step('an unchanged course is read only for one of its URLs', async () => {
    await visit(FILES);
    expect([await run('cat a.txt; curl -s https://other.example.org/a.txt'), reads]).toEqual(['one', 0]);
    expect(await run('curl -s https://shop.example.org/a.txt')).toBe('one');
  });

  await step("a stand-in answers on any port if its pod names none, but not on its node's", async () => {
    await run(`kubectl run open --image=acme/app; kubectl run declared --image=acme/app --port=7070
    kubectl run host --image=acme/app --overrides='{"spec":{"hostNetwork":true}}'
    kubectl wait pod open declared host --for=condition=Ready; sleep 5`);
    const get = (name: string): Promise<string> =>
      run(`ssh worker-1 curl -s $(kubectl get pod ${name} -o jsonpath={.status.podIP}):9876 || echo $?`);
    expect(await get('open')).toMatch(/"hostname":"open".*\}\n$/);
    expect([await get('declared'), await get('host')]).toEqual(['7\n', '7\n']);
    await run('kubectl delete pod open declared host');
  });

  await step('Services answer on localhost, and a port-forward wins', async () => {
    const get = (port: number): Promise<string> => run(`curl -s -m 5 localhost:${port} | grep -om1 'nginx\\|It works' || echo refused`);
    await run(`kubectl run web --image=nginx -l app=web; kubectl run other --image=httpd
    kubectl create service nodeport web --tcp=81:80 --node-port=30080
    kubectl expose pod web --name=lb --type=LoadBalancer --port=8080 --target-port=80 --overrides='{"spec":{"externalTrafficPolicy":"Local"}}'
    kubectl wait pod --all --for=condition=Ready; sleep 2`);
    expect([await get(30080), await get(8080), await get(81)]).toEqual(['nginx\n', 'nginx\n', 'refused\n']);
    expect(await run('kubectl get service lb web')).toMatch(/LoadBalancer +\S+ +localhost .*\n.*NodePort +\S+ +<none>/);
    await run('kubectl port-forward other 8080:80 & sleep 2');
    expect(await get(8080)).toBe('It works\n');
    await run('kill $!; kubectl delete service lb');
    expect(await get(8080)).toBe('refused\n');
    await site.settle(site.lab.machines.powerOff('control-plane'));
    expect(await get(30080)).toBe('nginx\n');
    await site.settle(site.lab.machines.powerOn('control-plane'));
    await run('sleep 10');
  });

  await step('EXTERNAL-IP follows the type after an outage, and a Service with a class stays pending', async () => {
    const setType = (type: string): string => `kubectl patch service web -p '{"spec":{"type":"${type}"}}'; sleep 5`;
    await run(`until kubectl get service web; do sleep 2; done
    kubectl expose pod web --name=classy --type=LoadBalancer --port=82 --overrides='{"spec":{"loadBalancerClass":"acme.io/lb"}}'`);
    expect(await run(`${setType('LoadBalancer')}; kubectl get service classy web`)).toMatch(/<pending>.*\n.* localhost /);
    expect(await run(`${setType('NodePort')}; kubectl get service web -o yaml`)).toContain('loadBalancer: {}');
  });

  await step("an Ingress keeps its node's IP address, which Browser needs", async () => {
    await run(`minikube addons enable ingress; kubectl create ingress web --class=nginx --rule=web.test/=web:81
    kubectl wait ingress web --for=jsonpath={.status.loadBalancer.ingress}`);
    expect(await run('kubectl get service,ingress -A')).toMatch(/ingress-nginx-controller .* localhost [^]*web\.test +10\./);
  });

  await step('an update recovers from a failed download, keeps the work and the cluster, and a reset gives the new course', async () => {
    isOffline = true;
    await visit({ ...FILES, 'a.txt': 'two', 'b.txt': 'two' }, { workers: 0, kubernetesVersion: '1.34', cloudProvider: 'lab' });
    const { lab, settle } = site;
    expect([await run('cat a.txt'), messages.at(-1)]).toEqual(['one', expect.stringContaining('Cause: offline')]);
    const { id } = await settle(lab.snapshots.take());
    isOffline = false;
    await settle(internalsOf(lab).copyCourse());
    expect([await run('cat a.txt b.txt /usr/share/course/b.txt'), messages.at(-1)]).toEqual([
      'twominetwo',
      expect.stringContaining('kept: b.txt.'),
    ]);
    await settle(lab.snapshots.restore(id));
    expect(await run('cat a.txt b.txt')).toBe('twomine');
    expect(lab.spec).toMatchObject({ workers: 1, kubernetesVersion: CURRENT });
    await settle(lab.reset());
    expect([lab.spec.workers, lab.spec.kubernetesVersion, await run('cat b.txt')]).toEqual([0, '1.34', 'two']);
  });

  await step('in a cloud, EXTERNAL-IP is never localhost', async () => {
    const seen = await run('kubectl get service -w & sleep 2; kubectl create service loadbalancer lb --tcp=80; sleep 20; kill $!');
    expect(seen).toContain('10.0.100.');
    expect(seen).not.toContain('localhost');
  });
});
