/** Commands from public courses that once failed, or reported a success that didn't happen. */
// @covers src/images/base/system-files.ts
// @covers src/images/catalog/entries
// @covers src/os/shell/programs/net
// @covers src/tools/kubectl/kustomize/edit.ts
// @covers src/tools/node-tools/extras
// @covers src/tools/provisioning/machine-files.ts
import { afterAll, beforeAll, expect, test } from 'vitest';
import { CURRENT } from '#releases';
import { preparedCluster, type Traveler } from '../../lab/snapshots/resumed.ts';

let student: Traveler;

beforeAll(async () => {
  student = await preparedCluster('course-commands', { kubernetesVersion: CURRENT, controlPlanes: 1, workers: 1 });
});
afterAll(() => student.lab.close());

async function expectOutput(line: string, output: string | RegExp): Promise<void> {
  const { stdout } = (await student.attempt(`( ${line}\n) 2>&1`, 180_000))!;
  expect(stdout).toEqual(typeof output === 'string' ? output : expect.stringMatching(output));
}

const NODES = `kubectl get nodes -o name | wc -l; kubectl config get-clusters | sort
kubectl config set-context jane --cluster=kubernetes --user=kubernetes-admin >/dev/null; kubectl --context jane get nodes -o name | wc -l
kubectl config delete-context jane >/dev/null`;
const BOTH = '2\nNAME\nkubernetes\nminikube\n2\n';
/** What `minikube start` did to the kubeconfig in version 0.5.0. */
const RENAME = 'kubectl config set-context kubernetes-admin@kubernetes --cluster=minikube; kubectl config delete-cluster kubernetes';

test.each([
  [`{ minikube start; minikube start; } >/dev/null; ${NODES}`, BOTH],
  [`{ minikube start; ${RENAME}; minikube start; } >/dev/null; ${NODES}`, BOTH],
  [`{ minikube start -p kubernetes; minikube delete -p kubernetes; } >/dev/null 2>&1; ${NODES}`, BOTH],
  ['minikube start --force-systemd -v=7 | tail -1', /--force-systemd has no effect.*\n! --v has no effect.*\n\* Done!/],
  ['minikube start --dry-run --nodes 3; kubectl get nodes -o name | wc -l', '* dry-run validation complete!\n2\n'],
  [
    'minikube node stop m02 >/dev/null; minikube start --download-only; minikube status -n m02 | grep host; minikube start >/dev/null',
    /started.\nhost: Stopped\n$/,
  ],
  [`minikube start >/dev/null; ${NODES}`, BOTH],
  [`rm -rf ~/.kube; minikube start >/dev/null; ${NODES}`, BOTH],
  [`rm -rf ~/.kube; minikube update-context >/dev/null; ${NODES}`, BOTH],
  [`{ kubectl config set-cluster minikube --server=https://127.0.0.1:1; minikube start; } >/dev/null; ${NODES}`, BOTH],
  [
    '{ kubectl config set-context mine --user=me; kubectl config delete-user kubernetes-admin; minikube update-context; } >/dev/null; kubectl config get-contexts -o name; kubectl auth can-i "*" "*"',
    'kubernetes-admin@kubernetes\nmine\nminikube\nyes\n',
  ],
  ['minikube addons disable default-storageclass >/dev/null; kubectl get sc', /^No resources found/],
  ['minikube addons enable default-storageclass >/dev/null; kubectl get sc', /standard \(default\)\s+rancher.io\/local-path/],
  ['source <(minikube completion bash); complete -p minikube', /-W .*start.* minikube/],
  [`minikube stop >/dev/null; rm -rf ~/.kube; minikube start >/dev/null; ${NODES}`, BOTH],
])('minikube: %s', expectOutput);

const runImage = (name: string, image: string): string =>
  `kubectl run ${name} --image=${image} --command -- sleep 999 >/dev/null; kubectl wait --for=condition=Ready pod/${name} >/dev/null`;

