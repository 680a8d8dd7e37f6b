// @covers src/ui/model/traffic/call.ts
import { expect, test } from 'vitest';
import { edgesToDraw } from '../../../../../src/ui/features/cluster/map/traffic/graph-layout.ts';
import { factText } from '../../../../../src/ui/model/happenings.ts';
import type { Span } from '../../../../../src/ui/model/trace/followed-request.ts';
import { Directory } from '../../../../../src/ui/model/traffic/directory.ts';
import { CallTracker, edgesOf } from '../../../../../src/ui/state/lab/call-tracker.ts';
import { CART, FAILED, FRONT, OK, pod, REFUSED, services, span, whole } from '../../model/traffic/fixtures.ts';

const withoutCart = new Directory([pod('front', FRONT)], services, []);

/** The edges and the news after some spans. */
function after(book: CallTracker, directory: Directory, second: number, ...spans: Span[]): string[] {
  for (const each of spans) book.note(each);
  const calls = book.read(directory, second * 1_000);
  const edges = edgesOf(calls).map(({ key, isFailed, policies }) => [key, isFailed ? 'fails' : 'ok', ...policies].join(' '));
  return [...edges, ...book.takeChanges(calls, second * 1_000).map(factText)];
}

test('a part starts untold, fails without a pod under its own name, heals, and is forgotten when nobody calls', () => {
  const book = new CallTracker();
  expect(after(book, withoutCart, 1, span('call', 1, FAILED))).toEqual(['shop/front shop/carts fails']);
  expect(after(book, whole, 2, span('call', 2, OK))).toEqual(['shop/front shop/cart ok']);
  expect(after(book, withoutCart, 3, span('call', 3, FAILED))).toEqual(['shop/front shop/cart fails', 'cart stopped responding to front']);
  expect(after(book, whole, 20, span('call', 20, OK))).toEqual(['shop/front shop/cart ok', 'cart is responding again']);
  expect(after(book, whole, 22, span('call', 18, FAILED))).toEqual(['shop/front shop/cart ok']);
  expect(after(book, whole, 90)).toEqual([]);
});

test('a policy is named for as long as it is the reason', () => {
  const book = new CallTracker();
  after(book, whole, 1, span('call', 1, OK));
  const refused = 'shop/front shop/cart fails shop/deny';
  expect(after(book, whole, 5, span('policy.refused', 5, REFUSED))).toEqual([
    refused,
    'cart stopped responding to front: NetworkPolicy deny',
  ]);
  expect(after(book, whole, 7, span('call', 5, FAILED))).toEqual([refused]);
  expect(after(book, whole, 15, span('call', 15, FAILED))).toEqual(['shop/front shop/cart fails']);
});

test('of 2,000 callers few are drawn, among them the one that fails and the one that is selected', () => {
  const pods = Array.from({ length: 2_000 }, (_, at) => pod(`app${at}`, `10.245.${at >> 8}.${at % 256}`));
  const book = new CallTracker();
  pods.forEach(({ status }, at) => book.note(span('call', 1, { ...(at === 999 ? FAILED : OK), 'client.address': status!.podIP! })));
  const drawn = edgesToDraw(edgesOf(book.read(new Directory([...pods, pod('cart', CART)], services, []), 1_000)), 'shop/app998');
  expect(drawn).toHaveLength(48);
  expect(drawn.slice(-2).map(({ from }) => from)).toEqual(['shop/app998', 'shop/app999']);
});
