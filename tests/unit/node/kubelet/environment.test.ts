import { describe, expect, it } from 'vitest';
import type { Container, Pod, Service } from '../../../../src/kubernetes/api/index.ts';
import { notFound } from '../../../../src/kubernetes/apimachinery/index.ts';
import type { ApiReader } from '../../../../src/node/kubelet/context.ts';
import { ContainerConfigError, createExpander, makeEnvironment, serviceVariables } from '../../../../src/node/kubelet/environment.ts';

const facts = {
  nodeName: 'worker-1',
  hostIp: '10.0.0.20',
  podIps: ['10.244.1.2'],
  allocatable: { cpuMillis: 4000, memoryBytes: 8 * 1024 ** 3, storageBytes: 0 },
};
const pod = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'web', namespace: 'default', uid: 'u', labels: { app: 'web' } },
  spec: { containers: [], serviceAccountName: 'default' },
} as unknown as Pod;
const api: ApiReader = {
  configMap: async (_namespace, name) => {
    if (name === 'missing') throw notFound({ group: '', resource: 'configmaps' }, name);
    return { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name }, data: { COLOR: 'blue', SIZE: 'big' } };
  },
  secret: async (_namespace, name) => ({ apiVersion: 'v1', kind: 'Secret', metadata: { name }, data: { password: btoa('s3cret') } }),
  token: () => Promise.reject(new Error('no tokens here')),
  services: () => Promise.resolve([]),
  volumeOfClaim: () => Promise.reject(new Error('no claims here')),
  forget: () => undefined,
};
const make = (container: Partial<Container>): Promise<Record<string, string>> =>
  makeEnvironment(pod, { name: 'c', ...container }, api, facts, () => undefined);

describe('expansion of $(VAR)', () => {
  it.each([
    ['$(A)', 'x'],
    ['$$(A)', '$(A)'],
    ['$(B)', '$(B)'],
    ['a$(A)b$(A)', 'axbx'],
    ['$A', '$A'],
    ['100$', '100$'],
  ])('%s is %s', (text, expected) => {
    expect(createExpander()(text, { A: 'x' })).toBe(expected);
  });

  it('refuses variables that double until they would fill the memory', async () => {
    const env = Array.from({ length: 40 }, (_, at) => ({ name: `A${at}`, value: `x$(A${at - 1})$(A${at - 1})` }));
    const container = { name: 'main', env };
    const pod = { metadata: { name: 'p' }, spec: { containers: [container] } };
    await expect(makeEnvironment(pod as never, container, undefined, facts, () => undefined)).rejects.toThrow(
      "more than the lab's limit of 16 MiB",
    );
  });
});

