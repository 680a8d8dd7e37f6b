/** The sandbox and container configurations that the runtime gets for a pod's spec. */
import { describe, expect, it } from 'vitest';
import type { Pod } from '#api';
import { containerConfigOf, sandboxConfigOf } from '../../../../src/node/kubelet/container-config.ts';
import { containerHash } from '../../../../src/node/kubelet/pod-actions.ts';
import { createPodBench, writeFiles } from './pod-bench.ts';
import { containerOf, FACTS, imageOf, podOf, podWith, running, sandboxOf } from './pod-fixtures.ts';

const CLUSTER = { clusterDns: ['10.96.0.10'], clusterDomain: 'cluster.local', resolvConfPath: '/etc/resolv.conf' };
const POD_LABELS = { 'io.kubernetes.pod.name': 'web', 'io.kubernetes.pod.namespace': 'shop', 'io.kubernetes.pod.uid': 'u1' };
const DIRECTORY = '/var/lib/kubelet/pods/u1';

describe('the sandbox', () => {
  function sandbox(pod: Pod, settings: object = {}) {
    const { context, files } = createPodBench({ settings: { ...CLUSTER, ...settings } });
    writeFiles(files, { '/etc/resolv.conf': '# comment\nsearch old\nnameserver 10.0.0.1\n search lan home\noptions edns0\n' });
    return sandboxConfigOf(pod, 2, context.settings, files);
  }
  const NODE_DNS = [['10.0.0.1'], ['lan', 'home'], ['edns0']];
  const SEARCHES = ['shop.svc.cluster.local', 'svc.cluster.local', 'cluster.local'];
  const CLUSTER_DNS = [['10.96.0.10'], [...SEARCHES, 'lan', 'home'], ['ndots:5']];

  it('of a plain pod has no optional fields', () => {
    expect(sandbox(podOf({}, { labels: { app: 'web' }, annotations: { a: 'b' } }), { resolvConfPath: '' })).toEqual({
      metadata: { name: 'web', namespace: 'shop', uid: 'u1', attempt: 2 },
      hostname: 'web',
      labels: { app: 'web', ...POD_LABELS },
      annotations: { a: 'b' },
      hostNetwork: false,
      qosClass: 'BestEffort',
      dnsServers: ['10.96.0.10'],
      dnsSearches: SEARCHES,
      dnsOptions: ['ndots:5'],
    });
  });

  it.each<[object, object, string[][]]>([
    [{}, {}, CLUSTER_DNS],
    [{ dnsPolicy: 'Default' }, {}, NODE_DNS],
    [{ dnsPolicy: 'Default' }, { resolvConfPath: '/etc' }, [[], [], []]],
    [{ hostNetwork: true }, {}, NODE_DNS],
    [{ hostNetwork: true, dnsPolicy: 'ClusterFirstWithHostNet' }, {}, CLUSTER_DNS],
    [{}, { clusterDns: [] }, NODE_DNS],
    [{}, { clusterDomain: '' }, [['10.96.0.10'], ['lan', 'home'], ['ndots:5']]],
    [{ dnsPolicy: 'None', dnsConfig: { nameservers: ['10.0.0.2'] } }, {}, [['10.0.0.2'], [], []]],
    [
      { dnsPolicy: 'Default', dnsConfig: { searches: ['lan', 'x'], options: [{ name: 'rotate' }] } },
      {},
      [['10.0.0.1'], ['lan', 'home', 'x'], ['edns0', 'rotate']],
    ],
    [{ dnsConfig: { nameservers: ['10.0.0.2'] } }, {}, [['10.96.0.10', '10.0.0.2'], ...CLUSTER_DNS.slice(1)]],
    [{ dnsConfig: { options: [{ name: 'ndots', value: '2' }] } }, {}, [...CLUSTER_DNS.slice(0, 2), ['ndots:2']]],
  ])('with %j on a kubelet with %j has its DNS settings', (spec, settings, expected) => {
    const { dnsServers, dnsSearches, dnsOptions } = sandbox(podOf(spec), settings);
    expect([dnsServers, dnsSearches, dnsOptions]).toEqual(expected);
  });

  const FQDN = { setHostnameAsFQDN: true, subdomain: 'sub' };
  it.each<[object, string, object?]>([
    [{ hostname: 'db', subdomain: 'sub' }, 'db'],
    [{ hostname: `${'a'.repeat(62)}-b` }, 'a'.repeat(62)],
    [FQDN, 'web.sub.shop.svc.cluster.local'],
    [FQDN, 'web', { clusterDomain: '' }],
    [{ setHostnameAsFQDN: true }, 'web'],
    [{ ...FQDN, hostnameOverride: 'my.name' }, 'my.name'],
    [{ ...FQDN, hostNetwork: true }, 'worker-1'],
  ])('with %j has the host name %s', (spec, hostname, settings = {}) => {
    expect(sandbox(podOf(spec), settings).hostname).toBe(hostname);
  });

  it("maps host ports unless it's on the host's network", () => {
    const ports = [
      { containerPort: 1 },
      { containerPort: 80, hostPort: 8080 },
      { containerPort: 53, hostPort: 53, protocol: 'UDP', hostIP: '10.0.0.20' },
    ];
    expect(sandbox(podWith({ ports })).portMappings).toEqual([
      { protocol: 'TCP', containerPort: 80, hostPort: 8080, hostIp: '' },
      { protocol: 'UDP', containerPort: 53, hostPort: 53, hostIp: '10.0.0.20' },
    ]);
    const { portMappings, hostNetwork } = sandbox(podWith({ ports }, { hostNetwork: true }));
    expect([portMappings, hostNetwork]).toEqual([undefined, true]);
  });

  it('has the limits, the cgroup and the sysctls of its pod', () => {
    const spec = {
      resources: { limits: { cpu: '2' }, requests: { cpu: '500m' } },
      containers: ['a', 'b'].map((name) => containerOf(name, { resources: { limits: { memory: '1Ki' } } })),
      securityContext: { sysctls: [{ name: 'net.ipv4.tcp_syncookies', value: '1' }] },
    };
    expect(sandbox(podOf(spec), { cgroupDriver: 'cgroupfs' })).toMatchObject({
      cgroupParent: '/kubepods/burstable/podu1',
      memoryLimitBytes: 2_048,
      sharedLimits: { cpuLimitMillis: 2_000, memoryLimitBytes: 0 },
      sharedCpuRequestMillis: 500,
      sysctls: { 'net.ipv4.tcp_syncookies': '1' },
    });
  });
});

