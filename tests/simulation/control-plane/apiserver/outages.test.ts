/** What clients see when an API server loses etcd or hangs. The messages and times are those of Kubernetes 1.33.4. */
// @covers src/tools/kubectl/watch-lines.ts
import { expect, it } from 'vitest';
import { followList } from '#lab/watch';
import { resumedCluster, type Student } from '../../student.ts';

const EXTERNAL = { topology: 'external', controlPlanes: 1, etcdMembers: 3, workers: 1 } as const;
const NO_RESPONSE = 'the server was unable to return a response in the time allotted, but may still be processing the request';
const LOST =
  'an error on the server ("unable to decode an event from the watch stream: http2: client connection lost") has prevented the request from succeeding';

interface Ending {
  output?: string;
  exitCode?: number;
  seconds?: number;
}

/** Starts a line in a session of its own. The result is filled in when the line ends. */
function start({ lab, simulation }: Student, line: string): Ending {
  const ending: Ending = {};
  const startMs = simulation.nowMs;
  void lab.run(line, { session: line }).then(({ stdout, stderr, exitCode }) => {
    Object.assign(ending, { output: stdout + stderr, exitCode, seconds: Math.round((simulation.nowMs - startMs) / 1000) });
  });
  return ending;
}

const apiServerLog = (student: Student): Promise<string> =>
  student.sh(`ssh control-plane 'crictl logs $(crictl ps -a --name kube-apiserver --quiet | head -n 1) 2>&1'`);

it('ends watches 35 s after the quorum is lost, and every kind of watcher catches up when it returns', async () => {
  const student = await resumedCluster('lost quorum', EXTERNAL);
  const { lab, simulation } = student;
  await student.sh('kubectl run web --image=nginx && ssh control-plane systemctl stop kubelet');
  const names = new Set<string>();
  const follower = {
    onList: () => undefined,
    onChange: (_type: string, { metadata }: { metadata: { name: string; resourceVersion?: string } }) => void names.add(metadata.name),
  };
  const follow = (): Promise<string> =>
    followList(
      (path, init) => lab.fetch(path, init),
      '/api/v1/pods',
      { signal: new AbortController().signal, headers: { 'x-user-agent': 'tabernetes-page' } },
      follower,
    ).catch((error: Error) => error.message);
  const page = follow();
  const watch = start(student, 'kubectl get pods -w');
  const wait = start(student, 'kubectl wait pod web --for=jsonpath={.metadata.labels.back}=yes --timeout=10m');
  await simulation.run(2_000);
  await student.powerOff('etcd-1', 'etcd-2');
  await simulation.run(30_000);
  expect(watch).toEqual({});
  await student.sh("kubectl get --raw '/api/v1/pods?resourceVersion=0'");
  await simulation.run(20_000);
  expect(watch.exitCode).toBe(0);
  const cached = await student.settle(lab.fetch('/api/v1/pods?resourceVersion=0'), 1_000, 'a list from the cache');
  expect([cached.status, cached.headers.has('retry-after')]).toEqual([429, true]);
  expect(await student.settle(page, 15_000, "the page's watch")).toContain('storage is (re)initializing');
  expect(await apiServerLog(student)).toMatch(/watch chan error: etcdserver: no leader[^]*Terminating all watchers from cacher pods/);

  await student.powerOn('etcd-1');
  await student.eventually('a write', 60_000, async () => {
    return (await student.attempt('kubectl label pod web back=yes', 10_000))?.exitCode === 0;
  });
  await simulation.run(2_000);
  void follow();
  await student.sh('ssh control-plane systemctl start kubelet && kubectl create deployment later --image=nginx');
  await student.sh('kubectl rollout status deployment later', 120_000);
  expect([wait.exitCode, [...names].some((name) => name.startsWith('later-'))]).toEqual([0, true]);
});