describe('the environment of a container', () => {
  it('lets env override envFrom, and a later variable an earlier one', async () => {
    const env = [
      { name: 'COLOR', value: 'red' },
      { name: 'SHAPE', value: 'round' },
      { name: 'SHAPE', value: 'square' },
    ];
    expect(await make({ envFrom: [{ configMapRef: { name: 'settings' } }], env })).toEqual({ COLOR: 'red', SIZE: 'big', SHAPE: 'square' });
  });

  it('takes values, fields, resources, ConfigMaps and Secrets in order', async () => {
    expect(
      await make({
        resources: { limits: { memory: '64Mi' }, requests: { cpu: '250m' } },
        envFrom: [{ prefix: 'CFG_', configMapRef: { name: 'settings' } }],
        env: [
          { name: 'FIRST', value: 'one' },
          { name: 'SECOND', value: '$(FIRST) and $(CFG_COLOR)' },
          { name: 'NODE', valueFrom: { fieldRef: { fieldPath: 'spec.nodeName' } } },
          { name: 'IP', valueFrom: { fieldRef: { fieldPath: 'status.podIP' } } },
          { name: 'APP', valueFrom: { fieldRef: { fieldPath: "metadata.labels['app']" } } },
          { name: 'MEMORY', valueFrom: { resourceFieldRef: { resource: 'limits.memory', divisor: '1Mi' } } },
          { name: 'CPU', valueFrom: { resourceFieldRef: { resource: 'requests.cpu', divisor: '1m' } } },
          { name: 'PASSWORD', valueFrom: { secretKeyRef: { name: 'db', key: 'password' } } },
        ],
      }),
    ).toEqual({
      CFG_COLOR: 'blue',
      CFG_SIZE: 'big',
      FIRST: 'one',
      SECOND: 'one and blue',
      NODE: 'worker-1',
      IP: '10.244.1.2',
      APP: 'web',
      MEMORY: '64',
      CPU: '250',
      PASSWORD: 's3cret',
    });
  });

  it('cannot be made when something it names is missing, unless that is optional', async () => {
    const missing = (optional: boolean) =>
      make({ env: [{ name: 'X', valueFrom: { configMapKeyRef: { name: 'missing', key: 'k', optional } } }] });
    await expect(missing(false)).rejects.toThrow(new ContainerConfigError('configmaps "missing" not found'));
    expect(await missing(true)).toEqual({});
    await expect(make({ env: [{ name: 'X', valueFrom: { configMapKeyRef: { name: 'settings', key: 'k' } } }] })).rejects.toThrow(
      "couldn't find key k in ConfigMap default/settings",
    );
  });

  it('has the services of its namespace and the API server', () => {
    const service = (name: string, namespace: string, clusterIP: string, port: number): Service => ({
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name, namespace },
      spec: { clusterIP, ports: [{ port, protocol: 'TCP', name: 'https' }] },
    });
    const services = [
      service('kubernetes', 'default', '10.96.0.1', 443),
      service('my-db', 'shop', '10.96.0.7', 5432),
      service('other', 'x', '10.96.0.8', 1),
      service('none', 'shop', 'None', 1),
    ];
    expect(serviceVariables(services, 'shop', true)).toMatchObject({
      KUBERNETES_SERVICE_HOST: '10.96.0.1',
      KUBERNETES_PORT_443_TCP: 'tcp://10.96.0.1:443',
      MY_DB_SERVICE_PORT: '5432',
      MY_DB_PORT_5432_TCP_ADDR: '10.96.0.7',
    });
    expect(Object.keys(serviceVariables(services, 'shop', false)).filter((name) => !name.startsWith('KUBERNETES'))).toEqual([]);
    expect(Object.keys(serviceVariables(services, 'shop', true)).some((name) => name.startsWith('OTHER') || name.startsWith('NONE'))).toBe(
      false,
    );
  });
});

describe('the variables of Services', () => {
  const service = (name: string, namespace: string, clusterIP: string, ports: object[] = [{ port: 80 }]) =>
    ({ metadata: { name, namespace }, spec: { clusterIP, ports } }) as Service;
  const services = [service('db', 'default', '10.96.0.7')];
  const withServices = (given: Pod, env: Container['env'] = [], reader: ApiReader = { ...api, services: async () => services }) =>
    makeEnvironment(given, { name: 'c', env }, reader, facts, () => undefined);

  it('describe every port, and the first one without its number', () => {
    const ports = [{ port: 53, protocol: 'UDP', name: 'dns-udp' }, { port: 80 }];
    expect(
      serviceVariables([service('a', 'shop', '10.96.0.7', ports), service('portless', 'shop', '10.96.0.8', [])], 'shop', true),
    ).toEqual({
      A_SERVICE_HOST: '10.96.0.7',
      A_SERVICE_PORT: '53',
      A_SERVICE_PORT_DNS_UDP: '53',
      A_PORT: 'udp://10.96.0.7:53',
      A_PORT_53_UDP: 'udp://10.96.0.7:53',
      A_PORT_53_UDP_PROTO: 'udp',
      A_PORT_53_UDP_PORT: '53',
      A_PORT_53_UDP_ADDR: '10.96.0.7',
      A_PORT_80_TCP: 'tcp://10.96.0.7:80',
      A_PORT_80_TCP_PROTO: 'tcp',
      A_PORT_80_TCP_PORT: '80',
      A_PORT_80_TCP_ADDR: '10.96.0.7',
    });
  });

  it("are sorted, and prefer a Service named kubernetes in the pod's namespace", () => {
    const all = [service('kubernetes', 'shop', 'own'), service('kubernetes', 'default', 'api'), service('a', 'shop', 'a'), ...services];
    const hosts = Object.entries(serviceVariables(all, 'shop', true)).filter(([name]) => name.endsWith('_HOST'));
    expect(hosts.map(([, value]) => value)).toEqual(['a', 'own']);
  });

  it("come after the container's own, which may refer to them", async () => {
    const env = await withServices(pod, [{ name: 'URL', value: '$(DB_SERVICE_HOST)' }]);
    expect(Object.entries(env).slice(0, 2)).toEqual([
      ['URL', '10.96.0.7'],
      ['DB_SERVICE_HOST', '10.96.0.7'],
    ]);
  });

  it('are left out with enableServiceLinks: false', async () => {
    expect(await withServices({ ...pod, spec: { containers: [], enableServiceLinks: false } })).toEqual({});
  });

  it('must have been listed, except for a static pod', async () => {
    const unlisted = { ...api, services: async () => undefined };
    await expect(withServices(pod, [], unlisted)).rejects.toThrow('services have not yet been read at least once');
    const metadata = { ...pod.metadata, annotations: { 'kubernetes.io/config.source': 'file' } };
    expect(await withServices({ ...pod, metadata }, [], unlisted)).toEqual({});
  });
});

