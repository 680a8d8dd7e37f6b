/** Each line runs on one cluster with two kubectls: that of the release that changed its output, and the one before. */
// @covers src/kubernetes/releases/changes/kubectl.ts
// @covers src/tools/kubectl/commands
// @covers src/tools/kubectl/commands/describe.ts
import { afterAll, beforeAll, expect, it } from 'vitest';
import { MINORS, RELEASE_VARIABLE, releaseNamed, type Minor } from '#releases';
import { openTypist } from '../../../terminal/typist.ts';
import { resumedCluster, type Student } from '../../student.ts';

let student: Student;
const output = (line: string): Promise<string> => student.sh(`(${line}) 2>&1 || true`);
const outputOn = (minor: Minor, line: string): Promise<string> =>
  output(`export ${RELEASE_VARIABLE}=${releaseNamed(minor).version}; ${line}`);

const POD = `apiVersion: v1
kind: Pod
metadata: {name: web}
spec:
  resources: {limits: {memory: 100Mi}}
  containers: [{name: web, image: nginx, ports: [{name: http, containerPort: 80}]}]`;

beforeAll(async () => {
  student = await resumedCluster('kubectl', { controlPlanes: 1, workers: 1, kubernetesVersion: '1.35' });
  await student.sh(
    `echo '${POD}' | kubectl apply -f - && minikube addons enable metrics-server && kubectl create deployment app --image=nginx`,
  );
  await student.sh(`kubectl expose deployment app --port=80 --overrides='{"spec":{"trafficDistribution":"PreferClose"}}'`);
  await student.sh('until kubectl top pod web; do sleep 5; done', 180_000);
});
afterAll(() => student.lab.close());

const ALIAS = `printf 'apiVersion: kubectl.config.k8s.io/v1beta1\\nkind: Preference\\naliases: [{name: p, command: get, prependArgs: [pod]}]' > rc`;
const SLOW_START = '{"spec":{"initContainers":[{"name":"wait","image":"busybox","args":["sleep","8"]}]}}';
const slice = (name: string, node: string): string => `---
apiVersion: resource.k8s.io/v1
kind: ResourceSlice
metadata: {name: ${name}}
spec: {driver: gpu.example.com, nodeName: ${node}, pool: {name: one, generation: 1, resourceSliceCount: 2}, devices: [{name: ${name}1}, {name: ${name}2}]}
`;
const AS_YAML = '--dry-run=client -o yaml';
const AUTOSCALE = 'kubectl autoscale deployment app --max=3 --dry-run=server -o yaml';

