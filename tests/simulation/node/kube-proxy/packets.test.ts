/** Who reaches whom, and as whom: by Service, traffic policy, NetworkPolicy and kube-proxy's mode, held against the rules that nodes print. */
// @covers src/os/host/network/network-stack/kernel-spans.ts
// @covers src/os/shell/programs/net/tracing.ts
import type { LabEvents } from '#lab';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { byIptables, byIpvs, byNftables } from './printed-rules.ts';
import { bootedCluster, hereDocument, type Student } from '../../student.ts';
import { undoAfterTest } from '../../undo.ts';

/** Node and namespace of each pod. */
const PODS: Record<string, readonly [string, string]> = {
  web: ['worker-1', 'default'],
  near: ['worker-1', 'default'],
  friend: ['worker-2', 'default'],
  guest: ['worker-2', 'far'],
};
const addresses: Record<string, string> = { workstation: '10.0.0.5', external: '192.0.2.1', balanced: '192.0.2.2', guarded: '192.0.2.3' };
const spans: LabEvents['span'][] = [];
let student: Student;

const ports = (nodePort?: number) => [{ port: 80, targetPort: 8080, nodePort }];
const SERVICES: Record<string, object> = {
  plain: { externalIPs: [addresses['external']] },
  here: { internalTrafficPolicy: 'Local' },
  empty: { type: 'NodePort', ports: ports(30_000), selector: { name: 'nobody' } },
  open: { type: 'NodePort', ports: ports(30_001) },
  balanced: { type: 'LoadBalancer', ports: ports(30_002), externalTrafficPolicy: 'Local', healthCheckNodePort: 30_003 },
  guarded: { type: 'LoadBalancer', ports: ports(30_004), loadBalancerSourceRanges: ['10.0.0.0/24'] },
  three: { selector: { kind: 'echo' } },
  datagrams: { type: 'NodePort', ports: [{ port: 8081, nodePort: 30_005, protocol: 'UDP' }] },
};

/** From, to, and whom the pod `web` sees, or what the client meets. */
type Row = readonly [from: string, to: string, seen: string];
const PACKETS: readonly Row[] = [
  ['near', 'plain:80', 'near'],
  ['guest', 'plain:80', 'guest'],
  ['web', 'plain:80', 'worker-1'],
  ['worker-2', 'plain:80', 'worker-2'],
  ['friend', 'external:80', 'worker-2'],
  ['near', 'here:80', 'near'],
  ['friend', 'here:80', 'silence'],
  ['friend', 'empty:80', 'refused'],
  ['workstation', 'worker-1:30000', 'refused'],
  ['workstation', 'worker-1:30001', 'worker-1'],
  ['workstation', 'worker-2:30001', 'worker-2'],
  ['friend', 'worker-2:30001', 'worker-2'],
  ['workstation', 'worker-1:30002', 'workstation'],
  ['workstation', 'worker-2:30002', 'silence'],
  ['worker-1', 'worker-2:30002', 'silence'],
  ['worker-2', 'worker-2:30002', 'worker-2'],
  ['guest', 'balanced:80', 'guest'],
  ['worker-2', 'guarded:80', 'worker-2'],
  ['friend', 'guarded:80', 'silence'],
];

async function change(line: string): Promise<void> {
  await student.sh(line);
  await student.simulation.run(1_500);
}

async function apply(...items: object[]): Promise<void> {
  await student.sh(hereDocument('list.json', JSON.stringify({ apiVersion: 'v1', kind: 'List', items })));
  await change('kubectl apply -f list.json');
}

const nameOf = (address: string): string | undefined => Object.keys(addresses).find((name) => addresses[name] === address);

async function send(from: string, to: string): Promise<string | undefined> {
  const at = PODS[from] ? `kubectl -n ${PODS[from][1]} exec ${from} --` : from === 'workstation' ? '' : `ssh ${from}`;
  const url = to.replace(/[^:]+/, (name) => addresses[name] ?? name);
  const { exitCode, stdout, stderr } = (await student.attempt(`${at} curl -sS -m 0.3 ${url}/clientip`, 10_000))!;
  return { 0: nameOf(stdout.split(':')[0]!), 7: 'refused', 28: 'silence' }[exitCode] ?? stdout + stderr;
}

const answers = async (node: string, count: number): Promise<string[]> =>
  (await student.sh(`ssh ${node} 'for i in {1..${count}}; do curl -s ${addresses['three']}/hostname; echo; done'`)).trim().split('\n');

async function switchTo(mode: string): Promise<void> {
  if ((await student.sh('ssh worker-1 curl -s localhost:10249/proxyMode')) === mode) return;
  await student.sh(`kubectl -n kube-system get cm kube-proxy -o yaml | sed 's/ mode: .*/ mode: ${mode}/' | kubectl replace -f -`);
  await change('kubectl -n kube-system rollout restart ds kube-proxy && kubectl -n kube-system rollout status ds kube-proxy');
}

