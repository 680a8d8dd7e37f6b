/** Linux's standard directories, /proc and /dev, and what curl, ip and dpkg say when something isn't there. */
// @covers src/os/shell/stdin-file.ts
import { beforeAll, expect, it } from 'vitest';
import { openTypist } from '../../terminal/typist.ts';
import { bootedCluster, hereDocument, type Student } from '../student.ts';

const OBJECTS = `
apiVersion: v1
kind: Pod
metadata: { name: box }
spec:
  shareProcessNamespace: true
  volumes: [{ name: config, configMap: { name: kube-root-ca.crt } }]
  containers:
  - { name: main, image: busybox, command: [/bin/sleep, '9999'], volumeMounts: [{ name: config, mountPath: /data }] }
  - { name: admin, image: busybox, command: [sleep, '8888'], securityContext: { capabilities: { add: [NET_ADMIN, SYS_PTRACE] } } }
  - { name: user, image: curlimages/curl, command: [sleep, '7777'], securityContext: { runAsUser: 1000 } }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: deny }
spec: { podSelector: {}, policyTypes: [Ingress] }
`;
const inBox = (script: string, container = 'main'): string => `kubectl exec box -c ${container} -- sh -c '${script}'`;
const MAIN = '/proc/$(pgrep -f "^sleep 9999")';
const INSTALL = 'echo echo hi >greet; chmod +x greet; sudo mv greet /usr/local/bin/; greet';

let student: Student;
beforeAll(async () => {
  student = await bootedCluster('system-files', { controlPlanes: 1, workers: 1 });
  await student.sh(hereDocument('objects.yaml', OBJECTS));
  await student.sh('kubectl apply -f objects.yaml; kubectl run web --image nginx --port 80 --expose');
  await student.sh('kubectl run rocky --image rockylinux:9 -- sleep 1d');
  await student.sh('kubectl wait --for=condition=Ready pods --all; sleep 5; echo a >a');
});

