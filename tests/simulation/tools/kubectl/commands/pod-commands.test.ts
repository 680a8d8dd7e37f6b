/** Commands of a course against a pod: what they print and how they end, typed at the workstation of one shared cluster. */
// @covers src/kubernetes/api/core/pod-resize.ts
// @covers src/tools/kubectl/commands/debug/index.ts
import { beforeAll, describe, expect, it } from 'vitest';
import { resumedCluster, hereDocument, type ApiObject, type Student } from '../../../student.ts';

const PODS = '/api/v1/namespaces/default/pods';

interface Condition {
  readonly type: string;
  readonly status: string;
}

describe('at the workstation', () => {
  let student: Student;

  beforeAll(async () => {
    student = await resumedCluster('pod commands', { controlPlanes: 1, workers: 1 });
    await student.sh(
      'kubectl run nginx --image=nginx && kubectl run redis --image=redis && kubectl wait --for=condition=Ready pod/nginx pod/redis',
    );
  });

  it('a forwarded port carries a page, and the bytes of another protocol', async () => {
    await student.sh('kubectl port-forward pod/nginx 8080:80 > forwarded & kubectl port-forward pod/redis 6379 > /dev/null & sleep 1');
    expect(await student.sh('curl -s localhost:8080')).toContain('<h1>Welcome to nginx!</h1>');
    expect(await student.sh("printf 'SET a 5\\r\\nGET a\\r\\nQUIT\\r\\n' | nc localhost 6379")).toBe('+OK\r\n$1\r\n5\r\n+OK\r\n');
    expect(await student.sh('cat forwarded')).toBe('Forwarding from 127.0.0.1:8080 -> 80\nHandling connection for 8080\n');
  });

  it('a pod for one command prints what it says, however soon it ends, and reads what is piped to it', async () => {
    const once = 'kubectl run --rm --restart=Never --image=busybox';
    expect(await student.sh(`${once} -it soon -- hostname`)).toBe('soon\npod "soon" deleted from default namespace\n');
    expect(await student.sh(`echo 'echo heard; hostname' | ${once} -i pipe -- sh`)).toBe(
      'heard\npipe\npod "pipe" deleted from default namespace\n',
    );
    expect(await student.attempt(`${once} -i fails -- sh -c 'echo no; exit 3'`, 30_000)).toMatchObject({ exitCode: 3 });
  });

  it('a command executed in a container ends as it does there, or says why it could not begin', async () => {
    const exec = async (line: string): Promise<readonly [number | undefined, string | undefined]> => {
      const output = await student.attempt(`kubectl exec ${line}`, 20_000);
      return [output?.exitCode, output?.stderr.trimEnd()];
    };
    expect(await exec(`nginx -- sh -c 'exit 7'`)).toEqual([7, 'command terminated with exit code 7']);
    const [code, text] = await exec('nginx -- nope');
    expect([code, text?.replace(/"[0-9a-f]{64}"/, 'ID')]).toEqual([
      1,
      'error: Internal error occurred: Internal error occurred: error executing command in container: failed to exec in container: failed to start exec ID: OCI runtime exec failed: exec failed: unable to start container process: exec: "nope": executable file not found in $PATH: unknown',
    ]);
    await student.sh('kubectl run crashing --image=busybox -- false');
    await student.simulation.run(5_000);
    expect(await exec('crashing -- ls')).toEqual([
      1,
      'error: Internal error occurred: unable to upgrade connection: container not found ("crashing")',
    ]);
  });

  it('cp copies a directory into one that exists, and back under another name', async () => {
    await student.sh('mkdir -p site/css && echo page > site/index.html && echo style > site/css/a.css');
    await student.sh('kubectl cp site default/nginx:/tmp -n kube-system');
    expect(await student.sh('kubectl exec nginx -- cat /tmp/site/index.html /tmp/site/css/a.css')).toBe('page\nstyle\n');
    expect(await student.sh('kubectl cp nginx:/tmp/site copy && cat copy/index.html copy/css/a.css')).toBe('page\nstyle\n');
  });

  it('a debugging pod comes to the files and the tools of its node', async () => {
    const debug = 'kubectl debug node/worker-1 -it --image=busybox -- chroot /host';
    expect(await student.sh(`${debug} cat /etc/hostname`)).toContain('\nworker-1\n');
    expect(await student.sh(`${debug} sh -c 'systemctl is-active kubelet; crictl ps'`)).toMatch(/\nactive\n[^]* nginx /);
  });

  it('a watch with columns of its own has one head', async () => {
    expect(await student.sh('kubectl get nodes -w --request-timeout=1s -o custom-columns=NAME:.metadata.name | grep -c NAME')).toBe('1\n');
  });

  it('a command that does not exist ends a pod that is not restarted', async () => {
    await student.sh('kubectl run gone --image=busybox --restart=Never -- nope');
    await student.eventually('gone has failed', 20_000, async () => (await student.read(`${PODS}/gone`))!.status.phase === 'Failed');
    const { terminated } = (await student.read(`${PODS}/gone`))!.status.containerStatuses[0].state;
    expect(terminated).toMatchObject({ reason: 'StartError', exitCode: 128 });
    expect(terminated.message).toMatch(/exec: "nope": executable file not found in \$PATH: unknown$/);
  });

  it('a container whose image is changed begins anew, though its pod never restarts it', async () => {
    await student.sh('kubectl run once --image=nginx:1.23 --restart=Never && kubectl wait --for=condition=Ready pod/once');
    await student.sh('kubectl set image pod/once once=nginx:1.24.0');
    await student.eventually('once runs the new image', 20_000, async () => {
      const [status] = (await student.read(`${PODS}/once`))!.status.containerStatuses;
      return status.restartCount === 1 && status.ready && status.image.endsWith('nginx:1.24.0');
    });
  });

  it('logs of an instance before the last restart exist only after one', async () => {
    const output = await student.attempt('kubectl logs nginx --previous', 10_000);
    expect(output).toMatchObject({
      exitCode: 1,
      stderr: 'Error from server (BadRequest): previous terminated container "nginx" in pod "nginx" not found\n',
    });
  });

  it('a first process that does not handle TERM takes the whole grace period to end', async () => {
    await student.sh('kubectl run sleeper --image=busybox -- sleep 1000 && kubectl wait --for=condition=Ready pod/sleeper');
    const startMs = student.simulation.nowMs;
    await student.sh('kubectl delete pod sleeper');
    expect(student.simulation.nowMs - startMs).toBeGreaterThanOrEqual(30_000);
  });

  it('conditions that others write into a status stay, and decide with a readiness gate', async () => {
    await student.sh(
      hereDocument(
        'gate.yaml',
        `apiVersion: v1
kind: Pod
metadata: {name: gate}
spec:
  readinessGates: [{conditionType: example.com/ok}]
  containers: [{name: main, image: nginx}]`,
      ),
    );
    await student.sh('kubectl apply -f gate.yaml && kubectl wait --for=condition=ContainersReady pod/gate');
    const gate = async (): Promise<Readonly<Record<string, string>>> =>
      Object.fromEntries(
        ((await student.read(`${PODS}/gate`))!.status.conditions as Condition[]).map(({ type, status }) => [type, status]),
      );
    expect((await gate())['Ready']).toBe('False');
    await student.sh(
      `kubectl patch pod gate --subresource=status -p '{"status":{"conditions":[{"type":"example.com/ok","status":"True"}]}}' && kubectl wait --for=condition=Ready pod/gate`,
    );
    expect(await gate()).toMatchObject({ 'example.com/ok': 'True', Ready: 'True' });
  });

  it('a node’s status is written when it changes, and keeps the extended resources that others count', async () => {
    const NODE = '/api/v1/nodes/worker-1';
    await student.sh(
      `kubectl patch node worker-1 --subresource=status --type=json -p '[{"op":"add","path":"/status/capacity/example.com~1dongle","value":"4"}]'`,
    );
    await student.simulation.run(25_000);
    const before = (await student.read(NODE))!;
    expect(before.status.allocatable['example.com/dongle']).toBe('4');
    await student.simulation.run(60_000);
    expect((await student.read(NODE))!.metadata.resourceVersion).toBe(before.metadata.resourceVersion);
  });

  it('resources change while a container runs, restart it where it wants that, and wait where the node has no room', async () => {
    const container = {
      name: 'main',
      image: 'nginx',
      resizePolicy: [{ resourceName: 'memory', restartPolicy: 'RestartContainer' }],
      resources: { requests: { cpu: '100m', memory: '64Mi' } },
    };
    const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'grows' }, spec: { containers: [container] } };
    await student.sh(hereDocument('grows.json', JSON.stringify(pod)));
    await student.sh('kubectl apply -f grows.json && kubectl wait --for=condition=Ready pod/grows');
    const resize = async (requests: object): Promise<ApiObject['status']> => {
      const patch = JSON.stringify({ spec: { containers: [{ name: 'main', resources: { requests } }] } });
      await student.sh(`kubectl patch pod grows --subresource=resize -p '${patch}'`);
      await student.simulation.run(5_000);
      return (await student.read(`${PODS}/grows`))!.status;
    };
    const [given] = (await resize({ cpu: '200m' })).containerStatuses;
    expect(given).toMatchObject({ restartCount: 0, resources: { requests: { cpu: '200m', memory: '64Mi' } } });
    expect((await resize({ memory: '96Mi' })).containerStatuses[0].restartCount).toBe(1);
    await expect(resize({ cpu: '100' })).rejects.toThrow("node didn't have enough allocatable resources: cpu");
    const neighbor = { ...pod, metadata: { name: 'neighbor' }, spec: (await student.read(`${PODS}/grows`))!.spec };
    await student.sh(hereDocument('neighbor.json', JSON.stringify(neighbor)));
    await student.sh('kubectl apply -f neighbor.json && kubectl wait --for=condition=Ready pod/neighbor');
    expect((await resize({ cpu: '4' })).conditions).toContainEqual(
      expect.objectContaining({ type: 'PodResizePending', status: 'True', reason: 'Deferred' }),
    );
  });

  it('a volume of an optional ConfigMap or Secret fills and empties with it', async () => {
    const volumes = [
      { name: 'c', configMap: { name: 'later', optional: true } },
      { name: 's', secret: { secretName: 'later', optional: true } },
    ];
    const volumeMounts = volumes.map(({ name }) => ({ name, mountPath: `/v/${name}` }));
    const containers = [{ name: 'main', image: 'busybox', command: ['sleep', '3600'], volumeMounts }];
    const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'hopes' }, spec: { containers, volumes } };
    await student.sh(hereDocument('hopes.json', JSON.stringify(pod)));
    await student.sh('kubectl apply -f hopes.json && kubectl wait --for=condition=Ready pod/hopes');
    const found = (): Promise<string> => student.sh('kubectl exec hopes -- ls /v/c /v/s');
    expect(await found()).toBe('/v/c:\n\n/v/s:\n');
    await student.sh('kubectl create configmap later --from-literal=a=1 && kubectl create secret generic later --from-literal=b=2');
    await student.eventually('both are there', 120_000, async () => (await found()) === '/v/c:\na\n\n/v/s:\nb\n');
    await student.sh('kubectl delete configmap/later secret/later');
    await student.eventually('both are gone', 120_000, async () => (await found()) === '/v/c:\n\n/v/s:\n');
  });
});
