import { describe, expect, it } from 'vitest';
import type { KubeObject } from '#apimachinery';
import { mutatingWebhooks, validatingWebhooks } from '../../../../../src/control-plane/apiserver/admission/webhooks.ts';
import { type Write, runPlugin } from '../admission/bench.ts';
import { patchOf, webhook, webhookServer } from './fixtures.ts';
import { labWithObjects, make, pod } from '../lab/objects.ts';

const object = make('ConfigMap', 'a', { data: { a: '1' } });
const setting = (value: string) => patchOf({ op: 'add', path: '/data/b', value });

async function run(
  type: 'Mutating' | 'Validating',
  webhooks: object[],
  decide: (name: string) => object = () => ({}),
  write: Write = { object },
  stored: KubeObject[] = [],
) {
  const called: string[] = [];
  const { connect } = webhookServer((name) => {
    called.push(name);
    return decide(name);
  });
  const configuration = make(`${type}WebhookConfiguration`, 'hooks', { webhooks });
  const plugin = type === 'Mutating' ? mutatingWebhooks : validatingWebhooks;
  return {
    ...(await runPlugin(plugin, write, [configuration, ...stored], { connect, uncached: [configuration.kind] })),
    called: called.join(' '),
  };
}

describe.each(['Mutating', 'Validating'] as const)('a %s webhook', (type) => {
  const conditions = (...expressions: string[]) => ({ matchConditions: expressions.map((expression) => ({ expression })) });
  const error = (key: string): string => `expression 'object.${key}' resulted in error: no such key: ${key}`;

  it.each([
    [{}, 'a', undefined],
    [{ rules: [] }, '', undefined],
    [{ objectSelector: { matchLabels: { a: 'b' } } }, '', undefined],
    [conditions('object.data.a == "1"', 'oldObject == null', 'request.name == "a"'), 'a', undefined],
    [conditions('object.x', 'false'), '', undefined],
    [{ ...conditions('object.x'), failurePolicy: 'Ignore' }, '', undefined],
    [conditions('object.x'), '', error('x')],
    [conditions('object.x', 'object.y'), '', `[${error('x')}, ${error('y')}]`],
  ])('is called only if it matches: %j', async (hook, called, refusal) => {
    const outcome = await run(type, [webhook('a', hook)]);
    expect([outcome.called, outcome.refusal]).toEqual([called, refusal]);
  });

  it("isn't called for admission configuration", async () => {
    expect((await run(type, [webhook('a')], undefined, { object: make('ValidatingAdmissionPolicy', 'a') })).called).toBe('');
  });

  it.each([
    [{ code: 403, message: 'no', reason: 'Forbidden' }, 403, ': no'],
    [{ code: 200, reason: 'Conflict' }, 400, ': Conflict'],
    [undefined, 400, ' without explanation'],
  ])('denies with the status %j, and is counted', async (status, code, ending) => {
    const outcome = await run(type, [webhook('a')], () => ({ allowed: false, status, warnings: ['careful'] }));
    expect(outcome).toMatchObject({
      warnings: ['careful'],
      status: { code, message: `admission webhook "a" denied the request${ending}` },
    });
    expect(outcome.lab.core.metrics.text()).toContain(
      `request_total{code="${code}",name="a",operation="CREATE",rejected="true",type="${type === 'Mutating' ? 'admit' : 'validating'}"} 1`,
    );
  });

  it.each([
    ['Fail', 'closed', 500, 'rejection_count'],
    ['Ignore', 'open', undefined, 'fail_open_count'],
  ])('with the failurePolicy %s fails %s', async (failurePolicy, word, code, metric) => {
    const { status, lab } = await run(type, [webhook('a', { failurePolicy })], () => ({ uid: 'other' }));
    expect([status?.code, lab.logs]).toEqual([
      code,
      [expect.stringMatching(`^warning Failed calling webhook, failing ${word} a: failed calling webhook "a": .*"other"$`)],
    ]);
    expect(lab.core.metrics.text()).toContain(metric);
  });
});

