/** Stand-ins as manifests meet them: commands, probes and ports, and a chain of services that breaks and heals. */
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { resumedCluster, type Student } from '../../student.ts';

const pod = (name: string, container: string, spec = ''): string =>
  `apiVersion: v1\nkind: Pod\nmetadata: {name: ${name}-0, labels: {app: ${name}}}\nspec: {${spec} containers: [{name: ${name}, image: acme/${name}, ${container}}]}`;
const service = (name: string, port: number): string =>
  `apiVersion: v1\nkind: Service\nmetadata: {name: ${name}}\nspec: {selector: {app: ${name}}, ports: [{port: ${port}}]}`;
const env = (name: string, value: string): string => `env: [{name: ${name}, value: "${value}"}]`;
const probe = (kind: string, action: string): string => `${kind}Probe: {${action}, periodSeconds: 2}`;
const READY = 'httpGet: {port: 80, path: /readyz}';

const MANIFESTS = [
  'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: cart}\ndata: {app.yaml: "stock:\\n  host: stock\\nlike: nothing:80"}',
  ...[service('front', 80), service('cart', 7070), service('stock', 9000), service('ping', 80), service('pong', 80)],
  pod('front', `command: [sh, -c, "cd /app && npm install && echo prepared && exec npm start"], ${env('CART_ADDR', 'cart:7070')}`),
  pod(
    'cart',
    `command: [./server], ${probe('readiness', 'grpc: {port: 7070}')}, ${probe('liveness', 'exec: {command: [/bin/grpc_health_probe, "-addr=:7070"]}')}, volumeMounts: [{name: c, mountPath: /config}], securityContext: {runAsNonRoot: true, readOnlyRootFilesystem: true}`,
    'enableServiceLinks: false, volumes: [{name: c, configMap: {name: cart}}], initContainers: [{name: i, image: acme/cart, command: [java, -jar, a.jar]}],',
  ),
  pod(
    'stock',
    `args: [--port, "9000"], ${probe('readiness', 'httpGet: {port: 9443, scheme: HTTPS}')}}, {name: beside, image: acme/agent, ${probe('readiness', 'exec: {command: [bash, /opt/ready.sh]}')}`,
  ),
  pod('careful', `${env('STOCK_URL', 'http://stock:9000')}, ${probe('readiness', READY)}`),
  pod('vital', `command: [/app], ${env('STOCK_URL', 'http://stock:9000')}, ${probe('liveness', READY)}`),
  pod('ping', `${env('PEER_HOST', 'pong')}, ${probe('readiness', READY)}`),
  pod('pong', `${env('PEER_HOSTS', 'ping,pong')}, ${probe('readiness', READY)}`),
  pod('loadgenerator', env('FRONTEND_ADDR', 'front:80')),
  pod('tool', 'args: [sh, -c, "echo mine; /bin/sleep 9999"]'),
];

