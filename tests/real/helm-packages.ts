/** Compares how the real Helm and the lab's create, package, index and search charts, and lets each read the other's archive. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { parseAllDocuments } from 'yaml';
import type { Student } from '../simulation/student.ts';
import { runInLab, runWithRealHelm } from './helm-template.ts';
import type { Report } from './report.ts';

const SETTINGS = 'export HELM_REPOSITORY_CONFIG=$PWD/repositories.yaml HELM_REPOSITORY_CACHE=$PWD/cache';

/** With each of these values, the two charts from `helm create` have to give the same objects. */
const STARTER_VALUES = [
  'unused=1',
  'nameOverride=web,serviceAccount.create=false,image.tag=1.27,podLabels.a=b,podAnnotations.c=d,resources.limits.cpu=1,nodeSelector.e=f',
  'fullnameOverride=web,serviceAccount.name=me,serviceAccount.annotations.a=b,volumes[0].name=v,volumeMounts[0].name=v,tolerations[0].key=k',
  'autoscaling.enabled=true,autoscaling.targetMemoryUtilizationPercentage=50,podSecurityContext.fsGroup=1,securityContext.runAsUser=1',
  'ingress.enabled=true,ingress.className=nginx,ingress.tls[0].secretName=s,ingress.tls[0].hosts[0]=h,ingress.annotations.a=b',
  'httpRoute.enabled=true,httpRoute.annotations.a=b,affinity.a=b,imagePullSecrets[0].name=p,service.type=NodePort,service.port=81',
];

/** These lines have to print the same YAML documents. */
const YAML_LINES = [
  'helm create demo > /dev/null; helm show values demo',
  ...STARTER_VALUES.map((values) => `helm template web demo --set '${values}'`),
  'helm show all parent',
];

const SETUP = String.raw`mkdir -p parent/crds child cache
echo '{apiVersion: v2, name: child, version: 1.2.0, description: The child, keywords: [small]}' > child/Chart.yaml
echo '{apiVersion: v2, name: parent, version: 1.0.0, appVersion: "2", description: A parent with a child and a description that is too long,
  dependencies: [{name: child, version: ">=1 <2", repository: "file://../child", alias: kid, tags: [a], condition: kid.on,
  import-values: [{parent: p, child: c}, data]}]}' > parent/Chart.yaml
printf '# A comment\nsize: {of: 3}\n' > parent/values.yaml; echo 'read: me' > parent/README.md; echo 'kind: Crd' > parent/crds/a.yaml`;

/** These lines have to print the same text and end with the same exit code. */
const TEXT_LINES = [
  'find demo | LC_ALL=C sort; helm show chart demo; grep -v "^#" demo/.helmignore',
  'helm create "a b"; helm create missing/demo; helm create demo | sort; helm create',
  'helm create copy --starter $PWD/demo; find copy | LC_ALL=C sort; cat copy/Chart.yaml',
  'helm dependency list parent; helm dependency list child; helm package parent',
  'helm dependency update parent; grep -v generated parent/Chart.lock; helm dependency list parent; helm dependency build parent',
  'helm package parent child -d site; helm package child -d site/old --version 1.0.0-rc.1 --app-version 7; tar tzf site/parent-1.0.0.tgz',
  'helm package; helm package nothing; helm package child --version one',
  'for part in all chart values readme crds; do helm show $part site/parent-1.0.0.tgz; done; helm show values parent --jsonpath {.size.of}',
  'helm repo index site --url http://charts/; grep -Ev "created|generated|digest" site/index.yaml',
  'cp site/index.yaml cache/mine-index.yaml; echo "repositories: [{name: mine, url: \'http://charts\'}]" > repositories.yaml',
  'helm repo list; helm repo list -o json; helm repo list -o yaml; helm repo update other; helm repo add mine http://other',
  'helm search repo; helm search repo CHILD -l --devel; helm search repo small -o yaml; helm search repo -r "^p" -o json',
  'helm search repo nothing; helm search repo nothing --fail-on-no-result; helm search repo --version what; helm search repo -r "("',
  'helm pull mine/child --version 5; helm pull mine/other; helm pull other/child; helm pull child; helm show chart ./nothing',
  'helm repo remove other; helm repo remove mine; ls cache; helm repo remove mine',
  'helm instal; helm repo list extra; helm pull --wrong; helm version --template "{{ .GitTreeState }}"',
];

const documentsOf = (text: string): unknown[] => parseAllDocuments(text).map((document) => document.toJS() as unknown);

/** Runs the same lines with both programs, in a directory of each one's own. */
export async function comparePackages(student: Student): Promise<Report> {
  const directory = mkdtempSync(join(tmpdir(), 'helm-packages-'));
  const differences: string[] = [];
  let count = 0;
  const compare = async (line: string, read: (text: string) => unknown = (text) => text): Promise<void> => {
    const script = `${SETTINGS}; { ${line}\n} 2>&1; echo "# exit $?"`;
    const real = runWithRealHelm('bash', ['-c', script], directory).stdout.replaceAll(directory, '~');
    const lab = (await runInLab(student, `(cd /tmp/packages; ${script})`)).stdout.replaceAll('/tmp/packages', '~');
    count++;
    if (!isDeepStrictEqual(read(real), read(lab))) differences.push(`DIFFERENT ${line}\n--- real\n${real}--- lab\n${lab}`);
  };
  try {
    await student.sh('mkdir -p /tmp/packages');
    await compare(SETUP);
    for (const line of YAML_LINES) await compare(line, documentsOf);
    for (const line of TEXT_LINES) await compare(line);
    const [archive, { files }] = ['site/parent-1.0.0.tgz', student.lab];
    writeFileSync(join(directory, 'other.tgz'), await student.settle(files.read(`/tmp/packages/${archive}`)));
    await student.settle(files.write('/tmp/packages/other.tgz', readFileSync(join(directory, archive))));
    await compare('helm show all other.tgz; helm dependency list other.tgz | head -2');
  } finally {
    rmSync(directory, { recursive: true });
  }
  return { isPassed: differences.length === 0, lines: [...differences, `${count - differences.length} of ${count} lines print the same.`] };
}
