/** API servers of three releases share one etcd here, as two do during an upgrade. They start oldest first. */
// @covers src/kubernetes/api/resource/claim-spec.ts
// @covers src/kubernetes/api/schema/added-types.ts
// @covers src/kubernetes/api/schema/other-releases.ts
import { beforeAll, describe, expect, it } from 'vitest';
import { decodeProtobuf, encodeProtobuf } from '#api';
import { releaseNamed } from '#releases';
import { settle, startLab, type Lab } from './lab/server.ts';

const DEPLOYMENTS = '/apis/apps/v1/namespaces/default/deployments';
const PODS = '/api/v1/namespaces/default/pods';
const ROLES = '/apis/rbac.authorization.k8s.io/v1/clusterroles';
const BINDINGS = '/apis/rbac.authorization.k8s.io/v1/clusterrolebindings';
const FLOW_SCHEMAS = '/apis/flowcontrol.apiserver.k8s.io/v1/flowschemas';
const DEVICES = '/apis/resource.k8s.io/v1';
const CLAIMS = `${DEVICES}/namespaces/default/resourceclaims`;
const CLASSES = '/apis/storage.k8s.io/v1/volumeattributesclasses';

const containers = [{ name: 'web', image: 'nginx' }];
const pod = (spec: object) => ({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web' }, spec: { containers, ...spec } });
const deployment = (name: string, spec = {}) => ({
  metadata: { name },
  spec: { selector: { matchLabels: { name } }, template: { metadata: { labels: { name } }, spec: { containers, ...spec } } },
});
const claim = (name: string, exactly = {}) => ({
  metadata: { name },
  spec: { devices: { requests: [{ name: 'gpu', exactly: { deviceClassName: 'gpu', ...exactly } }] } },
});

const get = (lab: Lab, path: string) => lab.ask({ path });
const post = (lab: Lab, path: string, body: object) => lab.ask({ method: 'POST', path, body });
const patch = (lab: Lab, path: string, body: object) =>
  lab.ask({ method: 'PATCH', path, body, headers: { 'content-type': 'application/merge-patch+json' } });
const apply = (lab: Lab, path: string, body: object) =>
  lab.ask({ method: 'PATCH', path: `${path}?fieldManager=test`, body, headers: { 'content-type': 'application/apply-patch+yaml' } });

let v33: Lab, v34: Lab, v35: Lab;
/** These are the ClusterRoles after each server's start. */
const roles: { metadata: { name: string } }[][] = [];
const grants = (name: string, word: string): boolean[] =>
  roles.map((list) => JSON.stringify(list.find(({ metadata }) => metadata.name === name) ?? {}).includes(word));

beforeAll(async () => {
  const start = async (minor: string, first?: Lab): Promise<Lab> => {
    const lab = await startLab({
      config: { release: releaseNamed(minor) },
      seed: minor,
      ...(first && { etcd: first.etcd, clock: first.clock }),
    });
    roles.push((await get(lab, ROLES)).json.items);
    return lab;
  };
  v33 = await start('1.33');
  await post(v33, '/api/v1/namespaces/default/serviceaccounts', { metadata: { name: 'default' } });
  await patch(v33, `${ROLES}/system:node`, { metadata: { annotations: { 'rbac.authorization.kubernetes.io/autoupdate': 'false' } } });
  await patch(v33, `${ROLES}/system:monitoring`, { rules: [{ verbs: ['get'], nonResourceURLs: ['/own'] }] });
  await patch(v33, `${BINDINGS}/system:monitoring`, { subjects: null });
  await patch(v33, `${FLOW_SCHEMAS}/endpoint-controller`, { metadata: { annotations: { 'apf.kubernetes.io/autoupdate-spec': 'false' } } });
  await v33.ask({ method: 'DELETE', path: `${BINDINGS}/system:basic-user` });
  await post(v33, BINDINGS, { metadata: { name: 'system:basic-user' }, roleRef: { kind: 'ClusterRole', name: 'cluster-admin' } });
  v34 = await start('1.34', v33);
  v35 = await start('1.35', v33);
});

describe('the schema', () => {
  it.each([
    ['/version', '"minCompatibilityMinor": "33"', [false, true, false]],
    ['/apis', 'resource.k8s.io', [false, true, true]],
    [CLAIMS, 'ResourceClaimList', [false, true, true]],
    [CLASSES, 'VolumeAttributesClassList', [false, true, true]],
    ['/openapi/v3/api/v1', '"restartPolicyRules"', [false, true, true]],
    ['/openapi/v3/apis/networking.k8s.io/v1', '"required":["podSelector"]', [true, false, false]],
    ['/openapi/v2', '"workloadRef"', [false, false, true]],
  ])('%s has %s only in its releases', async (path, word, expected) => {
    const answers = await Promise.all([v33, v34, v35].map((lab) => get(lab, path)));
    expect(answers.map(({ text }) => text.includes(word))).toEqual(expected);
  });

  it('treats a later field as unknown', async () => {
    const body = pod({ hostnameOverride: 'web' });
    const strict = `${PODS}?fieldValidation=Strict&dryRun=All`;
    expect((await post(v33, strict, body)).json.message).toContain('unknown field "spec.hostnameOverride"');
    expect((await post(v34, strict, body)).status).toBe(201);
    expect((await apply(v33, `${PODS}/web`, body)).json.message).toContain('.spec.hostnameOverride: field not declared in schema');
    expect((await post(v33, PODS, body)).header('warning')).toContain('spec.hostnameOverride');
    expect((await patch(v33, `${PODS}/web`, { spec: { hostnameOverride: 'web' } })).header('warning')).toContain('spec.hostnameOverride');
  });

  it('skips a later field in protobuf', () => {
    const bytes = encodeProtobuf(pod({ hostnameOverride: 'web' }));
    expect(decodeProtobuf(bytes, releaseNamed('1.34'))).toHaveProperty('spec.hostnameOverride', 'web');
    expect(decodeProtobuf(bytes, releaseNamed('1.33'))).not.toHaveProperty('spec.hostnameOverride');
  });
});

describe('stored objects', () => {
  it('lose their null timestamps on a newer server, without a new generation', async () => {
    const path = `${DEPLOYMENTS}/old`;
    expect((await post(v33, DEPLOYMENTS, deployment('old'))).text).toContain('"creationTimestamp":null');
    for (const each of [path, DEPLOYMENTS])
      expect((await get(v34, each)).text).toContain('"template":{"metadata":{"labels":{"name":"old"}}');
    for (const [index, lab] of [v34, v33, v35].entries())
      expect((await patch(lab, path, { metadata: { labels: { turn: `${index}` } } })).json.metadata.generation).toBe(1);
  });

  it('keep a gated field through the previous release, and hide it from one that lacks the field', async () => {
    const path = `${DEPLOYMENTS}/new`;
    const watch = await v33.watch({ path: `${DEPLOYMENTS}?watch=true&fieldSelector=metadata.name=new` });
    await post(v35, DEPLOYMENTS, deployment('new', { hostnameOverride: 'web' }));
    expect((await patch(v34, path, { spec: { replicas: 2 } })).json.spec.template.spec.hostnameOverride).toBe('web');
    await settle();
    for (const object of [(await get(v33, path)).json, watch.events[0].object])
      expect(object.spec.template.spec).not.toHaveProperty('hostnameOverride');
    watch.cancel();
  });
});

describe('a newer server', () => {
  it('adds roles and permissions', () => {
    expect(grants('system:kube-scheduler', 'resourceslices')).toEqual([false, true, true]);
    expect(grants('system:controller:resource-claim-controller', 'resourceclaims')).toEqual([false, true, true]);
    expect(grants('system:aggregate-to-view', 'events.k8s.io')).toEqual([false, false, true]);
  });

  it("restores what is missing, and respects an administrator's additions and opt-out", async () => {
    expect(grants('system:monitoring', '/livez')).toEqual([true, true, true]);
    expect(grants('system:monitoring', '/own')).toEqual([false, true, true]);
    expect(grants('system:node', 'resourceclaims')).toEqual([false, false, false]);
    expect((await get(v35, `${BINDINGS}/system:monitoring`)).json.subjects).toHaveLength(1);
  });

  it('replaces a default binding that now names another role', async () => {
    const { roleRef, subjects } = (await get(v35, `${BINDINGS}/system:basic-user`)).json;
    expect([roleRef.name, subjects[0].name]).toEqual(['system:basic-user', 'system:authenticated']);
  });

  it('deletes a retired FlowSchema unless an administrator took it over', async () => {
    expect((await get(v34, `${FLOW_SCHEMAS}/workload-leader-election`)).status).toBe(404);
    expect((await get(v34, `${FLOW_SCHEMAS}/endpoint-controller`)).status).toBe(200);
  });
});

describe('the new kinds', () => {
  it('default a claim, warn about it and take its status', async () => {
    const created = await post(v34, CLAIMS, claim('gpu'));
    expect(created.json.spec.devices.requests[0].exactly).toMatchObject({ allocationMode: 'ExactCount', count: 1 });
    expect(created.header('warning')).toContain('Nothing allocates devices');
    expect((await patch(v34, `${CLAIMS}/gpu`, claim('gpu', { count: 2 }))).json.message).toContain('field is immutable');
    const device = { driver: 'example.com', pool: 'a', device: 'b' };
    const status = { allocation: { devices: { results: [{ request: 'gpu', ...device }] } }, devices: [device] };
    const body = { apiVersion: 'resource.k8s.io/v1', kind: 'ResourceClaim', metadata: {}, status };
    expect((await apply(v34, `${CLAIMS}/gpu/status`, body)).json.status).toMatchObject(status);
    expect((await patch(v34, `${CLAIMS}/gpu/status`, { status: { allocation: null } })).json.status).toEqual({});
  });

  it('allow admin access only in a labeled namespace', async () => {
    const body = claim('admin', { adminAccess: true });
    expect((await post(v34, CLAIMS, body)).json.message).toContain('admin access to devices requires');
    await patch(v34, '/api/v1/namespaces/default', { metadata: { labels: { 'resource.kubernetes.io/admin-access': 'true' } } });
    await settle();
    expect((await post(v34, CLAIMS, body)).status).toBe(201);
  });

  it('omit the null devices of a slice since 1.35', async () => {
    const body = { metadata: { name: 'a' }, spec: { driver: 'example.com', allNodes: true, pool: { name: 'a', resourceSliceCount: 1 } } };
    expect((await post(v34, `${DEVICES}/resourceslices`, body)).json.spec.devices).toBeNull();
    expect((await get(v35, `${DEVICES}/resourceslices/a`)).json.spec).not.toHaveProperty('devices');
  });

  it('protect a VolumeAttributesClass', async () => {
    const created = await post(v34, CLASSES, { metadata: { name: 'fast' }, driverName: 'example.com', parameters: { iops: '5' } });
    expect(created.json.metadata.finalizers).toEqual(['kubernetes.io/vac-protection']);
    expect((await patch(v34, `${CLASSES}/fast`, { parameters: { iops: '6' } })).status).toBe(422);
  });
});
