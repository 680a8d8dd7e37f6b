import { describe, expect, it } from 'vitest';
import { releaseNamed } from '#releases';
import { parseAuditPolicy, auditSettingsFor } from '../../../../../src/control-plane/apiserver/audit/policy.ts';
import { requestInfoOf } from '../../../../../src/control-plane/apiserver/request-info.ts';

const policy = (rules: string): string => `apiVersion: audit.k8s.io/v1\nkind: Policy\n${rules}`;

describe('an audit policy', () => {
  it.each([
    [
      'kind: Policy\napiVersion: audit.k8s.io/v1beta1',
      'failed decoding: no kind "Policy" is registered for version "audit.k8s.io/v1beta1"',
    ],
    [policy('rules: []'), 'loaded illegal policy with 0 rules'],
    [
      policy('rules: [{level: All}]'),
      'rules[0].level: Unsupported value: "All": supported values: "None", "Metadata", "Request", "RequestResponse"',
    ],
  ])('%j is refused', (text, why) => {
    expect(() => parseAuditPolicy(text)).toThrow(why);
  });
});

it.each(['', 'text', 'kind: Pod\napiVersion: audit.k8s.io/v1'])("refuses the file %j, which isn't a Policy", (text) => {
  expect(() => parseAuditPolicy(text)).toThrow(/^failed decoding: no kind "(Pod)?" is registered$/);
});

const paths = {
  pod: '/api/v1/namespaces/a/pods/web',
  log: '/api/v1/namespaces/a/pods/web/log',
  jobs: '/apis/batch/v1/namespaces/b/jobs',
  health: '/healthz',
};
const resources = (...names: string[]) => ({ resources: [{ resources: names }] });

it.each([
  [{ users: ['jane'], userGroups: ['developers'] }, 'pod log jobs health'],
  [{ users: ['bob'] }, ''],
  [{ userGroups: ['admins'] }, ''],
  [{ verbs: ['list'] }, 'jobs'],
  [{ namespaces: ['a', ''] }, 'pod log'],
  [{ resources: [{ group: 'batch' }] }, 'jobs'],
  [resources('*'), 'pod log'],
  [resources('pods'), 'pod'],
  [resources('pods/log'), 'log'],
  [resources('*/log'), 'log'],
  [resources('pods/*'), 'pod log'],
  [{ resources: [{ resources: ['pods'], resourceNames: ['db'] }] }, ''],
  [{ nonResourceURLs: ['/healthz'] }, 'health'],
  [{ nonResourceURLs: ['/health'] }, ''],
  [{ nonResourceURLs: ['*'] }, 'health'],
])('matches the rule %j to the requests "%s"', (rule, matched) => {
  const levelOf = (path: string) =>
    auditSettingsFor({ rules: [{ level: 'Metadata', ...rule }] }, requestInfoOf('GET', path), { name: 'jane', groups: ['developers'] })
      .level;
  expect(
    Object.entries(paths)
      .flatMap(([name, path]) => (levelOf(path) === 'None' ? [] : [name]))
      .join(' '),
  ).toBe(matched);
});

it.each([
  ['rules: [{level: Request}, {level: None}]', { level: 'Request', omitStages: [], omitManagedFields: false }],
  [
    'omitStages: [RequestReceived]\nomitManagedFields: true\nrules: [{level: Metadata, omitStages: [ResponseStarted], omitManagedFields: false}]',
    { level: 'Metadata', omitStages: ['RequestReceived', 'ResponseStarted'], omitManagedFields: false },
  ],
])("combines the first matching rule with the policy's settings (%#)", (text, settings) => {
  expect(auditSettingsFor(parseAuditPolicy(policy(text)), requestInfoOf('GET', '/'), undefined)).toEqual(settings);
});

it.each([
  ['1.35', 'None'],
  ['1.36', 'Metadata'],
])('in %s, a rule for the group * gives the level %s', (minor, level) => {
  const rules = [{ level: 'Metadata' as const, resources: [{ group: '*' }] }];
  expect(auditSettingsFor({ rules }, requestInfoOf('GET', '/apis/apps/v1/deployments'), undefined, releaseNamed(minor)).level).toBe(level);
});
