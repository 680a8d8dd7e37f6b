/** A course's images, over two visits between which the course is republished. */
// @covers src/cluster/images/image-sources.ts
import { afterAll, beforeAll, expect, test } from 'vitest';
import { memoryStore } from '#lab';
import { simulatedLab } from '#lab/simulated';
import { atTheKeyboard, hereDocument, prepared, type Student } from '../../student.ts';
import { step } from '../../step.ts';

const PATHS = { '/healthz': { status: 500, after: '20s' }, '/api/*': 'api of $(HOSTNAME)', '/api/gone': { status: 410, answer: 'gone' } };
const DEMO_PATHS = {
  '/ready': { status: '$(READY)' },
  '/fail': { set: { READY: 503 }, answer: 'now $(READY)' },
  '/api': { backend: 'http://$(BACKEND):3000/api/gone' },
  '/page': { backend: 'http://$(BACKEND):3000/', status: 200, answer: 'got $(RESPONSE)' },
  '/down': { backend: 'http://$(BACKEND):1/' },
  '/unset': { backend: 'http://$(UNSET)/' },
  '/loop': { backend: 'http://localhost:8080/loop' },
};
const IMAGES = {
  'docker.io/ada/demo': {
    port: '8080',
    shell: 'false',
    env: '{"A":1,"B":1,"READY":200}',
    answer: '$(A) $(B) $(C)',
    paths: JSON.stringify(DEMO_PATHS),
  },
  'docker.io/ada/hello': { answer: 'any tag, $(DB_URL)' },
  'docker.io/ada/hello:v2': { port: '3000', answer: 'v2', log: 'one\ntwo on $(HOSTNAME)', paths: JSON.stringify(PATHS) },
  'docker.io/ada/shop': { failure: 'pull' },
  'docker.io/ada/shop:v1': {},
  'docker.io/library/nginx:1.26': { failure: 'pull' },
  'registry.example/site': { like: 'nginx:1.27' },
};
const cluster = { controlPlanes: 1, workers: 1 };
const store = memoryStore();
let student: Student;

async function visit(images: Record<string, Record<string, string>>): Promise<void> {
  await student?.simulation.run(1_000);
  student?.lab.close();
  const course = { id: 'a', cluster, servicesOnLocalhost: false, executables: [], filesHash: '', images, read: async () => ({}) };
  const start = student ? { simulation: student.simulation } : { prepared };
  student = atTheKeyboard(await simulatedLab('course images', cluster, store, { ...start, course, resume: true }));
  await student.settle(student.lab.ready);
}

const start = (name: string, options: string): Promise<string> =>
  student.sh(`kubectl run ${name} ${options} && kubectl wait --for=condition=Ready pod/${name} && sleep 1`);
const get = (pod: string, target: string): Promise<string> =>
  student.sh(`kubectl exec ${pod} -- curl -sw '%{http_code}' localhost:${target}`);

const demo = (path: string): Promise<string> =>
  student.sh(`kubectl exec two -- curl -sw '%{http_code}' $(kubectl get pod demo -o jsonpath={.status.podIP}):8080${path}`);

beforeAll(() => visit(IMAGES));
afterAll(() => student.lab.close());

