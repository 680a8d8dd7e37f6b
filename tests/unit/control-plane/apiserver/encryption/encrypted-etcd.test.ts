import { describe, expect, it } from 'vitest';
import { seededRandom } from '#host';
import { parseEncryption } from '../../../../../src/control-plane/apiserver/encryption/configuration.ts';
import { withEncryption } from '../../../../../src/control-plane/apiserver/encryption/encrypted-etcd.ts';
import type { Etcd } from '../../../../../src/control-plane/apiserver/store/etcd.ts';
import { createManualClock } from '../lab/manual-clock.ts';
import { createMemoryEtcd } from '../lab/memory-etcd.ts';
import { settle, startLab } from '../lab/server.ts';

const random = seededRandom('encryption');
const secretOf = (length: number): string => Buffer.from(random.bytes(length)).toString('base64');
const configuration = (providers: string, resources = 'secrets'): string =>
  `kind: EncryptionConfiguration\napiVersion: apiserver.config.k8s.io/v1\nresources:\n- resources: [${resources}]\n  providers: ${providers}\n`;
const keyed = (provider: string, name: string, secret: string): string => `{${provider}: {keys: [{name: ${name}, secret: "${secret}"}]}}`;

describe('a server whose Secrets are encrypted', () => {
  it('reads what was stored before and under older keys, and stores under the first', async () => {
    const clock = createManualClock();
    const etcd = createMemoryEtcd(clock);
    const [one, two] = [keyed('aescbc', 'one', secretOf(32)), keyed('aesgcm', 'two', secretOf(16))];
    const path = '/api/v1/namespaces/default/secrets';
    const served = async (providers: string, started = true) => {
      const configured = parseEncryption(configuration(providers), random);
      const stored = withEncryption(etcd, () => configured);
      return startLab({ clock, started, etcd: { ...etcd, ...stored } });
    };
    const secret = (name: string): object => ({ apiVersion: 'v1', kind: 'Secret', metadata: { name }, stringData: { a: name } });
    const valueOf = (name: string): string => etcd.value(`/registry/secrets/default/${name}`) ?? '';

    const plain = await served('[{identity: {}}]');
    await plain.ask({ method: 'POST', path, body: secret('old') });
    expect(valueOf('old')).toContain('"kind":"Secret"');
    await plain.server.stop();

    const first = await served(`[${one}, {identity: {}}]`);
    const watch = await first.watch({ path: `${path}?watch=1` });
    await first.ask({ method: 'POST', path, body: secret('new') });
    await settle();
    expect(valueOf('new')).toMatch(/^k8s:enc:aescbc:v1:one:[A-Za-z0-9+/]+=*$/);
    expect(watch.events.map(({ object }) => object.data.a)).toEqual([btoa('old'), btoa('new')]);
    const { json: old } = await first.ask({ path: `${path}/old` });
    await first.ask({ method: 'PUT', path: `${path}/old`, body: old });
    expect(valueOf('old')).toMatch(/^k8s:enc:aescbc:v1:one:/);
    await first.server.stop();

    const second = await served(`[${two}, ${one}, {identity: {}}]`);
    const { json } = await second.ask({ path: `${path}/new` });
    await second.ask({ method: 'PUT', path: `${path}/new`, body: { ...json, data: { a: 'eA==' } } });
    expect(valueOf('new')).toMatch(/^k8s:enc:aesgcm:v1:two:/);
    await second.server.stop();

    // It never gets ready: its caches cannot be filled.
    const without = await served('[{identity: {}}]', false);
    expect((await without.ask({ path: `${path}/new` })).json).toMatchObject({
      reason: 'InternalError',
      message: 'Internal error occurred: no matching prefix found',
    });
  });
});

describe('an encrypting client', () => {
  const key = '/registry/secrets/a';
  const identity = '{identity: {}}';
  const [one, two] = [keyed('aescbc', 'one', btoa('1'.repeat(32))), keyed('secretbox', 'two', btoa('2'.repeat(32)))];
  const client = (inner: Etcd, providers: string): Etcd =>
    withEncryption(inner, () => parseEncryption(configuration(`[${providers}]`), random));
  const put = (etcd: Etcd, value: string, at = key) => etcd.txn({ compare: [], success: [{ put: { key: at, value } }], failure: [] });

  it.each([
    [one, `${one}, ${identity}`, false],
    [identity, `${identity}, ${one}`, false],
    [one, `${two}, ${one}`, true],
    [one, `${identity}, ${one}`, true],
    [identity, `${one}, ${identity}`, true],
  ])('reads a value, and knows whether it needs rewriting (%#)', async (writer, providers, isOutdated) => {
    const inner = createMemoryEtcd(createManualClock());
    await put(client(inner, writer), 'secret');
    const reader = client(inner, providers);
    const [kv] = (await reader.range({ key })).kvs;
    expect([kv?.value, reader.isOutdated?.(kv!)]).toEqual(['secret', isOutdated]);
    expect((await reader.txn({ compare: [], success: [{ range: { key } }], failure: [] })).responses).toMatchObject([
      { range: { kvs: [{ value: 'secret' }] } },
    ]);
  });

  it("doesn't encrypt other resources", async () => {
    const inner = createMemoryEtcd(createManualClock());
    await put(client(inner, one), 'plain', '/registry/pods/a');
    expect(inner.value('/registry/pods/a')).toBe('plain');
  });

  it("decrypts a watch's events, and ends it at a value without a matching key", async () => {
    const inner = createMemoryEtcd(createManualClock());
    const seen: unknown[] = [];
    client(inner, one).watch(
      { key },
      { onResponse: ({ events }) => void seen.push(...events.map(({ kv }) => kv.value)), onEnd: (error) => void seen.push(error?.message) },
    );
    await settle();
    await put(client(inner, one), 'first');
    await inner.txn({ compare: [], success: [{ deleteRange: { key } }], failure: [] });
    await put(client(inner, two), 'second');
    await put(client(inner, one), 'third');
    expect(seen).toEqual(['first', '', 'no matching prefix found']);
  });

  it.each([
    [one, keyed('aescbc', 'other', btoa('3'.repeat(32))), 'no matching key was found for the provided AES transformer'],
    [two, keyed('secretbox', 'other', btoa('3'.repeat(32))), 'no matching key was found for the provided Secretbox transformer'],
    [one, `${two}, ${identity}`, 'no matching prefix found'],
    [identity, one, 'no matching prefix found'],
  ])("says why it can't read a value, and names the key in a list (%#)", async (writer, providers, reason) => {
    const inner = createMemoryEtcd(createManualClock());
    await put(client(inner, writer), 'secret');
    const reader = client(inner, providers);
    await expect(reader.range({ key })).rejects.toMatchObject({ message: reason });
    await expect(reader.range({ key, rangeEnd: `${key}z` })).rejects.toThrow(`unable to transform key "${key}": ${reason}`);
  });
});
