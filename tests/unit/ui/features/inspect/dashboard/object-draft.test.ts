import { expect, test, vi } from 'vitest';
import { Api } from '../../../../../../src/ui/features/inspect/dashboard/api.svelte.ts';
import { ObjectDraft } from '../../../../../../src/ui/features/inspect/dashboard/object-draft.svelte.ts';
import { LazyUndo } from '../../../../../../src/ui/state/undo/lazy-undo.svelte.ts';

test.each([
  [true, 'POST', ''],
  [false, 'PUT', 'a: 1'],
])('with isNew %s, a draft is checked by a strict dry run, and then saved by %s as the chosen user', async (isNew, method, before) => {
  const fetch = vi.fn(async (_path: string, _init: RequestInit) => new Response('a: 2'));
  const api = new Api({ undo: new LazyUndo(), lab: { fetch, time: { now: 0 } } } as never);
  const draft = new ObjectDraft(api, () => ({ original: 'a: 1', path: '/web', line: 'kubectl edit', isNew }));
  api.user = 'robot';
  draft.text = 'a: 02';
  await draft.check();
  expect(draft.preview).toMatchObject({ before, after: 'a: 2' });
  await draft.save();
  const init = { method, body: 'a: 02', headers: { 'impersonate-user': 'robot' } };
  expect(fetch.mock.calls).toMatchObject([
    ['/web?fieldValidation=Strict&dryRun=All', init],
    ['/web?fieldValidation=Strict', init],
  ]);
});
