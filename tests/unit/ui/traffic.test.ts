import { expect, test } from 'vitest';
import type { PodObject } from '../../../src/ui/model/objects.ts';
import type { Span } from '../../../src/ui/model/trace/followed-request.ts';
import { CallBook, edgesOf, type Edge } from '../../../src/ui/state/lab/call-book.ts';
import { Directory } from '../../../src/ui/model/traffic/directory.ts';
import { Fetches } from '../../../src/ui/model/traffic/fetches.ts';
import { drawnOf, graphOf, PART_PX } from '../../../src/ui/features/cluster/map/traffic/graph-layout.ts';
import { factText } from '../../../src/ui/model/happenings.ts';

const pod = (app: string, podIP: string): PodObject => ({
  metadata: { name: `${app}-0`, namespace: 'shop', labels: { app }, ownerReferences: [{ kind: 'StatefulSet', name: app }] },
  spec: { nodeName: 'worker-1', containers: [] },
  status: { podIP },
});
const [FRONT, CART, DB] = ['10.244.1.1', '10.244.1.2', '10.244.1.3'];
const services = [{ metadata: { name: 'carts', namespace: 'shop' }, spec: { clusterIP: '10.96.0.7', selector: { app: 'cart' } } }];
const whole = new Directory([pod('front', FRONT), pod('cart', CART), pod('db', DB)], services, []);
const withoutCart = new Directory([pod('front', FRONT)], services, []);

const span = (name: string, second: number, attributes: Span['attributes'], more: Partial<Span> = {}): Span => ({
  name,
  traceId: 'background',
  spanId: 'a',
  parentSpanId: undefined,
  machine: 'worker-1',
  component: 'server',
  startMs: 0,
  endMs: 5,
  wallMs: second * 1_000,
  attributes: { 'client.address': FRONT, 'server.address': 'carts', 'server.port': 7070, ...attributes },
  ...more,
});
const OK = { 'call.outcome': 'ok', 'call.answer': '200 OK', 'network.peer.address': CART };
const FAILED = { 'call.outcome': 'failed', 'call.answer': 'timeout' };
const REFUSED = { 'server.address': CART, 'policy.names': 'shop/deny' };
const curl = (traceId: string, url: string): Span =>
  span('curl', 1, { 'url.full': url, 'http.response.status_code': 200 }, { traceId, spanId: 'root', machine: 'workstation' });

/** The edges and the news after some spans. */
function after(book: CallBook, directory: Directory, second: number, ...spans: Span[]): string[] {
  for (const each of spans) book.note(each);
  const calls = book.read(directory, second * 1_000);
  const edges = edgesOf(calls).map(({ key, isFailed, policies }) => [key, isFailed ? 'fails' : 'ok', ...policies].join(' '));
  return [...edges, ...book.takeChanges(calls, second * 1_000).map(factText)];
}

test.each(['carts', 'carts.shop', 'carts.shop.svc.cluster.local', '10.96.0.7', 'cart-0.carts', CART])('%s leads to the cart', (host) => {
  expect(whole.behind(host, { part: 'shop/front' })).toMatchObject([{ part: 'shop/cart' }]);
});

test('a part starts untold, fails without a pod under its own name, heals, and is forgotten when nobody calls', () => {
  const book = new CallBook();
  expect(after(book, withoutCart, 1, span('call', 1, FAILED))).toEqual(['shop/front shop/carts fails']);
  expect(after(book, whole, 2, span('call', 2, OK))).toEqual(['shop/front shop/cart ok']);
  expect(after(book, withoutCart, 3, span('call', 3, FAILED))).toEqual(['shop/front shop/cart fails', 'cart stopped responding to front']);
  expect(after(book, whole, 20, span('call', 20, OK))).toEqual(['shop/front shop/cart ok', 'cart is responding again']);
  expect(after(book, whole, 22, span('call', 18, FAILED))).toEqual(['shop/front shop/cart ok']);
  expect(after(book, whole, 90)).toEqual([]);
});