it.each<[Minor, string, before: RegExp, after: RegExp]>([
  ['1.34', 'kubectl version', /v5.6.0\n.*\nWARNING: .*client \(1.33\) and server \(1.35\)/, /v1.34.3\n.*v5.7.1\nServer.*\n$/],
  ['1.34', 'kubectl get namespaces -v=9', /kubectl\/v1.33/, /kubectl\/v1.34/],
  ['1.34', 'kubectl run a --image=b --dry-run=client -o yaml', /creationTimestamp: null/, /metadata:\n {2}labels/],
  ['1.34', 'kubectl config view', /preferences: \{\}/, /kind: Config\nusers/],
  [
    '1.34',
    'kubectl delete pod/web node/worker-1 --dry-run=client',
    /"web" deleted \(/,
    /deleted from default namespace \(.*\n.* deleted \(/,
  ],
  ['1.34', `${AUTOSCALE} --cpu=50% --memory=2048`, /unknown flag: --cpu/, /averageUtilization: 50.*averageValue: 2Gi/s],
  ['1.34', `${AUTOSCALE} --cpu-percent=40`, /^apiVersion/, /^Flag --cpu-percent has been deprecated.*averageUtilization: 40/s],
  ['1.34', 'kubectl __completeNoDesc autoscale --cp', /^--cpu-percent\n:/, /^--cpu\n:/],
  ['1.34', 'kubectl top pod web --show-swap', /unknown flag/, /SWAP\(bytes\)\s+web .*Mi +0Mi/],
  ['1.34', 'kubectl top node --show-swap', /unknown flag/, /SWAP\(%\).*% +<unknown> +<unknown>/s],
  ['1.34', 'kubectl api-resources --api-group=batch -o json', /not available/, /"name": "cronjobs",\s+"singularName": "cronjob"/],
  ['1.34', 'kubectl describe pod web', /Port: +80\/TCP\n/, /\nResources:\n {2}Limits:\n {4}memory: +100Mi.*Port: +80\/TCP \(http\)/s],
  ['1.34', 'kubectl describe service app', /Cluster\nEvents/, /Traffic Distribution: +PreferClose/],
  ['1.34', 'kubectl get pod none -w --ignore-not-found', /NotFound/, /^$/],
  [
    '1.34',
    'echo exit | kubectl run a -i --rm --restart=Never --image=busybox',
    /^If you.*deleted\n/s,
    /^All commands.*deleted from default/s,
  ],
  [
    '1.34',
    'kubectl debug node/worker-1 --image=busybox; kubectl get pod -l app.kubernetes.io/managed-by=kubectl-debug',
    /No resources/,
    /\nnode-debugger/,
  ],
  ['1.34', 'KUBECTL_KYAML=true kubectl get pod web -o kyaml', /jsonpath-file,name/, /^---\n\{\n {2}apiVersion: "v1",/],
  ['1.34', `echo '{apiVersion: v1, kind: Pod, metadata: {name: web}}' | kubectl get -f -`, /invalid character/, /Running/],
  ['1.34', `${ALIAS}; kubectl p web --kuberc=rc`, /unknown command/, /web .*Running/],
  ['1.35', `${ALIAS}; KUBERC=rc kubectl __completeNoDesc p w`, /^:0/, /^web\n/],
  ['1.35', 'kubectl get pod web -o kyaml', /unable to match/, /^---\n\{/],
  ['1.35', 'kubectl __completeNoDesc get -o k', /^:4/, /^kyaml\n/],
  ['1.35', 'kubectl auth whoami --as=a --as-user-extra=b/c=d=e --as-user-extra=b/c=f', /unknown flag/, /Extra: b\/c +\[d=e f\]/],
  ['1.35', 'kubectl config set-context a -n b; kubectl config get-contexts a', /unknown shorthand/, /a +b\n/],
  ['1.35', 'kubectl describe pod web', /kubelet +Pulling/, /kubelet +spec.containers\{web\}: Pulling/],
  ['1.35', 'kubectl describe serviceaccount default', /Tokens:/, /pull secrets: +<none>\nEvents/],
  ['1.35', 'kubectl describe flowschema probes', /Non Resource UR Ls/, /Non Resource Ur Ls/],
  ['1.35', 'kubectl scale deployment none --replicas=1', /no objects passed/, /^Error from server \(NotFound\)/],
  ['1.35', 'kubectl wait -h', /^.*experimental/, /^(?!.*experimental).*Usage:/s],
  ['1.35', 'KUBE_EDITOR=cat kubectl edit pod web -o kyaml', /unable to match/, /#\n---\n\{/],
  ['1.35', 'kubectl auth whoami -o kyaml', /unable to match/, /kind.*apiVersion.*username.*groups/s],
  ['1.35', 'kubectl alpha', /unknown command/, /kuberc/],
  ['1.36', 'kubectl alpha', /kuberc/, /unknown command/],
  ['1.36', 'kubectl wait node/worker-1 --for=condition=Nope --for=condition=Ready --timeout=1s', /condition met/, /^error: timed out/],
  [
    '1.36',
    `(sleep 1; kubectl create cm late; sleep 1; kubectl label cm late a=b) >/dev/null & kubectl wait cm/late --for='jsonpath={.metadata.labels.a}' --for=create -o yaml; wait; kubectl delete cm late`,
    /^(?!.*a: b).*name: late/s,
    /a: b/,
  ],
  ['1.36', 'kubectl kuberc -h', /unknown command/, /Usage:\n +kubectl kuberc/],
  ['1.36', 'kubectl explain pod.spec.os -R', /unknown shorthand/, /FIELDS/],
  ['1.36', `kubectl create secret generic a --from-literal=b=c ${AS_YAML} | kubectl diff --show-secrets -f -`, /unknown flag/, /b: Yw==/],
  ['1.36', 'kubectl describe pod/web service/app', /Pulling/, /^Name(?!.*Pulling)/s],
  ['1.36', 'kubectl describe pod we; kubectl describe pod we --show-events', /Events:.*Events:/s, /^(?!.*Events:.*Events:).*Events:/s],
  ['1.36', 'kubectl describe node worker-1', /Kube-Proxy Version(?![^]* web .*100Mi)/, /Kubelet Version.*\nPodCIDR[^]* web .*100Mi/],
  ['1.36', 'kubectl describe flowschema probes', /Ur Ls/, /Non Resource URLs/],
  ['1.36', 'kubectl create cronjob a --image=b --schedule=@yearly; kubectl describe cj a', /False\nSuccessful/, /Time Zone: +<unset>/],
  [
    '1.36',
    `kubectl patch svc app -p '{"spec":{"ports":[{"port":80,"appProtocol":"http"}]}}'; kubectl describe svc app`,
    /TCP\nEndpoints/,
    /AppProtocol: +http/,
  ],
  ['1.36', 'kubectl logs web -c a; kubectl exec web -c a -- ls', /^(.*for pod web\n){2}/, /^(error: .* out of: web\n){2}/],
  ['1.36', 'kubectl label deployment app a=b app- --dry-run=client', / labeled/, / modified/],
  ['1.36', 'kubectl drain worker-1 --dry-run=server', /cannot delete cannot/, /\ncannot delete Pods that declare/],
  [
    '1.36',
    `kubectl create deploy b --image=b -r 0 ${AS_YAML} | kubectl apply -f -; kubectl rollout undo deploy/b`,
    /created\nerror/,
    /Warning: resource deployments\/b was/,
  ],
  [
    '1.36',
    'kubectl run d --image=nginx &>/dev/null; kubectl debug d --image=busybox; kubectl get pod d -o yaml',
    /^--profile=legacy(?!.*SYS_PTRACE)/s,
    /SYS_PTRACE/,
  ],
  [
    '1.36',
    `kubectl create deploy app --image=httpd -r 4 ${AS_YAML} | kubectl apply -f - --dry-run=client -o jsonpath='{.spec.replicas} {..containers[*].name}'`,
    /\n1 nginx$/,
    /\n4 httpd nginx$/,
  ],
  ['1.36', 'kubectl scale deploy app --replicas=7 --dry-run=client -o jsonpath={.spec.replicas}', /^1$/, /^7$/],
  ['1.36', 'kubectl inspect; kubectl stats; kubectl ps', /^(?!.*(describe|top)).*\tget\n.*\twait/s, /\tdescribe\n.*\ttop\n(?!.*\tget)/s],
  ['1.36', 'kubectl attach web --detach-keys=a -c none', /unknown flag/, /container none is not valid/],
  [
    '1.36',
    `kubectl run early --attach --rm --restart=Never --image=busybox -- sh -c 'echo one; sleep 9; echo two'`,
    /^two\npod/,
    /^one\ntwo\npod/,
  ],
  [
    '1.36',
    `kubectl run slow --image=busybox --restart=Never --overrides='${SLOW_START}' -- echo up; sleep 2; kubectl logs -f slow -c slow; kubectl delete pod slow --now`,
    /created\nError from server \(BadRequest\).*\npod/,
    /created\n(container "slow" .* is waiting to start.*\n){2,}up\npod/,
  ],
  [
    '1.36',
    'kubectl run lost --image=lost.invalid/lost; sleep 2; kubectl logs -f lost --pod-running-timeout=3s; kubectl delete pod lost --now',
    /created\nError from server/,
    /created\n(container .*\n){3}error: context deadline exceeded/,
  ],
  [
    '1.36',
    'kubectl annotate pod web kubectl.kubernetes.io/default-container=a; kubectl exec web -- echo hi; kubectl annotate pod web kubectl.kubernetes.io/default-container-',
    /\nhi\n/,
    /container a is not valid for pod web out of: web/,
  ],
  [
    '1.36',
    `echo '${slice('a', 'worker-1')}${slice('b', 'worker-1')}${slice('c', 'control-plane')}' | kubectl apply -f -; kubectl describe node worker-1`,
    /^(?!.*Node-Local).*System Info/s,
    /Node-Local ResourceSlices:\n {2}Driver +Pool +Slices +Devices\n[ -]+\n {2}gpu.example.com +one +2 +4\nSystem Info/,
  ],
  [
    '1.37',
    'kubectl run quick -i -q --rm --restart=Never --image=busybox -- wget -qO- app </dev/null 2>&1 | grep -e "<h1>" -e attach',
    /^<h1>.*\nwarning: couldn't attach.*\n<h1>.*\n$/,
    /^<h1>.*\nwarning: couldn't attach.*\n$/,
  ],
  ['1.37', `timeout 1 kubectl proxy --reject-paths=''`, /^Starting/, /^W.*Request filter has been relaxed.*\nStarting/],
  [
    '1.37',
    `mkdir -p bin; printf '#!/bin/sh\\necho $KUBECTL_PATH' > bin/kubectl-me; chmod +x bin/kubectl-me; KUBECTL_PATH=old PATH=$PATH:~/bin kubectl me`,
    /^old\n$/,
    /^\/usr\/(local\/)?bin\/kubectl\n$/,
  ],
  ['1.37', 'kubectl describe pod -n kube-system etcd-control-plane', /#success=1 #failure=8/, /successThreshold=1 failureThreshold=8/],
  ['1.37', 'kubectl explain pod.spec.dnsConfig --recursive --max-depth=1', /unknown flag/, /\n {2}options\t.*\n {2}searches\t/],
  ['1.37', 'kubectl explain pod --max-depth=1', /unknown flag/, /requires --recursive/],
  ['1.37', 'kubectl exec web stray -- echo hi', /^hi/, /not supported anymore/],
  ['1.37', 'kubectl get pod web -L a -o custom-columns=N:.metadata.name', /^N\nweb/, /--label-columns option cannot be used/],
  ['1.37', 'kubectl get pdb.hpa', /type "pdb"\n/, /type "pdb" in group "hpa"\n/],
  ['1.37', 'kubectl get pod --proxy-url=http://a', /unknown flag/, /uses no proxy/],
  ['1.37', 'kubectl run a --image=b --restart=No', /policy: No\nSee 'kubectl run -h'/, /No, valid values are: Always, OnFailure, Never\n$/],
  ['1.37', 'kubectl run a --image=b --image-pull-policy=No', /pull policy: No\nSee/, /No, valid values are: Always, IfNotPresent, Never/],
  ['1.37', 'kubectl run a --image=b -f x --dry-run=client', /^pod\/a/, /^Flag --filename has been deprecated/],
  ['1.37', 'kubectl run a --image=b --port=80 --expose --dry-run=client', /^service.*\npod/, /^pod.*\nservice/],
  ['1.37', 'rm -rf d; kubectl cluster-info dump --output-directory=d >/dev/null; stat -c %a d d/nodes.json', /^755\n644/, /^700\n600/],
])('%s changed: %s', async (minor, line, before, after) => {
  expect(await outputOn(MINORS[MINORS.indexOf(minor) - 1]!, line)).toMatch(before);
  expect(await outputOn(minor, line)).toMatch(after);
});

it("doesn't take another group's DaemonSet for the built-in one when it drains", async () => {
  const owner = { apiVersion: 'example.test/v1', kind: 'DaemonSet', name: 'a', uid: 'a', controller: true };
  await student.sh(
    `kubectl run owned --image=nginx --overrides='${JSON.stringify({ metadata: { ownerReferences: [owner] }, spec: { nodeName: 'worker-1' } })}'`,
  );
  const drain = 'kubectl drain worker-1 --pod-selector=run=owned --dry-run=server';
  expect(await outputOn('1.33', drain)).toContain('cannot delete DaemonSet-managed');
  expect(await outputOn('1.34', drain)).toContain('evicting pod default/owned');
});

it('leaves a terminal session at the detach keys from 1.36 on, and the shell keeps running', async () => {
  const typist = await openTypist(student.lab, (ms) => student.sh(`sleep ${ms / 1000}`), { columns: 200 });
  const use = (minor: Minor): string => `export ${RELEASE_VARIABLE}=${releaseNamed(minor).version}; clear\r`;
  const hint = "Session ended, resume using 'kubectl attach box -c box -n default -i -t' command";
  await typist.type(use('1.36'), 'kubectl run box -it --leave-stdin-open --restart=Never --image=busybox\r', 15_000, 'word=kept\r');
  expect(await typist.type('\x10', '\x11', 1_000)).toContain(hint);
  const text = await typist.type('clear; kubectl attach box -it --detach-keys=q,ctrl-x\r', 1_000, 'echo q', 'u$word\r', 'q\x18', 1_000);
  expect(text).toContain('\nqukept\n');
  expect(text).toContain(hint);
  expect(await typist.type('kubectl attach box -it --detach-keys=ctrl-1\r', 1_000)).toContain("detach keys: Unknown character: 'ctrl-1'");
  expect(await typist.type(use('1.35'), 'kubectl attach box -it\r', 1_000, '\x10\x11\x03', 'echo $word$word\r')).toContain('keptkept');
  typist.close();
});

it("refuses a kubeconfig's proxy instead of bypassing it", async () => {
  const use = 'cp ~/.kube/config proxied; export KUBECONFIG=proxied';
  const line = `${use}; kubectl config set-cluster $(kubectl config get-clusters | tail -1) --proxy-url=http://a; kubectl get pod web`;
  expect(await output(line)).toMatch(/error: the lab doesn't support the proxy-url of cluster/);
});

it('writes a kuberc file that later commands follow', async () => {
  const set = 'kubectl alpha kuberc set --section defaults --command get --option output=name';
  await student.sh(`echo y | kubectl alpha kuberc view && ${set}`);
  expect(await output(set)).toContain('already exist, use --overwrite');
  expect(await output('kubectl get pod web')).toBe('pod/web\n');
  expect(await output('echo n | kubectl delete pod web')).toContain('deletion is cancelled');
  expect(await output('minikube profile list')).toContain('v1.35');
  expect(await output('kubectl alpha kuberc view -o jsonpath={..command}; rm ~/.kube/kuberc')).toBe('apply delete get');
});

it("takes its version from the machine or from the image's tag", async () => {
  const { version } = releaseNamed('1.35');
  expect(await output('kubectl version --client')).toContain(version);
  expect(await output('ssh worker-1 kubectl version --client')).toContain(version);
  expect(await output('kubectl run k --attach --restart=Never --image=registry.k8s.io/kubectl:v1.34.1 -- version --client')).toContain(
    'v1.34.1',
  );
  expect(await output('minikube start --keep-context --kubernetes-version=1.35')).not.toContain('no effect');
  expect(await output('minikube start --keep-context --kubernetes-version=v1.3')).toMatch(/runs Kubernetes v1.35.*no effect/s);
});
