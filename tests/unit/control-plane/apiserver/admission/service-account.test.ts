import { describe, expect, it } from 'vitest';
import type { Pod } from '#api';
import { serviceAccountAdmission } from '../../../../../src/control-plane/apiserver/admission/service-account.ts';
import { make, pod, labWithObjects } from '../lab/objects.ts';
import { runPlugin, attributesOf } from './bench.ts';

const mountPath = '/var/run/secrets/kubernetes.io/serviceaccount';
const mirror = { annotations: { 'kubernetes.io/config.mirror': '' } };
const specOf = async (spec: object, account: object = {}) =>
  (
    (
      await runPlugin(serviceAccountAdmission, { object: pod(spec) }, [make('ServiceAccount', 'default', account)], {
        uncached: ['ServiceAccount'],
      })
    ).object as Pod
  ).spec!;

it("mounts the default account's token, the CA and the namespace in every container", async () => {
  const spec = await specOf({ initContainers: [{ name: 'init' }] });
  const name = spec.volumes?.[0]?.name;
  const volumeMounts = [{ name, readOnly: true, mountPath }];
  const sources = [
    { serviceAccountToken: { expirationSeconds: 3607, path: 'token' } },
    { configMap: { name: 'kube-root-ca.crt', items: [{ key: 'ca.crt', path: 'ca.crt' }] } },
    { downwardAPI: { items: [{ path: 'namespace', fieldRef: { apiVersion: 'v1', fieldPath: 'metadata.namespace' } }] } },
  ];
  expect(name).toMatch(/^kube-api-access-\w{5}$/);
  expect(spec).toEqual({
    serviceAccountName: 'default',
    serviceAccount: 'default',
    initContainers: [{ name: 'init', volumeMounts }],
    containers: [{ name: 'app', image: 'nginx', volumeMounts }],
    volumes: [{ name, projected: { sources, defaultMode: 0o644 } }],
  });
});

it('reuses an existing token volume', async () => {
  const volumes = [{ name: 'kube-api-access-abcde' }];
  expect(await specOf({ volumes })).toMatchObject({ volumes, containers: [{ volumeMounts: volumes }] });
});

it.each([
  [{ automountServiceAccountToken: false }, {}, undefined],
  [{}, { automountServiceAccountToken: false }, undefined],
  [{ automountServiceAccountToken: true }, { automountServiceAccountToken: false }, 1],
  [{ containers: [{ name: 'app', volumeMounts: [{ name: 'own', mountPath }] }] }, {}, undefined],
])('decides on the token volume of a pod with %j and an account with %j', async (spec, account, count) => {
  expect((await specOf(spec, account)).volumes?.length).toBe(count);
});

it.each([
  [[], 'shared'],
  [[{ name: 'own' }], 'own'],
])("uses the account's pull secrets unless the pod has some: %j", async (imagePullSecrets, name) => {
  expect((await specOf({ imagePullSecrets }, { imagePullSecrets: [{ name: 'shared' }] })).imagePullSecrets).toEqual([{ name }]);
});

describe.each(['admit', 'validate'] as const)('%s', (phase) => {
  it.each([
    [
      'a missing account',
      { object: pod({ serviceAccountName: 'gone' }) },
      'error looking up service account default/gone: serviceaccount "gone" not found',
    ],
    ['an update', { object: pod({ serviceAccountName: 'gone' }), old: pod() }, undefined],
    ['a mirror pod', { object: pod({}, mirror) }, undefined],
    [
      'a mirror pod with an account',
      { object: pod({ serviceAccountName: 'web' }, mirror) },
      'a mirror pod may not reference service accounts',
    ],
    [
      'a mirror pod with a token',
      { object: pod({ volumes: [{ projected: { sources: [{ serviceAccountToken: {} }] } }] }, mirror) },
      'a mirror pod may not use ServiceAccountToken volume projections',
    ],
  ])('checks %s', async (_, write, refusal) => {
    const plugin = { name: phase, isOnByDefault: true, [phase]: serviceAccountAdmission[phase] };
    expect((await runPlugin(plugin, write)).refusal).toBe(refusal);
  });
});

it('refuses a pod without a spec', async () => {
  expect((await runPlugin(serviceAccountAdmission, { object: make('Pod', 'web') })).refusal).toBe(
    'no service account specified for pod default/web',
  );
});

it.each([
  [850, 'admitted'],
  [950, 'refused'],
])('waits for the default account, which appears after %d ms: %s', async (delayMs, result) => {
  const lab = await labWithObjects();
  const outcome = serviceAccountAdmission.admit!(attributesOf({ object: pod() }), lab.core).then(
    () => 'admitted',
    () => 'refused',
  );
  await lab.clock.advance(delayMs);
  await lab.put(make('ServiceAccount', 'default'));
  await lab.clock.advance(100);
  expect(await outcome).toBe(result);
});

it("takes the settings of the account that a pod names, from the pod's namespace", async () => {
  const imagePullSecrets = [{ name: 'first' }, { name: 'second' }];
  const accounts = [
    make('ServiceAccount', 'robot'),
    make('ServiceAccount', { name: 'default', namespace: 'shop' }),
    make('ServiceAccount', { name: 'robot', namespace: 'shop' }, { automountServiceAccountToken: false, imagePullSecrets }),
  ];
  const write = { object: pod({ serviceAccountName: 'robot' }, { namespace: 'shop' }) };
  const { spec } = (await runPlugin(serviceAccountAdmission, write, accounts)).object as Pod;
  expect([spec?.serviceAccount, spec?.imagePullSecrets, spec?.volumes]).toEqual(['robot', imagePullSecrets, undefined]);
});
