import { expect, it } from 'vitest';
import { readSettings } from '../../../../src/control-plane/apiserver/flags.ts';
import { selfSignedPem, startProcess } from './lab/process.ts';

const pem = selfSignedPem('test');
const files = {
  '/a.crt': pem.certificate,
  '/a.key': pem.key,
  '/all.pem': pem.certificate + pem.key + pem.publicKey,
  '/junk': 'junk',
  '/tokens': 'one,ann,1,"a,b"\n\ntwo,bob,2\n',
  '/audit': 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{level: Metadata}]',
  '/encryption':
    'apiVersion: apiserver.config.k8s.io/v1\nkind: EncryptionConfiguration\nresources: [{resources: [secrets], providers: [{identity: {}}]}]',
};
const USUAL = {
  'etcd-servers': 'a:1',
  'service-account-issuer': 'https://issuer',
  'service-account-key-file': '/a.crt',
  'service-account-signing-key-file': '/a.key',
  'tls-cert-file': '/a.crt',
  'tls-private-key-file': '/a.key',
};

/** Reads the usual flags with these changes. `null` leaves a flag out. */
async function read(changes: Record<string, unknown> = {}) {
  const argv = Object.entries({ ...USUAL, ...changes }).flatMap(([name, value]) => (value === null ? [] : [`--${name}=${value}`]));
  const { simulation, process } = await startProcess(argv, files);
  return simulation.settle(
    readSettings(process, () => undefined),
    1_000,
    'the settings',
  );
}

it("has kube-apiserver's defaults, and warns about those that it chose itself", async () => {
  expect(await read()).toMatchObject({
    config: {
      advertiseAddress: '10.0.0.11',
      externalHost: undefined,
      audiences: ['https://issuer'],
      authorizationModes: ['AlwaysAllow'],
      serviceNodePortRange: [30_000, 32_767],
      anonymous: false,
      bootstrapTokens: false,
      allowPrivileged: false,
      hasPriorityAndFairness: true,
      eventTtlSeconds: 3_600,
      frontProxy: { userHeaders: [] },
    },
    etcd: { identity: undefined, rootCas: [] },
    audit: undefined,
    encryption: undefined,
    reloadsEncryption: false,
    warnings: [expect.stringMatching(/^No CIDR/), expect.stringMatching(/^AnonymousAuth is not allowed/)],
  });
});

it('reads the flags and their files', async () => {
  const settings = await read({
    'advertise-address': '0.0.0.0',
    'external-hostname': 'api',
    'authorization-mode': 'RBAC',
    'service-cluster-ip-range': '10.0.8.0/24,fd00::/108',
    'service-node-port-range': '1-9',
    'service-account-key-file': '/all.pem',
    'service-account-jwks-uri': 'https://keys',
    'storage-media-type': 'application/json',
    'token-auth-file': '/tokens',
    'etcd-certfile': '/a.crt',
    'etcd-keyfile': '/a.key',
    'max-requests-inflight': 0,
    'audit-policy-file': '/audit',
    'audit-log-path': '-',
    'encryption-provider-config': '/encryption',
    'encryption-provider-config-automatic-reload': true,
    'goaway-chance': 0.01,
  });
  expect(settings).toMatchObject({
    config: {
      advertiseAddress: '10.0.0.11',
      externalHost: 'api',
      anonymous: true,
      serviceClusterIpRange: '10.0.8.0/24',
      serviceNodePortRange: [1, 9],
      verificationKeys: Array(3).fill(settings.serving.key.publicKey),
      staticTokens: [
        { token: 'one', user: 'ann', uid: '1', groups: ['a', 'b'] },
        { token: 'two', user: 'bob', uid: '2', groups: [] },
      ],
    },
    etcd: { identity: { chain: [{ subject: { commonName: 'test' } }] } },
    audit: expect.any(Function),
    encryption: { path: '/encryption' },
    reloadsEncryption: true,
    warnings: ['These flags have no effect in this lab: --goaway-chance'],
  });
});

it('allows both in-flight limits to be 0 without priority and fairness', async () => {
  const { config } = await read({ 'enable-priority-and-fairness': false, 'max-requests-inflight': 0, 'max-mutating-requests-inflight': 0 });
  expect([config.maxInFlight, config.maxMutatingInFlight]).toEqual([0, 0]);
});

it.each([
  [{ 'etcd-servers': null }, /^--etcd-servers must be specified$/],
  [
    { 'service-account-issuer': null },
    /^\[service-account-issuer is a required flag, --service-account-signing-key-file and .* are required flags\]$/,
  ],
  [{ 'service-account-key-file': null }, /^either `--service-account-key-file` or/],
  [{ 'service-account-key-file': '/junk' }, /^error reading public key file \/junk: data does not contain/],
  [
    { 'service-account-signing-key-file': '/junk' },
    /^failed to parse service-account-issuer-key-file: error reading private key file \/junk/,
  ],
  [{ 'service-account-signing-key-file': '/none' }, /^failed to parse service-account-issuer-key-file: open \/none: no such file/],
  [{ 'service-account-jwks-uri': 'http://keys' }, /requires https scheme/],
  [{ 'max-requests-inflight': -1 }, /^--max-requests-inflight can not be negative value$/],
  [{ 'max-mutating-requests-inflight': -1 }, /^--max-mutating-requests-inflight can not be negative value$/],
  [{ 'max-requests-inflight': 0, 'max-mutating-requests-inflight': 0 }, /must add up to something positive$/],
  [{ 'storage-media-type': 'text/plain' }, /^--storage-media-type "text\/plain" invalid/],
  [{ 'tls-private-key-file': null }, /^missing filename for serving cert$/],
  [{ 'audit-policy-file': '/none' }, /^loading audit policy file: failed to read file path "\/none"/],
  [{ 'encryption-provider-config': '/none' }, /^error while parsing file: error opening encryption provider configuration file/],
  [{ 'encryption-provider-config': '/junk' }, /^error while parsing file: /],
  [{ 'encryption-provider-config-automatic-reload': true }, /must be set with --encryption-provider-config$/],
])('refuses %j', (changes, message) => expect(read(changes)).rejects.toThrow(message));