beforeAll(async () => {
  student = await bootedCluster('packets', { controlPlanes: 1, workers: 2, proxyMode: 'ipvs' });
  student.lab.on('span', (span) => void (span.component === 'kernel' && spans.push(span)));
  await change('kubectl create namespace far');
  const containers = [
    {
      name: 'echo',
      image: 'registry.k8s.io/e2e-test-images/agnhost:2.53',
      args: ['netexec'],
      ports: [{ name: 'http', containerPort: 8080 }],
    },
  ];
  await apply(
    ...Object.entries(PODS).map(([name, [nodeName, namespace]]) => ({
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name, namespace, labels: { name, kind: 'echo' } },
      spec: { nodeName, containers },
    })),
    ...Object.entries(SERVICES).map(([name, spec]) => ({
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name },
      spec: { selector: { name: 'web' }, ports: ports(), ...spec },
    })),
  );
  for (const name of ['balanced', 'guarded'])
    await student.sh(
      `kubectl patch service ${name} --subresource=status -p '{"status":{"loadBalancer":{"ingress":[{"ip":"${addresses[name]}"}]}}}'`,
    );
  await change('kubectl wait pod -A -l kind=echo --for=condition=Ready');
  const each = '{range .items[*]}{.metadata.name}={.status.podIP}{.spec.clusterIP}{.status.addresses[0].address} {end}';
  for (const [, name, address] of (await student.sh(`kubectl get nodes,pods,services -A -o jsonpath='${each}'`)).matchAll(/(\S+)=(\S+)/g))
    addresses[name!] ??= address!;
});

it('IPVS takes the pods in turn, and counts', async () => {
  await switchTo('ipvs');
  const names = await answers('worker-1', 9);
  expect(new Set(names).size).toBe(3);
  expect(names.slice(3)).toEqual(names.slice(0, 6));
  expect((await student.sh(`ssh worker-1 ipvsadm -Ln -t ${addresses['three']}:80`)).match(/Masq +1 +0 +3 /g)).toHaveLength(3);
  expect(await student.sh('ssh worker-1 iptables-save')).toContain('--match-set KUBE-CLUSTER-IP dst,dst -j ACCEPT');
});

const MODES = [
  ['ipvs', 'ipvsadm -Ln', byIpvs],
  ['nftables', 'nft list ruleset', byNftables],
  ['iptables', 'iptables-save', byIptables],
] as const;

describe.each(MODES)('in the mode %s', (mode, tool, follow) => {
  const printed: Record<string, string> = {};
  beforeAll(async () => {
    await switchTo(mode);
    for (const node of ['worker-1', 'worker-2']) printed[node] = await student.sh(`ssh ${node} ${tool}`);
  });

  it('only its own tool shows Services, and only iptables has node ports on localhost', async () => {
    expect(await student.sh('ssh worker-1 curl -s localhost:10249/proxyMode')).toBe(mode);
    for (const [, other] of MODES) expect((await student.sh(`ssh worker-1 ${other}`)).includes(addresses['plain']!)).toBe(other === tool);
    expect(await send('worker-2', 'localhost:30001')).toBe(mode === 'iptables' ? 'worker-2' : 'refused');
  });

  it.each(PACKETS)('%s to %s: %s', async (from, to, seen) => {
    expect(await send(from, to)).toBe(seen);
    if (mode === 'ipvs' && seen === 'silence') return;
    const [name = '', port = ''] = to.split(':');
    const node = name in printed ? name : (PODS[from]?.[0] ?? from);
    const fate = follow(printed[node]!, { node: addresses[node]!, source: addresses[from]!, address: addresses[name]!, port });
    if (typeof fate !== 'object') return expect(fate).toBe(seen);
    expect(fate.to).toBe(`${addresses['web']}:8080`);
    if (mode !== 'ipvs') expect(fate.isMasked ? node : from).toBe(seen);
  });
});

