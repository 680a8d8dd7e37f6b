/** These tests cover kubectl's plugins and kubeconfigs, and the tools that exercises use on the workstation and on nodes. */
// @covers src/tools/kubectl/plugins.ts
import { beforeAll, expect, it } from 'vitest';
import { hereDocument, resumedCluster, type Student } from '../student.ts';
import { undoAfterTest } from '../undo.ts';

const FILES = {
  'bin/kubectl-say': '#!/bin/bash\necho "${0##*/}: $*"; exit 3\n',
  'bin/kubectl-show': '#!/bin/sh\ncat "$1"; ssh worker-1 hostname\n',
  'own/config': 'clusters: [{name: z, cluster: {certificate-authority: ca}}, {name: a}]\ncontexts: [{name: bare}]\n',
  'maps.yaml': ['a', 'b'].map((name) => `---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: ${name}}\n`).join(''),
  'pod.yaml': String.raw`apiVersion: v1
kind: Pod
metadata: {name: p, annotations: {note: "it\'s \\' \x41"}}
spec: {initContainers: [{name: first, image: busybox}], containers: [{name: main, image: nginx}]}
`,
};
const OWN = 'kubectl --kubeconfig own/config config';
const LOST = 'cp .kube/config lost; export KUBECONFIG=lost; kubectl config set-context --current --cluster gone >/dev/null; kubectl';
const LOCAL = '--local -f pod.yaml -o jsonpath=';

let student: Student;
const output = async (line: string): Promise<string> => (await student.run(`(${line}) 2>&1`)).stdout;

beforeAll(async () => {
  student = await resumedCluster('kubectl-and-nodes', { controlPlanes: 1, workers: 1, kubernetesVersion: '1.33' });
  await student.sh('mkdir bin own; echo ca > own/ca');
  for (const [path, text] of Object.entries(FILES)) await student.sh(hereDocument(path, text));
  await student.sh('for name in say-it say_so create-toy create get-toy; do cp bin/kubectl-say bin/kubectl-$name; done');
  await student.sh('chmod +x bin/*; sudo cp -p bin/* /usr/local/bin');
});

