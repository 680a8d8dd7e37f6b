import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { LazyBody } from '#host';
import { createAuditor } from '../../../../../src/control-plane/apiserver/audit/auditor.ts';
import { parseAuditPolicy } from '../../../../../src/control-plane/apiserver/audit/policy.ts';
import { settle, startLab, type Lab } from '../lab/server.ts';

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

  beforeAll(async () => {
    lab = await startLab({
      audit: (nowMs) => createAuditor(parseAuditPolicy(policy(rules)), nowMs, (line) => noted.push(JSON.parse(line))),
    });
  });
  afterAll(() => lab.server.stop());
  beforeEach(() => (noted = []));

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
    await lab.ask({ path: '/api/v1/namespaces/default/pods' });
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