test('a policy is named for as long as it is the reason', () => {
  const book = new CallBook();
  after(book, whole, 1, span('call', 1, OK));
  const refused = 'shop/front shop/cart fails shop/deny';
  expect(after(book, whole, 5, span('policy.refused', 5, REFUSED))).toEqual([
    refused,
    'cart stopped responding to front: NetworkPolicy deny',
  ]);
  expect(after(book, whole, 7, span('call', 5, FAILED))).toEqual([refused]);
  expect(after(book, whole, 15, span('call', 15, FAILED))).toEqual(['shop/front shop/cart fails']);
});

test('a curl is followed through its calls, and neither background calls nor a loop push it out', () => {
  const fetches = new Fetches(() => whole);
  const root = curl('mine', 'http://shop.test/');
  const toDb = { 'client.address': CART, 'server.address': DB };
  fetches.note(span('policy.refused', 1, { ...REFUSED, ...toDb }));
  fetches.note(span('call', 1, { ...FAILED, ...toDb }, { traceId: 'mine', spanId: 'b', parentSpanId: 'a' }));
  fetches.note(root);
  const below = { traceId: 'mine', parentSpanId: 'root' };
  fetches.note(span('pod.accept', 1, { 'server.address': FRONT }, below));
  fetches.note(span('service.rule', 1, { 'rule.mode': 'ipvs', 'rule.service': 'shop/front', 'network.peer.address': FRONT }, below));
  const balanced = { 'rule.service': 'shop/front', 'network.peer.address': '10.0.0.41' };
  fetches.note(span('service.rule', 1, balanced, { ...below, machine: 'load-balancer' }));
  fetches.note(span('call', 1, OK, { traceId: 'mine', parentSpanId: 'root' }));
  for (let at = 0; at < 10_000; at++) fetches.note(span('call', 2, OK, { parentSpanId: 'other' }));
  for (let at = 0; at < 30; at++) fetches.note(curl(`loop-${at}`, 'http://shop.test/loop'));
  fetches.note({ ...curl('load', 'http://carts/'), machine: 'worker-1' });
  expect(fetches.roots.map(({ traceId }) => traceId)).toEqual(['mine', 'loop-27', 'loop-28', 'loop-29']);
  expect(fetches.follow(root, [])?.hops.map(({ title, did }) => `${title}: ${did}`)).toEqual([
    'curl on workstation: Requests http://shop.test/ and gets a 200 response.',
    expect.stringContaining('The cloud load balancer for shop/front sends the connection to 10.0.0.41.'),
    'ipvs on worker-1: The rule that kube-proxy wrote for shop/front sends the connection to front-0.',
    'front-0 on worker-1: Receives the request.',
    'cart-0 on worker-1: front calls carts:7070. Response: 200 OK',
    'db-0 on worker-1: The call from cart to 10.244.1.3:7070 fails: timeout (blocked by NetworkPolicy shop/deny)',
  ]);
});

test('no part covers another, with circles and calls to itself too', () => {
  const edges = ['ab', 'bc', 'ca', 'ad', 'cd', 'dd', 'ae', 'fg'].map((key): Edge => ({
    key,
    from: key[0]!,
    to: key[1]!,
    isFailed: false,
    policies: [],
  }));
  const { parts, lines } = graphOf(edges, 300, 100);
  expect(parts).toHaveLength(7);
  for (const one of parts)
    expect(parts.filter(({ x, y }) => Math.abs(x - one.x) < one.width && Math.abs(y - one.y) < PART_PX)).toEqual([one]);
  expect(lines.map(({ path }) => path).join()).not.toContain('NaN');
});

test('of 2,000 callers few are drawn, among them the one that fails and the one that is selected', () => {
  const pods = Array.from({ length: 2_000 }, (_, at) => pod(`app${at}`, `10.245.${at >> 8}.${at % 256}`));
  const book = new CallBook();
  pods.forEach(({ status }, at) => book.note(span('call', 1, { ...(at === 999 ? FAILED : OK), 'client.address': status!.podIP! })));
  const drawn = drawnOf(edgesOf(book.read(new Directory([...pods, pod('cart', CART)], services, []), 1_000)), 'shop/app998');
  expect(drawn).toHaveLength(48);
  expect(drawn.slice(-2).map(({ from }) => from)).toEqual(['shop/app998', 'shop/app999']);
});