describe('with iptables', () => {
  beforeAll(() => switchTo('iptables'));

  it('the health check port tells which node has a pod', async () => {
    const ask = (node: string): Promise<string> => student.sh(`curl -si ${node}:30003/healthz`);
    expect(await ask('worker-1')).toMatch(/ 200 .*"localEndpoints": 1/s);
    expect(await ask('worker-2')).toMatch(/ 503 .*"localEndpoints": 0/s);
  });

  it.each([{ trafficDistribution: 'Near' }, { internalTrafficPolicy: 'local' }, { loadBalancerSourceRanges: ['10.0.0.5'] }])(
    '%j is refused',
    async (spec) => {
      await expect(student.sh(`kubectl patch service guarded -p '${JSON.stringify({ spec })}'`)).rejects.toThrow(
        /(Unsupported|Invalid) value/,
      );
    },
  );

  it('the trace of a request from outside has node, rule and pod', async () => {
    await student.simulation.run(1_000);
    spans.length = 0;
    await change('curl -s worker-2:30001');
    const [rule, pod] = ['service.rule', 'pod.accept'].map((wanted) => spans.find(({ name }) => name === wanted));
    expect(rule).toMatchObject({ machine: 'worker-2', attributes: { 'rule.service': 'default/open', 'rule.verdict': 'masquerade' } });
    expect(pod).toMatchObject({ machine: 'worker-1', traceId: rule!.traceId, attributes: { 'server.address': addresses['web'] } });
  });

  it('kubeadm takes the mode from its file', async () => {
    await undoAfterTest(student);
    const file = JSON.stringify({ apiVersion: 'kubeproxy.config.k8s.io/v1alpha1', kind: 'KubeProxyConfiguration', mode: 'ipvs' });
    await student.sh(`echo '${file}' | ssh control-plane 'cat > proxy.json && kubeadm init phase addon kube-proxy --config proxy.json'`);
    expect(await student.sh('kubectl -n kube-system describe cm kube-proxy')).toContain('mode: ipvs');
  });

  it('a node port takes datagrams', async () => {
    expect(
      await student.sh(
        `kubectl exec near -- curl -s 'localhost:8080/dial?request=hostname&protocol=udp&host=${addresses['worker-2']}&port=30005'`,
      ),
    ).toContain('"web"');
  });

  it('hints keep traffic in its zone, and the annotation gives them only where that is fair', async () => {
    await undoAfterTest(student);
    const reached = async (): Promise<string> => [...new Set(await answers('worker-2', 24))].sort().join();
    await change(`kubectl patch service three -p '{"spec":{"trafficDistribution":"PreferClose"}}'`);
    expect(await reached()).toBe('friend');
    await change('kubectl annotate service three service.kubernetes.io/topology-mode=Auto');
    expect(await reached()).toBe('friend,near,web');
    expect(await student.sh('kubectl describe service three')).toContain('overload threshold (3 endpoints, 2 zones)');
    await change('kubectl label pod friend kind-');
    expect(await reached()).toMatch(/^(near|web)$/);
    await change('kubectl label node worker-2 topology.kubernetes.io/zone=zone-a --overwrite');
    expect(await reached()).toBe('near,web');
  });

  describe('under a NetworkPolicy', () => {
    const pod = (name: string) => ({ podSelector: { matchLabels: { name } } });
    const far = { namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'far' } } };
    const block = (cidr: string, ...except: string[]) => ({ ipBlock: { cidr, except } });
    const into = (...ingress: object[]) => ({ ...pod('web'), ingress });
    const outOf = (...egress: object[]) => ({ ...pod('friend'), policyTypes: ['Egress'], egress });
    const policy = (spec: object) => apply({ apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata: { name: 'only' }, spec });
    afterAll(() => change('kubectl delete networkpolicies --all'));
    const WAYS = {
      friend: ['friend', 'plain:80'],
      guest: ['guest', 'web:8080'],
      local: ['workstation', 'worker-1:30002'],
      masked: ['workstation', 'worker-2:30001'],
    } as const;

    it.each([
      ['that denies all', { podSelector: {} }, ''],
      ['for pods of its namespace', into({ from: [{ podSelector: {} }] }), 'friend'],
      ['for all namespaces', into({ from: [{ namespaceSelector: {} }] }), 'friend guest'],
      ['with either selector', into({ from: [far, pod('friend')] }), 'friend guest'],
      ['with both selectors', into({ from: [{ ...far, ...pod('guest') }] }), 'guest'],
      ['with both selectors that nobody meets', into({ from: [{ ...far, ...pod('friend') }] }), ''],
      ['for an address', into({ from: [block('10.0.0.5/32')] }), 'local'],
      ['with an exception', into({ from: [block('10.0.0.0/24', '10.0.0.5/32')] }), 'masked'],
      ['for a named port', into({ ports: [{ port: 'http' }] }), 'friend guest local masked'],
      ['for a range of ports', into({ from: [far], ports: [{ port: 8000, endPort: 8080 }] }), 'guest'],
      ['for other ports', into({ ports: [{ port: 80, endPort: 8079 }, { port: 'other' }, { protocol: 'UDP' }] }), ''],
      ['out to a named port', outOf({ ports: [{ port: 'http' }] }), 'friend guest local masked'],
      ['out to a named port in a block', outOf({ to: [block('10.244.0.0/16')], ports: [{ port: 'http' }] }), 'friend guest local masked'],
      ['out to all but pods', outOf({ to: [block('0.0.0.0/0', '10.244.0.0/16')], ports: [{ port: 'http' }] }), 'guest local masked'],
    ])('%s, those come through who should', async (_name, spec, expected) => {
      await policy(spec);
      for (const [name, [from, to]] of Object.entries(WAYS))
        expect(await send(from, to), name).toBe(!expected.includes(name) ? 'silence' : name === 'masked' ? 'worker-2' : from);
    });

    it.each([
      ['ingress', into(), 'worker-1'],
      ['egress', outOf(), 'worker-2'],
    ])('a refusal of %s is told once a second, with the policy', async (direction, spec, machine) => {
      await policy(spec);
      spans.length = 0;
      await change(`kubectl exec friend -- sh -c 'for i in 1 2 3; do curl -s -m 0.1 ${addresses['plain']}; done; true'`);
      const flow = { 'client.address': addresses['friend'], 'server.address': addresses['web'], 'server.port': 8080 };
      expect(spans.filter(({ name }) => name === 'policy.refused')).toMatchObject([
        { machine, attributes: { ...flow, 'policy.direction': direction, 'policy.names': 'default/only' } },
      ]);
    });
  });
});
