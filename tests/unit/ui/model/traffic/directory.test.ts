import { expect, test } from 'vitest';
import { CART, whole } from './fixtures.ts';

test.each(['carts', 'carts.shop', 'carts.shop.svc.cluster.local', '10.96.0.7', 'cart-0.carts', CART])('%s leads to the cart', (host) => {
  expect(whole.behind(host, { part: 'shop/front' })).toMatchObject([{ part: 'shop/cart' }]);
});

test('a short name means a Service in the caller’s own namespace', () => {
  expect(whole.behind('carts', { part: 'dev/front' })).toEqual([]);
  expect(whole.behind('carts.shop', { part: 'dev/front' })).toEqual([{ part: 'shop/cart' }]);
});
