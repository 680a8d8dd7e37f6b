/** kubectl config, with the output of kubectl 1.33. */
import { beforeEach, describe, expect, it } from 'vitest';
import { RELEASE_VARIABLE } from '#releases';
import type { Workbench } from '../../../../os/shell/workbench.ts';
import { createKubectlBench } from '../../kubectl-bench.ts';

describe('kubectl config', () => {
  let bench: Workbench;
  beforeEach(async () => {
    ({ bench } = await createKubectlBench());
  });

  it('shows and changes the kubeconfig', async () => {
    expect((await bench.run('kubectl config set-context --current --namespace=team-a')).stdout).toBe(
      'Context "kubernetes-admin@kubernetes" modified.\n',
    );
    expect((await bench.run("kubectl config view --minify -o jsonpath='{..namespace}'")).stdout).toBe('team-a');
    expect((await bench.run('kubectl get pods')).stderr).toBe('No resources found in team-a namespace.\n');
    expect((await bench.run('kubectl config use-context nowhere')).stderr).toBe('error: no context exists with the name: "nowhere"\n');
    expect((await bench.run('kubectl config get-contexts')).stdout).toBe(
      'CURRENT   NAME                          CLUSTER      AUTHINFO           NAMESPACE\n*         kubernetes-admin@kubernetes   kubernetes   kubernetes-admin   team-a\n',
    );
  });

  it('hides credentials in the kubeconfig, except with --raw or --flatten', async () => {
    await bench.run('kubectl config set-credentials guest --token=open-sesame');
    expect((await bench.run('kubectl config view')).stdout).not.toContain('open-sesame');
    for (const flag of ['--raw', '--flatten'])
      expect((await bench.run(`kubectl config view ${flag}`)).stdout, flag).toContain('token: open-sesame');
  });
});

describe('kubectl config', () => {
  let bench: Workbench;
  beforeEach(async () => {
    ({ bench } = await createKubectlBench({ [RELEASE_VARIABLE]: '1.33' }));
    bench.machine.files.write('/home/student/ca.crt', 'cert\n');
  });

  /** Runs lines one after the other against a kubeconfig of its own; gives what the last printed. */
  async function withConfig(...lines: readonly string[]): Promise<{ stdout: string; stderr: string; code: number }> {
    let last = { stdout: '', stderr: '', code: 0 };
    for (const line of lines) last = await bench.run(`cd ~ && export KUBECONFIG=~/own && kubectl config ${line}`);
    return last;
  }

  it('makes and merges clusters, users and contexts, and writes them by name', async () => {
    expect((await withConfig('set-cluster b --server=https://1.2.3.4 --certificate-authority=ca.crt --embed-certs')).stdout).toBe(
      'Cluster "b" set.\n',
    );
    expect((await withConfig('set-cluster a --insecure-skip-tls-verify=true')).stdout).toBe('Cluster "a" set.\n');
    expect((await withConfig('set-credentials u --token=abc')).stdout).toBe('User "u" set.\n');
    expect((await withConfig('set-credentials u --username=x --password=y')).stdout).toBe('User "u" set.\n');
    expect((await withConfig('set-context c --cluster=b --user=u --namespace=ns1')).stdout).toBe('Context "c" created.\n');
    expect(bench.machine.files.readText('/home/student/own')).toBe(`apiVersion: v1
clusters:
- cluster:
    insecure-skip-tls-verify: true
    server: ""
  name: a
- cluster:
    certificate-authority-data: Y2VydAo=
    server: https://1.2.3.4
  name: b
contexts:
- context:
    cluster: b
    namespace: ns1
    user: u
  name: c
current-context: ""
kind: Config
preferences: {}
users:
- name: u
  user:
    password: "y"
    username: x
`);
  });

  it('keeps paths of certificates relative to the file', async () => {
    await withConfig('set-credentials u --client-certificate=ca.crt --client-key=ca.crt');
    expect(bench.machine.files.readText('/home/student/own')).toContain('client-certificate: ca.crt\n');
  });

  it('renames, sets and unsets single values', async () => {
    await withConfig('set-context c --cluster=b --user=u', 'use-context c');
    expect((await withConfig('rename-context c d')).stdout).toBe('Context "c" renamed to "d".\n');
    expect((await withConfig('current-context')).stdout).toBe('d\n');
    expect((await withConfig('set contexts.d.namespace x')).stdout).toBe('Property "contexts.d.namespace" set.\n');
    expect((await withConfig('view -o jsonpath={.contexts[0].context.namespace}')).stdout).toBe('x');
    expect((await withConfig('unset contexts.d.namespace')).stdout).toBe('Property "contexts.d.namespace" unset.\n');
    expect((await withConfig('unset current-context')).stdout).toBe('Property "current-context" unset.\n');
    expect((await withConfig('current-context')).stderr).toBe('error: current-context is not set\n');
    expect((await withConfig('delete-context d')).stdout).toBe('deleted context d from /home/student/own\n');
  });

  it('refuses what kubectl refuses', async () => {
    const refusal = async (line: string): Promise<string> => (await withConfig(line)).stderr;
    expect(await refusal('set-cluster')).toBe('error: Unexpected args: []\n');
    expect(await refusal('set-cluster c --certificate-authority=nope --embed-certs')).toBe(
      'error: could not stat certificate-authority file nope: stat nope: no such file or directory\n',
    );
    expect(await refusal('set-credentials u --token=a --username=b')).toBe(
      'error: you cannot specify more than one authentication method at the same time: --token, --username/--password\n',
    );
    expect(await refusal('set foo.bar x')).toBe('error: unable to parse foo.bar after [] at api.Config\n');
    expect(await refusal('delete-user u')).toBe('error: cannot delete user u, not in /home/student/own\n');
    expect(await refusal('rename-context c d')).toBe(`error: cannot rename the context "c", it's not in /home/student/own\n`);
  });
});

