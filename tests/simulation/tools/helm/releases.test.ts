/** Helm's releases in a running cluster. `npm run test:real -- --record --only releases` records the transcripts with the real Helm. */
// @covers src/cluster/lazy/helm.ts
import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { SCENARIOS } from '../../../real/helm-release-steps.ts';
import { bootWithChart, labHelm, runScenario, TRANSCRIPTS_FOLDER } from '../../../real/helm-transcripts.ts';
import { type Student } from '../../student.ts';

let student: Student;
beforeAll(async () => {
  student = await bootWithChart();
});
afterAll(() => student.lab.close());

async function errorOf(line: string): Promise<string | undefined> {
  const output = await student.attempt(line, 120_000);
  expect(output?.exitCode).toBe(1);
  return output?.stderr;
}

/** Installs a manifest as the only variable part of the scenarios' chart. */
const installing = (name: string, manifest: object, flags: string): string =>
  `helm upgrade -i ${name} ./app -n ${name} --create-namespace ${flags} --set-literal 'extra=${JSON.stringify(manifest)}'`;

const podTemplate = (port: number): object => ({
  selector: { matchLabels: { app: 'web' } },
  template: {
    metadata: { labels: { app: 'web' } },
    spec: { containers: [{ name: 'web', image: 'nginx:1.27', readinessProbe: { periodSeconds: 1, tcpSocket: { port } } }] },
  },
});

