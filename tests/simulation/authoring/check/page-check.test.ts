/** Runs `tabernetes check` on small courses, and reads its verdicts. */
import { expect, it } from 'vitest';
import { check, configMap, fence, sh } from './check-course.ts';

const saveAs = (name: string, ...lines: string[]): string => `\nSave this as \`${name}\`.\n${fence('yaml', ...lines)}`;
const fails = (...lines: string[]): string => fence('sh', '# tabernetes: fails', ...lines);

it('fails only with --strict for a stuck pod, an invalid manifest, and a failure after its own guess', async () => {
  const stale = {
    '1.md': saveAs('app.yaml', configMap('a')) + sh('kubectl apply -f app.yaml'),
    '2.md': saveAs('app.yaml', configMap('a'), 'dta: {}') + sh('kubectl apply -f app.yaml'),
  };
  const { exitCode, verdicts } = await check({
    ...stale,
    '3.md': sh('kubectl run web --image=ngnix'),
    '4.md': fence('yaml', configMap('b'), 'dta: {}'),
    '5.md': fence('sh', 'export ENGINE=docker') + fence('sh', '$ENGINE run -d nginx', 'curl -s localhost:8080'),
    '6.md': fails('htpasswd -bc auth ann pw'),
  });
  expect(verdicts).toMatchInlineSnapshot(`
    [
      "1.md: all commands ran",
      "2.md: stopped at line 14: The request is invalid: patch: Invalid value: "map[dta:map[] metadata:map[annotations:map[kubectl.kubernetes.io/last-app…adata\\":{\\"annotations\\":{},\\"name\\":\\"a\\",\\"namespace\\":\\"default\\"}}\\n]]]": strict decoding error: unknown field "dta" (a warning, which fails only with --strict)",
      "3.md: all commands ran (line 4: these pods don't become ready: web)",
      "4.md: stopped at line 3: this manifest is invalid: unknown field "dta" (a warning, which fails only with --strict)",
      "5.md: stopped at line 7: The lab doesn't simulate "docker run". Run the image in the cluster: push it or load it with "minikube image load IMAGE", and then use "kubectl run NAME --image=IMAGE" and "kubectl port-forward" (the lab lacks the program docker run; 2 failures in all; a warning, which fails only with --strict)",
      "6.md: all commands ran (line 4: this block is marked "fails", but it succeeds)",
    ]
  `);
  expect(exitCode).toBe(0);
  expect(await check(stale, '--strict')).toMatchObject({ exitCode: 1 });
});

it("never fails for a result that isn't confirmed, or for a step that the lab doesn't need", async () => {
  const { exitCode, verdicts, output } = await check(
    {
      'course.yaml': 'cluster: { workers: 1 }\nimages: { example/api: { port: 80, answer: from the API } }',
      '01.md': sh('kubectl create deploy blog --image=example/blog:1', 'kubectl expose deploy blog --name=site --port=80 --type=NodePort'),
      '02.md': sh('minikube service site --url'),
      '03.md': sh('kubectl run api --image=example/api:1'),
      '04.md': sh('kubectl run web --image=nginx', 'kubectl exec web -- hostname', 'kubectl get pods'),
      '05.md': sh('kubectl logs api'),
      '06.md': fence('sh', '{{% param cli %}} get pods', 'kubectl get nodes'),
      '07.md': sh('kubectl get cm gone | sort'),
      '08.md':
        saveAs('one.yaml', configMap('one')) +
        sh('kubectl apply -f k8s/one.yaml') +
        sh('kubectl get cm one') +
        '\nNext.\n' +
        saveAs('two.yaml', configMap('two')) +
        sh('kubectl apply -f k8s/'),
      '09.md': sh('kind create cluster --name a', 'kubectl create cm a') + `## On macOS\n${sh('sudo mv kubectl /usr/local/bin')}`,
      '10.md': sh('k3d cluster create -p 8081:30080@server:0', 'kubectl create service nodeport b --tcp=80 --node-port=30080'),
      '11.md': fails('kubectl run typo --image=nginx:nope'),
    },
    '--strict',
  );
  expect(verdicts).toMatchInlineSnapshot(`
    [
      "01.md: not confirmed: line 4: a stand-in runs in place of example/blog:1",
      "02.md: not confirmed: line 4: a stand-in runs in place of example/blog:1",
      "03.md: not confirmed: line 4: the imitation from course.yaml runs in place of example/api:1",
      "04.md: all commands ran",
      "05.md: not confirmed: line 4: the imitation from course.yaml runs in place of example/api:1",
      "06.md: not confirmed: line 3: skipped, because it needs a value for {{% param cli %}}: {{% param cli %}} get pods",
      "07.md: not confirmed: line 4: the exit code is 0, but a part of the command fails: Error from server (NotFound): configmaps "gone" not found",
      "08.md: not confirmed: line 26: skipped, because it is named two.yaml, but line 34 applies only what is in k8s/",
      "09.md: not confirmed: line 4: skipped, because it manages a cluster, and the lab has its own (line 11: skipped, because it is for macOS or Windows)",
      "10.md: not confirmed: line 4: skipped, because it manages a cluster, and the lab has its own",
      "11.md: all commands ran",
    ]
  `);
  expect(output).toContain('Results: 2 ran, 9 not confirmed, 0 stopped');
  expect(exitCode).toBe(0);
});

