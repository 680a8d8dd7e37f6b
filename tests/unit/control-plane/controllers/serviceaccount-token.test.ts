import { describe, expect, it } from 'vitest';
import type { Secret, ServiceAccount } from '#api';
import { createCrypto, seededRandom } from '#host';
import {
  filledSecret,
  serviceAccountTokenController as controller,
} from '../../../../src/control-plane/controllers/serviceaccount-token.ts';
import { Bench, DROPPED, LOGGED, objectOf, reactionTo, retriedAfter, run } from './control-loop-bench.ts';

it('a service account token is signed once, and its other fields are kept right', () => {
  const secret = { metadata: { name: 's', namespace: 'n' } } as Secret;
  const account = { metadata: { name: 'a', uid: 'u' } } as ServiceAccount;
  const filled = filledSecret(secret, account, 'CA', () => 'signed')!;
  expect(filled.data).toEqual({ 'ca.crt': btoa('CA'), namespace: btoa('n'), token: btoa('signed') });
  expect(filledSecret(filled, account, 'CA', () => 'again')).toBeUndefined();
  expect(filledSecret(filled, account, 'new CA', () => 'again')!.data).toMatchObject({ 'ca.crt': btoa('new CA'), token: btoa('signed') });
});

describe('the controller', () => {
  const UID = 'kubernetes.io/service-account.uid';
  const crypto = createCrypto(seededRandom('tokens'));
  const options = { files: { '/sa.key': crypto.keyToPem(crypto.generateKey()) }, settings: { serviceAccountKeyFile: '/sa.key' } };
  const account = objectOf('ServiceAccount', 'robot');
  const secret = (annotations: object = {}, fields: object = { data: { token: btoa('given') } }, metadata: object = {}) =>
    objectOf(
      'Secret',
      'token',
      { type: 'kubernetes.io/service-account-token', ...fields },
      { annotations: { 'kubernetes.io/service-account.name': 'robot', ...annotations }, ...metadata },
    );

  it('fills a new Secret once, and deletes it with its ServiceAccount', async () => {
    const bench = await run(controller, [account, secret({}, {})], options);
    const { data, metadata } = bench.get<Secret>('secrets default/token')!;
    expect([atob(data!['token']!).split('.').length, metadata.annotations?.[UID]]).toEqual([3, 'robot']);
    await bench.remove('serviceaccounts default/robot');
    expect([bench.writes, bench.logs.error]).toEqual([['update secrets default/token', 'delete secrets default/token'], []]);
    expect(bench.bodyOf('delete')).toMatchObject({ preconditions: { uid: 'token' } });
  });

  it.each([
    ['has no ServiceAccount', [secret()], ['delete secrets default/token']],
    ['belongs to an earlier ServiceAccount of that name', [account, secret({ [UID]: 'old' })], ['delete secrets default/token']],
    ['is being deleted', [account, secret({}, {}, { deletionTimestamp: 'now' })], []],
    ['has another type', [secret({}, { type: 'Opaque' })], []],
  ])('handles a Secret that %s', async (_, objects, writes) => {
    expect((await run(controller, objects, options)).writes).toEqual(writes);
  });

  it('does nothing without a signing key', async () => {
    expect((await run(controller, [account, secret()])).writes).toEqual([]);
  });

  it('keeps a Secret whose ServiceAccount only the cache lacks, even if the lookup fails', async () => {
    const bench = await run(controller, [], options);
    bench.failOnce('get', 'Forbidden').freeze('serviceaccounts');
    await bench.put(account);
    await bench.put(secret());
    await bench.clock.advance(5);
    expect(bench.writes).toEqual(['update secrets default/token']);
  });

  it.each([
    ['NotFound', DROPPED],
    ['Conflict', retriedAfter(20)],
    ['Forbidden', LOGGED],
  ] as const)('an update that fails with %s is %s', async (reason, expected) => {
    expect(await reactionTo(reason, 'update', controller, new Bench([account, secret()], options))).toBe(expected);
  });
});
