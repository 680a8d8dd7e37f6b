import { expect, it } from 'vitest';
import type { Exchange } from '../../../../src/control-plane/apiserver/core.ts';
import type { Step } from '../../../../src/control-plane/apiserver/costs/request-work.ts';
import { requestInfoOf } from '../../../../src/control-plane/apiserver/request-info.ts';
import { slowRequestText } from '../../../../src/control-plane/apiserver/slow-requests.ts';
import { startLab } from './lab/server.ts';

function linesOf(method: string, path: string, steps: Step[] = []): string[] {
  const exchange: Partial<Exchange> = { info: requestInfoOf(method, `/api/v1/${path}`), headers: [], auditId: 'id' };
  return slowRequestText(exchange as Exchange, { wallMs: 0, startMs: 1_000, endMs: 1_600, steps })
    .replace(/^Trace\[\d+\]: /gm, '')
    .split('\n');
}

it.each([
  ['GET', 'pods', /^"List" .*scope:cluster,.*verb:LIST \(01-Jan-1970 00:00:00.000\) \(total time: 600ms\):$/],
  ['POST', 'namespaces/x/pods', /^"Create" .*scope:resource,.*verb:POST /],
  ['DELETE', 'namespaces/x/pods', /^"Delete" .*scope:namespace,.*verb:DELETE /],
])('describes %s %s', (method, path, expected) => expect(linesOf(method, path)[0]).toMatch(expected));

it('lists the steps that took at least 100 ms', () => {
  const step = (name: string, fields: string, more: object = {}): Step => ({ name, fields, startMs: 1_100, endMs: 1_200, ...more });
  const steps = [
    step('quick', '', { endMs: 1_199 }),
    step('plain', ''),
    step('Call webhook', 'a:b'),
    step('Create etcd3', 'key:/a', { hasFailed: false }),
    step('Create etcd3', 'key:/b', { endMs: undefined }),
  ];
  expect(linesOf('POST', 'nodes', steps).slice(1)).toEqual([
    '---"plain" 100ms (00:00:00.200)',
    '["Call webhook" a:b 100ms (00:00:00.100)]',
    '["Create etcd3" audit-id:id,key:/a 100ms (00:00:00.100)',
    ' ---"Txn call succeeded" 100ms (00:00:00.200)]',
    '["Create etcd3" audit-id:id,key:/b 500ms (00:00:00.100)',
    ' ---"Txn call failed" 500ms (00:00:00.600)]',
    '[600ms] [600ms] END',
  ]);
});

it.each([
  ['PUT', '4', 200, 4],
  ['PUT', 'high', 400, 0],
  ['POST', '4', 406, 0],
])('%s of "%s" to /debug/flags/v gets %i', async (method, body, status, verbosity) => {
  const lab = await startLab({ started: false });
  expect([(await lab.ask({ method, path: '/debug/flags/v', body })).status, lab.server.core.logging.verbosity]).toEqual([
    status,
    verbosity,
  ]);
});