describe('a container', () => {
  function configure(pod: Pod, bench = createPodBench({ settings: CLUSTER }), attempt = 0) {
    return containerConfigOf(pod, pod.spec!.containers[0]!, attempt, 'app:1', bench.context, bench.volumes, FACTS);
  }
  const mounting = (volume: object, mount: object = {}): Pod =>
    podWith(
      {
        env: [
          { name: 'A', value: 'a' },
          { name: 'UP', value: '..' },
          { name: 'ROOT', value: '/' },
        ],
        volumeMounts: [{ name: 'v', mountPath: '/v', ...mount }],
      },
      {
        volumes: [
          { name: 'other', secret: {} },
          { name: 'v', ...volume },
        ],
      },
    );

  it('with only a name and an image gets the defaults', async () => {
    const bench = createPodBench();
    expect(await configure(podOf(), bench, 3)).toEqual({
      metadata: { name: 'app', attempt: 3 },
      image: 'app:1',
      command: [],
      args: [],
      workingDir: '',
      env: [],
      mounts: [
        { containerPath: '/dev/termination-log', hostPath: `${DIRECTORY}/containers/app/3`, readOnly: false },
        { containerPath: '/etc/hosts', hostPath: `${DIRECTORY}/etc-hosts`, readOnly: false },
      ],
      labels: { 'io.kubernetes.container.name': 'app', ...POD_LABELS },
      annotations: {
        'io.kubernetes.container.hash': containerHash(containerOf('app')),
        'io.kubernetes.container.resources': '{"limits":{},"requests":{}}',
        'io.kubernetes.container.restartCount': '3',
        'io.kubernetes.container.terminationMessagePath': '/dev/termination-log',
        'io.kubernetes.container.terminationMessagePolicy': 'File',
        'io.kubernetes.pod.terminationGracePeriod': '30',
      },
      logPath: 'app/3.log',
      stdin: false,
      tty: false,
      privileged: false,
      security: { pidMode: 'CONTAINER' },
      cpuRequestMillis: 0,
      oomScoreAdj: 1_000,
      cpuLimitMillis: 0,
      memoryLimitBytes: 0,
    });
    expect([bench.files.stat(`${DIRECTORY}/containers/app/3`)?.mode, bench.events]).toEqual([0o666, []]);
  });

  it('gets its options, with variables expanded in its command and arguments', async () => {
    const flags = { stdin: true, stdinOnce: true, tty: true };
    const container = { ...flags, command: ['$(A)'], args: ['$(A)$(B)'], env: [{ name: 'A', value: 'a' }], ports: [{ containerPort: 80 }] };
    expect(await configure(podWith({ ...container, securityContext: { privileged: true } }, { hostUsers: false }))).toMatchObject({
      ...flags,
      command: ['a'],
      args: ['a$(B)'],
      env: [{ key: 'A', value: 'a' }],
      annotations: { 'io.kubernetes.container.ports': '[{"containerPort":80}]' },
      privileged: true,
      security: { firstHostId: 65_536 },
    });
  });

  it('gets its working directory, its resources and its own path for the termination message', async () => {
    const resources = { requests: { cpu: '100m', memory: '1Ki' }, limits: { cpu: '500m', memory: '2Ki' } };
    expect(await configure(podWith({ workingDir: '/srv', terminationMessagePath: '/tmp/why', resources }))).toMatchObject({
      workingDir: '/srv',
      cpuRequestMillis: 100,
      cpuLimitMillis: 500,
      memoryLimitBytes: 2_048,
      mounts: [{ containerPath: '/tmp/why' }, { containerPath: '/etc/hosts' }],
    });
  });

  it('mounts two keys of one ConfigMap as two files', async () => {
    const bench = createPodBench();
    writeFiles(bench.files, { '/volumes/v/a': 'one', '/volumes/v/b': 'two' });
    const volumeMounts = ['a', 'b'].map((subPath) => ({ name: 'v', mountPath: `/etc/${subPath}`, subPath }));
    const { mounts } = await configure(podWith({ volumeMounts }, { volumes: [{ name: 'v', configMap: {} }] }), bench);
    const files = mounts.slice(0, 2).map(({ containerPath, hostPath }) => `${containerPath} ${bench.files.readText(hostPath)}`);
    expect(files).toEqual(['/etc/a one', '/etc/b two']);
  });

  it("joins its target's processes if it's ephemeral", async () => {
    const bench = createPodBench();
    Object.assign(bench.runtime, { sandboxes: [sandboxOf()], containers: [running('db')] });
    expect((await configure(podWith({ targetContainerName: 'db' }), bench)).security).toEqual({ pidMode: 'TARGET', targetId: 'db-0' });
  });

  it.each([
    [0, ['Warning LabLimitation: The variable BAD']],
    [1, []],
  ])("in attempt %i, warns about a variable that isn't UTF-8 only the first time", async (attempt, expected) => {
    const bench = createPodBench();
    await configure(
      podWith({
        env: [
          { name: 'GOOD', value: 'ü' },
          { name: 'BAD', value: '\uFFFD' },
        ],
      }),
      bench,
      attempt,
    );
    expect(bench.events.map((event) => event.split(" isn't")[0])).toEqual(expected);
  });

  describe("with the lab's image hooks", () => {
    function benchWith(image: object) {
      const bench = createPodBench({ imageHooks: { nonRootUid: () => 1_000, imageData: () => 'data', simulationOf: () => 'unchecked' } });
      bench.runtime.images.set('app:1', imageOf(image));
      return bench;
    }
    const nonRoot = podOf({ securityContext: { runAsNonRoot: true } });

    it('gets their data, and their user only if it must not run as root', async () => {
      const config = await configure(podOf(), benchWith({}));
      expect([config.imageData, config.annotations['tabernetes.dev/simulation'], config.security?.runAsUser]).toEqual([
        'data',
        'unchecked',
        undefined,
      ]);
      expect((await configure(nonRoot, benchWith({}))).security?.runAsUser).toBe(1_000);
    });

    it('is refused if its image is known to run as root', async () => {
      await expect(configure(nonRoot, benchWith({ username: '' }))).rejects.toThrow('image will run as root');
    });
  });

  it.each<[object, Record<string, unknown>, object]>([
    [{ emptyDir: {} }, {}, {}],
    [{ emptyDir: { medium: 'Memory' } }, { readOnly: true }, { readOnly: true, isInMemory: true }],
    [{ persistentVolumeClaim: { readOnly: true } }, {}, { readOnly: true }],
    [{ configMap: {} }, {}, { readOnly: true }],
    [{ emptyDir: {} }, { subPath: 'file' }, { hostPath: '/volumes/v/file' }],
    [{ emptyDir: {} }, { subPathExpr: '$(A)/b' }, { hostPath: '/volumes/v/a/b' }],
    [{ configMap: {} }, { subPath: 'new' }, { hostPath: '/volumes/v/new', readOnly: true }],
    [{ configMap: {} }, { subPath: 'file' }, { hostPath: `${DIRECTORY}/volume-subpaths/v/app/0`, readOnly: true }],
    [{ image: { reference: 'data:1' } }, { subPath: 'x' }, { hostPath: '', readOnly: true, image: { reference: 'data:1', subPath: 'x' } }],
  ])('mounts the volume %j with %j', async (volume, mount, expected) => {
    const bench = createPodBench();
    writeFiles(bench.files, { '/volumes/v/file': 'text' });
    const [actual] = (await configure(mounting(volume, mount), bench)).mounts;
    expect(actual).toEqual({ containerPath: '/v', hostPath: '/volumes/v', readOnly: false, ...expected });
    if (actual!.hostPath) expect(bench.files.stat(actual!.hostPath)?.kind).toBe(mount['subPath'] === 'file' ? 'file' : 'directory');
  });

  it.each([
    ['$(C)$(B)', 'missing value for B, C'],
    ['$(ROOT)x', 'error SubPath `/x` must not be an absolute path'],
    ['a/$(UP)', "unable to provision SubPath `a/..`: must not contain '..'"],
  ])('is refused with the subPathExpr %s', async (subPathExpr, message) => {
    await expect(configure(mounting({ emptyDir: {} }, { subPathExpr }))).rejects.toThrow(message);
  });

  describe('has an /etc/hosts', () => {
    const MANAGED =
      '# Kubernetes-managed hosts file.\n127.0.0.1\tlocalhost\n::1\tlocalhost ip6-localhost ip6-loopback\nfe00::0\tip6-localnet\nfe00::0\tip6-mcastprefix\nfe00::1\tip6-allnodes\nfe00::2\tip6-allrouters\n';
    const hostAliases = [
      { ip: '10.0.0.9', hostnames: ['a', 'b'] },
      { ip: '10.0.0.8', hostnames: ['c'] },
    ];
    const ALIASES = '\n# Entries added by HostAliases.\n10.0.0.9\ta\tb\n10.0.0.8\tc\n';

    it.each<[object, string]>([
      [{}, `${MANAGED}10.244.1.2\tweb\n`],
      [{ subdomain: 'sub', hostAliases }, `${MANAGED}10.244.1.2\tweb.sub.shop.svc.cluster.local\tweb\n${ALIASES}`],
      [{ hostNetwork: true }, 'node\n'],
      [{ hostNetwork: true, hostAliases }, `# Kubernetes-managed hosts file (host network).\nnode\n${ALIASES}`],
    ])('for %j', async (spec, text) => {
      const bench = createPodBench({ settings: CLUSTER });
      writeFiles(bench.files, { '/etc/hosts': 'node\n' });
      const { containerPath, hostPath, readOnly } = (await configure(podOf(spec), bench)).mounts.at(-1)!;
      expect([containerPath, bench.files.readText(hostPath), readOnly]).toEqual(['/etc/hosts', text, false]);
    });

    it('from its own volume if it mounts one there', async () => {
      const { mounts } = await configure(mounting({ emptyDir: {} }, { mountPath: '/etc/hosts' }));
      expect(mounts.filter(({ containerPath }) => containerPath === '/etc/hosts')).toMatchObject([{ hostPath: '/volumes/v' }]);
    });
  });
});
