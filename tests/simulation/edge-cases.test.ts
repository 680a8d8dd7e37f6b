/** These cases have a second finalizer, port or namespace, or a change halfway, where simpler tests have only the usual path. */
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { BOOT_LIMIT_MS, resumedCluster, type Student } from './student.ts';
import { apply, pod, workload } from './workload.ts';

let student: Student;
const output = async (line: string) => (await student.run(`{ ${line}; } 2>&1`)).stdout.trim();
const field = (object: string, path: string) => student.sh(`kubectl get ${object} -o 'jsonpath={${path}}'`);
const fieldBecomes = (object: string, path: string, value: string) =>
  student.eventually(`${path} of ${object} is ${value}`, 5_000, async () => (await field(object, path)) === value);
const ready = (...pods: string[]) => student.sh(`kubectl wait --for=condition=Ready pod ${pods.join(' ')}`);
const neverReady = { readinessProbe: { tcpSocket: { port: 81 } } };

beforeAll(async () => {
  student = await resumedCluster('edge cases', { controlPlanes: 1, workers: 2 });
}, BOOT_LIMIT_MS);
afterAll(() => student.lab.close());

describe('the API server', () => {
  it('keeps a deleted object until its last finalizer is removed', async () => {
    await apply(student, { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'held', finalizers: ['a.io/one', 'a.io/two'] } });
    const removeOne = `kubectl patch cm held --type json -p '[{"op":"remove","path":"/metadata/finalizers/0"}]'`;
    await student.sh(`kubectl delete cm held --wait=false && ${removeOne}`);
    expect(await field('cm held', '.metadata.finalizers')).toBe('["a.io/two"]');
    expect(await output(`${removeOne} && kubectl get cm held`)).toContain('(NotFound)');
  });

  const service = (...ports: object[]) => ({ apiVersion: 'v1', kind: 'Service', metadata: { name: 'twice' }, spec: { ports } });
  const twice = (item: object) => [item, item];
  it.each([
    ['spec.ports[1].name: Duplicate value', service({ name: 'a', port: 80 }, { name: 'a', port: 81 })],
    ['spec.ports[1]: Duplicate value', service({ name: 'a', port: 80 }, { name: 'b', port: 80 })],
    ['spec.ports[1].name: Required value', service({ name: 'a', port: 80 }, { port: 81 })],
    ['spec.volumes[1].name: Duplicate value', pod('twice', {}, { volumes: twice({ name: 'a', emptyDir: {} }) })],
    ['spec.containers[0].ports[1].name: Duplicate value', pod('twice', { ports: twice({ name: 'a', containerPort: 80 }) })],
    ['spec.containers[0].ports[1].hostPort: Duplicate value', pod('twice', { ports: twice({ containerPort: 80, hostPort: 80 }) })],
    ['spec.initContainers[0].name: Duplicate value', pod('twice', {}, { initContainers: [{ name: 'main', image: 'nginx' }] })],
  ])('refuses an object with %s', async (error, object) => {
    expect(await output(`kubectl create -f - <<< '${JSON.stringify(object)}'`)).toContain(error);
  });

  it("grants a role only to the bound namespace's account, and only for the named objects", async () => {
    await student.sh('kubectl create role one --verb=get,list --resource=configmaps --resource-name=open');
    await student.sh('kubectl create rolebinding one --role=one --serviceaccount=far:app');
    const can = (namespace: string, action: string) => output(`kubectl auth can-i ${action} --as system:serviceaccount:${namespace}:app`);
    expect(await can('far', 'get cm/open')).toBe('yes');
    expect([await can('far', 'get cm/other'), await can('far', 'list cm'), await can('default', 'get cm/open')]).toEqual([
      'no',
      'no',
      'no',
    ]);
  });
});