describe('kubectl config with two contexts', () => {
  const NAMES = "-o 'jsonpath={.contexts[*].name} {.clusters[*].name} {.users[*].name}'";
  const CONFIG = `apiVersion: v1
kind: Config
clusters: [{name: east, cluster: {server: https://east.test}}, {name: west, cluster: {server: https://west.test}}]
users: [{name: ada, user: {}}, {name: bob, user: {}}]
contexts: [{name: dev, context: {cluster: east, user: ada}}, {name: prod, context: {cluster: west, user: bob, namespace: shop}}]
current-context: prod
`;

  it.each([
    [[`view --minify ${NAMES}`], 'prod west bob'],
    [[`view --minify --context=dev ${NAMES}`], 'dev east ada'],
    [['use-context dev', `view --minify ${NAMES}`], 'dev east ada'],
    [['get-contexts --no-headers'], ' dev east ada \n* prod west bob shop\n'],
    [['get-contexts dev -o name'], 'dev\n'],
    [['get-clusters'], 'NAME\neast\nwest\n'],
    [['get-users'], 'NAME\nada\nbob\n'],
    [['set-context prod --user=ada', 'get-contexts prod --no-headers'], '* prod west ada shop\n'],
    [['rename-context dev test', 'current-context'], 'prod\n'],
    [['delete-context dev', `view ${NAMES}`], 'prod east west ada bob'],
    [['delete-cluster east', 'delete-user bob', `view ${NAMES}`], 'dev prod west ada'],
  ])('%j ends with %j', async (lines, output) => {
    const { bench } = await createKubectlBench();
    bench.machine.files.write('/home/student/.kube/config', CONFIG);
    let stdout = '';
    for (const line of lines) ({ stdout } = await bench.run(`kubectl config ${line}`));
    expect(stdout.replace(/ +/g, ' ')).toBe(output);
  });
});
