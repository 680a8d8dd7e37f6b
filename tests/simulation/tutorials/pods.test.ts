/** A pod's security settings and rarer fields have their effect on its node. */
import { beforeAll, describe, expect, it } from 'vitest';
import { resumedCluster, type Student } from '../student.ts';
import { undoAfterTest } from '../undo.ts';

const PROFILE = `#include <tunables/global>
profile notes flags=(attach_disconnected) {
  /** rix, # Everything is readable.
  network inet,
  /tmp/*.{txt,m[a-d]} w,
  deny /etc/passwd r,
}`;
const local = (kind: string, localhostProfile: string) => ({ securityContext: { [kind]: { type: 'Localhost', localhostProfile } } });
const limited = (script: string) => ({ command: ['sh', '-c', script], resources: { limits: { memory: '20Mi', cpu: '50m' } } });
const failingProbe = { exec: { command: ['false'] }, periodSeconds: 1, failureThreshold: 1, terminationGracePeriodSeconds: 1 };
const SLEEPER = { name: 'main', image: 'busybox:1.36', command: ['sleep', '3600'] };
const pod = (name: string, spec: object = {}, container: object = {}) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name },
  spec: { nodeName: 'worker-1', restartPolicy: 'Never', containers: [{ ...SLEEPER, ...container }], ...spec },
});
const PODS = [
  pod('guarded', local('appArmorProfile', 'notes')),
  pod('unloaded', local('appArmorProfile', 'notes'), local('appArmorProfile', 'absent')),
  pod('unfiltered', local('seccompProfile', 'absent.json')),
  pod(
    'hardened',
    {},
    {
      ...limited('sleep 3600'),
      securityContext: { allowPrivilegeEscalation: false, seccompProfile: { type: 'RuntimeDefault' }, capabilities: { drop: ['ALL'] } },
    },
  ),
  pod('mapped', { hostUsers: false }),
  pod('named', { hostUsers: false, subdomain: 'sub', setHostnameAsFQDN: true, dnsConfig: { options: [{ name: 'ndots', value: '2' }] } }),
  pod('aliased', { hostNetwork: true, hostAliases: [{ ip: '10.1.2.3', hostnames: ['extra'] }] }),
  pod('windows', { os: { name: 'windows' } }),
  pod('probed', { terminationGracePeriodSeconds: 600 }, { livenessProbe: failingProbe }),
  pod('sidecar', { initContainers: [{ ...SLEEPER, name: 'side', restartPolicy: 'Always', startupProbe: failingProbe }] }),
  pod('unmounted', { volumes: ['alpine:3.20', 'alpine:999'].map((reference, at) => ({ name: `v${at}`, image: { reference } })) }),
  pod('disk', { volumes: [{ name: 'v', gcePersistentDisk: { pdName: 'disk' } }] }),
  pod('tail', {}, limited('tail /dev/zero; echo survived')),
  pod('doubling', {}, limited('x=a; while true; do x=$x$x; done')),
  pod('buffer', {}, limited('dd if=/dev/zero of=/dev/null bs=500M')),
  pod('zeros', {}, limited('x=$(head -c 20000000 /dev/zero; echo a); test $x = a')),
  pod('roomy', {}, { ...limited('x=a; while true; do x=$x$x; done'), resources: { limits: { memory: '200Mi' } } }),
  pod('mounting', {}, { command: ['mount', '-t', 'tmpfs', 'none', '/tmp'], securityContext: { privileged: true } }),
  pod('misplaced', { nodeSelector: { disk: 'fast' } }),
  pod('shared', {
    nodeSelector: { 'kubernetes.io/os': 'linux' },
    shareProcessNamespace: true,
    containers: [
      { ...SLEEPER, securityContext: { capabilities: { drop: ['KILL'] } } },
      { ...SLEEPER, name: 'other', command: ['tail', '-f', '/dev/null'], securityContext: { runAsUser: 1000 } },
    ],
  }),
  pod('files', {}, { image: 'nginx', command: undefined }),
];

