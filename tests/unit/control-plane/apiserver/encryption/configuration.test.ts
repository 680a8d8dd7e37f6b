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
