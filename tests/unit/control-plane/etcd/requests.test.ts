/** The text of a request in etcd's log. */
import { expect, it } from 'vitest';
import { decodeRequest, encodeRequest, traceOf, type LogRequest } from '../../../../src/control-plane/etcd/requests.ts';

const OBJECT = '{"kind":"Pod",\n"note":"ü \\" \u0000"}\n';
const put = (value: string) => ({ put: { key: 'a\nb', value, lease: '7' } });
const txn = (...success: ReturnType<typeof put>[]): LogRequest => ({ id: '1', txn: { compare: [], success, failure: [put(OBJECT)] } });

it.each<[string, LogRequest]>([
  ['a put', { id: '1', ...put(OBJECT) }],
  ['an empty transaction', txn()],
  ['a transaction with an empty value', txn(put(''))],
  ['a transaction with two puts', txn(put(OBJECT), put('second\n'))],
])('decodes %s, also from the plain JSON that earlier builds stored', (_name, request) => {
  expect(decodeRequest(encodeRequest(request))).toEqual(request);
  expect(decodeRequest(JSON.stringify(request))).toEqual(request);
});

it.each([undefined, '00-ab-cd-01', '00-","id":"x,-cd-01'])('reads the trace %s without decoding the request', (trace) => {
  expect(traceOf(encodeRequest({ trace, ...txn(put(OBJECT)) }))).toBe(trace);
});

it("doesn't escape the object that an API server writes, and leaves the request as it was", () => {
  const request = txn(put(OBJECT));
  expect(encodeRequest(request).endsWith(`\n${OBJECT}`)).toBe(true);
  expect(request).toEqual(txn(put(OBJECT)));
});