it.each<[string, string | RegExp]>([
  ['kubectl say a/b --loud it; echo $?', 'kubectl-say: a/b --loud it\n3\n'],
  ['kubectl say it now', 'kubectl-say-it: now\n'],
  ['kubectl say-so', 'kubectl-say_so: \n'],
  ['kubectl create toy car', 'kubectl-create-toy: car\n'],
  ['kubectl create other', /^error: /i],
  ['kubectl get toy', "doesn't have a resource type"],
  ['kubectl -n x say', 'Error: flags cannot be placed before plugin name: -n\n'],
  ['echo piped | kubectl show /dev/stdin', 'piped\nworker-1\n'],
  ['sudo kubectl-say hi', 'kubectl-say: hi\n'],
  ['kubectl plugin list --name-only', '\nkubectl-get-toy\n  - warning: kubectl-get-toy overwrites existing command: "kubectl get"\n'],
  [
    'touch own/kubectl-say; PATH=$PATH:own kubectl plugin list',
    /not executable\n.*plugin: \/usr\/local\/bin\/kubectl-say\nerror: 5 plugin/,
  ],
  ['ssh worker-1 "cd /usr/local/bin; cat > kubectl-x; chmod +x *; kubectl x y" < bin/kubectl-say', 'kubectl-x: y\n'],
  [
    `kubectl run k --image alpine/kubectl --restart Never -iq --command -- sh -c 'cd /usr/bin; echo hostname > kubectl-x; chmod +x kubectl-x; kubectl x'`,
    /^k$/m,
  ],
  [`${OWN} view`, /server: ""\n {2}name: a\n.*\n {4}certificate-authority: ca\n/],
  [`${OWN} view --flatten`, 'certificate-authority-data: Y2EK\n'],
  [`${OWN} get-contexts`, /^ +bare/m],
  ['kubectl --kubeconfig own/new config set-credentials u --client-key key; cat own/new', 'client-key: /home/student/key\n'],
  ["echo 'users: [null]' > bad; kubectl --kubeconfig bad config view", '- name: ""'],
  ["echo 'users: [a]' > bad; kubectl --kubeconfig bad config view", /^error: error loading .* string into Go struct field Config.users/],
  [
    "echo 'clusters: {name: a}' > bad; kubectl --kubeconfig bad get pods",
    /^error: error loading .* object into Go struct field Config.clusters/,
  ],
  ['sudo kubectl get nodes >/dev/null && ssh control-plane sudo kubectl get nodes', 'worker-1'],
  [`${LOST} get pods`, 'localhost:8080 was refused'],
  [`${LOST} get pods --cluster gone`, 'cluster "gone" does not exist'],
  [`${LOST} config view --minify`, 'cannot locate cluster gone'],
  ["kubectl apply -f maps.yaml -o jsonpath='{.kind} {.items[*].metadata.name}'", 'List a b'],
  ['curl -sL https://k8s.io/examples/policy/zookeeper-pod-disruption-budget-minavailable.yaml', 'app: zookeeper'],
  [`kubectl set resources --requests cpu=5m ${LOCAL}{..cpu}`, '5m 5m'],
  [`kubectl set env -c first A=one ${LOCAL}{.spec.initContainers..value}`, /^one$/],
  [`kubectl label a=b ${LOCAL}{..note}`, String.raw`it's \' A`],
  ['ssh control-plane kubectl apply -f /dev/stdin -o name < maps.yaml', 'configmap/a\nconfigmap/b\n'],
  ['ssh control-plane "kubectl config set-context try-it; grep -l try-it .kube/config /etc/kubernetes/admin.conf"', /\n.kube\/config\n$/],
  ['ssh worker-1 journalctl --disk-usage', /take up [1-9][\d.]+K in the file system/],
  [
    'sudo apt-get install -y kubectl lsof colordiff; dpkg -s lsof',
    /Unable to locate package colordiff\nW: The lab.*\n.*run: sudo apt-get install -y kubectl lsof\n.*not installed/,
  ],
  ['sudo apt-get install -y kubectl lsof; sudo apt-get purge -y lsof', /Setting up kubectl [^]*Setting up lsof /],
  ['ssh worker-1 "apt-get install -y wget && apt-get install -y wget curl"', 'wget is already the newest version (1.21'],
  [String.raw`printf 'a\nb\na\nc\n' | grep -n -m1 -A2 a`, /^1:a\n2-b\n3-a\n$/],
])('%s', async (line, expected) => expect(await output(line)).toMatch(expected));

it("needs root's kubeconfig on a node", async () => {
  await undoAfterTest(student);
  expect(await output('ssh control-plane "rm .kube/config; kubectl get nodes"')).toContain('localhost:8080');
});

it('routes to a repaired Service at once, and logs its endpoints with -v=4', async () => {
  const verbose = '[{"op":"add","path":"/spec/template/spec/containers/0/command/-","value":"-v=4"}]';
  await student.sh(`kubectl -n kube-system patch ds kube-proxy --type json -p '${verbose}'`);
  await student.sh('kubectl run web --image nginx; kubectl expose pod web --port 80 --target-port 81; sleep 20');
  await student.sh(`kubectl patch service web -p '{"spec":{"ports":[{"port":80,"targetPort":80}]}}'; sleep 0.1`);
  expect(await output('ssh worker-1 curl -sS $(kubectl get service web -o jsonpath={.spec.clusterIP})')).toContain('Welcome to nginx');
  expect(await output('kubectl -n kube-system logs ds/kube-proxy')).toMatch(/portName="default\/web" endpoints=\["[\d.]+:80"\]/);
});

it('gives root a kubeconfig on a control plane node that the lab adds', async () => {
  await student.sh('minikube node add --control-plane');
  expect(await output('ssh control-plane-2 kubectl get nodes')).toContain('worker-1');
});