it.each<[line: string, output: string | RegExp]>([
  [INSTALL, 'hi'],
  [`ssh worker-1 '${INSTALL}; ls -d /mnt /usr/local/sbin'`, 'hi\n/mnt\n/usr/local/sbin'],
  [inBox('echo x >>/data/ca.crt; echo $?'), "sh: can't create /data/ca.crt: Read-only file system\n1"],
  ["kubectl exec rocky -- sh -c 'a=b b=c; . /etc/bashrc 2>&-; false | true; echo ${PIPESTATUS[0]} ${!a}'", '1 c'],
  ["kubectl exec web -- sh -c '. /etc/profile; . ~/.bashrc; echo a'", 'a'],
  [inBox('. /etc/profile; echo a', 'user'), 'a'],
  ['kubectl exec web -- tail --help', /^Usage: tail \[OPTION\].*\nPrint the last lines[^]*-n, --lines VALUE/],
  ['rm a --help >/dev/null && cat a', 'a'],
  ['touch /dev/null /dev/stdout && cp -p a /dev/null && chmod 666 /dev/null; echo $?', '0'],
  [inBox('touch /dev/null; echo $?', 'user'), '0'],
  ['sort -o /tmp a', 'sort: /tmp: Is a directory'],
  ['touch -d 2020-01-01 old; : >>old; stat -c %y old', /^2020/],

  [inBox('grep CapEff /proc/$$/status'), 'CapEff:\t00000000a80425fb'],
  [inBox('grep CapEff /proc/self/status', 'admin'), 'CapEff:\t00000000a80c35fb'],
  [inBox('grep -E "CapEff|CapBnd" /proc/self/status', 'user'), 'CapEff:\t0000000000000000\nCapBnd:\t00000000a80425fb'],
  [inBox(`cat ${MAIN}/cmdline`), '/bin/sleep\u00009999\u0000'],
  [inBox(`ls ${MAIN}/root/data`, 'admin'), 'ca.crt'],
  [inBox(`cat ${MAIN}/environ ${MAIN}/root/etc/passwd; true`, 'user'), /Permission denied\n.*Permission denied$/],
  [`${inBox(`echo logged >${MAIN}/fd/1`)}; kubectl logs box -c main`, 'logged'],
  [inBox('sleep 1 & ls /proc | grep -cx $!; wait; test -d /proc/$! || echo gone'), '1\ngone'],
  ["ssh worker-1 'cat /proc/$(pidof kubelet)/comm /proc/self/comm'", 'kubelet\ncat'],
  ['cat /proc/$$/comm', 'bash'],

  ['kubectl create cm piped --dry-run=client -o yaml | kubectl create -f /dev/stdin', 'configmap/piped created'],
  ['kubectl create cm keyed --from-file=k=/dev/fd/0 -o jsonpath={.data.k} <a', 'a'],
  ['kubectl --kubeconfig /dev/stdin get ns default -o name <.kube/config', 'namespace/default'],
  ['kubectl exec -i web -- cp /dev/stdin /dev/stdout <a', 'a'],
  ['helm create chart; echo "replicaCount: 7" | helm template chart -f /dev/stdin', /replicas: 7/],
  ['kubeadm config print init-defaults | kubeadm config validate --config /dev/stdin', /^ok$/m],
  ['ssh worker-1 cat /etc/kubernetes/pki/ca.crt | openssl x509 -in /dev/stdin -noout -subject', /kubernetes/],
  ['yes | head -n 1 /dev/stdin', 'y'],
  ['cat a | sudo install /dev/stdin b; cat b; cp /dev/null b; wc -c <b', 'a\n0'],
  ['cat a | diff a /dev/stdin && cat a | cmp a /dev/stdin && cat a | grep -f /dev/stdin a', 'a'],
  ...['grep a', 'sed s/x/y/', 'awk 1', 'tail', 'sort', 'paste', 'jq -Rr .'].map((command): [string, string] => [
    `cat a | ${command} /dev/stdin`,
    'a',
  ]),
  ['echo 1 | awk -f /dev/stdin a; tar -c a | tar -tf /dev/stdin; cat a | dd if=/dev/stdin status=none', 'a\na\na'],
  ['echo echo a | bash /dev/stdin; echo echo b | . /dev/stdin; tee /dev/stderr <a >/dev/null', 'a\nb\na'],

  [inBox('curl -sS -m 2 -w %{http_code} web 2>&1', 'user'), /^curl: \(28\) Connection timed out after 2000 milliseconds\n000/],
  [inBox('curl -sS -m 9 --connect-timeout 1 web', 'user'), /Failed to connect to web port 80 after 1000 ms: Timeout was reached/],
  [
    inBox('sleep 4 | nc -lp 81 >/dev/null & sleep 1; curl -sS --connect-timeout 1 -m 2 localhost:81', 'user'),
    /Operation timed out after 2000 milliseconds with 0 bytes received/,
  ],
  [
    'timeout 4 kubectl proxy & sleep 1; curl -sSo /dev/null -m 1 localhost:8001/api/v1/pods?watch=1; wait',
    /Operation timed out after 1000 milliseconds with [1-9]\d+ bytes received/,
  ],
  ['curl -sSko none/file https://control-plane:6443/livez', 'curl: (23) Failure writing output to destination'],

  ['ssh worker-1 ip -4 addr show enp9s9; echo $?', 'Device "enp9s9" does not exist.\n1'],
  ['ssh worker-1 ip route show dev enp9s9', 'Cannot find device "enp9s9"'],
  ['ssh worker-1 bridge link show dev enp9s9', 'Cannot find device "enp9s9"'],
  ['ssh worker-1 ip -br link show up type bridge', /^cni0 .*$/],
  ['ssh worker-1 ip route show default', /^default via .*$/],
  [inBox('ip addr show enp9s9; true'), "ip: can't find device 'enp9s9'"],

  ['ssh worker-1 dpkg -i x.deb; echo $?', "dpkg: error: cannot access archive 'x.deb': No such file or directory\n2"],
  ['ssh worker-1 dpkg -r kubernetes-cni', /^dpkg: dependency problems prevent removal/],
  ['ssh worker-1 dpkg --print-architecture', 'amd64'],
  ['kubectl exec web -- dpkg -s nothing', /^dpkg-query: package 'nothing' is not installed/],
])('%s', async (line, output) => {
  const printed = (await student.sh(`{ ${line}; } 2>&1; true`)).trimEnd();
  expect(printed).toEqual(typeof output === 'string' ? output : expect.stringMatching(output));
});

it.each(['', 'ssh worker-1', 'kubectl exec -it web -- sh', 'kubectl exec -it box -- sh'])(
  'no error ends the prompt of "%s"',
  async (login) => {
    const typist = await openTypist(student.lab, (ms) => student.sh(`sleep ${ms / 1000}`));
    await typist.type(`${login}\r`, 1_000, 'readonly r=kept\r');
    const errors = ['echo $((1/0))', 'echo ${u:?}', 'r=2', 'fi', ': >/none/f', '. /none', 'exec missing', 'shift 9', 'set -u; echo $u'];
    for (const [at, error] of errors.entries())
      expect(await typist.type(`${error}\r`, `echo $r-${at}\r`), error).toContain(`\nkept-${at}\n`);
    typist.close();
  },
);