test("a course's images run as it describes them", async () => {
  await step('an exact tag wins, and has its paths and log lines', async () => {
    await start('two', '--image=ada/hello:v2');
    expect(await student.sh('kubectl logs two')).toBe('one\ntwo on two\n');
    const answers = [];
    for (const path of ['', 'api/x?y', 'api/gone', 'healthz']) answers.push(await get('two', `3000/${path}`));
    expect(answers).toEqual(['v2\n200', 'api of two\n200', 'gone\n410', 'ok\n200']);
    await student.sh('sleep 20');
    expect(await get('two', '3000/healthz')).toMatch(/500$/);
  });

  await step("it copes with the real image's command, probes and user, and isn't reported as a stand-in", async () => {
    const container = `{name: a, image: docker.io/ada/hello:v1, command: [sh, -c, 'npm install && node server.js'],
      env: [{name: DB_URL, value: db}, {name: APP_PORT, value: other}], securityContext: {runAsNonRoot: true},
      livenessProbe: {exec: {command: [/app/check]}}, readinessProbe: {httpGet: {port: 5000}}}`;
    await student.sh(hereDocument('p.yaml', `apiVersion: v1\nkind: Pod\nmetadata: {name: one}\nspec: {containers: [${container}]}`));
    await student.sh('kubectl apply -f p.yaml && kubectl wait --for=condition=Ready pod/one');
    expect(await get('one', '5000')).toBe('any tag, db\n200');
    expect(await student.sh('kubectl events')).not.toMatch(/SimulatedImage|Liveness/);
    await student.sh('kubectl create job once --image=ada/hello:v2 && kubectl wait --for=condition=Complete job/once');
  });

  await step('`like` runs another image, in a ConfigMap too', async () => {
    await student.sh('kubectl create cm web --from-literal=like=nginx:1.27 && kubectl label cm web tabernetes.dev/image=web');
    for (const [pod, image] of Object.entries({ site: 'registry.example/site:3', web: 'lab.local/web' })) {
      await start(pod, `--image=${image}`);
      expect(await get(pod, '80')).toContain('Welcome to nginx');
    }
  });

  await step("with `failure: pull`, a tag doesn't exist until it's pushed", async () => {
    await start('listed', '--image=ada/shop:v1');
    await student.sh('kubectl run typo --image=ada/shop:v2 && kubectl run known --image=nginx:1.26 && sleep 5');
    for (const pod of ['typo', 'known'])
      expect(await student.sh(`kubectl events --for pod/${pod}`)).toMatch(/code = NotFound .*: not found[^]*ErrImagePull/);
    expect((await student.run('docker pull ada/shop:v2')).stderr).toContain('not found');
    await student.sh(
      `printf 'FROM python:3.12\\nRUN pip install flask\\nCMD ["flask", "run"]' | docker build -t ada/shop:v2 - && docker push ada/shop:v2`,
    );
    expect(await student.sh('sleep 30; kubectl describe pod typo')).toMatch(/State: +Running/);
  });

  await step('an application has default variables, state, a backend, and no shell', async () => {
    await start('demo', '--image=ada/demo --env=B=2 --env=BACKEND=$(kubectl get pod two -o jsonpath={.status.podIP})');
    expect([await demo('/ready'), await demo('/fail'), await demo('/ready')]).toEqual(['1 2 $(C)\n200', 'now 503\n200', 'status 503\n503']);
    expect([await demo('/api'), await demo('/page')]).toEqual(['gone\n410', 'got v2\n200']);
    expect(await demo('/down')).toMatch(/connection refused\n502$/);
    expect(await demo('/unset')).toBe('GET http://$(UNSET)/ failed: invalid URL\n502');
    expect(await demo('/loop')).toMatch(/too many calls in a row\n502$/);
    expect((await student.run('kubectl exec demo -- sh')).stderr).toContain('exec: "sh": executable file not found in $PATH');
    await start('own', '--image=ada/demo --command -- /server');
    await student.sh('kubectl run script --image=ada/demo --restart=Never --command -- /bin/sh -c /server && sleep 5');
    expect(await student.sh('kubectl describe pod script')).toContain('stat /bin/sh: no such file or directory');
  });

  await step('a read-only root refuses a user as it refuses root', async () => {
    const container = { name: 'ro', image: 'ada/shop:v1', securityContext: { runAsUser: 65_532, readOnlyRootFilesystem: true } };
    await start('ro', `--image=ada/shop:v1 --overrides='${JSON.stringify({ spec: { containers: [container] } })}'`);
    const { stderr } = await student.run(`kubectl exec ro -- sh -c 'touch /a; echo > /etc/passwd; mkdir /b; echo > /dev/null'`);
    expect(stderr.match(/Read-only file system/g), stderr).toHaveLength(3);
  });

  await step('a running container stays as it is after a new edition, and a new one follows it', async () => {
    await visit({ ...IMAGES, 'docker.io/ada/hello:v2': { port: '3000', answer: 'edited' } });
    await start('three', '--image=ada/hello:v2');
    expect([await get('two', '3000'), await get('three', '3000')]).toEqual(['v2\n200', 'edited\n200']);
    expect(await demo('/ready')).toMatch(/503$/);
  });

  await step("a drill's copy has them", async () => {
    await student.sh('kubectl delete pods --all --now && kubectl taint node control-plane node-role.kubernetes.io/control-plane-');
    await student.sh('kubectl cordon control-plane && kubectl create deployment site --image=registry.example/site:4');
    await student.sh('kubectl expose deployment site --port 80 && kubectl rollout status deploy/site && kubectl uncordon control-plane');
    const { trials } = await student.lab.drill({ machines: ['worker-1'], actions: ['drain'], limitSeconds: 20 });
    expect(trials[0]!.visitors).toMatchObject({ outcome: 'recovered' });
  });

  await step('a pull needs no API server', async () => {
    await student.powerOff('control-plane');
    expect(await student.sh('ssh worker-1 crictl pull registry.example/site:5')).toContain('Image is up to date');
  });
});
