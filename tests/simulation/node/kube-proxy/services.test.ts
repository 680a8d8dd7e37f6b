/** Names and addresses of Services as courses practise them, and what is seen when a part of the network is missing. */
// @covers src/addons/coredns/coredns.ts
// @covers src/addons/coredns/index.ts
// @covers src/os/shell/programs/net
import { beforeAll, describe, expect, it } from 'vitest';
import { resumedCluster, hereDocument, isRunningAndReady, type ApiObject, type Student } from '../../student.ts';
import { undoAfterTest } from '../../undo.ts';
import { apply, fieldBecomes, fieldOf, neverReady, outputOf, pod } from '../../workload.ts';

const HEADLESS = {
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name: 'headless' },
  spec: { clusterIP: 'None', selector: { app: 'web' }, ports: [{ port: 80, name: 'http' }] },
};
const ALIAS = {
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name: 'alias' },
  spec: { type: 'ExternalName', externalName: 'web.default.svc.cluster.local' },
};

describe('in the network of a cluster', () => {
  let student: Student;
  let nodePort = 0;
  let webNode = '';
  let otherNode = '';

  /** What a command in the looking pod says, and how it ends. */
  const look = async (command: string): Promise<string> => {
    const output = await student.attempt(`kubectl exec look -- ${command}`, 60_000);
    return `${output?.stdout ?? ''}${output?.stderr ?? ''}`;
  };

  beforeAll(async () => {
    student = await resumedCluster('services', { controlPlanes: 1, workers: 2 });
    await student.sh(hereDocument('s.json', JSON.stringify({ apiVersion: 'v1', kind: 'List', items: [HEADLESS, ALIAS] })));
    await student.sh('kubectl apply -f s.json && kubectl create deployment web --image=nginx');
    await student.sh(
      'kubectl expose deployment web --port=80 --type=NodePort && kubectl run look --image=nicolaka/netshoot -- sleep 36000',
    );
    await student.sh('kubectl rollout status deployment web && kubectl wait --for=condition=Ready pod/look');
    nodePort = (await student.read('/api/v1/namespaces/default/services/web'))!.spec.ports[0].nodePort;
    const pods = await student.list('/api/v1/namespaces/default/pods?labelSelector=app%3Dweb');
    webNode = pods[0]!.spec.nodeName;
    otherNode = webNode === 'worker-1' ? 'worker-2' : 'worker-1';
  });

  it('names lead to Services, to the pods of a headless one, and on to other names', async () => {
    const [pod] = await student.list('/api/v1/namespaces/default/pods?labelSelector=app%3Dweb');
    const { clusterIP } = (await student.read('/api/v1/namespaces/default/services/web'))!.spec;
    expect(await look('dig +search +short web')).toBe(`${clusterIP}\n`);
    expect(await look('dig +search +short headless')).toBe(`${pod!.status.podIP}\n`);
    expect(await look('dig +short SRV _http._tcp.headless.default.svc.cluster.local')).toMatch(/^0 100 80 \S+\.cluster\.local\.\n$/);
    expect(await look('dig +short alias.default.svc.cluster.local')).toBe(`web.default.svc.cluster.local.\n${clusterIP}\n`);
    expect(await look(`dig +short -x ${clusterIP}`)).toBe('web.default.svc.cluster.local.\n');
  });

  it('a node port is open on every node, on localhost too, until only the pod’s own node may answer', async () => {
    const title = '<title>Welcome to nginx!</title>';
    expect(await student.sh(`ssh ${otherNode} curl -s localhost:${nodePort}`)).toContain(title);
    expect(await student.sh(`curl -s ${otherNode}:${nodePort}`)).toContain(title);
    await student.sh(`kubectl patch service web -p '{"spec":{"externalTrafficPolicy":"Local"}}'`);
    await student.simulation.run(2_000);
    expect(await student.sh(`curl -s -m 3 ${webNode}:${nodePort}`)).toContain(title);
    expect((await student.attempt(`curl -s -m 3 ${otherNode}:${nodePort}`, 10_000))?.exitCode).toBe(28);
  });

  it('a host port leads to its pod on that node alone, and a second pod that wants it is refused', async () => {
    const podOf = (name: string): object => ({
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name },
      spec: { nodeName: 'worker-1', containers: [{ name: 'main', image: 'nginx', ports: [{ containerPort: 80, hostPort: 8080 }] }] },
    });
    await student.sh(hereDocument('p.json', JSON.stringify({ apiVersion: 'v1', kind: 'List', items: [podOf('first'), podOf('second')] })));
    await student.sh('kubectl apply -f p.json');
    const pods = async (): Promise<readonly ApiObject[]> =>
      (await student.list('/api/v1/namespaces/default/pods')).filter(({ metadata }) => ['first', 'second'].includes(metadata.name));
    await student.eventually('one runs', 20_000, async () => (await pods()).some(isRunningAndReady));
    expect((await pods()).map(({ status }) => status.reason).filter(Boolean)).toEqual(['NodePorts']);
    expect(await student.sh('curl -s worker-1:8080')).toContain('Welcome to nginx!');
    expect((await student.attempt('curl -s -m 3 worker-2:8080', 10_000))?.exitCode).toBe(7);
    await student.sh('kubectl delete pod first second');
    expect((await student.attempt('curl -s -m 3 worker-1:8080', 10_000))?.exitCode).toBe(7);
  });

  it('what no Service offers is silence, a Service without pods refuses', async () => {
    await undoAfterTest(student);
    expect(await look('curl -s -S -m 3 http://web:81')).toMatch(/^curl: \(28\) .*timed? ?out/);
    await student.sh('kubectl scale deployment web --replicas=0');
    await student.simulation.run(5_000);
    expect(await look('curl -s -S -m 3 http://web')).toMatch(/^curl: \(7\) Failed to connect to web port 80 /);
  });

  it('what is written into the Corefile is answered soon, and a kube-proxy that is gone learns of no Service', async () => {
    const corefile = 'kubectl -n kube-system get configmap coredns -o yaml';
    const line = ['hosts {', '  1.2.3.4 my.host', '  fallthrough', '}', 'ready'].map((text) => `        ${text}`).join('\\n');
    await student.sh(`${corefile} | sed 's/^ *ready$/${line}/' | kubectl apply -f - 2>/dev/null`);
    await student.eventually('the name is known', 120_000, async () => (await look('dig +short my.host')) === '1.2.3.4\n');
    await student.sh('kubectl -n kube-system get daemonset kube-proxy -o yaml | grep -v resourceVersion > proxy.yaml');
    await student.sh('kubectl -n kube-system delete daemonset kube-proxy');
    await student.simulation.run(5_000);
    await student.sh('kubectl run late --image=nginx --expose --port=80 && kubectl wait --for=condition=Ready pod/late');
    expect(await look('curl -s -S -m 3 http://late')).toMatch(/^curl: \(28\)/);
    await student.sh('kubectl apply -f proxy.yaml');
    await student.eventually('the Service answers', 30_000, async () => (await look('curl -s -m 3 http://late')).includes('nginx'));
  });

  it('names are refused while no CoreDNS runs', async () => {
    await student.sh('kubectl -n kube-system scale deployment coredns --replicas=0');
    await student.simulation.run(8_000);
    expect(await look('nslookup web')).toContain(';; communications error to 10.96.0.10#53: connection refused\n');
    await student.sh('kubectl -n kube-system scale deployment coredns --replicas=2');
    await student.sh('kubectl -n kube-system rollout status deployment coredns && sleep 2');
  });

  it('a node whose network configuration was taken away is not ready until it is back', async () => {
    const ready = async (): Promise<{ status: string; message: string }> =>
      (await student.read('/api/v1/nodes/worker-1'))!.status.conditions.find(({ type }: { type: string }) => type === 'Ready');
    await student.sh("ssh worker-1 'mkdir /root/cni; mv /etc/cni/net.d/*.conflist /root/cni/'");
    await student.eventually('it is not ready', 20_000, async () => (await ready()).status === 'False');
    expect((await ready()).message).toBe(
      'container runtime network not ready: NetworkReady=false reason:NetworkPluginNotReady message:Network plugin returns error: cni plugin not initialized',
    );
    await student.sh(`kubectl run waits --image=nginx --overrides='{"spec":{"nodeName":"worker-1"}}'`);
    await student.simulation.run(10_000);
    const waits = () => student.read('/api/v1/namespaces/default/pods/waits');
    expect((await waits())!.status.phase).toBe('Pending');
    await student.sh("ssh worker-1 'mv /root/cni/* /etc/cni/net.d/'");
    await student.eventually('it is ready again', 20_000, async () => (await ready()).status === 'True');
    await student.eventually('the pod runs', 20_000, async () => isRunningAndReady(await waits()));
  });

  it("pods have no record under a headless Service while they aren't ready", async () => {
    const labels = { app: 'peers' };
    await apply(student, pod('up', {}, {}, { labels }), pod('down', neverReady, {}, { labels }));
    await apply(student, pod('client', { image: 'busybox:1.36', command: ['sleep', '600'] }));
    await student.sh('kubectl create service clusterip peers --clusterip=None --tcp=80');
    await student.sh('kubectl wait --for=condition=Ready pod up client');
    await fieldBecomes(student, 'pod down', '.status.phase', 'Running');
    const answer = await outputOf(student, 'sleep 1; kubectl exec client -- nslookup peers.default.svc.cluster.local');
    expect(answer.match(/10\.244\.\d+\.\d+/g)).toEqual([await fieldOf(student, 'pod up', '.status.podIP')]);
  });
});
