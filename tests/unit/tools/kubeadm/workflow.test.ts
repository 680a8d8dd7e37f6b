/** kubeadm's phases and command line: a command does what it was asked for and nothing else. */
// @covers src/tools/kubeadm/commands/version.ts
// @covers src/tools/kubeadm/index.ts
import { beforeAll, describe, expect, it } from 'vitest';
import { PREVIOUS } from '../../../current-release.ts';
import { controlPlane, everyFile, PKI } from './control-plane.ts';
import realHelp from './real-help.json' with { type: 'json' };

type Site = Awaited<ReturnType<typeof controlPlane>>;

const EVERYWHERE = ['help', 'add-dir-header', 'rootfs', 'skip-headers', 'v'];
const TOKEN = 'abcdef.0123456789abcdef';
const JOIN = `join 10.0.0.11:6443 --token ${TOKEN} --discovery-token-unsafe-skip-ca-verification`;
const ETCD_FILE = '/var/lib/etcd/member';
const MANIFEST = '/etc/kubernetes/manifests/kube-apiserver.yaml';
const TMP_FILE = '/etc/kubernetes/tmp/backup';

const CONFIGS: Readonly<Record<string, string>> = {
  dry: 'kind: ResetConfiguration\ndryRun: true\nforce: true',
  skip: 'kind: ResetConfiguration\nforce: true\nskipPhases: [cleanup-node]',
  'bad-skip': 'kind: ResetConfiguration\nforce: true\nskipPhases: [cleanup]',
  typo: 'kind: ResetConfiguration\nforce: true\ndryrun: true',
  word: 'kind: ResetConfiguration\nforce: true\ndryRun: maybe',
  'dry-init': 'kind: InitConfiguration\ndryRun: true\nskipPhases: [preflight]',
  'bad-init': 'kind: InitConfiguration\nskipPhases: [preflight, addon/dns]',
  elsewhere: 'kind: ClusterConfiguration\ncertificatesDir: /pki',
  misspelled: 'kind: ClusterConfiguration\nnetworking: { podSubnets: 10.0.0.0/16 }',
  'argument-map': 'kind: ClusterConfiguration\napiServer: { extraArgs: { v: "4" } }',
  'small-subnet': 'kind: ClusterConfiguration\nnetworking: { podSubnet: 10.0.0.0/25 }',
  ignored: 'kind: ClusterConfiguration\nnetworking:\nfeatureGates: { RootlessControlPlane: true }',
  'no-discovery': 'kind: JoinConfiguration\ndiscovery: {}',
  'bad-upgrade': 'kind: UpgradeConfiguration\nnode: { skipPhases: [upload-config] }',
};

async function prepared(): Promise<Site> {
  const site = await controlPlane();
  const { files } = site.machine;
  for (const [name, text] of Object.entries(CONFIGS)) files.write(`/${name}.yaml`, `apiVersion: kubeadm.k8s.io/v1beta4\n${text}\n`);
  for (const path of [ETCD_FILE, TMP_FILE, '/pki/other.crt']) {
    files.makeDirectory(path.slice(0, path.lastIndexOf('/')), { recursive: true });
    files.write(path, 'data');
  }
  return site;
}

