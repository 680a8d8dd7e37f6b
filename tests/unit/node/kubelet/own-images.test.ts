/** Finding the ConfigMap that defines a user's own image. */
import { expect, it } from 'vitest';
import type { RestClient } from '#client';
import { definitionOf } from '../../../../src/node/kubelet/own-images.ts';

const clientWith = (...data: object[]) =>
  ({
    list: async () => ({ items: data.map((each, at) => ({ metadata: { namespace: 'shop', name: `c${at}` }, data: each })) }),
  }) as unknown as RestClient;
const find = (client: RestClient | undefined) => definitionOf(client, { labelSelector: 'image=app', tag: 'latest' });

it('returns the data of the ConfigMap with the tag, which defaults to latest', async () => {
  expect(await find(clientWith({ tag: 'v1' }, { run: 'x' }))).toEqual({ run: 'x' });
});

it.each([
  [undefined, 'a kubelet without an API server cannot read its ConfigMap'],
  [clientWith(), 'not found: no ConfigMap has the label image=app'],
  [clientWith({ tag: 'v1' }, { tag: 'v2' }), 'not found: the ConfigMaps with the label image=app have the tags v1, v2'],
  [clientWith({}, { tag: 'latest' }), 'several ConfigMaps define it: shop/c0, shop/c1'],
])('rejects unless exactly one matches (%#)', async (client, message) => {
  await expect(find(client)).rejects.toThrow(message);
});
