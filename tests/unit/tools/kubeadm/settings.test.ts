/** What kubeadm does with the validity periods and timeouts of a configuration file, and its structured output. */
import { beforeAll, describe, expect, it } from 'vitest';
import { kubeadm } from '#kubeadm';
import { createWorkbench } from '../../os/shell/workbench.ts';
import { createFakeApi, fakeKubeconfig } from '../kubectl/fake-api.ts';
import { controlPlane, PKI } from './control-plane.ts';

const HOUR_S = 3600;
const document = (text: string, version = 'v1beta4'): string => `apiVersion: kubeadm.k8s.io/${version}\nkind: ${text}\n`;

describe('kubeadm', () => {
  let site: Awaited<ReturnType<typeof controlPlane>>;
  beforeAll(async () => {
    site = await controlPlane();
  });

  async function runWith(config: string, line: string): Promise<string> {
    site.machine.files.write('/config.yaml', config);
    return (await site.run(`${line} --config /config.yaml`)).text;
  }

  async function hoursLeft(name: string): Promise<number> {
    const paths = ['certificates', 'certificateAuthorities'].map((list) => `{.${list}[?(@.name=="${name}")].residualTime}`);
    const { text } = await site.run(`certs check-expiration -o jsonpath=${paths.join('')}`);
    return Math.round(Number(text) / HOUR_S);
  }

  it('issues and renews certificates for the configured periods', async () => {
    const config = document('ClusterConfiguration\ncertificateValidityPeriod: 48h\ncaCertificateValidityPeriod: 96h');
    for (const name of ['etcd/ca', 'etcd/server', 'etcd/peer', 'etcd/healthcheck-client', 'apiserver-etcd-client'])
      for (const ending of ['crt', 'key']) site.machine.files.remove(`${PKI}/${name}.${ending}`);
    site.machine.files.remove('/etc/kubernetes/scheduler.conf');
    for (const line of ['init phase certs all', 'init phase kubeconfig scheduler', 'certs renew apiserver']) await runWith(config, line);
    const left: number[] = [];
    for (const name of ['etcd-ca', 'etcd-peer', 'scheduler.conf', 'apiserver', 'admin.conf']) left.push(await hoursLeft(name));
    expect(left).toEqual([96, 48, 48, 48, 8760]);
    expect(await runWith(config, 'init phase upload-config kubeadm --dry-run')).toContain('certificateValidityPeriod: 48h0m0s');
  });

  it("renews certificates while the cluster doesn't respond", async () => {
    expect((await site.run('certs renew apiserver')).text).toContain('Falling back to default configuration');
    expect(await hoursLeft('apiserver')).toBe(8760);
  });

  // Without its timeout, each command would outlast the minute that `run` allows.
  it.each([
    [
      'init --skip-phases=preflight,certs,kubeconfig,etcd,control-plane,kubelet-start',
      document('InitConfiguration\ntimeouts: { kubeletHealthCheck: 3s }'),
      'The kubelet is not healthy after 3s',
    ],
    ['init phase mark-control-plane', document('InitConfiguration\ntimeouts: { kubernetesAPICall: 2s }'), 'error execution phase'],
    [
      'join --skip-phases=preflight,control-plane-prepare,check-etcd,kubelet-start,etcd-join,kubelet-wait-bootstrap,control-plane-join',
      document(
        'JoinConfiguration\ncontrolPlane: { localAPIEndpoint: {} }\ntimeouts: { controlPlaneComponentHealthCheck: 5s }\ndiscovery: { bootstrapToken: { apiServerEndpoint: "10.0.0.11:6443", token: abcdef.0123456789abcdef, unsafeSkipCAVerification: true } }',
      ),
      'This can take up to 5s',
    ],
    [
      'join --ignore-preflight-errors=all',
      document(
        'JoinConfiguration\ntimeouts: { discovery: 4s }\ndiscovery: { bootstrapToken: { apiServerEndpoint: "10.0.0.11:6443", token: abcdef.0123456789abcdef, unsafeSkipCAVerification: true } }',
      ),
      'error execution phase preflight',
    ],
  ])('%s gives up after the configured time', async (line, config, text) => {
    expect(await runWith(config, line)).toContain(text);
  });

  it("gives up after v1beta3's discovery.timeout", async () => {
    const older = await controlPlane('1.36');
    const token = '{ apiServerEndpoint: "10.0.0.11:6443", token: abcdef.0123456789abcdef, unsafeSkipCAVerification: true }';
    older.machine.files.write(
      '/config.yaml',
      document(`JoinConfiguration\ndiscovery: { timeout: 4s, bootstrapToken: ${token} }`, 'v1beta3'),
    );
    expect((await older.run('join --ignore-preflight-errors=all --config /config.yaml')).text).toContain('error execution phase preflight');
  });

  it('prints an error without a prefix before 1.34', async () => {
    const { machine, run } = await controlPlane('1.33');
    machine.files.write('/config.yaml', document('InitConfiguration\ntimeouts: { kubeletHealthCheck: 3s }'));
    expect(
      (await run('init --skip-phases=preflight,certs,kubeconfig,etcd,control-plane,kubelet-start --config /config.yaml')).text,
    ).toContain('\nerror execution phase wait-control-plane');
  });

  it('warns about the fields that have no effect, and only about those', async () => {
    const defaults = (await site.run('config print init-defaults')).text;
    expect(await runWith(defaults, 'config images list')).not.toContain('no effect');
    const changed = `${defaults}featureGates: { RootlessControlPlane: true }\n`;
    expect((await runWith(changed, 'config images list')).match(/\S+(?= has no effect)/g)).toEqual(['ClusterConfiguration.featureGates']);
  });

  it.each([
    ['config images list -o foo', /unable to match a printer suitable for the output format "foo"/],
    ['token list -o go-template={{.token}}', /--output is not simulated for "go-template"/],
    ['completion fish', /unsupported shell type "fish"/],
  ])('%s prints %s', async (line, pattern) => {
    expect((await site.run(line)).text).toMatch(pattern);
  });
});

describe('kubeadm in a shell', () => {
  async function withApi(): Promise<(line: string) => Promise<string>> {
    const bench = await createWorkbench({ kubeadm }, { KUBECONFIG: '/tmp/kubeconfig' });
    bench.machine.spawn(createFakeApi(8001).program, { name: 'kube-apiserver' });
    bench.machine.files.write('/tmp/kubeconfig', fakeKubeconfig(8001));
    return async (line) => {
      const { stdout, stderr } = await bench.run(line);
      return stdout + stderr;
    };
  }

  it('lists tokens as YAML', async () => {
    const run = await withApi();
    await run('kubeadm token create abcdef.0123456789abcdef --ttl 0 --description hi');
    expect(await run('kubeadm token list -o yaml')).toBe(
      'apiVersion: output.kubeadm.k8s.io/v1alpha3\ndescription: hi\ngroups:\n- system:bootstrappers:kubeadm:default-node-token\nkind: BootstrapToken\ntoken: abcdef.0123456789abcdef\nusages:\n- authentication\n- signing\n',
    );
  });
});