describe('helm', () => {
  it('creates the definitions in crds/ unless --skip-crds is set', async () => {
    await student.sh('kubectl delete crd widgets.example.com --ignore-not-found');
    const install = 'helm install crds ./app -n crds --create-namespace --set widget.a=1';
    expect(await errorOf(`${install} --skip-crds`)).toContain('no matches for kind "Widget"');
    await student.sh(install);
    expect(await student.sh('kubectl get widgets -n crds -o name')).toBe('widget.example.com/crds\n');
  });

  it.each(Object.keys(SCENARIOS))('prints what the real Helm prints in the scenario "%s"', async (name) => {
    expect(await runScenario(student, name, labHelm(student))).toBe(readFileSync(`${TRANSCRIPTS_FOLDER}/${name}.txt`, 'utf8'));
  });

  it('installs a chart that helm create made', async () => {
    await student.sh('helm create shop');
    await student.sh('helm install one ./shop');
    expect(await student.sh('helm list')).toMatch(/one\s+default\s+1\s.*deployed/);
    expect(await student.sh('kubectl get deployment one-shop')).toMatch(/one-shop +\d\/1/);
  });

  it('makes a name from the chart or from a template, and lists releases across namespaces and by date', async () => {
    await student.sh('helm install ./app/ -g -n names --create-namespace');
    await student.sh(`helm install ./app --name-template 'app-{{ "X" | lower }}' -n names`);
    expect(await student.sh('helm list -Aq --filter ^app-')).toMatch(/^app-\d{10}\napp-x\n$/);
    await student.sh('helm install a ./app -n names');
    expect(await student.sh('helm list -q --date -n names')).toMatch(/^app-\d{10}\napp-x\na\n$/);
  });

  it.each([
    ['StatefulSet', {}],
    ['ReplicaSet', {}],
    ['DaemonSet', { updateStrategy: { rollingUpdate: { maxUnavailable: 0, maxSurge: 1 } } }],
  ])('waits for the pods of a %s', async (kind, spec) => {
    const name = kind.toLowerCase();
    const workload = (port: number): object => ({
      apiVersion: 'apps/v1',
      kind,
      metadata: { name },
      spec: { ...podTemplate(port), ...spec },
    });
    expect(await errorOf(installing(name, workload(81), '--rollback-on-failure --timeout 5s'))).toMatch(
      new RegExp(`resource ${kind}/${name}/${name} not ready. status: InProgress, message: .*\ncontext deadline exceeded`),
    );
    await student.sh(installing(name, workload(80), '--wait'));
    await student.sh(installing(name, workload(80), '--wait=legacy'));
    expect(await student.sh(`kubectl get pods -n ${name}`)).toMatch(/1\/1 +Running/);
  });

  it.each([
    ['Service', { type: 'LoadBalancer', loadBalancerClass: 'example.com/none', ports: [{ port: 80 }] }],
    ['PersistentVolumeClaim', { storageClassName: 'none', accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } }],
  ])('times out with --wait=legacy on a %s that stays pending', async (kind, spec) => {
    const name = kind.toLowerCase();
    const line = installing(name, { apiVersion: 'v1', kind, metadata: { name }, spec }, '--wait=legacy --timeout 3s');
    expect(await errorOf(line)).toBe('Error: context deadline exceeded\n');
  });

  it('stops waiting for a StatefulSet whose pod keeps crashing', async () => {
    const template = {
      metadata: { labels: { app: 'web' } },
      spec: { containers: [{ name: 'web', image: 'busybox:1.36', command: ['false'], readinessProbe: { tcpSocket: { port: 80 } } }] },
    };
    const set = { apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name: 'db' }, spec: { ...podTemplate(80), template } };
    expect(await errorOf(installing('crash', set, '--wait'))).toBe(
      'Error: resource StatefulSet/crash/db not ready. status: Failed, message: 1 pods have failed\n',
    );
  });

  it('prints the logs of a test whose pod is deleted after it succeeds', async () => {
    const annotations = { 'helm.sh/hook': 'test', 'helm.sh/hook-delete-policy': 'hook-succeeded' };
    const spec = { restartPolicy: 'Never', containers: [{ name: 'check', image: 'busybox:1.36', command: ['echo', 'fine'] }] };
    await student.sh(installing('brief', { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'check', annotations }, spec }, ''));
    expect(await student.sh('helm test brief -n brief --logs')).toContain('POD LOGS: check\nfine\n');
    expect(await student.sh('kubectl get pods -n brief -o name')).toBe('');
  });

  it("doesn't delete other objects in place of one without a name", async () => {
    await student.sh(
      installing('nameless', { apiVersion: 'v1', kind: 'ConfigMap', metadata: { generateName: 'a-' } }, '--server-side=false'),
    );
    await student.sh('kubectl create configmap mine -n nameless');
    expect(await errorOf('helm uninstall nameless -n nameless')).toContain('resource name may not be empty');
    expect(await student.sh('kubectl get configmap mine -n nameless -o name')).toBe('configmap/mine\n');
  });

  describe('after a failure', () => {
    const configMap = (more: object = {}, metadata: object = {}): object => ({
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: 'extra', ...metadata },
      ...more,
    });
    async function historyOf(name: string): Promise<string[]> {
      const revisions = JSON.parse(await student.sh(`helm history ${name} -n ${name} -o json`)) as {
        status: string;
        description: string;
      }[];
      return revisions.map(({ status, description }) => `${status}: ${description.split(':')[0]}`);
    }

    it("has no deployed revision if a rollback couldn't change an object", async () => {
      await student.sh(installing('fixed', configMap({ data: { a: '1' } }), ''));
      await student.sh(installing('fixed', configMap({ data: { a: '2' }, immutable: true }), ''));
      expect(await errorOf('helm rollback fixed -n fixed --cleanup-on-fail')).toMatch(
        /^Error: server-side apply failed for object fixed\/extra .*immutable/m,
      );
      expect(await historyOf('fixed')).toEqual([
        'superseded: Install complete',
        'superseded: Upgrade complete',
        'failed: Rollback "fixed" failed',
      ]);
    });

    it('keeps the deployed revision if a rollback timed out', async () => {
      const spec = { type: 'LoadBalancer', loadBalancerClass: 'example.com/none', ports: [{ port: 80 }] };
      await student.sh(installing('slow', { apiVersion: 'v1', kind: 'Service', metadata: { name: 'extra' }, spec }, ''));
      await student.sh(installing('slow', configMap(), ''));
      expect(await errorOf('helm rollback slow -n slow --wait=legacy --timeout 1s --cleanup-on-fail')).toBe(
        'Error: release slow failed: context deadline exceeded\n',
      );
      expect(await historyOf('slow')).toEqual([
        'superseded: Install complete',
        'deployed: Upgrade complete',
        'failed: Release "slow" failed',
      ]);
      expect(await student.sh('kubectl get service extra -n slow -o name')).toBe('service/extra\n');
    });

    it("stops uninstalling if it can't delete an object, but finishes if an object only lingers", async () => {
      await student.sh(installing('held', configMap({}, { finalizers: ['example.com/hold'] }), ''));
      await student.sh('kubectl -n held create role records --verb list,update --resource secrets');
      await student.sh('kubectl -n held create rolebinding records --role records --user ada');
      expect(await errorOf('helm uninstall held -n held --kube-as-user ada')).toMatch(
        /^WARNING: .*forbidden[^]*\nError: failed to delete release: held\n$/,
      );
      expect(await historyOf('held')).toEqual(['uninstalling: Deletion in progress (or silently failed)']);
      expect(await errorOf('helm uninstall held -n held --wait=legacy --timeout 1s --keep-history')).toBe(
        'Error: uninstallation completed with 1 error(s): context deadline exceeded\n',
      );
      expect(await historyOf('held')).toEqual(['uninstalled: Uninstallation complete']);
      await student.sh('helm uninstall held -n held');
      expect(await student.sh('helm list -q -n held')).toBe('');
    });
  });

  it.each([
    ['--reuse-values', { image: { name: 'web', tag: 2 }, size: 1 }],
    ['--reset-then-reuse-values', { image: { name: 'web', tag: 2 }, size: 9 }],
    ['--reset-values', { image: { tag: 2 }, size: 9 }],
  ])('upgrade %s lets a new value win, and computes %j after a default has changed', async (flag, values) => {
    const name = flag.slice(2);
    await student.sh(`mkdir ${name} && cp app/Chart.yaml ${name} && echo 'size: 1' > ${name}/values.yaml`);
    await student.sh(`helm install ${name} ./${name} -n values --create-namespace --set image.name=web,image.tag=1`);
    await student.sh(`echo 'size: 9' > ${name}/values.yaml && helm upgrade ${name} ./${name} -n values ${flag} --set image.tag=2`);
    expect(JSON.parse(await student.sh(`helm get values ${name} -n values --all -o json`))).toEqual(values);
  });

  it('keeps ten revisions in the order of their numbers, and a dry run changes none', async () => {
    const helm = (line: string): Promise<string> => student.sh(`helm ${line} -n long`);
    await student.sh('mkdir long && cp app/Chart.yaml long');
    for (let size = 1; size <= 11; size++) await helm(`upgrade -i long ./long --create-namespace --set size=${size}`);
    for (const line of ['rollback long 3', 'uninstall long']) await helm(`${line} --dry-run`);
    expect((await helm('history long')).match(/^\d+/gm)).toEqual(['2', '3', '4', '5', '6', '7', '8', '9', '10', '11']);
    expect(await helm('status long --revision 9')).toContain('STATUS: superseded\nREVISION: 9\n');
    await helm('rollback long');
    expect(await helm('get values long -o json')).toBe('{"size":10}\n');
    expect(await helm('list --no-headers')).toMatch(/^long\s+long\s+12\s.*\sdeployed\s+app-0\.1\.0\s+1\.27\s*$/);
  });

  it('tells releases of one name apart by their namespaces, and lists them by state', async () => {
    const list = (flags: string): Promise<string> =>
      student.sh(`helm list -A --filter twin ${flags} -o json | jq -r '.[].namespace' | sort`);
    for (const namespace of ['left', 'right']) await student.sh(`helm install twin ./app -n ${namespace} --create-namespace`);
    await errorOf('helm install twin ./app -n broken --create-namespace --set-file extra=no-ports.txt');
    await student.sh('helm uninstall twin -n left --keep-history');
    expect(await list('')).toBe('broken\nleft\nright\n');
    expect(await list('--deployed')).toBe('right\n');
    expect(await list('--failed --uninstalled')).toBe('broken\nleft\n');
  });

  it('applies later values files over earlier ones, and --set over both', async () => {
    await student.sh(
      "echo '{color: red, size: 2, probe: 1, labels: {a: old, b: old}}' > base.yaml && echo '{size: 3, probe: 2, labels: {b: new}}' > prod.yaml",
    );
    await student.sh('helm install files ./app -n files --create-namespace --set probe=3 -f base.yaml -f prod.yaml --description Mine');
    expect(await student.sh('helm get values files -n files -o json')).toBe(
      '{"color":"red","labels":{"a":"old","b":"new"},"probe":3,"size":3}\n',
    );
    expect(await student.sh('helm history files -n files')).toMatch(/\sMine\s*$/);
  });

  it('leaves out the notes with --hide-notes, and the hooks of uninstall with --no-hooks', async () => {
    const farewell = {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: 'farewell', annotations: { 'helm.sh/hook': 'post-delete' } },
    };
    expect(await student.sh(installing('quiet', farewell, '--hide-notes'))).not.toContain('NOTES');
    await student.sh('helm uninstall quiet -n quiet --no-hooks');
    expect(await student.sh('kubectl get configmap quiet farewell -n quiet --ignore-not-found')).toBe('');
  });

  it('skips a damaged record with a warning', async () => {
    await student.sh('helm install good ./app -n damaged --create-namespace');
    await student.sh('kubectl -n damaged create secret generic bad --from-literal release=AAAA');
    await student.sh('kubectl -n damaged label secret bad owner=helm');
    expect(await student.sh('helm list -q -n damaged 2>&1')).toBe(
      `WARNING: skipping the Secret "bad", which doesn't hold a valid release\ngood\n`,
    );
  });

  it.each([
    ['helm list --kube-as-user ada', /^Error: list: failed to list: secrets is forbidden: User "ada"/],
    ['helm list --kube-apiserver https://127.0.0.1:1', /^Error: kubernetes cluster unreachable: Get .*connection refused/],
    ['helm list --filter "("', /^Error: error parsing regexp: missing closing \)/],
    ['helm list -l "a b"', /^Error: unable to parse requirement/],
    ['HELM_DRIVER=configmap helm list', /HELM_DRIVER=configmap/],
    ['helm test one --filter check', /use name=TEST/],
  ])('refuses %s', async (line, message) => {
    expect(await errorOf(line)).toMatch(message);
  });
});