it("gives a command's own error, names what the lab lacks, and prints the settings that supply it", async () => {
  const { exitCode, verdicts, output } = await check({
    'course.yaml': 'cluster: { workers: 1 }\nservicesOnLocalhost: false',
    '.hidden.yaml': configMap('hidden'),
    'a.md': sh('git clone https://github.com/example/code.git', 'cd code'),
    'b.md': saveAs('old.yaml', configMap('old').replace('v1', 'apps/v1beta1')) + sh('kubectl apply -f old.yaml'),
    'c.md': sh('istioctl analyze', 'kubectl apply -f https://raw.githubusercontent.com/argoproj/argo-cd/stable/manifests/install.yaml'),
    'd.md': sh('kind create cluster && kubectl create cm a'),
    'e.md': sh('kubectl krew list', 'kubectl run mine --image=mine:1 --image-pull-policy=Never --port=3000'),
    'f.md': sh('kubectl apply -f https://example.org/a.yaml', 'kubectl apply -f .hidden.yaml', 'kubectl top nodes'),
    'g.md': sh(
      'kubectl create ingress web --rule=/=web:80',
      'kubectl create service nodeport web --tcp=80 --node-port=30080',
      'curl localhost:30080',
    ),
  });
  expect(verdicts).toMatchInlineSnapshot(`
    [
      "a.md: stopped at line 4: fatal: unable to access 'https://github.com/example/code.git': the lab doesn't have this repository (2 failures in all)",
      "b.md: stopped at line 13: error: resource mapping not found for name: "old" namespace: "" from "old.yaml": no matches for kind "ConfigMap" in version "apps/v1beta1"",
      "c.md: stopped at line 4: bash: istioctl: command not found (the lab lacks the program istioctl; 2 failures in all)",
      "d.md: stopped at line 4: bash: kind: command not found (the lab lacks the program kind)",
      "e.md: stopped at line 4: error: unknown command "krew" for "kubectl" (the lab lacks the program kubectl-krew)",
      "f.md: stopped at line 4: error: unable to read URL "https://example.org/a.yaml", the lab has no way to the Internet (the lab can't reach https://example.org/a.yaml; 3 failures in all)",
      "g.md: stopped at line 6: curl: (7) Failed to connect to localhost port 30080 after 0 ms: Couldn't connect to server",
    ]
  `);
  expect(output.slice(output.indexOf('# Add'), output.indexOf('Checked'))).toMatchInlineSnapshot(`
    "# Add to course.yaml, and supply the values and files that it names:
    cluster:
      addons: [metrics-server, ingress]
    servicesOnLocalhost: true
    files:
      include: [".", ".hidden.yaml"]
    images:
      mine:1: { port: 3000 }
    # These supply files. Other software that they install, such as an operator, doesn't run in the lab.
    repositories:
      https://github.com/example/code: vendor/code
    downloads:
      https://example.org/a.yaml: vendor/example.org/a.yaml

    "
  `);
  expect(exitCode).toBe(1);
});