describe('a source of variables', () => {
  const fromSecret = { name: 'c', envFrom: [{ secretRef: { name: 'db', optional: true } }] };

  it('may be a whole Secret', async () => {
    expect(await make(fromSecret)).toEqual({ password: 's3cret' });
  });

  it('names the Secret that lacks a key', async () => {
    await expect(make({ env: [{ name: 'X', valueFrom: { secretKeyRef: { name: 'db', key: 'k' } } }] })).rejects.toThrow(
      "couldn't find key k in Secret default/db",
    );
  });

  it('needs an API server, and passes on a failure to reach it', async () => {
    const read = (reader?: ApiReader) => makeEnvironment(pod, fromSecret, reader, facts, () => undefined);
    const error = new Error('refused');
    await expect(read()).rejects.toThrow('the kubelet has no API server to read from');
    await expect(read({ ...api, secret: () => Promise.reject(error) })).rejects.toBe(error);
  });

  it("may be a file, and is empty if the kubelet doesn't know its kind", async () => {
    const env = [
      ...['set', 'unset'].map((key) => ({ name: key, valueFrom: { fileKeyRef: { volumeName: 'v', path: 'p', key } } })),
      { name: 'new', valueFrom: {} },
    ];
    const variables = await makeEnvironment(pod, { name: 'c', env }, api, facts, ({ key }) => (key === 'set' ? 'value' : undefined));
    expect(variables).toStrictEqual({ set: 'value', new: '' });
  });
});

it('a resourceFieldRef reads the container that it names, and otherwise its own', async () => {
  const app = { name: 'app', resources: { requests: { cpu: '100m' } } };
  const cpuOf = async (containerName: string): Promise<string | undefined> => {
    const env = [{ name: 'CPU', valueFrom: { resourceFieldRef: { containerName, resource: 'requests.cpu', divisor: '1m' } } }];
    const sidecar = { name: 'sidecar', resources: { requests: { cpu: '5m' } }, env };
    return (await makeEnvironment({ ...pod, spec: { containers: [app, sidecar] } }, sidecar, api, facts, () => undefined))['CPU'];
  };
  expect([await cpuOf('app'), await cpuOf('')]).toEqual(['100', '5']);
  await expect(cpuOf('other')).rejects.toThrow('container other not found');
});

describe('several ConfigMaps and Secrets', () => {
  const reader: ApiReader = {
    ...api,
    configMap: async (namespace, name) => ({
      ...(await api.configMap(namespace, name)),
      data: { FROM: `${namespace}/${name}`, [name]: 'yes' },
    }),
    secret: async (namespace, name) => ({ ...(await api.secret(namespace, name)), data: { FROM: btoa(`${namespace}/${name}`) } }),
  };
  const from = (name: string, optional = false) => ({ configMapRef: { name, optional } });
  const keyOf = (key: string, optional = false) => ({
    name: key.toUpperCase(),
    valueFrom: { configMapKeyRef: { name: 'a', key, optional } },
  });

  it.each<[string, Partial<Container>, object]>([
    ['are merged, and the last one wins', { envFrom: [from('a'), from('b')] }, { FROM: 'shop/b', a: 'yes', b: 'yes' }],
    [
      'have their own prefixes',
      { envFrom: [{ prefix: 'DB_', secretRef: { name: 'db' } }, from('a')] },
      { DB_FROM: 'shop/db', FROM: 'shop/a', a: 'yes' },
    ],
    ['are still read after an optional one that is missing', { envFrom: [from('missing', true), from('a')] }, { FROM: 'shop/a', a: 'yes' }],
    ['give single keys new names, and skip an optional key', { env: [keyOf('absent', true), keyOf('a')] }, { A: 'yes' }],
  ])('%s', async (_title, container, expected) => {
    const inShop = { ...pod, metadata: { name: 'web', namespace: 'shop' } };
    expect(await makeEnvironment(inShop, { name: 'c', ...container }, reader, facts, () => undefined)).toStrictEqual(expected);
  });
});
