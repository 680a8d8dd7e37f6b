// @covers src/ui/features/inspect/dashboard/plan.ts
// @covers src/ui/features/inspect/dashboard/update-object.ts
import { expect, test, vi } from 'vitest';
import { Api } from '../../../../../../src/ui/features/inspect/dashboard/api.svelte.ts';
import { ObjectDraft } from '../../../../../../src/ui/features/inspect/dashboard/object-draft.svelte.ts';
import { LazyUndo } from '../../../../../../src/ui/state/undo/lazy-undo.svelte.ts';

const pod = (value: number) => `a: ${value}\napiVersion: v1\nkind: Pod\n`;
const PODS = '/api/v1/namespaces/shop/pods';

function setUp(createsIn?: string) {
  const server = { conflicts: 0 };
  const fetch = vi.fn(async (path: string, { method, body }: RequestInit) => {
    if (path === '/api/v1') return Response.json({ resources: [{ name: 'pods', kind: 'Pod', namespaced: true }] });
    return method && server.conflicts-- > 0 ? new Response('modified', { status: 409 }) : new Response(body ?? pod(1));
  });
  const api = new Api({ undo: new LazyUndo(), lab: { fetch, time: { now: 0 } } } as never);
  const draft = new ObjectDraft(api, () => ({ original: pod(1), path: PODS, line: 'kubectl edit', createsIn }));
  return { api, draft, server, writes: () => fetch.mock.calls.filter(([, { method }]) => method) };
}

test.each([
  ['POST', 'shop', ''],
  ['PUT', undefined, pod(1)],
])('a draft is checked by a strict dry run, and then saved by %s as the chosen user', async (method, createsIn, before) => {
  const { api, draft, writes } = setUp(createsIn);
  api.user = 'robot';
  draft.text = pod(2);
  await draft.check();
  expect(draft.preview).toMatchObject({ before, after: pod(2) });
  await draft.save();
  const init = { method, body: pod(2), headers: { 'impersonate-user': 'robot' } };
  expect(writes()).toMatchObject([
    [`${PODS}?fieldValidation=Strict&dryRun=All`, init],
    [`${PODS}?fieldValidation=Strict`, init],
  ]);
});

test.each([
  [3, ''],
  [Infinity, 'modified'],
])('an update that meets %d conflicts is tried again, but not forever', async (conflicts, error) => {
  const { draft, server } = setUp();
  draft.text = pod(2);
  await draft.check();
  server.conflicts = conflicts;
  await draft.save();
  expect([draft.task.errorText, draft.text]).toEqual([error, pod(2)]);
});

test.each([
  ['# nothing', 'no object'],
  [`${pod(2)}---\na: 1`, 'document 2 has no apiVersion'],
  [`${pod(2)}a: 3`, 'already set'],
  [`${pod(2)}---\n${pod(3)}`, 'only one object'],
])('a text that can’t be saved whole is refused, and stays (%#)', async (text, error) => {
  const { draft, writes } = setUp();
  draft.text = text;
  await draft.check();
  expect([draft.task.errorText, draft.text, writes()]).toEqual([expect.stringContaining(error), text, []]);
});
