/** The kubelet, the runtime, kube-proxy and the controllers act on the features of their own release. */
// @covers src/cluster/images
// @covers src/control-plane/scheduler/plugins/dynamic-resources.ts
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { resumedCluster, type Student } from '../../student.ts';
import { undoAfterTest } from '../../undo.ts';

let student: Student;

const sh = (line: string): Promise<string> => student.sh(line, 180_000);
const get = (what: string, path: string): Promise<string> => sh(`kubectl get ${what} -o jsonpath='${path}'`);
const create = (apiVersion: string, kind: string, name: string, fields: object): Promise<string> =>
  sh(`kubectl create -f - <<'EOF'\n${JSON.stringify({ apiVersion, kind, metadata: { name }, ...fields })}\nEOF`);
const pod = (name: string, containers: object[], spec: object = {}): Promise<string> =>
  create('v1', 'Pod', name, { spec: { restartPolicy: 'Never', terminationGracePeriodSeconds: 0, containers, ...spec } });
const shell = (script: string, more: object = {}) => ({ name: 'main', image: 'busybox:1.36', command: ['sh', '-c', script], ...more });
const stress = (name: string, args: string) => ({ name, image: 'polinux/stress', command: ['stress', ...args.split(' ')] });
const wait = (seconds: number) => student.simulation.run(seconds * 1000);
const events = (name: string): Promise<string> => sh(`kubectl events --for ${name}`);
const journal = (): Promise<string> => sh('ssh worker-1 journalctl -u kubelet --no-pager');
const outcome = (name: string): Promise<string> => get(`pod ${name}`, '{.status.phase} {.status..restartCount}');
const kubectlVersionOf = (image: string): Promise<string> =>
  sh(`kubectl run client --attach --rm --restart=Never --image=${image} -- version --client`);

const scratch = { volumes: [{ name: 'data', emptyDir: {} }] };
const mounted = { volumeMounts: [{ name: 'data', mountPath: '/data' }] };
const retried = { restartPolicy: 'Never', restartPolicyRules: [{ action: 'Restart', exitCodes: { operator: 'In', values: [42] } }] };
const fromFile = (name: string, script: string, spec: object = {}): Promise<string> =>
  pod(name, [shell('echo "[$DB]"', { env: [{ name: 'DB', valueFrom: { fileKeyRef: { volumeName: 'data', path: 'env', key: 'ID' } } }] })], {
    initContainers: [shell(script, { name: 'init', ...mounted })],
    ...scratch,
    ...spec,
  });
const withImage = (name: string, reference: string, subPath: string, spec: object = {}): Promise<string> =>
  pod(name, [shell('ls /data; touch /data/new', { volumeMounts: [{ name: 'data', mountPath: '/data', subPath }] })], {
    volumes: [{ name: 'data', image: { reference } }],
    ...spec,
  });

async function installKubelet(minor: string): Promise<void> {
  await sh(`ssh worker-1 "sed -i 's/v1.3./v${minor}/' /etc/apt/sources.list.d/kubernetes.list && apt-get update"`);
  await sh(`ssh worker-1 "apt-get install -y --allow-downgrades --allow-change-held-packages 'kubelet=${minor}.3-*'"`);
  await sh('ssh worker-1 systemctl restart kubelet');
  await wait(3);
}

function useCluster(kubernetesVersion: string): void {
  beforeAll(async () => {
    student = await resumedCluster('components', { kubernetesVersion, controlPlanes: 1, workers: 1 });
  });
  afterAll(() => student.lab.close());
}

