/** Parses the EncryptionConfiguration in --encryption-provider-config. KMS providers aren't supported. */
import { kinds } from '#api';
import { invalid, path, required, type FieldError, type FieldPath } from '#apimachinery';
import type { Random } from '#host';
import { decodeBase64Url } from '#stdlib';
import { readYamlStrict } from '#stdlib/yaml';
import { cbcCipher, gcmCipher, secretboxCipher, type ValueCipher } from './ciphers.ts';

/** One key of an encryption provider. The `identity` provider has no cipher, and stores values unencrypted. */
export interface Provider {
  /** The prefix of stored values, such as `k8s:enc:aescbc:v1:key1:`. */
  readonly prefix: string;
  readonly cipher?: ValueCipher;
}

/** The providers for a set of etcd key prefixes. The first provider encrypts, and any of them can decrypt. */
export interface EncryptedKinds {
  readonly prefixes: readonly string[];
  readonly providers: readonly Provider[];
}

const KEY_BYTES = { aescbc: [16, 24, 32], aesgcm: [16, 24, 32], secretbox: [32] } as const;
const ciphers = { aescbc: cbcCipher, aesgcm: gcmCipher, secretbox: secretboxCipher } as const;

interface KeyText {
  readonly name?: string;
  readonly secret?: string;
}
type ProviderText = Readonly<Record<string, { readonly keys?: readonly KeyText[] } | null>>;
interface Configuration {
  readonly kind?: string;
  readonly apiVersion?: string;
  readonly resources?: readonly { readonly resources?: readonly string[]; readonly providers?: readonly ProviderText[] }[];
}

/** Returns the etcd key prefixes for a resource such as secrets, deployments.apps, *.apps or *.*. */
function prefixesOf(resource: string): string[] {
  const dot = resource.indexOf('.');
  const [plural, group] = dot < 0 ? [resource, ''] : [resource.slice(0, dot), resource.slice(dot + 1)];
  if (plural === '*' && group === '*') return ['/registry/'];
  const known = kinds.filter((kind) => kind.group === group && (plural === '*' || kind.plural === plural));
  if (known.length > 0) return known.map(({ storagePrefix }) => `${storagePrefix}/`);
  return [plural === '*' ? `/registry/${group}/` : `/registry/${group}/${plural}/`];
}

function keyErrors({ name, secret }: KeyText, sizes: readonly number[], at: FieldPath): FieldError[] {
  const errors = name ? [] : [required(at.child('name'), 'name is a mandatory field for a key')];
  if (!secret) return [...errors, required(at.child('secret'), 'secret is a mandatory field for a key')];
  const bytes = decodeBase64Url(secret);
  const hidden = (detail: string): FieldError => invalid(at.child('secret'), 'REDACTED', detail);
  if (!bytes) return [...errors, hidden('secrets must be base64 encoded')];
  if (sizes.includes(bytes.length)) return errors;
  return [...errors, hidden(`secret is not of the expected length, got ${bytes.length}, expected one of [${sizes.join(' ')}]`)];
}

function providersOf(text: ProviderText, at: FieldPath, random: Random, errors: FieldError[]): Provider[] {
  const [name = '', settings] = Object.entries(text)[0] ?? [];
  if (name === 'identity') return [{ prefix: '' }];
  if (name !== 'aescbc' && name !== 'aesgcm' && name !== 'secretbox') {
    errors.push(invalid(at, name, 'this lab has the providers aescbc, aesgcm, secretbox and identity'));
    return [];
  }
  const place = at.child(name, 'keys');
  const keys = settings?.keys ?? [];
  if (keys.length === 0) errors.push(required(place, 'at least one keys is required'));
  return keys.flatMap((key, index): Provider[] => {
    const wrong = keyErrors(key, KEY_BYTES[name], place.index(index));
    errors.push(...wrong);
    if (wrong.length > 0) return [];
    return [{ prefix: `k8s:enc:${name}:v1:${key.name}:`, cipher: ciphers[name](decodeBase64Url(key.secret!)!, random) }];
  });
}

/** Reads a configuration. Throws an Error with everything that is wrong with it. */
export function parseEncryption(text: string, random: Random): EncryptedKinds[] {
  const { kind, apiVersion, resources = [] } = (readYamlStrict(text) ?? {}) as Configuration;
  const isOldName = kind === 'EncryptionConfig' && apiVersion === 'v1';
  if (!isOldName && (kind !== 'EncryptionConfiguration' || !['apiserver.config.k8s.io/v1', 'v1'].includes(apiVersion ?? '')))
    throw new Error(`no kind "${kind ?? ''}" is registered for version "${apiVersion ?? ''}" in scheme`);
  const errors: FieldError[] = [];
  if (resources.length === 0) errors.push(required(path('resources'), 'at least one resources is required'));
  const found = resources.map(({ resources: names = [], providers = [] }, index) => {
    const at = path('resources').index(index);
    if (names.length === 0) errors.push(required(at.child('resources'), 'at least one resources is required'));
    if (providers.length === 0) errors.push(required(at.child('providers'), 'at least one providers is required'));
    return {
      prefixes: names.flatMap(prefixesOf),
      providers: providers.flatMap((each, number) => providersOf(each, at.child('providers').index(number), random, errors)),
    };
  });
  if (errors.length > 0) throw new Error(errors.map(({ field, message }) => `${field}: ${message}`).join(', '));
  return found;
}
