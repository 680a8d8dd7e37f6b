import { expect, test } from 'vitest';
import { describeSpan, writtenText } from '../../../../../src/ui/model/activity.ts';
import { WRITES } from '../../../../../src/ui/state/lab/latest-work.svelte.ts';
import { shown, span, type Span } from '../../model/spans.ts';

const request = (verb: string, resource: string, name: string, who = 'kubelet/v1.33', code = 200): Span =>
  span('kube-apiserver', `${verb} ${resource}`, {
    'k8s.verb': verb,
    'k8s.resource': resource,
    'k8s.namespace.name': 'default',
    'k8s.object.name': name,
    'user_agent.original': who,
    'http.response.status_code': code,
  });

test('what is written again and again does not hide the rest', () => {
  const work = shown(
    request('create', 'pods', 'web'),
    ...Array.from({ length: 20 }, (_, at) => request('update', 'leases', `node-${at}`)),
    request('get', 'pods', 'web'),
    request('patch', 'pods', 'refused', 'kubectl/v1.33', 409),
    span('kube-apiserver', 'get /readyz', { 'k8s.verb': 'get', 'url.path': '/readyz' }),
  );
  expect(work.spans.get(WRITES)?.map(writtenText)).toEqual(['leases/default/node-19', 'pods/default/web']);
  expect(work.spans.get('cp-1/kube-apiserver')?.map(describeSpan)).toEqual([
    { text: 'patch pods/default/refused', who: 'kubectl' },
    { text: 'get pods/default/web', who: 'kubelet' },
    { text: 'update leases/default/node-19', who: 'kubelet' },
    { text: 'create pods/default/web', who: 'kubelet' },
  ]);
});

test('the latest six writes are listed, without access reviews', () => {
  const work = shown(
    ...[...'abcde'].map((name) => request('create', 'pods', name)),
    request('patch', 'pods', 'f'),
    request('delete', 'pods', 'g'),
    request('create', 'selfsubjectaccessreviews', ''),
  );
  expect(work.spans.get(WRITES)?.map(writtenText)).toEqual([...'gfedcb'].map((name) => `pods/default/${name}`));
});
