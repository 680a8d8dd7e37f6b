import { expect, it } from 'vitest';
import { startDefinitionControllers } from '../../../../../src/control-plane/apiserver/apiextensions/definition-controllers.ts';
import { patch, post, remove } from '../lab/requests.ts';
import { settle, startBareLab } from '../lab/server.ts';
import { definitionOf, definitions } from './fixtures.ts';

const cats = `${definitions}/cats.example.com`;

async function setUp() {
  const lab = await startBareLab();
  const { core } = lab.server;
  await post(lab, definitions, definitionOf('cats'));
  await core.caches.of(core.served.at('apiextensions.k8s.io', 'v1', 'customresourcedefinitions')!).start();
  startDefinitionControllers(core);
  await settle();
  await core.served.start();
  return { lab, served: core.served, kind: core.served.at('example.com', 'v1', 'cats')! };
}

it('rebuilds a kind only when its spec changes, and ends its watches then', async () => {
  const { lab, served, kind } = await setUp();
  const changes: unknown[] = [];
  served.onChange((kinds) => changes.push(kinds.filter(({ ownSchema }) => ownSchema).map(({ categories }) => categories)));
  const watch = await lab.watch({ path: '/apis/example.com/v1/cats?watch=1' });
  await patch(lab, cats, { metadata: { labels: { a: 'b' } } });
  await settle();
  expect([changes, watch.isOver, served.all.at(-1) === kind]).toEqual([[], false, true]);
  await patch(lab, cats, { spec: { names: { categories: ['pets'] } } });
  await settle();
  expect([changes.at(-1), watch.isOver]).toEqual([[['pets']], true]);
  await remove(lab, cats);
  await settle();
  expect([changes.at(-1), served.at('example.com', 'v1', 'cats')]).toEqual([[], undefined]);
});

it('delays a creation by two seconds only while the definition is new', async () => {
  const { lab } = await setUp();
  const created: string[] = [];
  const create = (name: string) =>
    post(lab, '/apis/example.com/v1/cats', { apiVersion: 'example.com/v1', kind: 'Cat', metadata: { name } }).then(() =>
      created.push(name),
    );
  await lab.clock.advance(1_999);
  const early = create('early');
  await lab.clock.advance(1);
  await Promise.all([create('late'), early, lab.clock.advance(2_000)]);
  expect(created).toEqual(['late', 'early']);
});
