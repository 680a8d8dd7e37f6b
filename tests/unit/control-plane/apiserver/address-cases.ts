/** These objects have IP addresses or ranges in ambiguous spellings. Each is a collection's path and the object's fields. */

const CORE = '/api/v1/namespaces/default';
const podSpec = (fields: object): object => ({ containers: [{ name: 'web', image: 'nginx' }], ...fields });
const service = (spec: object, annotations = {}): Case => [
  `${CORE}/services`,
  { metadata: { name: 'a', annotations }, spec: { ports: [{ port: 80 }], ...spec } },
];
export const policy = (...ipBlocks: object[]): Case => [
  '/apis/networking.k8s.io/v1/namespaces/default/networkpolicies',
  { spec: { podSelector: {}, egress: [{ to: ipBlocks.map((ipBlock) => ({ ipBlock })) }] } },
];
const template = { spec: podSpec({ restartPolicy: 'Never', hostAliases: [{ ip: '10.0.0.01' }] }) };

type Case = readonly [path: string, fields: object];

export const ADDRESS_CASES: Readonly<Record<string, Case>> = {
  'host bits': policy({ cidr: '192.168.1.5/24' }),
  'host bits in an exception': policy({ cidr: '10.0.0.0/8', except: ['10.1.0.1/16'] }),
  'host bits in IPv6': policy({ cidr: '2001:db8::1/64' }),
  'leading zeros in ranges': policy({ cidr: '010.0.0.0/8' }, { cidr: '10.0.0.0/08' }),
  'a mapped range': policy({ cidr: '::ffff:10.0.0.0/104' }),
  'unambiguous ranges': policy({ cidr: '0.0.0.0/0' }, { cidr: '2001:0DB8::/32' }, { cidr: '::/0' }, { cidr: '10.0.0.1/32' }),
  'no range': policy({ cidr: '10.0.0.1' }),
  nameservers: [`${CORE}/pods`, { spec: podSpec({ dnsConfig: { nameservers: ['8.8.8.08', '::ffff:8.8.8.8', '2001:0db8::1'] } }) }],
  'a template': ['/apis/batch/v1/namespaces/default/cronjobs', { spec: { schedule: '@daily', jobTemplate: { spec: { template } } } }],
  'a cluster IP': service({ clusterIP: '10.96.0.050' }),
  'an external IP': service({ externalIPs: ['192.0.2.01'] }),
  'source ranges': service({ type: 'LoadBalancer', loadBalancerSourceRanges: [' 10.0.0.1/8 '] }),
  'annotated source ranges': service(
    { type: 'LoadBalancer' },
    { 'service.beta.kubernetes.io/load-balancer-source-ranges': '10.0.0.0/8, 11.0.0.1/8' },
  ),
  Endpoints: [`${CORE}/endpoints`, { subsets: [{ notReadyAddresses: [{ ip: '010.0.0.1' }] }] }],
  EndpointSlice: [
    '/apis/discovery.k8s.io/v1/namespaces/default/endpointslices',
    { addressType: 'IPv4', endpoints: [{ addresses: ['10.0.0.1', '010.0.0.2'] }] },
  ],
  "a node's range": ['/api/v1/nodes', { spec: { podCIDR: '10.244.9.1/24' } }],
};
