/** Admission webhooks at the API server: what they are asked, what their answers do, and what is said when they give none. */
// @covers src/control-plane/apiserver/chain/4-mutating-admission.ts
// @covers src/control-plane/apiserver/chain/6-validating-admission.ts
import { beforeEach, describe, expect, it } from 'vitest';
import { NetworkError, type HttpClient, type HttpResponse } from '#host';
import { labWithObjects } from '../lab/objects.ts';
import type { Lab, ApiResponse } from '../lab/server.ts';

const apiVersion = 'admissionregistration.k8s.io/v1';
const service = { name: 'guard', namespace: 'hooks', path: '/check' };
const url = 'https://guard.hooks.svc:443/check?timeout=10s';
const rules = [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE', 'UPDATE', 'DELETE'], resources: ['configmaps'] }];

interface Review {
  readonly request: {
    readonly uid: string;
    readonly operation: string;
    readonly object: { readonly metadata: { readonly labels?: object }; readonly kind: string } | null;
  };
}
type Answer = (review: Review, path: string) => object | Promise<object>;

describe('an admission webhook', () => {
  let lab: Lab;
  let answer: Answer;
  let asked: Review['request'][] = [];
  let targets: unknown[] = [];

  const connect = (target: object): HttpClient => ({
    async request({ path, body }) {
      targets.push(target);
      const review = JSON.parse(body as string) as Review;
      asked.push(review.request);
      const response = await answer(review, path);
      const text = JSON.stringify({
        apiVersion: 'admission.k8s.io/v1',
        kind: 'AdmissionReview',
        response: { uid: review.request.uid, ...response },
      });
      return { status: 200, headers: [], text: () => Promise.resolve(text) } as unknown as HttpResponse;
    },
    close: () => undefined,
  });
  const patchOf = (...operations: object[]): object => ({ allowed: true, patchType: 'JSONPatch', patch: btoa(JSON.stringify(operations)) });
  const write = (name: string, more: object = {}, query = ''): Promise<ApiResponse> =>
    lab.ask({
      method: 'POST',
      path: `/api/v1/namespaces/default/configmaps${query}`,
      body: { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name }, ...more },
    });
  async function configure(what: 'Mutating' | 'Validating', ...webhooks: object[]): Promise<void> {
    const base = `/apis/${apiVersion}/${what.toLowerCase()}webhookconfigurations`;
    await lab.ask({ method: 'DELETE', path: `${base}/guard` });
    const common = { clientConfig: { service }, rules, sideEffects: 'None', admissionReviewVersions: ['v1'] };
    const body = {
      apiVersion,
      kind: `${what}WebhookConfiguration`,
      metadata: { name: 'guard' },
      webhooks: webhooks.map((each, index) => ({ name: `w${index}.guard.io`, ...common, ...each })),
    };
    expect((await lab.ask({ method: 'POST', path: base, body })).status).toBe(201);
  }

  beforeEach(async () => {
    lab = await labWithObjects([], { connect });
    await lab.ask({
      method: 'POST',
      path: '/api/v1/namespaces',
      body: { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'hooks' } },
    });
    const body = {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name: 'guard' },
      spec: { clusterIP: '10.96.0.77', ports: [{ port: 443 }] },
    };
    expect((await lab.ask({ method: 'POST', path: '/api/v1/namespaces/hooks/services', body })).status).toBe(201);
  });
  beforeEach(() => {
    asked = [];
    targets = [];
    answer = () => ({ allowed: true });
  });

  it('is asked through its Service, by the name its certificate is for, and refuses in its own words', async () => {
    await configure('Validating', {});
    answer = () => ({ allowed: false, warnings: ['mind the gap'], status: { code: 403, message: 'not today' } });
    const refused = await write('a');
    expect(refused.json).toMatchObject({ code: 403, message: 'admission webhook "w0.guard.io" denied the request: not today' });
    expect(refused.header('warning')).toBe('299 - "mind the gap"');
    expect(targets).toMatchObject([{ scheme: 'https', address: '10.96.0.77', port: 443, serverName: 'guard.hooks.svc' }]);
    expect(asked).toMatchObject([
      { operation: 'CREATE', name: 'a', namespace: 'default', object: { kind: 'ConfigMap', apiVersion: 'v1' }, oldObject: null },
    ]);
    answer = () => ({ allowed: false });
    expect((await write('a')).json).toMatchObject({
      code: 400,
      message: 'admission webhook "w0.guard.io" denied the request without explanation',
    });
  });

  it('is counted by its outcome', async () => {
    await configure('Validating', { name: 'counted.guard.io', failurePolicy: 'Ignore' });
    answer = () => ({ allowed: false, status: { code: 403 } });
    await write('counted');
    answer = () => Promise.reject(new NetworkError('ETIMEDOUT', 'context deadline exceeded'));
    await write('counted');
    const { text } = await lab.ask({ path: '/metrics' });
    expect(text).toContain('apiserver_admission_webhook_fail_open_count{name="counted.guard.io",type="validating"} 1');
    expect(text).toMatch(/rejection_count\{error_type="no_error",name="counted.guard.io",.*rejection_code="403".* 1$/m);
  });

  it('changes the object, one after the other, and sees it again where it wants to', async () => {
    await configure('Mutating', { reinvocationPolicy: 'IfNeeded' }, { name: 'last.guard.io' });
    answer = ({ request }) =>
      asked.length === 2
        ? patchOf({ op: 'add', path: '/data', value: { seen: JSON.stringify(request.object?.metadata.labels) } })
        : patchOf({ op: 'add', path: '/metadata/labels', value: { turn: String(asked.length) } });
    const { json } = await write('b');
    expect([json.metadata.labels, json.data]).toEqual([{ turn: '3' }, { seen: '{"turn":"1"}' }]);
    answer = () => patchOf({ op: 'remove', path: '/nothing' });
    expect((await write('c')).json.message).toBe(
      'Internal error occurred: remove operation does not apply: doc is missing path: "/nothing": missing value',
    );
  });

  it('hears of a dry run, and has the built-in plugins complete the sidecar that it adds', async () => {
    await configure('Mutating', {
      sideEffects: 'NoneOnDryRun',
      reinvocationPolicy: 'IfNeeded',
      rules: [{ ...rules[0], resources: ['pods'] }],
    });
    answer = () =>
      asked.length > 1 ? { allowed: true } : patchOf({ op: 'add', path: '/spec/containers/-', value: { name: 'side', image: 'x' } });
    const post = (path: string, kind: string, more = {}): Promise<ApiResponse> =>
      lab.ask({
        method: 'POST',
        path: `/api/v1/namespaces/hooks/${path}`,
        body: { apiVersion: 'v1', kind, metadata: { name: 'default' }, ...more },
      });
    await post('serviceaccounts', 'ServiceAccount');
    const { spec } = (await post('pods?dryRun=All', 'Pod', { spec: { containers: [{ name: 'main', image: 'x' }] } })).json;
    expect([spec.volumes.length, spec.tolerations.length]).toEqual([1, 2]);
    expect(spec.containers[1].volumeMounts).toEqual(spec.containers[0].volumeMounts);
    expect(asked).toMatchObject([{ dryRun: true }, { dryRun: true }]);
  });

  it('stops a write when it cannot be reached, unless it may fail', async () => {
    answer = () => Promise.reject(new NetworkError('ECONNREFUSED', 'connect: connection refused'));
    const failed = (why: string): string => `Internal error occurred: failed calling webhook "w0.guard.io": ${why}`;
    await configure('Validating', {});
    expect((await write('d')).json).toMatchObject({
      code: 500,
      message: failed(`failed to call webhook: Post "${url}": dial tcp 10.96.0.77:443: connect: connection refused`),
    });
    answer = () => Promise.reject(new NetworkError('ETIMEDOUT', 'timed out'));
    expect((await write('d')).json.message).toBe(failed(`failed to call webhook: Post "${url}": context deadline exceeded`));
    answer = () => ({ uid: 'other', allowed: true });
    expect((await write('d')).json.message).toMatch(/: received invalid webhook response: expected response\.uid="[^"]+", got "other"$/);
    await configure('Validating', { clientConfig: { service: { ...service, name: 'gone' } } });
    expect((await write('d')).json.message).toBe(
      failed(`failed to call webhook: Post "${url.replace('guard', 'gone')}": service "gone" not found`),
    );
    await configure('Validating', { failurePolicy: 'Ignore', clientConfig: { service: { ...service, name: 'gone' } } });
    expect((await write('d')).status).toBe(201);
  });

  it('hears only of what its rules, selectors and conditions name', async () => {
    const expression = '!("free" in object.data)';
    await configure('Validating', {
      objectSelector: { matchLabels: { guarded: 'yes' } },
      namespaceSelector: { matchExpressions: [{ key: 'kubernetes.io/metadata.name', operator: 'NotIn', values: ['hooks'] }] },
      matchConditions: [{ name: 'not-free', expression }],
    });
    const guarded = { labels: { guarded: 'yes' } };
    await write('e');
    await write('f', { metadata: { name: 'f', ...guarded }, data: { free: 'yes' } });
    expect(asked).toEqual([]);
    await write('g', { metadata: { name: 'g', ...guarded }, data: { free_: 'no' } });
    expect(asked).toHaveLength(1);
    expect((await write('h', { metadata: { name: 'h', ...guarded } })).json).toMatchObject({
      code: 403,
      message: `configmaps "h" is forbidden: expression '${expression}' resulted in error: no such key: data`,
    });
    expect(asked).toHaveLength(1);
  });
});
