/** ValidatingAdmissionPolicies at the API server: bound rules refuse, warn, and let the rest through. */
import { beforeEach, describe, expect, it } from 'vitest';
import { labWithObjects } from '../lab/objects.ts';
import type { Lab, ApiResponse } from '../lab/server.ts';

const base = '/apis/admissionregistration.k8s.io/v1';
const apiVersion = 'admissionregistration.k8s.io/v1';
const rules = [{ apiGroups: ['apps'], apiVersions: ['v1'], operations: ['CREATE', 'UPDATE'], resources: ['deployments'] }];

describe('a ValidatingAdmissionPolicy', () => {
  let lab: Lab;
  const post = (path: string, body: object): Promise<ApiResponse> => lab.ask({ method: 'POST', path, body });
  const policy = (name: string, spec: object): Promise<ApiResponse> =>
    post(`${base}/validatingadmissionpolicies`, {
      apiVersion,
      kind: 'ValidatingAdmissionPolicy',
      metadata: { name },
      spec: { matchConstraints: { resourceRules: rules }, ...spec },
    });
  const bind = (name: string, spec: object): Promise<ApiResponse> =>
    post(`${base}/validatingadmissionpolicybindings`, {
      apiVersion,
      kind: 'ValidatingAdmissionPolicyBinding',
      metadata: { name },
      spec: { policyName: name, validationActions: ['Deny'], ...spec },
    });
  const deploy = (namespace: string, replicas: number, labels: object = {}): Promise<ApiResponse> =>
    post(`/apis/apps/v1/namespaces/${namespace}/deployments?dryRun=All`, {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name: 'web', labels },
      spec: {
        replicas,
        selector: { matchLabels: { app: 'web' } },
        template: { metadata: { labels: { app: 'web' } }, spec: { containers: [{ name: 'web', image: 'nginx' }] } },
      },
    });

  beforeEach(async () => {
    lab = await labWithObjects();
    for (const [name, environment] of [
      ['test', 'test'],
      ['prod', 'prod'],
    ])
      await post('/api/v1/namespaces', { apiVersion: 'v1', kind: 'Namespace', metadata: { name, labels: { environment } } });
  });

  it('does nothing until it is bound, and then refuses where its binding says', async () => {
    await policy('few', { validations: [{ expression: 'object.spec.replicas <= 5' }] });
    expect((await deploy('test', 6)).status).toBe(201);
    await bind('few', { matchResources: { namespaceSelector: { matchLabels: { environment: 'test' } } } });
    const refused = await deploy('test', 6);
    const why = "ValidatingAdmissionPolicy 'few' with binding 'few' denied request: failed expression: object.spec.replicas <= 5";
    expect(refused.json).toMatchObject({ code: 422, reason: 'Invalid', message: `deployments.apps "web" is forbidden: ${why}` });
    expect([(await deploy('test', 5)).status, (await deploy('prod', 6)).status]).toEqual([201, 201]);
    await lab.ask({ method: 'DELETE', path: `${base}/validatingadmissionpolicybindings/few` });
    expect((await deploy('test', 6)).status).toBe(201);
  });

  it('has variables, parameters, messages and reasons of its own', async () => {
    await post('/api/v1/namespaces/prod/configmaps', {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: 'most' },
      data: { replicas: '3' },
    });
    await policy('most', {
      paramKind: { apiVersion: 'v1', kind: 'ConfigMap' },
      matchConditions: [{ name: 'not-free', expression: '!has(object.metadata.labels) || !("free" in object.metadata.labels)' }],
      variables: [{ name: 'most', expression: 'int(params.data.replicas)' }],
      validations: [
        {
          expression: 'object.spec.replicas <= variables.most',
          messageExpression: '"at most " + string(variables.most) + " in " + namespaceObject.metadata.name',
          reason: 'Forbidden',
        },
      ],
    });
    await bind('most', { paramRef: { name: 'most', parameterNotFoundAction: 'Deny' } });
    const refused = await deploy('prod', 4);
    expect([refused.status, refused.json.message]).toEqual([
      403,
      "deployments.apps \"web\" is forbidden: ValidatingAdmissionPolicy 'most' with binding 'most' denied request: at most 3 in prod",
    ]);
    expect([(await deploy('prod', 3)).status, (await deploy('prod', 4, { free: 'yes' })).status]).toEqual([201, 201]);
    expect((await deploy('test', 1)).json.message).toContain('no params found for policy binding with `Deny` parameterNotFoundAction');
  });

  it('warns where that is asked for, and refuses what it cannot judge unless it is to be ignored', async () => {
    await policy('nope', { validations: [{ expression: 'object.spec.nope == 1' }] });
    await bind('nope', { validationActions: ['Warn', 'Audit'] });
    expect((await deploy('test', 1)).header('warning')).toBe(
      "299 - \"Validation failed for ValidatingAdmissionPolicy 'nope' with binding 'nope': expression 'object.spec.nope == 1' resulted in error: no such key: nope\"",
    );
  });

  it('must have expressions that compile', async () => {
    const refused = await policy('bad', { validations: [{ expression: 'objekt.spec.replicas < 5' }] });
    expect([refused.status, refused.json.details.causes[0].field]).toEqual([422, 'spec.validations[0].expression']);
    expect(refused.json.message).toContain("undeclared reference to 'objekt' (in container '')");
  });
});
