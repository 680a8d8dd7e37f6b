import { expect, it } from 'vitest';
import { createAdmissionChain, refuse, type AdmissionPlugin } from '../../../../../src/control-plane/apiserver/admission/plugin.ts';
import { createTrace } from '../../../../../src/control-plane/apiserver/trace.ts';
import { pod, labWithObjects } from '../lab/objects.ts';
import { attributesOf } from './bench.ts';

it.each([
  ['url', { name: 'body' }, 'url'],
  ['', { name: 'body', generateName: 'web-' }, 'body'],
  ['', { name: '', generateName: 'web-' }, 'web-'],
  ['', { name: '' }, 'Unknown'],
])('names the object of the request "%s" with the metadata %j as %s', (name, metadata, shown) => {
  expect(refuse(attributesOf({ object: pod({}, metadata), name }), 'no').message).toBe(`pods "${shown}" is forbidden: no`);
});

it("records each plugin's own changes, and the plugin that ran last", async () => {
  const setting = (name: string, generation: number): AdmissionPlugin => ({
    name,
    isOnByDefault: true,
    admit: async ({ object }) => void (object!.metadata.generation = generation),
  });
  const chain = createAdmissionChain([
    setting('First', 1),
    setting('Same', 1),
    { name: 'Check', isOnByDefault: true, validate: async () => undefined },
    setting('Last', 2),
  ]);
  const core = { ...(await labWithObjects()).core, trace: createTrace(false) };
  const attributes = attributesOf({ object: pod() });
  await chain.admit(attributes, core);
  expect([core.trace.decision.plugin, core.trace.decision.changes]).toEqual([
    'Last',
    { First: ['metadata.generation: 1'], Last: ['metadata.generation: 2'] },
  ]);
  await chain.validate(attributes, core);
  expect(core.trace.decision.plugin).toBe('Check');
});

it('calls a plugin only for its resources', async () => {
  const called: string[] = [];
  const pluginFor = (name: string): AdmissionPlugin => ({
    name,
    isOnByDefault: true,
    resources: [name],
    validate: async () => void called.push(name),
  });
  const { core } = await labWithObjects();
  await createAdmissionChain([pluginFor('nodes'), pluginFor('pods')]).validate(attributesOf({ object: pod() }), core);
  expect(called).toEqual(['pods']);
});
