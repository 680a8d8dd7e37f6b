/**
 * Compares MutatingAdmissionPolicy with the answers in mutation-real.json. They are from kube-apiserver 1.34.3, where the feature is beta,
 * with its gate and `admissionregistration.k8s.io/v1beta1` on.
 */
// @covers src/control-plane/apiserver/admission/mutating-admission-policy.ts
// @covers src/control-plane/apiserver/dynamic-admission/mutation.ts
// @covers src/kubernetes/api/admissionregistration/mutatingadmissionpolicy.ts
// @covers src/kubernetes/api/admissionregistration/policy-parts.ts
import { beforeAll, expect, it } from 'vitest';
import { releaseNamed } from '#releases';
import { settle, startLabWithAccount, type Lab } from '../lab/server.ts';
import { CASES, PARAMETER, play } from './mutation-cases.ts';
import real from './mutation-real.json' with { type: 'json' };

let lab: Lab;
const send = (path: string, body: object) => lab.ask({ method: 'POST', path, body });
beforeAll(async () => {
  lab = await startLabWithAccount({ config: { release: releaseNamed('1.36') } });
  await send('/api/v1/namespaces/default/configmaps', PARAMETER);
});

it.each(Object.keys(CASES))('%s', async (name) => {
  expect(await play(name, 'v1', send, settle)).toEqual(Reflect.get(real, name));
});

it('lists policies and bindings as tables', async () => {
  const headers = { accept: 'application/json;as=Table;v=v1;g=meta.k8s.io' };
  const cellsOf = async (plural: string): Promise<unknown[]> =>
    (await lab.ask({ path: `/apis/admissionregistration.k8s.io/v1/${plural}/case-0`, headers })).json.rows[0].cells.slice(0, -1);
  expect(await cellsOf('mutatingadmissionpolicies')).toEqual(['case-0', 1, '<unset>']);
  expect(await cellsOf('mutatingadmissionpolicybindings')).toEqual(['case-0', 'case-0', '<unset>']);
});
