import { beforeEach, describe, expect, it } from 'vitest';
import { LazyBody, type HttpAnswer } from '#host';
import { createAuditor, type AuditFacts } from '../../../../../src/control-plane/apiserver/audit/auditor.ts';
import { parseAuditPolicy } from '../../../../../src/control-plane/apiserver/audit/policy.ts';
import { requestInfoOf } from '../../../../../src/control-plane/apiserver/request-info.ts';
import { labWithObjects, make } from '../lab/objects.ts';
import { settle, type Lab, requestOf } from '../lab/server.ts';
import { scriptedStream } from '../lab/http.ts';

const policy = (rules: string): string => `apiVersion: audit.k8s.io/v1\nkind: Policy\n${rules}`;
const configMaps = '/api/v1/namespaces/default/configmaps';

describe('an audited server', () => {
  let lab: Lab;
  // eslint-disable-next-line @typescript-eslint/no-explicit-any
  let noted: any[] = [];
  const rules = `
omitStages: [RequestReceived]
rules:
- {level: None, users: [quiet]}
- {level: RequestResponse, omitManagedFields: true, verbs: [create], resources: [{group: "", resources: [configmaps]}]}
- {level: Request, namespaces: [default], resources: [{group: "", resources: [configmaps]}]}
- {level: Metadata, resources: [{group: "", resources: ["pods/*"]}]}
- {level: Metadata, nonResourceURLs: ["/healthz*"]}`;

  beforeEach(async () => {
    noted = [];
    lab = await labWithObjects([make('ConfigMap', 'old'), make('Secret', 'old')], {
      audit: (nowMs) => createAuditor(parseAuditPolicy(policy(rules)), nowMs, (line) => noted.push(JSON.parse(line))),
    });
  });

  it('notes what was sent and answered where that is wanted', async () => {
    const body = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' }, data: { a: 'b' } };
    await lab.ask({ method: 'POST', path: configMaps, body });
    expect(noted).toHaveLength(1);
    expect(noted[0]).toMatchObject({
      kind: 'Event',
      apiVersion: 'audit.k8s.io/v1',
      level: 'RequestResponse',
      stage: 'ResponseComplete',
      requestURI: configMaps,
      verb: 'create',
      user: { username: 'kubernetes-admin', groups: ['system:masters', 'system:authenticated'] },
      sourceIPs: ['10.0.0.1'],
      objectRef: { resource: 'configmaps', namespace: 'default', name: 'a', apiVersion: 'v1' },
      responseStatus: { metadata: {}, code: 201 },
      requestObject: body,
      responseObject: { kind: 'ConfigMap', data: { a: 'b' } },
      annotations: { 'authorization.k8s.io/decision': 'allow' },
    });
    expect(noted[0].responseObject.metadata.managedFields).toBeUndefined();
  });

  it('notes a large list once, without rendering it', async () => {
    await lab.ask({ method: 'POST', path: configMaps, body: { metadata: { name: 'large' }, data: { text: 'x'.repeat(40_000) } } });
    noted = [];
    expect((await lab.answer({ path: configMaps })).body).toBeInstanceOf(LazyBody);
    expect(noted).toMatchObject([{ verb: 'list', stage: 'ResponseComplete' }]);
  });

  it('notes refusals with who asked as whom', async () => {
    await lab.ask({ path: `${configMaps}/a`, headers: { 'impersonate-user': 'bob' } });
    expect(noted).toMatchObject([
      {
        level: 'Request',
        impersonatedUser: { username: 'bob' },
        responseStatus: { status: 'Failure', reason: 'Forbidden', code: 403 },
        annotations: { 'authorization.k8s.io/decision': 'forbid' },
      },
    ]);
    expect(noted[0].responseObject).toBeUndefined();
  });

  it('notes both ends of a watch', async () => {
    const watch = await lab.watch({ path: `${configMaps}?watch=1&timeoutSeconds=5` });
    expect(noted.map(({ stage }) => stage)).toEqual(['ResponseStarted']);
    await lab.clock.advance(6_000);
    await settle();
    expect([watch.isOver, noted.map(({ stage }) => stage)]).toEqual([true, ['ResponseStarted', 'ResponseComplete']]);
    expect(noted[0].auditID).toBe(noted[1].auditID);
  });

  it('notes nothing that no rule is about, or that a rule leaves out', async () => {
    await lab.ask({ path: '/api/v1/namespaces/default/secrets' });
    await lab.ask({ path: configMaps, as: { name: 'quiet', groups: ['system:masters'] } });
    await lab.ask({ path: '/version' });
    expect(noted).toEqual([]);
    await lab.ask({ path: '/healthz/ping' });
    await lab.ask({ path: '/api/v1/namespaces/default/pods/none/log' });
    expect(noted.map(({ level, objectRef }) => [level, objectRef?.subresource])).toEqual([
      ['Metadata', undefined],
      ['Metadata', 'log'],
    ]);
  });
});

