/** What keeps a kubelet from starting, in its own words, and what it only warns of. */
import { describe, expect, it } from 'vitest';
import { createCrypto, seededRandom, type Files } from '#host';
import { CURRENT, releaseNamed } from '#releases';
import { createFileTree } from '../../../../src/os/host/storage/file-tree.ts';
import { readSettings } from '../../../../src/node/kubelet/configuration.ts';
import { startProblem } from '../../../../src/node/kubelet/start-problems.ts';

const PATH = '/var/lib/kubelet/config.yaml';
const machine = {
  hostname: 'worker-1',
  address: '10.0.0.2',
  cpus: 2,
  memoryBytes: 4 * 1024 ** 3,
  storageBytes: 100 * 1024 ** 3,
  release: releaseNamed(CURRENT),
};
const crypto = createCrypto(seededRandom('configuration'));

function filesWith(text: string): Files {
  const files = createFileTree({ nowMs: () => 0 });
  files.makeDirectory('/var/lib/kubelet', { recursive: true });
  files.makeDirectory('/etc/kubernetes', { recursive: true });
  files.write(PATH, `apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\n${text}`);
  files.write('/etc/kubernetes/not-a-ca', 'hello');
  return files;
}

/** How far a start comes: the problem it ends with, or nothing. */
function start(text: string, ...flags: readonly string[]): string | undefined {
  const files = filesWith(text);
  try {
    return startProblem(readSettings([`--config=${PATH}`, ...flags], files, machine), files, crypto);
  } catch (error) {
    return (error as Error).message;
  }
}

const FILE = `failed to load kubelet config file, path: ${PATH}, error: failed to load Kubelet config file ${PATH}, error failed to decode: `;

