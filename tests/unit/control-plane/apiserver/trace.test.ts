import { expect, it } from 'vitest';
import { createTrace, objectAttributes, staged, stagedSync } from '../../../../src/control-plane/apiserver/trace.ts';

it.each([
  ['staged', staged],
  ['stagedSync', stagedSync],
])('%s records each stage once, and a refusal until the next stage', async (_, run) => {
  const ended: string[] = [];
  const trace = createTrace(true, (stage) => ({ traceparent: '', end: () => void ended.push(stage) }));
  await expect(async () => run(trace, 'a', () => JSON.parse('{'))).rejects.toThrow(SyntaxError);
  expect(trace.decision.refusedAt).toBe('a');
  expect([await run(trace, 'a', async () => 1), await run(undefined, 'b', async () => 2)]).toEqual([1, 2]);
  expect([trace.decision, ended]).toEqual([{ stages: ['a'], changes: {}, isDryRun: true }, ['a', 'a']]);
});

it('links a span to the written object and its controller', () => {
  const owner = { apiVersion: 'v1', kind: 'Pod', name: 'o' };
  const attributesOf = (metadata: object) => objectAttributes({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'a', ...metadata } });
  expect(attributesOf({})).toEqual({});
  expect(
    attributesOf({
      uid: 'u',
      resourceVersion: '5',
      ownerReferences: [
        { ...owner, uid: 'x' },
        { ...owner, uid: 'y', controller: true },
      ],
    }),
  ).toEqual({
    'k8s.object.uid': 'u',
    'k8s.object.name': 'a',
    'k8s.object.resource_version': '5',
    'k8s.object.owner.uid': 'y',
  });
});
