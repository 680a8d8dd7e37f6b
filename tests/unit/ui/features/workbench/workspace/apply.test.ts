import { expect, test } from 'vitest';
import { ApplyReview, isManifest } from '../../../../../../src/ui/features/workbench/workspace/apply.svelte.ts';
import { Tab } from '../../../../../../src/ui/features/workbench/workspace/tab.svelte.ts';
import { LazyUndo } from '../../../../../../src/ui/state/undo/lazy-undo.svelte.ts';

function tabOf(path: string, text = '', machine?: string): Tab {
  const tab = new Tab(path.replace('~', '/home/student'), machine, { key: 'cluster/default', title: 'default', home: '/home/student' });
  tab.text = text;
  tab.source = { read: async () => undefined, write: async () => undefined };
  return tab;
}

test.each([
  ['~/web.yml', 'kind: Pod', undefined, true],
  ['~/web.json', '{"kind": "Pod"}', undefined, true],
  ['~/app/kustomization.yaml', 'resources: []', undefined, true],
  ['~/values.yaml', 'replicas: 2', undefined, false],
  ['~/notes.txt', 'kind: Pod', undefined, false],
  ['~/.kube/config', 'kind: Config', undefined, false],
  ['/etc/kubernetes/manifests/etcd.yaml', 'kind: Pod', 'control-plane', false],
])('%s with %j on %s can be applied: %s', (path, text, machine, expected) => {
  expect(isManifest(tabOf(path, text, machine))).toBe(expected);
});

test.each([
  ['~/app/web.yaml', '-f app/web.yaml'],
  ['~/my web.yaml', `-f 'my web.yaml'`],
  ['/tmp/web.yaml', '-f /tmp/web.yaml'],
  ['~/app/kustomization.yaml', '-k app/'],
  ['~/kustomization.yaml', '-k ./'],
])('%s is applied with %s', (path, source) => {
  expect(new ApplyReview({} as never, tabOf(path)).command).toBe(`kubectl apply ${source}`);
});

test.each([
  [[0, 0, 0], 'ready: error 1', 'applied'],
  [[0, 1, 1], 'ready: error 1', 'failed'],
  [[0, 2, 0], 'refused: error 2', 'applied'],
  [[1, 0], 'refused: error 1', 'applied'],
])('if the dry run, diff and apply end with %j, the review is "%s" and then %s', async (exitCodes, checked, applied) => {
  let runs = 0;
  const run = async () => ({ exitCode: exitCodes[runs++], stdout: '', stderr: `error ${runs}` });
  const review = new ApplyReview({ undo: new LazyUndo(), lab: { run } } as never, tabOf('~/web.yaml'));
  await review.check();
  expect(`${review.phase}: ${review.output}`).toBe(checked);
  await review.apply();
  expect([review.phase, review.output]).toEqual([applied, `error ${exitCodes.length}`]);
});