test.each([
  [`${runImage('debian', 'nginx')}; kubectl exec debian -- cat /etc/issue`, 'Debian GNU/Linux 12 \\n \\l\n\n'],
  [`${runImage('curl', 'byrnedo/alpine-curl:0.1.8')}; kubectl exec curl -- head -1 /etc/issue`, /^Welcome to Alpine Linux 3\.\d+\n$/],
  [`${runImage('ubuntu', 'ubuntu:22.04')}; kubectl exec ubuntu -- grep CODENAME /etc/lsb-release`, 'DISTRIB_CODENAME=jammy\n'],
  ['ssh worker-1 crictl pull appropriate/curl:3.1', /^Image is up to date/],
  ['ssh worker-1 crictl pull wbitt/network-multitool:3.22.2', /^Image is up to date/],
  ['ssh worker-1 crictl pull ghcr.io/nicolaka/netshoot:v0.13', /^Image is up to date/],
  ['. /usr/share/bash-completion/bash_completion && . /etc/bash_completion && type -t _init_completion', 'function\n'],
])('files and images: %s', expectOutput);

const HEALTH = '-k https://control-plane:6443/healthz';

test.each([
  [`curl -# -4 --no-progress-meter --proto =https --tlsv1.2 ${HEALTH}`, 'ok'],
  [
    `curl -# --create-dirs -o a/b/c -D head -k --url https://control-plane:6443/healthz; cat a/b/c; head -1 head`,
    /^#+ 100.0%\nokHTTP\/1.1 200/,
  ],
  [
    `curl -vG -A me -e there -b a=1 --data-urlencode 'q=a&b' ${HEALTH}`,
    /healthz\?q=a%26b .*User-Agent: me\n.*Referer: there\n> Cookie: a=1/s,
  ],
  [`curl --proto =http ${HEALTH}`, 'curl: (1) Protocol "https" disabled\n'],
  ['curl -sS --retry 2 --retry-connrefused localhost:1 2>&1 | wc -l; curl -sS --retry 2 localhost:1 2>&1 | wc -l', '3\n1\n'],
  ['curl -sk --fail-with-body https://control-plane:6443/api; echo $?', /Forbidden.*22\n$/s],
  ['mkdir -p t/a/b; touch t/a/x t/.h t/z; tree t', 't\n├── a\n│\u00a0\u00a0 ├── b\n│\u00a0\u00a0 └── x\n└── z\n\n3 directories, 2 files\n'],
  ['tree -F t/a/b', 't/a/b/\n\n0 directories, 0 files\n'],
  ['echo {} > j; echo "#!/usr/bin/env python3" > p; file -b j p', 'JSON text data\nPython script, ASCII text executable\n'],
  ['tree -aL 1 -I z --noreport t', 't\n├── .h\n└── a\n'],
  ['echo a > f; gzip -c f > g; file f g t /usr/bin/kubectl | tr -s " "', /^f: ASCII text\ng: gzip.*\nt: directory\n.*: ELF/],
  ['htpasswd -nbs ada password', 'ada:{SHA}W6ph5Mm5Pz8GgiULbPgzG37mj9g=\n\n'],
  [
    'htpasswd -cb auth a 1; htpasswd -b auth b 2; htpasswd -b auth a 3; htpasswd -D auth b; cat auth',
    /Updating.*\nDeleting.*\na:\$apr1\$.{8}\$.{22}\n$/,
  ],
])('programs: %s', expectOutput);

test('kustomize creates and edits a kustomization', async () => {
  await expectOutput(
    `set -e; mkdir site; cd site; kubectl create deployment web --image=nginx --dry-run=client -o yaml > web.yaml
    kustomize create --autodetect; echo '# Mine' >> kustomization.yaml
    kubectl create configmap map --dry-run=client -o yaml > map.yaml
    kustomize edit add resource 'm*.yaml' web.yaml
    kustomize edit set image nginx=httpd:2.4; kustomize edit set image 'nginx=*:1.10'
    kustomize edit set namespace shop; kustomize edit set replicas web=3; kustomize edit set namesuffix -- -a
    grep '#' kustomization.yaml; kustomize build | grep -E '^  (name|namespace|replicas):|image:'`,
    '# Mine\n  name: map-a\n  namespace: shop\n  name: web-a\n  namespace: shop\n  replicas: 3\n      - image: httpd:1.10\n',
  );
  await expectOutput(
    `cd site; kustomize edit add annotation 'team:"a,b"'; kustomize edit remove resource 'm*'; grep -E 'team|yaml' kustomization.yaml`,
    '- web.yaml\n  team: a,b\n',
  );
  await expectOutput(
    'cd site; kustomize create; kustomize edit add resource no.yaml; kustomize edit set replicas web',
    /exists\n.*no match\n.*NAME=COUNT\n$/,
  );
});