describe('the events of one request', () => {
  const metadata = { name: 'a', uid: '1', resourceVersion: '2' };
  const object = { metadata: { ...metadata, managedFields: [] } };

  async function audit(
    rule: string,
    answer: Partial<HttpAnswer>,
    { method = 'POST', path = configMaps, body = object as unknown } = {},
    facts: Partial<AuditFacts> = {},
  ) {
    const events: Record<string, unknown>[] = [];
    const auditor = createAuditor(
      parseAuditPolicy(policy(`rules: [{${rule}}]`)),
      () => 2_000,
      (line) => events.push(JSON.parse(line)),
    );
    const audited = auditor(requestOf({ method, path, body }, new AbortController().signal));
    await audited.request.text();
    const unknown = { user: undefined, impersonated: undefined, decision: undefined };
    return {
      events,
      answer: audited.finish(
        { status: 200, headers: [], ...answer },
        { info: requestInfoOf(method, path), auditId: 'id', receivedMs: 1_000, ...unknown, ...facts },
      ),
    };
  }

  it('have the bodies and the decision only once the request has been handled', async () => {
    const facts = {
      user: { name: 'jane', uid: '7', groups: ['a'], extra: { k: ['v'] } },
      impersonated: { name: 'bob', groups: [], extra: {} },
      decision: { allowed: true, reason: 'why' },
    };
    const { events } = await audit(
      'level: RequestResponse',
      { body: JSON.stringify({ ...object, kind: 'ConfigMap', status: 'x' }) },
      {},
      facts,
    );
    const objectRef = { resource: 'configmaps', namespace: 'default', apiVersion: 'v1' };
    const common = {
      kind: 'Event',
      apiVersion: 'audit.k8s.io/v1',
      level: 'RequestResponse',
      auditID: 'id',
      requestURI: configMaps,
      verb: 'create',
      user: { username: 'jane', uid: '7', groups: ['a'], extra: { k: ['v'] } },
      sourceIPs: ['10.0.0.1'],
      userAgent: 'oracle/1.0',
      requestReceivedTimestamp: '1970-01-01T00:00:01.000000Z',
    };
    expect(events).toEqual([
      { ...common, stage: 'RequestReceived', objectRef, stageTimestamp: '1970-01-01T00:00:01.000000Z' },
      {
        ...common,
        stage: 'ResponseComplete',
        objectRef: { ...objectRef, ...metadata },
        stageTimestamp: '1970-01-01T00:00:02.000000Z',
        impersonatedUser: { username: 'bob' },
        responseStatus: { metadata: {}, code: 200 },
        requestObject: object,
        responseObject: { ...object, kind: 'ConfigMap', status: 'x' },
        annotations: { 'authorization.k8s.io/decision': 'allow', 'authorization.k8s.io/reason': 'why' },
      },
    ]);
  });

  it.each([
    ['Metadata', {}, undefined, undefined],
    ['Request', {}, object, undefined],
    ['RequestResponse', { path: '/version' }, undefined, undefined],
    ['RequestResponse', { body: '{"broken' }, undefined, { items: [object] }],
    ['RequestResponse, omitManagedFields: true', {}, { metadata }, { items: [{ metadata }] }],
  ])('at the level %s have the matching bodies for %j', async (level, request, requestObject, responseObject) => {
    const { events } = await audit(`level: ${level}`, { body: JSON.stringify({ items: [object] }) }, request);
    expect([events[1]?.['requestObject'], events[1]?.['responseObject']]).toEqual([requestObject, responseObject]);
  });

  it("don't take the object's identity from a patch", async () => {
    const { events } = await audit('level: Metadata', {}, { method: 'PATCH', path: `${configMaps}/b` });
    expect(events[1]?.['objectRef']).toEqual({ resource: 'configmaps', namespace: 'default', name: 'b', apiVersion: 'v1' });
  });

  it('are complete when an upgraded connection ends', async () => {
    const { events, answer } = await audit('level: Metadata', { status: 101, upgrade: async (stream) => stream.end() });
    expect(events.map(({ stage }) => stage)).toEqual(['RequestReceived', 'ResponseStarted']);
    const stream = scriptedStream();
    await answer.upgrade!(stream);
    expect([stream.log, events[2]?.['stage']]).toEqual([['end'], 'ResponseComplete']);
  });
});