describe('pods', () => {
  it("don't count for topology spread while they terminate", async () => {
    const labels = { app: 'spread' };
    const spread = { maxSkew: 1, topologyKey: 'kubernetes.io/hostname', whenUnsatisfiable: 'DoNotSchedule', nodeAffinityPolicy: 'Ignore' };
    const spec = {
      nodeSelector: { 'kubernetes.io/hostname': 'worker-1' },
      topologySpreadConstraints: [{ ...spread, labelSelector: { matchLabels: labels } }],
    };
    const slow = { lifecycle: { preStop: { sleep: { seconds: 500 } } } };
    await apply(student, pod('old', slow, { ...spec, terminationGracePeriodSeconds: 600 }, { labels }));
    await ready('old');
    await apply(student, pod('early', {}, spec, { labels }));
    await fieldBecomes('pod early', '.status.conditions[0].reason', 'Unschedulable');
    await student.sh('kubectl delete pod early old --wait=false');
    await apply(student, pod('new', {}, spec, { labels }));
    await fieldBecomes('pod new', '.spec.nodeName', 'worker-1');
  });

  it('leave their budget and their Service when they lose their label', async () => {
    await apply(student, pod('member'));
    await ready('member');
    await student.sh('kubectl create pdb member --selector app=member --min-available 1 && kubectl expose pod member --port 80');
    const slice = ['endpointslices -l kubernetes.io/service-name=member', '..targetRef.name'] as const;
    await fieldBecomes('pdb member', '.status.currentHealthy', '1');
    await fieldBecomes(...slice, 'member');
    await student.sh('kubectl label pod member app-');
    await fieldBecomes('pdb member', '.status.currentHealthy', '0');
    await fieldBecomes(...slice, '');
  });

  it("have no record under a headless Service while they aren't ready", async () => {
    const labels = { app: 'peers' };
    await apply(student, pod('up', {}, {}, { labels }), pod('down', neverReady, {}, { labels }));
    await apply(student, pod('client', { image: 'busybox:1.36', command: ['sleep', '600'] }));
    await student.sh('kubectl create service clusterip peers --clusterip=None --tcp=80');
    await ready('up', 'client');
    await fieldBecomes('pod down', '.status.phase', 'Running');
    const answer = await output('sleep 1; kubectl exec client -- nslookup peers.default.svc.cluster.local');
    expect(answer.match(/10\.244\.\d+\.\d+/g)).toEqual([await field('pod up', '.status.podIP')]);
  });

  it.each([
    ['DaemonSet', '0 of 2 updated pods are available'],
    ['Deployment', '0 of 1 updated replicas are available'],
    ['StatefulSet', 'Waiting for 1 pods to be ready'],
  ])("keep the rollout of a %s waiting while they aren't ready", async (kind, message) => {
    const name = kind.toLowerCase();
    await apply(student, workload(kind, name, {}, neverReady));
    const { stdout, exitCode } = await student.run(`kubectl rollout status ${name} ${name} --timeout 2s`);
    expect([stdout, exitCode]).toEqual([expect.stringContaining(message), 1]);
  });
});

describe('a node', () => {
  it('removes an image with crictl rmi', async () => {
    const crictl = (line: string) => student.sh(`ssh worker-1 sudo crictl ${line}`);
    await crictl('pull alpine');
    expect(await crictl('images')).toContain('alpine');
    await crictl('rmi alpine');
    expect(await crictl('images')).not.toContain('alpine');
  });

  it.each(['abcdef', 'abcdef.0123456789abcdef'])('deletes a bootstrap token that is given as %s', async (given) => {
    const token = (line: string) => student.sh(`ssh control-plane sudo kubeadm token ${line}`);
    await token('create abcdef.0123456789abcdef');
    expect(await token('list')).toContain('abcdef');
    await token(`delete ${given}`);
    expect(await token('list')).not.toContain('abcdef');
  });

  it('uses a changed RestartSec after daemon-reload', async () => {
    await student.sh(
      `printf '[Service]\\nRestartSec=2\\n' | ssh worker-2 'mkdir -p /etc/systemd/system/kubelet.service.d; cat > $_/90.conf'`,
    );
    const states = 'sleep 1; systemctl is-active kubelet; sleep 2; systemctl is-active kubelet';
    expect(await output(`ssh worker-2 'systemctl daemon-reload; pkill -9 kubelet; ${states}'`)).toBe('activating\nactive');
  });
});