it("explains that a stand-in can't respond", async () => {
  const conditions = [{ type: 'tabernetes.dev/Simulated', message: 'simulated containers with a known image: [app]' }];
  const stored = [
    make('Service', 'guard', { spec: { selector: { app: 'guard' } } }),
    pod({}, { labels: { app: 'guard' } }, { conditions }),
  ];
  const hook = webhook('a', { clientConfig: { service: { name: 'guard', namespace: 'default' } } });
  expect((await run('Validating', [hook], undefined, undefined, stored)).refusal).toContain("the lab only simulates this webhook's image");
});

it('applies a patch that removes a field', async () => {
  expect((await run('Mutating', [webhook('a')], () => patchOf({ op: 'remove', path: '/data' }))).object).toEqual(make('ConfigMap', 'a'));
});

it.each([
  [{ op: 'test', path: '/data/a', value: '2' }, { object }, 'testing value /data/a failed: test failed'],
  [{ op: 'remove', path: '/x' }, { object }, 'remove operation does not apply: doc is missing path: "/x": missing value'],
  [
    { op: 'remove', path: '/data' },
    { old: object },
    'admission webhook "a" attempted to modify the object, which is not supported for this operation',
  ],
])('refuses the patch %j', async (operation, write, message) => {
  expect((await run('Mutating', [webhook('a')], () => patchOf(operation), write)).refusal).toBe(`Internal error occurred: ${message}`);
});

it('admits a deletion without a patch', async () => {
  expect((await run('Mutating', [webhook('a')], undefined, { old: object })).refusal).toBeUndefined();
});

it.each([
  ['nothing', {}, 'a b c'],
  ['only the first', { a: '1' }, 'a b c'],
  ['the last', { c: '1' }, 'a b c a'],
  ['the first, and the last to the same value', { a: '1', c: '1' }, 'a b c'],
  ['the first and the last', { a: '1', c: '2' }, 'a b c a c'],
])('reinvokes IfNeeded webhooks after a later change, where the object is set by %s', async (_, values: Record<string, string>, called) => {
  const again = { reinvocationPolicy: 'IfNeeded' };
  const outcome = await run('Mutating', [webhook('a', again), webhook('b'), webhook('c', again)], (name) =>
    values[name] ? setting(values[name]) : {},
  );
  expect(outcome.called).toBe(called);
});

it('reinvokes the built-in plugins after a patch, and then the webhook that made it', async () => {
  const patch = patchOf({ op: 'add', path: '/metadata/labels', value: { a: 'b' } });
  const outcome = await run('Mutating', [webhook('a', { reinvocationPolicy: 'IfNeeded' })], () => patch, {
    object: make('PersistentVolume', 'data'),
  });
  expect([outcome.called, outcome.object?.metadata.finalizers]).toEqual(['a a', ['kubernetes.io/pv-protection']]);
});

describe('a patch to the body of a subresource', () => {
  async function post(path: string, body: object, operation: object) {
    const rules = [{ operations: ['CREATE'], apiGroups: [''], apiVersions: ['v1'], resources: ['*/*'] }];
    const configuration = make('MutatingWebhookConfiguration', 'hooks', { webhooks: [webhook('a', { rules })] });
    const { connect } = webhookServer(() => patchOf(operation));
    const lab = await labWithObjects([configuration, pod(), make('ServiceAccount', 'robot')], { connect });
    const { json } = await lab.ask({ method: 'POST', path: `/api/v1/namespaces/default/${path}`, body });
    return { json, lab };
  }
  const binding = { metadata: { name: 'web' }, target: { name: 'a' } };

  it("changes a Binding's node", async () => {
    const { lab } = await post('pods/web/binding', binding, { op: 'replace', path: '/target/name', value: 'b' });
    expect(await lab.read(pod())).toHaveProperty('spec.nodeName', 'b');
  });

  it('is refused if it makes a Binding invalid', async () => {
    const { json } = await post('pods/web/binding', binding, { op: 'remove', path: '/target' });
    expect(json.message).toBe('target.name: Required value');
  });

  it.each([
    [
      { op: 'replace', path: '/spec/expirationSeconds', value: 600 },
      { audiences: ['vault'], expirationSeconds: 600 },
    ],
    [{ op: 'remove', path: '/spec' }, { expirationSeconds: 3600 }],
  ])('changes a TokenRequest: %j', async (operation, spec) => {
    const { json } = await post('serviceaccounts/robot/token', { spec: { audiences: ['vault'], expirationSeconds: 900 } }, operation);
    expect(json.spec).toMatchObject(spec);
  });
});