it('fills in values and finds files as a reader does', async () => {
  const { exitCode, verdicts, output } = await check(
    {
      'course.yaml': 'cluster: { workers: 1 }\nvalues: { <name>: web, cli: kubectl }',
      'conf/a.txt': 'a',
      'conf/b.txt': 'b',
      'conf/c.txt': 'c',
      'app/Dockerfile': 'FROM nginx',
      '1.md': fence('sh', '{{< param cli >}} create deployment <name> --image=nginx') + sh('kubectl exec web-7c5ddbdf54-4qk96 -- hostname'),
      '2.md': sh('kubectl run other --image=nginx', 'kubectl logs web-<pod-id>'),
      '3.md': sh('kubectl logs shop-75457966b7-742sr'),
      '4.md': `Save this as \`hello.sh\`.\n${fence('sh', '#!/bin/sh', 'echo hello')}${sh('sh hello.sh | grep hello')}`,
      '5.md': sh('kubectl create cm conf --from-file=a.txt --from-file=b.txt --from-file=key=c.txt'),
      'app/README.md': sh('docker build -t app .'),
    },
    '--verbose',
  );
  expect(verdicts.map((verdict) => verdict.replace(/\b\w{9,10}-\w{5} for/, 'ID for'))).toMatchInlineSnapshot(`
    [
      "1.md: all commands ran (line 8: ran with web-ID for web-7c5ddbdf54-4qk96)",
      "2.md: all commands ran (line 5: ran with ID for <pod-id>)",
      "3.md: not confirmed: line 4: no pod has a name like shop-75457966b7-742sr (line 4: ran with other for shop-75457966b7-742sr)",
      "4.md: all commands ran",
      "5.md: all commands ran (line 4: no command changes to the directory that this one needs, so readers have to type: cd ~/conf)",
      "app/README.md: all commands ran",
    ]
  `);
  expect(output).toMatch(/\$ kubectl exec (web-\S+) -- hostname\n {4}\1\n/);
  expect(output).toMatch(/\$ kubectl logs web-\w+-\w{5}\n/);
  expect(exitCode).toBe(0);
});

it('stops a page when the cluster is gone, and gives the next one a working cluster', async () => {
  const { verdicts, findings } = await check({
    '1.md': sh('kubectl create cm kept', 'minikube stop', 'kubectl create cm a', 'kubectl create cm b'),
    '2.md': sh('kubectl get cm kept', 'minikube start', 'rm -r ~/.kube'),
    '3.md': sh('kubectl get cm kept', 'echo oops | sudo tee /usr/local/bin/kubectl', 'sudo chmod +x /usr/local/bin/kubectl', 'hash -r'),
    '4.md': sh('kubectl config set-context dev --cluster=minikube --user=minikube', 'kubectl --context dev get cm kept'),
  });
  expect(verdicts).toMatchInlineSnapshot(`
    [
      "1.md: stopped at line 6: error: failed to create configmap: Post "https://10.0.0.10:6443/api/v1/namespaces/default/configmaps?fieldManager=kubectl-create&fieldValidation=Strict": dial tcp 10.0.0.10:6443: connect: connection refused",
      "2.md: all commands ran",
      "3.md: all commands ran",
      "4.md: all commands ran",
    ]
  `);
  expect(findings).toMatchInlineSnapshot(`
    [
      "kubectl create cm a ⇒ error: exit code 1: kubectl create cm a",
      "kubectl create cm b ⇒ skipped: the rest of the page, because the cluster is gone",
      " ⇒ warning: the previous page leaves no working cluster, so check powered on control-plane, worker-1",
      " ⇒ warning: the previous page leaves no working cluster, so check restored the kubeconfig",
      " ⇒ warning: the previous page leaves no working cluster, so check restored kubectl",
    ]
  `);
});

it("doesn't fail a course because of its own guesses and repairs, but does for a mistake after them", async () => {
  const template = ['apiVersion: v1', 'kind: ConfigMap', 'metadata:', '  name: {{ .Values.some.name }}'];
  const { findings, verdicts } = await check({
    '1.md': sh('kubectl run db-pg164 --image=nginx', 'kubectl get pod db-pg164', 'kubectl label node <node-name> disk=ssd'),
    '2.md': sh('kubectl label node worker-1 disk=hdd', 'kubectl create cm a --frob', 'kubectl top nodes', 'kubectl delete cm gone'),
    '3.md': sh('helm create demo') + saveAs('demo/templates/example.yaml', ...template) + sh('helm template ./demo'),
    '4.md': sh('mv ~/.kube ~/kept'),
    '5.md': fails('kubectl get nodes'),
    '6.md': sh('mv ~/kept ~/.kube', 'kubectl get pod db-pg164'),
  });
  expect(findings.filter((finding) => finding.includes('⇒ error'))).toHaveLength(3);
  expect(verdicts[1]).toBe('2.md: stopped at line 5: error: unknown flag: --frob (4 failures in all)');
  expect(verdicts.slice(3)).toEqual(['4.md: all commands ran', '5.md: all commands ran', '6.md: all commands ran']);
});

it('suggests removing the taint in a cluster without worker nodes', async () => {
  const { output } = await check({ 'course.yaml': 'cluster: { workers: 0 }', '1.md': sh('kubectl run web --image=nginx') });
  expect(output).toContain('cluster:\n  untainted: true');
});
