// @covers src/control-plane/apiserver/flowcontrol/configuration.ts
import { expect, it } from 'vitest';
import { AUTO_UPDATE } from '../../../../../src/control-plane/apiserver/flowcontrol/configuration.ts';
import { ensureFlowControl } from '../../../../../src/control-plane/apiserver/flowcontrol/upkeep.ts';
import { beforeNextWrite, patch, post, remove } from '../lab/requests.ts';
import { startLab } from '../lab/server.ts';

const schemas = '/apis/flowcontrol.apiserver.k8s.io/v1/flowschemas';
const levels = '/apis/flowcontrol.apiserver.k8s.io/v1/prioritylevelconfigurations';
const annotated = (value: string | null) => ({ annotations: { [AUTO_UPDATE]: value } });

it('restores what may be updated automatically, and deletes what is left over', async () => {
  const lab = await startLab();
  const spec = { matchingPrecedence: 7 };
  await patch(lab, `${schemas}/probes`, { spec });
  await patch(lab, `${schemas}/system-nodes`, { metadata: annotated('false'), spec });
  await patch(lab, `${schemas}/kube-scheduler`, { metadata: annotated(null), spec });
  await patch(lab, `${schemas}/global-default`, { metadata: annotated(null) });
  await patch(lab, `${schemas}/catch-all`, { metadata: annotated('false') });
  await remove(lab, `${schemas}/service-accounts`);
  for (const [name, metadata] of [
    ['old', annotated('true')],
    ['own', {}],
  ] as const)
    await post(lab, schemas, { metadata: { name, ...metadata }, spec: { ...spec, priorityLevelConfiguration: { name: 'system' } } });
  await patch(lab, `${levels}/exempt`, { spec: { exempt: { nominalConcurrencyShares: 9 } } });
  await ensureFlowControl(lab.server.core);
  const expected = {
    probes: ['true', 2],
    'system-nodes': ['false', 7],
    'kube-scheduler': ['false', 7],
    'global-default': ['true', 9_900],
    'catch-all': ['true', 10_000],
    'service-accounts': ['true', 9_000],
    old: [undefined, undefined],
    own: [undefined, 7],
  };
  for (const [name, state] of Object.entries(expected)) {
    const { json } = await lab.ask({ path: `${schemas}/${name}` });
    expect([json.metadata.annotations?.[AUTO_UPDATE], json.spec?.matchingPrecedence], name).toEqual(state);
  }
  expect((await lab.ask({ path: `${levels}/exempt` })).json.spec.exempt.nominalConcurrencyShares).toBe(9);
});

it("doesn't mind that an object is deleted meanwhile, but reports other errors", async () => {
  const lab = await startLab();
  await patch(lab, `${schemas}/probes`, { spec: { matchingPrecedence: 7 } });
  beforeNextWrite(lab, () => Promise.reject(new Error('lost')));
  await expect(ensureFlowControl(lab.server.core)).rejects.toThrow('lost');
  beforeNextWrite(lab, () => remove(lab, `${schemas}/probes`));
  await expect(ensureFlowControl(lab.server.core)).resolves.toBeUndefined();
});