it('without its member, keeps watches, and ends writes after 34 s and reads after 60 s', async () => {
  const student = await resumedCluster('no etcd', { controlPlanes: 1, workers: 0 });
  const { simulation } = student;
  await student.sh('kubectl create configmap first');
  const watch = start(student, 'kubectl get pods -w');
  await student.sh('sleep 1 && ssh control-plane mv /etc/kubernetes/manifests/etcd.yaml /root/ && sleep 6');
  const endings = [
    'kubectl get pods',
    'kubectl get --raw /api/v1/pods',
    'kubectl create configmap second',
    'kubectl get --raw /readyz/etcd',
  ].map((line) => start(student, line));
  await simulation.run(61_000);
  const failed = (seconds: number, output: string): Ending => ({ seconds, exitCode: 1, output: `${output}\n` });
  expect([watch, ...endings]).toEqual([
    {},
    failed(60, `Error from server (Timeout): ${NO_RESPONSE} (get pods)`),
    failed(60, `Error from server (Timeout): ${NO_RESPONSE}`),
    failed(34, 'error: failed to create configmap: Timeout: request did not complete within requested timeout - context deadline exceeded'),
    {
      ...failed(
        2,
        'Error from server (InternalError): an error on the server ("internal server error: error getting data from etcd: context deadline exceeded") has prevented the request from succeeding',
      ),
      seconds: expect.any(Number) as number,
    },
  ]);
});

it("doesn't send a write to etcd after its client has given up", async () => {
  const student = await resumedCluster('given up', { controlPlanes: 1, workers: 0 });
  await student.sh('kubectl create configmap first && ssh control-plane mv /etc/kubernetes/manifests/etcd.yaml /root/ && sleep 3');
  expect(await student.attempt('kubectl create configmap second --request-timeout=1s', 5_000)).toMatchObject({ exitCode: 1 });
  await student.sh('ssh control-plane mv /root/etcd.yaml /etc/kubernetes/manifests/ && sleep 20');
  expect(await student.sh('kubectl get configmaps -o name')).toBe('configmap/first\nconfigmap/kube-root-ca.crt\n');
});

it.each(['freeze', 'power cut'])('ends a watch 45 s after its last data, after a %s', async (fault) => {
  const student = await resumedCluster('silent server', { controlPlanes: 1, workers: 0 });
  const { lab, simulation } = student;
  await student.sh('kubectl get services');
  const endings = [
    'kubectl get services -w -o name',
    'kubectl get configmaps -w --output-watch-events',
    'kubectl events -w -n kube-public',
    "kubectl get --raw '/api/v1/secrets?watch=1&fieldSelector=metadata.name=none'",
  ].map((line) => start(student, `${line} --server https://10.0.0.11:6443`));
  await simulation.run(2_000);
  if (fault === 'freeze') await student.settle(lab.machines.freeze('control-plane', 'kube-apiserver'), 1_000, fault);
  else await student.powerOff('control-plane');
  const write = start(student, 'kubectl create configmap x --server https://10.0.0.11:6443');
  await simulation.run(45_000);
  expect(write.output).toMatch(/^error: failed to create configmap: Post "https:\S+: .*(timeout|no route to host)\n$/);
  expect(endings).toEqual([
    { seconds: 45, exitCode: 0, output: 'service/kubernetes\nstatus/<unknown>\n' },
    { seconds: 45, exitCode: 0, output: expect.any(String) as string },
    { seconds: 45, exitCode: 0, output: expect.not.stringContaining('lost') as string },
    { seconds: 45, exitCode: 1, output: 'error: http2: client connection lost\n' },
  ]);
  expect(endings[1]!.output!.split('\n').slice(2)).toEqual([
    'EVENT      STATUS             REASON          MESSAGE',
    `ERROR      Failure            InternalError   ${LOST}`,
    '',
  ]);
});

it('on 1.33, exits instead of serving if it starts without quorum', async () => {
  const student = await resumedCluster('start without quorum', { ...EXTERNAL, workers: 0, kubernetesVersion: '1.33' });
  await student.powerOff('etcd-1', 'etcd-2');
  await student.sh(`ssh control-plane 'crictl stop --timeout 0 $(crictl ps --name kube-apiserver --quiet)'`);
  await student.eventually('the exit', 60_000, async () =>
    (await apiServerLog(student)).includes('cannot create cluster IP allocator: etcdserver: request timed out'),
  );
  expect(await apiServerLog(student)).not.toContain('Serving securely');
});