describe('kubeadm', () => {
  let site: Site;
  beforeAll(async () => {
    site = await prepared();
  });

  const unchangedBy = async (line: string): ReturnType<Site['run']> => {
    const before = everyFile(site.machine.files);
    const outcome = await site.run(line);
    expect(everyFile(site.machine.files)).toEqual(before);
    return outcome;
  };

  it('has the phases and the flags that the help of kubeadm 1.33.4 lists', async () => {
    const recorded = await controlPlane('1.33');
    for (const [command, real] of Object.entries<{ flags: string; phases?: string }>(realHelp)) {
      const { text } = await recorded.run(`${command} --help`);
      const flags = text.split('\nFlags:')[1]!.match(/(?<=^ +(-\w, )?--)[\w-]+/gm)!;
      const phases = text
        .split('```')[1]
        ?.match(/(?<=^ *)\/?[a-z-]+/gm)
        ?.join(' ');
      expect({ flags: flags.filter((name) => !EVERYWHERE.includes(name)).join(' '), phases }, command).toEqual(real);
    }
  });

  it.each([
    ...['True', 'TRUE', 't', '1'].map((word) => [`reset -f --dry-run=${word}`, '[dryrun] Would stop the kubelet service']),
    ['--dry-run reset -f', '[dryrun] Would stop the kubelet service'],
    ['reset --config /dry.yaml', '[dryrun] Would stop the kubelet service'],
    ['reset phase preflight -f', '[preflight] Running pre-flight checks'],
    ['reset phase cleanup-node --dry-run', '[dryrun] Would delete files'],
    ['reset phase remove-etcd-member --dry-run', '[dryrun] Would remove the etcd member'],
    ['reset phase', 'Available Commands:'],
    ['reset -f --help', 'remove-etcd-member'],
    ['reset -f --skip-phases remove-etcd-member,cleanup-node', 'The reset process does not'],
    ['init --config /dry-init.yaml', '[dryrun] Finished'],
    [`init phase control-plane all --dry-run --kubernetes-version ${PREVIOUS}.1`, `kube-scheduler:v${PREVIOUS}.1`],
    ['init phase addon coredns --print-manifest', 'kind: Deployment'],
    ['init --dry-run --skip-phases preflight --token-ttl 0 --skip-token-print', 'token-secret'],
    ['join phase control-plane-prepare', 'Available Commands:'],
    ['join phase control-plane-join all', ''],
    [`token create ${TOKEN} --dry-run --print-join-command=True`, `kubeadm join 10.0.0.11:6443 --token ${TOKEN}`],
    ['token create --dry-run --groups system:bootstrappers:x', btoa('system:bootstrappers:x')],
    ['init phase etcd local --dry-run --config /misspelled.yaml', 'unknown field "networking.podSubnets"'],
    ['init phase etcd local --dry-run --config /ignored.yaml', 'ClusterConfiguration.featureGates has no effect in the lab'],
    ['config validate --config /elsewhere.yaml', 'ok'],
    ['config images list -o json', '"kind": "Images"'],
    ['version --vmodule=token=5', '--vmodule has no effect in the lab'],
    ['config images list --image-repository example.com', 'example.com/coredns:'],
  ])('%s changes no file', async (line, said) => {
    const { code, text } = await unchangedBy(line!);
    expect(text).toContain(said);
    expect(code).toBe(0);
  });

  it.each([
    ['reset -f --dry-run=yes', 'invalid argument "yes" for "--dry-run" flag: strconv.ParseBool: parsing "yes": invalid syntax'],
    ['reset -f --dry-run true', 'unknown command "true" for "kubeadm reset"'],
    ['reset -f --dryrun', 'unknown flag: --dryrun'],
    ['reset -f -dry-run', "unknown shorthand flag: 'd' in -dry-run"],
    ['reset --force=False', "error execution phase preflight: won't proceed"],
    ['reset -f worker-1', 'unknown command "worker-1" for "kubeadm reset"'],
    ['reset -f -- phase preflight', 'unknown command "phase" for "kubeadm reset"'],
    ['reset phase cleanup -f', 'unknown command "cleanup" for "kubeadm reset phase"'],
    ['reset phase cleanup-node now', 'unknown command "now" for "kubeadm reset phase cleanup-node"'],
    ['reset phase remove-etcd-member -f', "unknown shorthand flag: 'f' in -f"],
    ['reset -f --skip-phases remove-etcd', 'invalid phase name: remove-etcd'],
    ['reset -f --cert-dir pki', 'certificatesDir: Invalid value: "pki": path is not absolute'],
    ['reset -f --rootfs /mnt', '--rootfs is not simulated'],
    ['reset -f --cri-socket unix:///run/crio/crio.sock', '--cri-socket is not simulated'],
    ['reset -f --config /none.yaml', 'no such file or directory'],
    ['reset -f --config /dry-init.yaml', 'no ResetConfiguration found'],
    ['reset --config /bad-skip.yaml', 'invalid phase name: cleanup'],
    ['reset --config /typo.yaml', 'unknown field "dryrun"'],
    ['reset --config /word.yaml', 'cannot unmarshal string into Go struct field ResetConfiguration.dryRun of type bool'],
    ['init --config /bad-init.yaml', 'invalid phase name: addon/dns'],
    ['init --pod-network-cidr=abc', 'networking.podSubnet: Invalid value: "abc": couldn\'t parse subnet'],
    ['init --apiserver-advertise-address=abc', 'couldn\'t use "abc" as "apiserver-advertise-address", must be ipv4 or ipv6 address'],
    ['init --pod-network-cidr=10.0.0.0/7', 'pod subnet mask (7) and node-mask (24) difference is greater than 16'],
    ['init --pod-network-cidr=10.0.0.0/16,10.1.0.0/16', 'expected one (IPv4 or IPv6) CIDR or two CIDRs from each family'],
    ['init --service-cidr=10.0.0.0/8', 'specified service subnet is too large; for 32-bit addresses, the mask must be >= 12'],
    ['init --service-cidr=10.0.0.0/29', 'subnet with 8 address(es) is too small, the minimum is 10'],
    ['init --service-dns-domain=A_b', 'networking.dnsDomain: Invalid value: "A_b": a lowercase RFC 1123 subdomain'],
    ['init --control-plane-endpoint=https://lb:6443', "host 'https://lb:6443' must be a valid IP address"],
    ['init --control-plane-endpoint=lb:99999', 'hostport lb:99999: port 99999 must be a valid number between 1 and 65535'],
    ['init --apiserver-cert-extra-sans=*.a.b,a_b', 'apiServer.certSANs: Invalid value: "a_b": altname is not a valid IP address'],
    ['init --node-name=A_b', 'nodeRegistration.name: Invalid value: "a_b"'],
    ['init --kubernetes-version=1.31.0', `control plane version >= ${PREVIOUS}.0. Current version: v1.31.0`],
    ['init --certificate-key=abcd', 'invalid certificate key size 2, the key must be an AES key of size 32'],
    ['init --ignore-preflight-errors=all,Swap', "don't specify individual checks if 'all' is used"],
    ['init --config /argument-map.yaml', 'apiServer.extraArgs of type []v1beta4.Arg'],
    ['config validate --config /misspelled.yaml', 'strict decoding error: unknown field "networking.podSubnets"'],
    ['config validate --config /small-subnet.yaml', 'the size of pod subnet with mask 25 is smaller than the size of node subnet'],
    ['config validate --config /no-discovery.yaml', 'bootstrapToken or file must be set'],
    ['certs renew all --dry-run', 'unknown flag: --dry-run'],
    ['certs generate-csr', 'file already exists: key or CSR /etc/kubernetes/pki/apiserver'],
    ['init --token=abc', 'the bootstrap token "abc" was not of the form'],
    ['init phase control-plane all --kubernetes-version=banana', 'version "banana" doesn\'t match patterns'],
    ['init phase control-plane all --patches /patches', 'could not list patch files for path "/patches"'],
    ['init phase control-plane scheduler apiserver', 'unknown command "apiserver"'],
    ['init phase certs all --cert-dir /pki', '--cert-dir is not simulated'],
    ['certs renew all --cert-dir /pki', '--cert-dir is not simulated'],
    ['certs renew all --config /elsewhere.yaml', 'certificatesDir is not simulated'],
    ['certs renew all apiserver', 'unknown command "apiserver" for "kubeadm certs renew all"'],
    [`${JOIN} --skip-phases kubelet`, 'invalid phase name: kubelet'],
    [`${JOIN} more`, 'accepts at most 1 arg(s), received 2'],
    ['join phase nonsense', 'unknown command "nonsense" for "kubeadm join phase"'],
    ['upgrade apply -f', 'missing one or more required arguments. Required arguments: [version]'],
    ['upgrade apply -f banana', 'version "banana" doesn\'t match patterns'],
    ['upgrade apply -f v1.33.14 --skip-phases addon/dns', 'invalid phase name: addon/dns'],
    ['upgrade node v1.33.14', 'unknown command "v1.33.14" for "kubeadm upgrade node"'],
    ['upgrade node --config /bad-upgrade.yaml', 'invalid phase name: upload-config'],
    ['token create --print-join-command=banana', 'strconv.ParseBool: parsing "banana": invalid syntax'],
    ['token create --usages admin', 'invalid bootstrap token usage string: admin'],
    ['token delete abcdef short', "given token didn't match pattern"],
    ['config migrate --old-config /dry.yaml --new-config /skip.yaml --dry-run', 'unknown flag: --dry-run'],
  ])('%s is refused before it changes a file', async (line, error) => {
    const { code, text } = await unchangedBy(line);
    expect(text).toContain(error);
    expect(code).toBe(1);
  });

  it('reports every failed preflight check, and only warns about swap and about ignored checks', async () => {
    const { files } = site.machine;
    files.makeDirectory('/proc/sys/net/ipv4', { recursive: true });
    files.write('/proc/sys/net/ipv4/ip_forward', '0\n');
    files.write('/proc/swaps', 'Filename Type Size Used Priority\n/swapfile file 1024 0 -2\n');
    const checksOf = async (line: string): Promise<string[]> => (await unchangedBy(line)).text.match(/(?<=\[)(ERROR|WARNING) [^\]]+/g)!;
    expect(await checksOf('init --ignore-preflight-errors=cri')).toEqual([
      'WARNING CRI',
      'WARNING Swap',
      ...['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'etcd'].map(
        (name) => `ERROR FileAvailable--etc-kubernetes-manifests-${name}.yaml`,
      ),
      'ERROR DirAvailable--var-lib-etcd',
      'ERROR FileContent--proc-sys-net-ipv4-ip_forward',
    ]);
    files.write('/proc/sys/net/ipv4/ip_forward', '1\n');
    files.write('/proc/swaps', 'Filename Type Size Used Priority\n');
    expect(await checksOf(JOIN)).toEqual([
      'ERROR FileAvailable--etc-kubernetes-kubelet.conf',
      'ERROR FileAvailable--etc-kubernetes-pki-ca.crt',
      'ERROR CRI',
    ]);
  });

  it.each([
    ['reset -f', [TMP_FILE, '/pki/other.crt']],
    ['reset phase remove-etcd-member', [MANIFEST, `${PKI}/ca.crt`, TMP_FILE, '/pki/other.crt']],
    ['reset --config /skip.yaml', [MANIFEST, `${PKI}/ca.crt`, TMP_FILE, '/pki/other.crt']],
    ['reset --config /skip.yaml --skip-phases remove-etcd-member', [ETCD_FILE, TMP_FILE, '/pki/other.crt']],
    ['reset phase cleanup-node --cleanup-tmp-dir --cert-dir /pki', [ETCD_FILE, `${PKI}/ca.crt`]],
  ])('%s leaves only %j', async (line, left) => {
    const { machine, run } = await prepared();
    expect((await run(line)).code).toBe(0);
    expect([ETCD_FILE, MANIFEST, `${PKI}/ca.crt`, TMP_FILE, '/pki/other.crt'].filter((path) => machine.files.stat(path))).toEqual(left);
  });

  it('writes no kubeconfig that a made-up CA would have signed', async () => {
    const { machine, run } = await prepared();
    for (const path of [`${PKI}/ca.key`, '/etc/kubernetes/admin.conf']) machine.files.remove(path);
    expect((await run('init phase kubeconfig admin')).text).toContain(
      "error execution phase kubeconfig/admin: couldn't load CA certificate ca",
    );
    expect(machine.files.stat('/etc/kubernetes/admin.conf')).toBeUndefined();
  });

  it("points a kubelet's embedded certificate at the rotating one", async () => {
    const { machine, run } = await prepared();
    machine.files.write('/etc/kubernetes/kubelet.conf', (await run('kubeconfig user --client-name system:node:control-plane')).text);
    await run('init phase kubelet-finalize all');
    expect(machine.files.readText('/etc/kubernetes/kubelet.conf')).toContain('client-key: /var/lib/kubelet/pki/kubelet-client-current.pem');
  });
});