describe('a kubelet', () => {
  it.each<[string, string, readonly string[], string]>([
    [
      'whose CA file is missing',
      'authentication: {x509: {clientCAFile: /etc/kubernetes/no.crt}}',
      [],
      'failed to construct kubelet dependencies: unable to load client CA file /etc/kubernetes/no.crt: open /etc/kubernetes/no.crt: no such file or directory',
    ],
    [
      'whose CA file holds none',
      'authentication: {x509: {clientCAFile: /etc/kubernetes/not-a-ca}}',
      [],
      'failed to construct kubelet dependencies: unable to load client CA file /etc/kubernetes/not-a-ca: data does not contain any valid RSA or ECDSA certificates',
    ],
    [
      'with text for a number',
      'maxPods: many',
      [],
      `${FILE}json: cannot unmarshal string into Go struct field KubeletConfiguration.maxPods of type int32`,
    ],
    ['with a number for a time', 'syncFrequency: 10', [], `${FILE}json: cannot unmarshal number into Go value of type string`],
    [
      'with a port that is none',
      'healthzPort: 70000',
      [],
      'failed to validate kubelet configuration, error: invalid configuration: healthzPort (--healthz-port) 70000 must be between 1 and 65535, inclusive, path: &TypeMeta{Kind:,APIVersion:,}',
    ],
    ['with a flag that does not exist', '', ['--max-podz=3'], 'failed to parse kubelet flag: unknown flag: --max-podz'],
    [
      'without its kubeconfig',
      '',
      ['--kubeconfig=/etc/kubernetes/k.conf'],
      'failed to run Kubelet: invalid kubeconfig: stat /etc/kubernetes/k.conf: no such file or directory',
    ],
    [
      'without the kubeconfig to get one',
      '',
      ['--kubeconfig=/etc/kubernetes/k.conf', '--bootstrap-kubeconfig=/b.conf'],
      'failed to run Kubelet: unable to load bootstrap kubeconfig: stat /b.conf: no such file or directory',
    ],
    [
      'whose runtime is elsewhere',
      'containerRuntimeEndpoint: unix:///run/containerd/containerd.sok',
      [],
      'failed to run Kubelet: validate service connection: validate CRI v1 runtime API for endpoint "unix:///run/containerd/containerd.sok": rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: dial unix /run/containerd/containerd.sok: connect: no such file or directory"',
    ],
    ['with a time that is none', 'syncFrequency: often', [], `${FILE}time: invalid duration "often"`],
    ['with an unknown signal', 'evictionHard: {memory.free: 1Gi}', [], 'failed to run Kubelet: unsupported eviction signal memory.free'],
    [
      'with a soft threshold and no grace period',
      '',
      ['--eviction-soft=memory.available<1Gi'],
      'failed to run Kubelet: grace period must be specified for the soft eviction threshold memory.available',
    ],
    ['that reserves an unknown resource', 'kubeReserved: {ram: 1Gi}', [], 'failed to run Kubelet: cannot reserve "ram" resource'],
    [
      'that gives itself a role',
      '',
      ['--node-labels=node-role.kubernetes.io/worker=,topology.kubernetes.io/zone=a'],
      "failed to validate kubelet flags: unknown 'kubernetes.io' or 'k8s.io' labels specified with --node-labels: [node-role.kubernetes.io/worker]",
    ],
  ])('%s does not start', (_what, text, flags, problem) => {
    expect(start(text, ...flags)).toBe(problem);
  });

  it('prefers a flag to the field of its file', () => {
    const files = filesWith('clusterDomain: file.local\nauthentication: {anonymous: {enabled: false}, x509: {clientCAFile: /ca}}');
    const settings = readSettings([`--config=${PATH}`, '--cluster-domain=flag.local', '--anonymous-auth'], files, machine);
    expect(settings).toMatchObject({ clusterDomain: 'flag.local', allowsAnonymous: true, clientCaPath: '/ca' });
  });

  it('offers pods what the reservations and the hard thresholds leave', () => {
    const files = filesWith('kubeReserved: {cpu: 500m}\nsystemReserved: {memory: 1Gi}\nevictionHard: {memory.available: 25%}');
    expect(readSettings([`--config=${PATH}`], files, machine).allocatable).toEqual({
      cpuMillis: 1500,
      memoryBytes: 2 * 1024 ** 3,
      storageBytes: machine.storageBytes,
    });
  });

  it('starts with swap only if failSwapOn is false', () => {
    const files = filesWith('');
    files.makeDirectory('/proc');
    files.write('/proc/swaps', 'Filename Type Size Used Priority\n/swapfile file 1020 0 -2\n');
    const problem = (...flags: string[]) => startProblem(readSettings(flags, files, machine), files, crypto);
    expect(problem()).toContain('running with swap on is not supported');
    expect(problem('--fail-swap-on=false')).toBeUndefined();
  });

  it('warns of a field that has no effect, unless it only asks for the default', () => {
    const warnings: string[] = [];
    const files = filesWith('cpuManagerPolicy: static\nshutdownGracePeriod: 0s\nmemorySwap: {}\nmaxPods: 5');
    readSettings([`--config=${PATH}`], files, machine, (message) => void warnings.push(message));
    expect(warnings).toEqual([`"cpuManagerPolicy" in ${PATH} has no effect in this lab`]);
  });

  it('starts with a field it does not know, and warns of it', () => {
    const warnings: string[] = [];
    readSettings([`--config=${PATH}`], filesWith('maxPodz: 3'), machine, (message) => void warnings.push(message));
    expect(warnings).toEqual([
      '"Using lenient decoding as strict decoding failed" err="strict decoding error: unknown field \\"maxPodz\\""',
    ]);
    expect(start('maxPodz: 3')).toBeUndefined();
  });
});

