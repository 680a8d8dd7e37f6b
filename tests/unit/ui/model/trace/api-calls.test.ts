/** `tests/simulation/ui/features/cluster/scenes/control-plane-scenes.test.ts` lists the calls of a running cluster. */
import { expect, test } from 'vitest';
import { apiCallsIn, listedCalls } from '../../../../../src/ui/model/trace/api-calls.ts';
import { span, type Span } from '../spans.ts';

const request = (traceId: string, method: string, code: number, more: Span['attributes'] = {}): Span => ({
  ...span('kube-apiserver', method, {
    'apiserver.decision': 'allow',
    'http.request.method': method,
    'http.response.status_code': code,
    'k8s.resource': 'pods',
    'url.path': '/api/v1/pods',
    'user_agent.original': 'kubectl/v1',
    ...more,
  }),
  traceId,
});
const command = (traceId: string): Span => ({
  ...span('kubectl', 'kubectl', { 'process.command_args': 'apply -f .' }),
  machine: 'workstation',
  traceId,
});

test.each([
  ['a failed write', [request('a', 'GET', 404), request('a', 'POST', 422), request('a', 'POST', 201)], 1],
  ['the last write', [request('a', 'POST', 201), request('a', 'PATCH', 200), request('a', 'GET', 200)], 1],
  ['a forbidden read', [request('a', 'GET', 200), request('a', 'GET', 403)], 1],
  ['the first read', [request('a', 'GET', 200), request('a', 'GET', 404)], 0],
])('a command is shown with %s', (_case, requests, main) => {
  expect(apiCallsIn([...requests, command('a')], [])).toMatchObject([
    { label: 'kubectl apply -f .', request: requests[main], isOwn: true },
  ]);
});

test('a pod that polls is listed once, after the learner’s command', () => {
  const root = command('a');
  const polls = ['b', 'c', 'd'].map((id) => request(id, 'GET', 200, { 'user_agent.original': 'curl/8', 'client.pod': 'shop/web' }));
  expect(listedCalls(apiCallsIn([root, ...polls], [])).map(({ label }) => label)).toEqual([
    'kubectl apply -f .',
    'curl in pod shop/web: GET /api/v1/pods (200)',
  ]);
});