describe('pods on a node', () => {
  let student: Student;
  const output = (line: string) => student.sh(`{ ${line}; } 2>&1 || true`);
  const events = (name: string) => `kubectl events --for pod/${name}`;
  const inside = (name: string, script: string) => `kubectl exec ${name} -- sh -c '${script}'`;
  beforeAll(async () => {
    student = await resumedCluster('pods', { controlPlanes: 1, workers: 1 });
    await student.sh(`echo '${PROFILE}' | ssh worker-1 'cat > /etc/apparmor.d/notes; apparmor_parser /etc/apparmor.d/notes'`);
    await student.sh(`echo '${JSON.stringify({ apiVersion: 'v1', kind: 'List', items: PODS })}' | kubectl create -f -; sleep 20`);
    // A restarted kubelet would repeat these Events.
    await student.sh('kubectl get events -A --field-selector reason=LabLimitation -o name | cut -d. -f1 > limitations');
  });

  it.each([
    [inside('guarded', 'cat /proc/1/attr/current; touch /tmp/a.txt /tmp/a.md'), /^notes \(enforce\)\n$/],
    [
      inside('guarded', 'touch /tmp/a.log; mkdir /tmp/d.txt; rm /etc/group; ln -s /etc/passwd /tmp/l.txt; echo > /tmp/l.txt'),
      /^(.*Permission denied\n){4}/,
    ],
    [events('unloaded'), /apparmor profile not found absent/],
    [events('unfiltered'), /cannot load seccomp profile .*seccomp\/absent.json: no such file/],
    ['ssh worker-1 apparmor_parser /etc/apparmor.d', /Profile already exists/],
    ["echo 'profile p { file }' | ssh worker-1 apparmor_parser", /at line 1: syntax error/],
    [inside('hardened', 'cat /proc/1/status /proc/1/attr/current'), /NoNewPrivs:\t1\nSeccomp:\t2\ncri-containerd/],
    [inside('hardened', 'chroot / true; ping -c1 127.0.0.1'), /not permitted.*are you root/s],
    [inside('mapped', 'echo 1 > /proc/sys/vm/max_map_count'), /Read-only/],
    [inside('hardened', 'cd /sys/fs/cgroup; cat memory.max cpu.max'), /^20971520\n5000 100000\n$/],
    ['ssh worker-1 stat -fc %T /sys/fs/cgroup/', /^cgroup2fs\n$/],
    ['for p in mapped named; do kubectl exec $p -- cat /proc/1/uid_map; done | sort -nk2', /0 +65536 +65536\n +0 +131072 +65536/],
    ['ssh worker-1 ps aux', /^65536 .*sleep/m],
    [inside('named', 'hostname; grep options /etc/resolv.conf'), /^named.sub.default.svc.cluster.local\noptions ndots:2\n$/],
    [inside('aliased', 'cat /etc/hosts'), /worker-1.*10.1.2.3\textra/s],
    [events('misplaced'), /Predicate NodeAffinity failed/],
    [events('roomy'), /LabLimitation.*own cap on memory/],
    [
      inside('shared', 'p=$(pgrep -x tail); kill $p; env kill $p; pkill tail; killall -q tail; pgrep -x tail'),
      /(not permitted\n.*){4}\d\n$/,
    ],
    [inside('mapped', 'ln -s /etc/passwd /tmp/users; cat /tmp/users'), /^root:/],
    [events('windows'), /PodOSNotSupported/],
    ['kubectl get pod probed', /Error/],
    [events('sidecar'), /side failed startup probe/],
    [events('unmounted'), /pulled image "alpine:3.20".*Failed to pull image "alpine:999".*Started/s],
    ['kubectl get pod tail doubling buffer zeros', /(OOMKilled.*){3}Completed/s],
    ['cat limitations', /^event\/disk\nevent\/guarded\nevent\/mounting\nevent\/roomy\n$/],
  ])('%s', async (line, expected) => expect(await output(line)).toMatch(expected));

  it('shows resized limits in the cgroup', async () => {
    await undoAfterTest(student);
    const resources = { requests: { cpu: '80m' }, limits: { cpu: '80m' } };
    await student.sh(
      `kubectl patch pod hardened --subresource resize -p '${JSON.stringify({ spec: { containers: [{ name: 'main', resources }] } })}'; sleep 2`,
    );
    expect(await output(inside('hardened', 'cat /sys/fs/cgroup/cpu.max'))).toBe('8000 100000\n');
  });

  it('applies a replaced profile to a running container', async () => {
    await undoAfterTest(student);
    await student.sh('ssh worker-1 apparmor_parser -rC /etc/apparmor.d/notes');
    expect(await output(inside('guarded', 'touch /tmp/a.log; cat /etc/passwd'))).toMatch(/^cat: .*Permission denied/);
  });

  it('runs static pods from a URL, and shows the URL in /configz', async () => {
    const path = '/usr/share/nginx/html/pod';
    await student.sh(
      `echo '${JSON.stringify(pod('remote', { terminationGracePeriodSeconds: 1 }))}' | kubectl exec -i files -- tee ${path}`,
    );
    const staticPodURL = `http://${await student.sh("kubectl get pod files -o jsonpath='{.status.podIP}'")}/pod`;
    await student.sh(
      `ssh worker-1 'echo KUBELET_EXTRA_ARGS=--manifest-url=${staticPodURL} > /etc/default/kubelet; systemctl restart kubelet'; sleep 5`,
    );
    expect(JSON.parse(await student.sh('kubectl get --raw /api/v1/nodes/worker-1/proxy/configz'))).toMatchObject({
      kubeletconfig: { staticPodURL, syncFrequency: '1m0s', clusterDomain: 'cluster.local' },
    });
    expect(await output(`kubectl exec files -- rm ${path}; sleep 25; kubectl get pod remote-worker-1`)).toContain('Running');
    expect(await output(`kubectl exec files -- touch ${path}; sleep 25; kubectl get pod remote-worker-1`)).toContain('NotFound');
  });

  it('loads /etc/apparmor.d at boot', async () => {
    await undoAfterTest(student);
    await student.powerOff('worker-1');
    await student.powerOn('worker-1');
    expect(await output('sleep 5; ssh worker-1 aa-status')).toMatch(/notes\n0 profiles are in complain/);
  });
});
