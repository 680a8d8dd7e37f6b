/** Encryption at rest: wraps the etcd client to encrypt values before they're written, and decrypt them when they're read. */
import type { etcd } from '#contracts';
import { decodeBase64, encodeBase64, errorMessage } from '#stdlib';
import { UnreadableValueError } from '../store/errors.ts';
import type { Etcd } from '../store/etcd.ts';
import type { EncryptedKinds, Provider } from './configuration.ts';

/** The prefix of every encrypted value. */
const MARK = 'k8s:enc:';

function encryptValue(providers: readonly Provider[], key: string, value: string): string {
  const [first] = providers;
  return first?.cipher ? first.prefix + encodeBase64(first.cipher.encrypt(new TextEncoder().encode(value), key)) : value;
}

/** Gets the reason whenever a value's kind of cipher is configured, but can't decrypt it. */
type OnFailure = (reason: string) => void;

/** Says why none of the providers has the prefix of a value. */
function unreadableReason(providers: readonly Provider[], value: string, onFailure?: OnFailure): string {
  if (providers === plain) return 'identity transformer tried to read encrypted data';
  const [, name] = /^k8s:enc:(\w+):v1:/.exec(value) ?? [];
  if (!providers.some(({ prefix }) => prefix.startsWith(`${MARK}${name}:`))) return 'no matching prefix found';
  const reason = `no matching key was found for the provided ${name === 'secretbox' ? 'Secretbox' : 'AES'} transformer`;
  onFailure?.(reason);
  return reason;
}

/** Decrypts a stored value with the provider whose prefix it has. Throws an UnreadableValueError if no provider can decrypt it. */
function decryptValue(providers: readonly Provider[], { key, value }: etcd.KeyValue, isListed: boolean, onFailure?: OnFailure): string {
  const isEncrypted = value.startsWith(MARK);
  const provider = providers.find(({ prefix }) => (isEncrypted ? prefix !== '' && value.startsWith(prefix) : prefix === ''));
  try {
    if (!provider) throw new Error(unreadableReason(providers, value, onFailure));
    if (!provider.cipher) return value;
    const bytes = decodeBase64(value.slice(provider.prefix.length));
    return new TextDecoder().decode(provider.cipher.decrypt(bytes, key));
  } catch (cause) {
    if (provider) onFailure?.(errorMessage(cause));
    // Only a list's error names the key.
    throw new UnreadableValueError(`${isListed ? `unable to transform key ${JSON.stringify(key)}: ` : ''}${errorMessage(cause)}`, {
      cause,
    });
  }
}

/** The identity provider, for resources that aren't configured. They're stored unencrypted. */
const plain: readonly Provider[] = Object.freeze([{ prefix: '' }]);

/** Wraps `inner` so that the configured resources are encrypted. */
export function withEncryption(inner: Etcd, configured: () => readonly EncryptedKinds[], onFailure?: OnFailure): Etcd {
  const providersFor = (key: string): readonly Provider[] =>
    configured().find(({ prefixes }) => prefixes.some((prefix) => key.startsWith(prefix)))?.providers ?? plain;
  const outdated = new WeakSet<etcd.KeyValue>();
  const read = (kv: etcd.KeyValue, isListed = false): etcd.KeyValue => {
    if (!kv.value) return kv;
    const providers = providersFor(kv.key);
    if (providers === plain && !kv.value.startsWith(MARK)) return kv;
    const decrypted = { ...kv, value: decryptValue(providers, kv, isListed, onFailure) };
    const writes = providers[0]?.prefix ?? '';
    if (writes === '' ? kv.value.startsWith(MARK) : !kv.value.startsWith(writes)) outdated.add(decrypted);
    return decrypted;
  };
  const readRange = (range: etcd.RangeResponse, isListed = false): etcd.RangeResponse => ({
    ...range,
    kvs: range.kvs.map((kv) => read(kv, isListed)),
  });
  const written = (operation: etcd.RequestOp): etcd.RequestOp => {
    if (!('put' in operation)) return operation;
    const { put } = operation;
    return { put: { ...put, value: encryptValue(providersFor(put.key), put.key, put.value) } };
  };
  return {
    ...inner,
    isOutdated: (kv) => outdated.has(kv),
    range: async (request, options) => readRange(await inner.range(request, options), Boolean(request.rangeEnd)),
    async txn(request, options) {
      const sent = { ...request, success: request.success.map(written), failure: request.failure.map(written) };
      const answer = await inner.txn(sent, options);
      return { ...answer, responses: answer.responses.map((each) => ('range' in each ? { range: readRange(each.range) } : each)) };
    },
    watch(request, listener) {
      const watch = inner.watch(request, {
        onResponse(response) {
          if (response.events.length === 0) return listener.onResponse(response);
          let events: etcd.WatchEvent[];
          try {
            events = response.events.map((event) => ({
              ...event,
              kv: read(event.kv),
              ...(event.prevKv && { prevKv: read(event.prevKv) }),
            }));
          } catch (error) {
            watch.cancel();
            listener.onEnd(error instanceof Error ? error : new Error(String(error)));
            return;
          }
          listener.onResponse({ ...response, events });
        },
        onEnd: (error) => listener.onEnd(error),
      });
      return watch;
    },
  };
}
