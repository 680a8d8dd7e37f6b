import { expect, test } from 'vitest';
import type { LabEvents } from '#lab';
import { LatestWork, WRITES } from '../../../src/ui/state/lab/latest-work.svelte.ts';
import { describeSpan, verdictOf, writtenText } from '../../../src/ui/model/activity.ts';

type Span = LabEvents['span'];
let spans = 0;
const span = (component: string, name: string, attributes: Span['attributes'] = {}): Span => ({
  machine: 'cp-1',
  component,
  name,
  attributes,
  traceId: '',
  spanId: String(++spans),
  parentSpanId: undefined,
  startMs: 0,
  endMs: 1,
  wallMs: spans,
});
const request = (verb: string, resource: string, name: string, who = 'kubelet/v1.33', code = 200): Span =>
  span('kube-apiserver', `${verb} ${resource}`, {
    'k8s.verb': verb,
    'k8s.resource': resource,
    'k8s.namespace.name': 'default',
    'k8s.object.name': name,
    'user_agent.original': who,
    'http.response.status_code': code,
  });
const shown = (...told: readonly Span[]): LatestWork => {
  const work = new LatestWork();
  for (const each of told) work.note(each);
  work.show();
  return work;
};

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

test('the scheduler tells where a pod went, and why nowhere else', () => {
  const decision = {
    node: 'w-1',
    scores: [{ name: 'w-1', total: 9 }],
    rejected: { 'cp-1': { plugin: 'TaintToleration', reasons: ['taint'] } },
  };
  const placed = {
    'k8s.pod.uid': 'u',
    'k8s.pod.name': 'web',
    'k8s.namespace.name': 'default',
    'scheduler.decision': JSON.stringify(decision),
  };
  const work = shown(span('kube-scheduler', 'schedule', placed));
  expect(verdictOf(work.decisions.get('u'))).toEqual(decision);
  expect(work.spans.get('cp-1/kube-scheduler')?.map(describeSpan)).toEqual([{ text: 'scheduled default/web on w-1', who: '' }]);
  work.clear();
  expect([work.decisions.size, work.spans.size]).toEqual([0, 0]);
});