describe('a mistake in the settings', () => {
  it.each([
    ['authentication: {anonymous: {enabled: nope}}', '', 'KubeletConfiguration.authentication.anonymous.enabled of type bool'],
    ['tlsCertFile: /none', '', 'open /none: no such file or directory'],
    ['', '--cloud-provider=aws', 'built-in cloud providers are disabled'],
    ['', '--register-with-taints=a=b:Never', 'invalid taint effect: Never'],
    ['', '--node-labels=a=%', "invalid node labels: '%'"],
  ])('%s%s stops the kubelet', (text, flag, message) => {
    expect(start(text, ...(flag ? [flag] : []))).toContain(message);
  });

  it.each([
    ['kind: KubeletConfiguration', "Object 'apiVersion' is missing"],
    ['kind: KubeletConfiguration\napiVersion: v1', 'no kind "KubeletConfiguration" is registered for version "v1"'],
    ['', 'was empty'],
  ])('%j is no configuration', (text, message) => {
    const files = filesWith('');
    files.write(PATH, text);
    expect(() => readSettings([`--config=${PATH}`], files, machine)).toThrow(message);
  });

  it.each([
    ['authentication: {x509: {clientCaFile: /a}}', [], 'authentication.x509.clientCaFile'],
    ['authorization: {webhook: {cacheAuthorizedTTL: 1s}}', [], 'has no effect in this lab'],
    ['clusterDNS: [abc]', [], 'Invalid clusterDNS IP'],
    ['', ['--node-ip=10.9.9.9'], "not found in the host's network interfaces"],
  ])('%s%s is logged and left out', (text, flags, message) => {
    const warnings: string[] = [];
    const settings = readSettings([`--config=${PATH}`, ...flags], filesWith(text), machine, (warning) => warnings.push(warning));
    expect(warnings).toEqual([expect.stringContaining(message)]);
    expect(settings).toMatchObject({ nodeIp: machine.address, clusterDns: [], clientCaPath: '' });
  });
});

it("takes the last --node-ip, so KUBELET_EXTRA_ARGS overrides kubeadm's", () => {
  const flags = ['--node-ip=10.0.0.2', '--node-ip=10.0.0.77'];
  expect(readSettings(flags, filesWith(''), { ...machine, extraAddresses: ['10.0.0.77'] }).nodeIp).toBe('10.0.0.77');
});

function read(text: string, ...flags: string[]) {
  const warnings: string[] = [];
  return { ...readSettings([`--config=${PATH}`, ...flags], filesWith(text), machine, (message) => void warnings.push(message)), warnings };
}