describe('Kubernetes 1.35', () => {
  useCluster('1.35');

  it("makes a pod's containers share its limits", async () => {
    const spec = { resources: { limits: { memory: '200Mi', cpu: '400m' } } };
    const env = [{ name: 'LIMIT', valueFrom: { resourceFieldRef: { resource: 'limits.memory', divisor: '1Mi' } } }];
    await pod('memory', [stress('large', '--vm 1 --vm-bytes 150M'), stress('small', '--vm 1 --vm-bytes 80M')], spec);
    await pod('cpu', [stress('one', '--cpu 1'), stress('two', '--cpu 1'), shell('echo $LIMIT', { env })], spec);
    await pod('huge', [shell('true')], { nodeName: 'worker-1', resources: { requests: { cpu: '64' } } });
    await wait(15);
    expect(await get('pod memory', '{.status.containerStatuses[*].state.terminated.reason} {..ready}')).toBe('OOMKilled false true');
    expect(await sh('kubectl logs cpu -c main')).toBe('200\n');
    expect(await get('pod huge', '{.status.reason}')).toBe('OutOfcpu');
    const cpuSeconds = async (): Promise<number> =>
      Number(
        /cpu_usage_seconds_total\{container="one".*?\} (\S+)/.exec(
          await sh('kubectl get --raw /api/v1/nodes/worker-1/proxy/metrics/resource'),
        )![1],
      );
    const before = await cpuSeconds();
    await wait(10);
    expect((await cpuSeconds()) - before).toBeCloseTo(2, 0);
    await sh('kubectl delete pods --all');
  });

  it("restarts a container by its rules, then by its own policy, and then by the pod's", async () => {
    const once = (code: number) => `[ -e /data/ran ] && exit ${code}; touch /data/ran; exit 42`;
    await pod('rule', [shell(once(1), { ...retried, ...mounted })], scratch);
    await pod('init', [shell('true')], { initContainers: [shell(once(0), { name: 'init', ...retried, ...mounted })], ...scratch });
    await pod('never', [shell('true', { restartPolicy: 'Never' })], { restartPolicy: 'Always' });
    await pod('always', [shell('true', { restartPolicy: 'Always' })]);
    await wait(8);
    expect(await outcome('rule')).toBe('Failed 1');
    expect(await get('pod init', '{.status.phase} {.status.initContainerStatuses[0].restartCount}')).toBe('Succeeded 1');
    expect(await outcome('never')).toBe('Succeeded 0');
    expect(await outcome('always')).toBe('Running 1');
    expect(await events('pod/rule')).toContain('Container started');
  });

  it('reads variables from a file, and only inside its volume', async () => {
    await sh(`ssh worker-1 "echo \\"ID='node'\\" > /tmp/env"`);
    await fromFile('quoted', `echo "ID='a b'" > /data/env`);
    await fromFile('unquoted', 'echo ID=a > /data/env');
    await fromFile('linked', 'ln -s /tmp/env /data/env');
    await wait(6);
    expect(await sh('kubectl logs quoted -c main')).toBe('[a b]\n');
    for (const name of ['unquoted', 'linked']) expect(await get(`pod ${name}`, '{..waiting.message}')).toBe("couldn't parse env file");
    expect(await journal()).toContain('line 1: value must be enclosed in single quotes');
  });

  it('mounts an image read-only, and backs off if it cannot pull it', async () => {
    await withImage('html', 'nginx:1.27', 'usr/share/nginx/html');
    await withImage('absent', 'nginx:nonexistent', '');
    await withImage('misspelled', 'nginx:1.27', 'nowhere');
    await withImage('simulated', 'quay.io/acme/models:v2', '');
    await wait(20);
    expect(await events('pod/simulated')).toContain('those of a stand-in');
    expect(await events('pod/html')).not.toContain('stand-in');
    expect(await sh('kubectl logs html')).toMatch(/index.html\n.*Read-only file system/);
    expect(await get('events --field-selector involvedObject.name=absent,reason=Pulling', '{..count}')).toBe('2');
    expect(await get('pod misspelled', '{..waiting.message}')).toContain('failed to ensure image subpath "nowhere"');
    await sh('kubectl delete pods --all');
  });

  it('overrides the hostname, and reports the generation and the steps of a resize', async () => {
    await pod('named', [shell('sleep 999', { resources: { requests: { cpu: '10m' } } })], {
      hostname: 'a',
      hostnameOverride: 'db.example.com',
    });
    await wait(3);
    expect(await sh('kubectl exec named -- hostname')).toBe('db.example.com\n');
    await sh(
      `kubectl patch pod named --subresource resize -p '{"spec":{"containers":[{"name":"main","resources":{"requests":{"cpu":"20m"}}}]}}'`,
    );
    await wait(2);
    expect(await get('pod named', '{..observedGeneration}')).toBe('2 2 2 2 2 2');
    expect(await events('pod/named')).toMatch(/ResizeStarted.*"generation":2/);
  });

  it("keeps traffic on the client's node", async () => {
    for (const nodeName of ['control-plane', 'worker-1'])
      await pod(nodeName, [shell('hostname > /tmp/index.html; httpd -f -h /tmp')], { nodeName });
    await sh('kubectl label pod control-plane worker-1 app=near && kubectl create service clusterip near --tcp 80');
    const answers = (): Promise<string> => sh(`kubectl exec worker-1 -- sh -c 'for i in $(seq 16); do wget -qO- near; done' | sort -u`);
    await wait(6);
    expect(await answers()).toBe('control-plane\nworker-1\n');
    await sh(`kubectl patch service near -p '{"spec":{"trafficDistribution":"PreferSameNode"}}'`);
    await wait(2);
    expect(await answers()).toBe('worker-1\n');
    await sh('kubectl label pod worker-1 app-');
    await wait(2);
    expect(await answers()).toBe('control-plane\n');
  });

  it('counts terminating replicas', async () => {
    await sh('kubectl create deployment slow --image busybox:1.36 -- sleep 999 && kubectl rollout status deployment slow');
    await sh('kubectl scale deployment slow --replicas 0');
    await wait(2);
    expect(await get('deployment slow', '{.status.terminatingReplicas}')).toBe('1');
    await wait(32);
    expect(await get('deployment slow', '{.status.terminatingReplicas}')).toBe('0');
  });

  it('leaves a pod with a claim pending, and deletes claims with their pod and templates with their namespace', async () => {
    await sh('kubectl create namespace devices && kubectl config set-context --current --namespace devices && sleep 1');
    const devices = { requests: [{ name: 'gpu', exactly: { deviceClassName: 'gpu' } }] };
    await create('resource.k8s.io/v1', 'ResourceClaimTemplate', 'gpu', { spec: { spec: { devices } } });
    const resourceClaims = [{ name: 'gpu', resourceClaimTemplateName: 'gpu' }];
    await pod('train', [shell('true')], { resourceClaims });
    await pod('pinned', [shell('true')], { resourceClaims, nodeName: 'worker-1' });
    await wait(2);
    for (const name of ['train', 'pinned']) expect(await events(`pod/${name}`)).toMatch(/LabLimitation.*nothing allocates devices/);
    await sh('kubectl delete pod pinned && sleep 1');
    expect(await get('resourceclaims', '{.items[*].metadata.name}')).toMatch(/^train-gpu-\w+$/);
    await sh('kubectl config set-context --current --namespace default && kubectl delete namespace devices');
    expect(await sh('kubectl get resourceclaims,resourceclaimtemplates -A -o name')).toBe('');
  });

  it('keeps a VolumeAttributesClass while a claim uses it', async () => {
    await create('storage.k8s.io/v1', 'VolumeAttributesClass', 'bronze', { driverName: 'example.com', parameters: { iops: '9' } });
    const spec = { volumeAttributesClassName: 'bronze', accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
    await create('v1', 'PersistentVolumeClaim', 'fast', { spec });
    expect(await sh('sleep 1; kubectl delete vac bronze --wait=false >&2; sleep 1; kubectl get vac -o name')).toContain('/bronze');
    expect(await sh('kubectl delete pvc fast >&2; sleep 1; kubectl get vac -o name')).toBe('');
  });

  it("says that no driver applies a claim's VolumeAttributesClass", async () => {
    await create('storage.k8s.io/v1', 'StorageClass', 'now', { provisioner: 'k8s.io/minikube-hostpath' });
    const spec = { storageClassName: 'now', accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
    await create('v1', 'PersistentVolumeClaim', 'created', { spec: { ...spec, volumeAttributesClassName: 'gold' } });
    await create('v1', 'PersistentVolumeClaim', 'modified', { spec });
    await wait(2);
    expect(await events('pvc/created')).toMatch(/LabLimitation.*"gold" has no effect/);
    expect(await events('pvc/modified')).not.toContain('LabLimitation');
    await sh(`kubectl patch pvc modified -p '{"spec":{"volumeAttributesClassName":"silver"}}' && sleep 1`);
    expect(await events('pvc/modified')).toMatch(/LabLimitation.*"silver" has no effect/);
  });

  it('says that ingress-nginx is retired', async () => {
    expect(await sh('minikube addons enable ingress 2>&1')).toContain('ingress-nginx, which is retired');
  });

  it("gives an untagged kubectl image the cluster's release", async () => {
    expect(await kubectlVersionOf('bitnami/kubectl')).toContain('v1.35.6');
  });

  it('warns that IPVS is deprecated', async () => {
    await undoAfterTest(student);
    expect(await switchToIpvs()).toContain('The ipvs proxier is now deprecated');
    expect(await sh('kubectl get events')).toContain('IPVSDeprecation');
  });

  it('caps the crash back-off, and refuses a static pod that needs the API', async () => {
    await undoAfterTest(student);
    await sh(
      `ssh worker-1 "sed -i '/^crashLoopBackOff/d; 1i crashLoopBackOff: {maxContainerRestartPeriod: 2s}' /var/lib/kubelet/config.yaml"`,
    );
    await addStaticPod();
    await sh('ssh worker-1 systemctl restart kubelet');
    await pod('crash', [shell('false')], { restartPolicy: 'Always' });
    await wait(12);
    expect(await outcome('crash')).toMatch(/Running [4-7]/);
    expect(await journal()).toContain('static pods may not reference serviceaccounts');
    await sh('kubectl delete pods --all');
  });

  it("doesn't get these features from a kubelet that is still at 1.34", async () => {
    await undoAfterTest(student);
    await installKubelet('1.34');
    await pod('old', [shell('hostname; exit 42', retried)], { hostnameOverride: 'new' });
    await fromFile('empty', `echo "ID='a'" > /data/env`);
    await withImage('unmounted', 'nginx:1.27', '');
    await wait(6);
    expect(await outcome('old')).toBe('Failed 0');
    expect(await sh('kubectl logs old; kubectl logs empty -c main')).toBe('old\n[]\n');
    expect(await events('pod/old')).toContain('Created container: main');
    expect(await events('pod/old')).toContain('Started container main');
    expect(await events('pod/unmounted')).toContain('no volume plugin matched');
  });
});

async function switchToIpvs(): Promise<string> {
  await sh(`kubectl -n kube-system get configmap kube-proxy -o yaml | sed 's/ mode: .*/ mode: ipvs/' | kubectl replace -f -`);
  await sh('kubectl -n kube-system delete pods -l k8s-app=kube-proxy && sleep 4');
  const log = await sh('kubectl -n kube-system logs daemonset/kube-proxy');
  expect(log).toContain('Using ipvs Proxier');
  return log;
}

const addStaticPod = (): Promise<string> =>
  sh(`kubectl run static --image nginx:1.27 --overrides '{"spec":{"serviceAccountName":"default"}}' --dry-run=client -o yaml |
    ssh worker-1 'cat > /etc/kubernetes/manifests/static.yaml'`);

describe('Kubernetes 1.33', () => {
  useCluster('1.33');

  it('has none of the later behavior, and asks for no later kind', async () => {
    await sh('kubectl create quota claims --hard count/resourceclaims.resource.k8s.io=1');
    await addStaticPod();
    expect(await switchToIpvs()).not.toContain('deprecated');
    expect(await sh('ssh worker-1 crictl pods')).toContain('static-worker-1');
    expect(await get('pods -A', '{..observedGeneration}')).toBe('');
    expect(await get('deployments -A', '{..terminatingReplicas}')).toBe('');
    expect(await sh('kubectl -n kube-system logs kube-controller-manager-control-plane')).not.toMatch(/claims|resourceclaim|attributes/i);
  });

  it("gives kubectl:latest the cluster's release, even on a node that has a newer tag", async () => {
    expect(await kubectlVersionOf('bitnami/kubectl:1.35')).toContain('v1.35');
    expect(await kubectlVersionOf('bitnami/kubectl:latest')).toContain('v1.33.1\n');
  });

  it('accepts a newer kubelet, and drops the fields that it reports', async () => {
    await undoAfterTest(student);
    await installKubelet('1.34');
    await pod('skewed', [shell('sleep 999')]);
    await wait(12);
    expect(await sh('kubectl get node worker-1')).toMatch(/ Ready .*v1.34/);
    const state = (): Promise<string> => get('pod skewed', '{.status.phase}{..observedGeneration} {.metadata.resourceVersion}');
    const before = await state();
    expect(before).toMatch(/^Running \d+$/);
    await wait(5);
    expect(await state()).toBe(before);
  });
});
