import { describe, expect, it } from 'vitest';
import { seededRandom } from '#host';
import { parseEncryption } from '../../../../../src/control-plane/apiserver/encryption/configuration.ts';

const random = seededRandom('encryption');
const secretOf = (length: number): string => Buffer.from(random.bytes(length)).toString('base64');
const configuration = (providers: string, resources = 'secrets'): string =>
  `kind: EncryptionConfiguration\napiVersion: apiserver.config.k8s.io/v1\nresources:\n- resources: [${resources}]\n  providers: ${providers}\n`;
const keyed = (provider: string, name: string, secret: string): string => `{${provider}: {keys: [{name: ${name}, secret: "${secret}"}]}}`;

describe('an EncryptionConfiguration', () => {
  it('can be called EncryptionConfig, but only in v1', () => {
    const text = configuration('[{identity: {}}]').replace('Configuration', 'Config');
    expect(() => parseEncryption(text, random)).toThrow('no kind');
    expect(parseEncryption(text.replace('apiserver.config.k8s.io/', ''), random)).toHaveLength(1);
  });

  it.each([
    ['[]', 'resources[0].providers: Required value: at least one providers is required'],
    [
      `[${keyed('aescbc', 'k', 'YWJj')}]`,
      'resources[0].providers[0].aescbc.keys[0].secret: Invalid value: "REDACTED": secret is not of the expected length, got 3, expected one of [16 24 32]',
    ],
    [`[${keyed('secretbox', 'k', secretOf(16))}]`, 'got 16, expected one of [32]'],
    [`[${keyed('aescbc', 'k', 'a b')}]`, 'Invalid value: "REDACTED": secrets must be base64 encoded'],
  ])('with providers %s is refused', (providers, why) => {
    expect(() => parseEncryption(configuration(providers), random)).toThrow(why);
  });
});

it.each([
  ['secrets, deployments.apps', ['/registry/secrets/', '/registry/deployments/']],
  ['"*.*"', ['/registry/']],
  ['"*.batch"', ['/registry/cronjobs/', '/registry/jobs/']],
  ['things.example.com, "*.example.org"', ['/registry/example.com/things/', '/registry/example.org/']],
])('finds the etcd prefixes of %s', (resources, prefixes) => {
  expect(parseEncryption(configuration('[{identity: {}}]', resources), random)[0]?.prefixes.toSorted()).toEqual(prefixes.toSorted());
});

it('lists the providers in order', () => {
  const providers = ['secretbox', 'aesgcm', 'aescbc'].map((name) => keyed(name, 'k', btoa('x'.repeat(32))));
  expect(parseEncryption(configuration(`[${providers.join()}, {identity: {}}]`), random)[0]?.providers.map(({ prefix }) => prefix)).toEqual(
    ['k8s:enc:secretbox:v1:k:', 'k8s:enc:aesgcm:v1:k:', 'k8s:enc:aescbc:v1:k:', ''],
  );
});

it.each([
  ['kind: EncryptionConfiguration\napiVersion: v2', 'no kind "EncryptionConfiguration" is registered for version "v2"'],
  ['kind: EncryptionConfiguration\napiVersion: v1', /^resources: Required value/],
  [configuration('[{identity: {}}]', ''), 'resources[0].resources: Required value'],
  [configuration('[{kms: {}}]'), /this lab has the providers aescbc, aesgcm, secretbox and identity$/],
  [configuration('[{aesgcm: {}}]'), 'resources[0].providers[0].aesgcm.keys: Required value'],
  [configuration('[{aesgcm: {keys: [{}]}}]'), /keys\[0\]\.name: Required value.*keys\[0\]\.secret: Required value/],
])('refuses invalid configuration %#', (text, message) => {
  expect(() => parseEncryption(text, random)).toThrow(message);
});