describe('the settings', () => {
  it('have secure defaults with a configuration file', () => {
    expect(read('maxPods: 0\nsyncFrequency: 0s\naddress: ""')).toMatchObject({
      ...{ nodeName: 'worker-1', nodeIp: '10.0.0.2', address: '0.0.0.0', port: 10250, healthzPort: 10248, readOnlyPort: 0 },
      ...{ allowsAnonymous: false, acceptsTokens: true, authorizationMode: 'Webhook', hasServer: true, hasGivenCertificate: false },
      ...{ registersNode: true, rotatesCertificates: false, requestsServingCertificate: false, hasCloudProvider: false },
      ...{ maxPods: 110, syncFrequencyMs: 60_000, maxRestartDelayMs: 300_000, failsWithSwap: true, warnings: [] },
    });
  });

  it('have the legacy defaults without one', () => {
    const settings = readSettings([], filesWith(''), machine);
    expect(settings).toMatchObject({ allowsAnonymous: true, acceptsTokens: false, authorizationMode: 'AlwaysAllow', readOnlyPort: 10255 });
  });

  it.each<[string, object]>([
    ['healthzPort: 0', { healthzPort: 0 }],
    ['healthzPort: 65535\nreadOnlyPort: 0', { healthzPort: 65_535 }],
    ['nodeStatusUpdateFrequency: 4s', { nodeStatusUpdateFrequencyMs: 4_000, nodeStatusReportFrequencyMs: 4_000 }],
    ['nodeStatusUpdateFrequency: 4s\nnodeStatusReportFrequency: 1m', { nodeStatusReportFrequencyMs: 60_000 }],
    ['podsPerCore: 10', { maxPods: 20 }],
    ['syncFrequency: 1ms', { syncFrequencyMs: 100 }],
    ['address: "::"', { address: '0.0.0.0' }],
    ['clusterDNS: [10.96.0.10, "fd00::a"]', { clusterDns: ['10.96.0.10', 'fd00::a'] }],
    ['registerNode: false\nenableServer: false', { registersNode: false, hasServer: false }],
    ['rotateCertificates: true\nserverTLSBootstrap: true', { rotatesCertificates: true, requestsServingCertificate: true }],
    ['tlsPrivateKeyFile: /key', { hasGivenCertificate: true, keyPath: '/key' }],
    ['staticPodPath: pods\nresolvConf: ""', { staticPodPath: '/var/lib/kubelet/pods', resolvConfPath: '' }],
    ['authentication: {x509: {clientCAFile: ca.crt}}', { clientCaPath: '/var/lib/kubelet/ca.crt' }],
    ['crashLoopBackOff: {maxContainerRestartPeriod: 1s}', { maxRestartDelayMs: 1000 }],
  ])('follow %j', (text, expected) => {
    expect(read(text)).toMatchObject({ ...expected, warnings: [] });
  });

  it.each<[string, object]>([
    ['--hostname-override=Edge-1', { nodeName: 'edge-1' }],
    ['--cloud-provider=external', { hasCloudProvider: true }],
    ['--node-labels=disk=ssd,node.kubernetes.io/pool=', { nodeLabels: { disk: 'ssd', 'node.kubernetes.io/pool': '' } }],
    ['--node-ip=0.0.0.0', { nodeIp: '10.0.0.2' }],
    ['--node-status-update-frequency=4s', { nodeStatusUpdateFrequencyMs: 4_000, nodeStatusReportFrequencyMs: 300_000 }],
    ['--max_pods=3', { maxPods: 3 }],
  ])('follow %s', (flag, expected) => {
    expect(read('', flag)).toMatchObject({ ...expected, warnings: [] });
  });

  it('ignore crashLoopBackOff if its feature gate is off', () => {
    expect(read('crashLoopBackOff: {maxContainerRestartPeriod: 1s}\nfeatureGates: {KubeletCrashLoopBackOffMax: false}')).toMatchObject({
      maxRestartDelayMs: 300_000,
      warnings: [`"crashLoopBackOff" in ${PATH} has no effect in this lab`],
    });
  });

  it.each([
    ['--event-qps=5', 'Flag --event-qps has no effect in this lab'],
    ['--cgroup-driver=none', 'The cgroup driver "none" has no effect in this lab'],
    ['--node-ip=abc', '"Could not parse some node IP(s), ignoring them" IPs=["abc"]'],
  ])('come with a warning for %s', (flag, warning) => {
    expect(read('', flag).warnings).toEqual([warning]);
  });

  it.each([
    ['--config=/none', 'error: open /none: no such file or directory'],
    ['--config=/etc', 'error: read /etc: is a directory'],
    ['--config=/etc/kubernetes/not-a-ca', 'failed to decode: json: cannot unmarshal string into Go value'],
    ['start', 'unknown command start'],
    [
      '--feature-gates=ElasticIndexedJob=true',
      'failed to set feature gates from initial flags-based config: unrecognized feature gate: ElasticIndexedJob',
    ],
    ['--port=-1', 'error: invalid configuration: port (--port) -1 must be between 1 and 65535, inclusive, path'],
    ['--read-only-port=65536', 'readOnlyPort (--read-only-port) 65536 must be between 1 and 65535'],
    ['--max-pods=-1', 'maxPods (--max-pods) -1 must not be a negative number'],
  ])('are refused for %s', (flag, message) => {
    expect(() => read('', flag)).toThrow(message);
  });

  it.each([
    ['a: [', 'failed to decode: yaml: '],
    ['nodeLeaseDurationSeconds: -1', 'nodeLeaseDurationSeconds must be greater than 0'],
    ['crashLoopBackOff: {maxContainerRestartPeriod: 500ms}', '(got: 0.5 seconds) must be set between 1s and 300s'],
    ['crashLoopBackOff: {maxContainerRestartPeriod: 301s}', '(got: 301 seconds) must be set between 1s and 300s'],
    ['kubeAPIQPS: -1\nmaxPods: -2', '[invalid configuration: kubeAPIQPS (--kube-api-qps) -1 must not be a negative number, invalid'],
  ])('are refused for %j', (text, message) => {
    expect(() => read(text)).toThrow(message);
  });
});