describe('stand-ins', () => {
  let student: Student;
  const curl = (words: string): string => `kubectl exec tool-0 -- curl -s ${words}`;
  const shows = (line: string, pattern: RegExp): Promise<number> =>
    student.eventually(`${line}: ${pattern}`, 90_000, async () => pattern.test(await student.sh(`sleep 2; ${line} 2>&1 || true`)));

  async function deploy(): Promise<void> {
    await student.sh(`kubectl apply -f - <<'END'\n${MANIFESTS.join('\n---\n')}\nEND`);
    await student.sh('kubectl wait --for=condition=Ready pod --all --timeout=50s || { kubectl get pods >&2; false; }');
  }

  beforeAll(async () => {
    student = await resumedCluster('stand-ins', { controlPlanes: 1, workers: 1 });
    await deploy();
  });

  it('run what they know of a command, and have nothing that the manifest does not name', async () => {
    expect(await student.sh('kubectl logs front-0')).toMatch(/^prepared$[^]*port 80 and port 8080/m);
    expect(await student.sh('kubectl logs tool-0')).toBe('mine\n');
    await shows(curl('$(kubectl get pod front-0 -o jsonpath={.status.podIP}):9876'), /exit code 7/);
    await shows('kubectl exec front-0 -- nope', /executable file not found/);
    await shows('kubectl exec front-0 -- sh -c nope', /nope: not found[^]*127/);
    await shows('kubectl exec cart-0 -c cart -- grpc_health_probe -addr=:7071', /failed to connect[^]*code 2/);
  });

  it('are marked in the status and in describe, until a real image replaces them', async () => {
    const condition = (name: string) =>
      `kubectl get pod ${name} -o jsonpath='[{.status.conditions[?(@.type=="tabernetes.dev/Simulated")].message}]'`;
    expect(await student.sh(condition('stock-0'))).toBe("[simulated containers whose ports and command weren't checked: [beside stock]]");
    // The node already has the image, so no pull announces this one.
    await student.sh('kubectl run again --image=acme/front --image-pull-policy=IfNotPresent; kubectl wait --for=condition=Ready pod/again');
    await shows('kubectl describe pod again', /Simulated: +The lab doesn't know this image[^]*Normal +SimulatedImage .*"acme\/front"/);
    await student.sh('kubectl set image pod/again again=nginx');
    await shows(condition('again'), /^\[\]$/);
    expect(await student.sh('kubectl describe pod again')).not.toContain('Simulated:');
    await student.sh('kubectl delete pod again');
  });

  it("record an event when the lab causes a failure, and none for the learner's own mistake", async () => {
    await student.sh(`kubectl run code --image=python:3.12 --restart=Never -- python -c 'print(1)'`);
    await student.sh('kubectl run offline --image=busybox -- wget http://info.cern.ch');
    await student.sh('kubectl run lacking --image=debian -- perl -v');
    await student.sh('kubectl run typo --image=busybox -- slep 1');
    await shows('kubectl get pod offline typo', /offline .* 3 \(.*\ntypo .* 3 \(/);
    const columns = 'custom-columns=POD:.involvedObject.name,COUNT:.count,MESSAGE:.message';
    const events = await student.sh(`kubectl get events --field-selector reason=LabLimitation --no-headers -o ${columns}`);
    expect(events.trimEnd().split('\n').sort()).toEqual([
      expect.stringMatching(/^code +1 .*not by your manifest.*the lab has no python/i),
      expect.stringMatching(/^lacking +1 .*The real image has the command "perl"/),
      expect.stringMatching(/^offline +1 .*no internet access/),
    ]);
    expect(await student.sh('kubectl describe pod code')).toMatch(/Simulated: +A stand-in runs here\. It follows the real image/);
    await student.sh('kubectl delete pod code offline lacking typo');
  });

  it("can't serve as a webhook, and the error says so", async () => {
    const rules = '[{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [secrets]}]';
    const webhook = `{name: front.acme.io, clientConfig: {service: {name: front, namespace: default, port: 80}}, rules: ${rules}, sideEffects: None, admissionReviewVersions: [v1]}`;
    const manifest = `apiVersion: admissionregistration.k8s.io/v1\nkind: ValidatingWebhookConfiguration\nmetadata: {name: front}\nwebhooks: [${webhook}]`;
    await student.sh(`kubectl apply -f - <<'END'\n${manifest}\nEND`);
    await shows('kubectl create secret generic guarded', /failed calling webhook .*the lab only simulates this webhook's image/);
    await student.sh('kubectl delete validatingwebhookconfiguration front');
  });

  it('call down a chain, and once around a circle', async () => {
    await shows(curl('front'), /"failing":\[\].*cart:7070.*stock:9000.*from stock-0/);
    await shows('kubectl logs careful-0', /stock:9000 answers/);
    await shows(curl('ping'), /"failing":\[\]/);
    expect((await student.sh(curl('ping'))).match(/p.ng(?=:80)/g)).toEqual(['pong', 'ping', 'pong']);
  });

  it('show a broken service in pages, logs and readiness, kill nobody, and heal', async () => {
    await student.sh('kubectl label pod stock-0 ping-0 pong-0 app-');
    await shows(curl('-H accept:text/html front'), /Not working: stock:9000[^]*degraded <b>cart:7070/);
    await shows(curl('-i front/healthz/deep'), /^HTTP\/1.1 503/);
    await shows('kubectl get pod careful-0', /0\/1/);
    await shows('kubectl logs loadgenerator-0', /last minute: 3\d, \d+ without .*stock:9000/);
    await student.sh('for app in stock ping pong; do kubectl label pod $app-0 app=$app; done');
    await shows('kubectl logs cart-0', /ERROR call to stock:9000 failed: .*refused[^]*stock:9000 answers again/);
    await student.sh('kubectl wait --for=condition=Ready pod --all');
    expect(await student.sh('kubectl get pods -o jsonpath={..restartCount}')).toMatch(/^[0 ]+$/);
    expect((await student.sh('kubectl logs cart-0')).split('\n').length).toBeLessThan(12);
  });

  it("don't start under runAsNonRoot or a tiny memory limit if the real image wouldn't", async () => {
    const run = (name: string, image: string, more: object): string =>
      `kubectl run ${name} --image=${image} --overrides='${JSON.stringify({ spec: { containers: [{ name, image, ...more }] } })}'`;
    const nonRoot = { securityContext: { runAsNonRoot: true } };
    await student.sh(run('vote', 'dockersamples/examplevotingapp_vote', nonRoot));
    await student.sh(run('cache', 'memcached', nonRoot));
    await student.sh(run('grafana', 'grafana/grafana', nonRoot));
    await student.sh(run('tiny', 'nginx', { resources: { limits: { memory: '128m' } } }));
    await shows('kubectl describe pod vote', /has runAsNonRoot and image will run as root/);
    await shows('kubectl describe pod cache', /image has non-numeric user \(memcache\), cannot verify user is non-root/);
    await shows('kubectl exec grafana -- id -u', /^472$/m);
    await shows('kubectl describe pod tiny', /ContainerCreating[^]*FailedCreatePodSandBox.*container init was OOM-killed/);
    await student.sh('kubectl delete pod vote cache grafana tiny');
  });

  it('end at TERM, also when a script has started them', async () => {
    onTestFinished(deploy);
    await student.sh('kubectl delete pod front-0 cart-0 --timeout=10s');
  });
});
