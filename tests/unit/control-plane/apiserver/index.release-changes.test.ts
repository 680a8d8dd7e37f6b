/** Each case sends one request to the API server of the release that changed its answer, and to the one before. */
// @covers src/kubernetes/api/core/mount-validation.ts
// @covers src/kubernetes/api/core/pod-annotations.ts
// @covers src/kubernetes/api/error-wording.ts
// @covers src/kubernetes/releases/changes/api.ts
// @covers src/kubernetes/releases/changes/feature-gates.ts
// @covers src/kubernetes/releases/changes/schema.ts
import { describe, expect, it } from 'vitest';
import { MINORS, releaseNamed, type Minor } from '#releases';
import { equalIgnoringHash, podTemplateHash } from '../../../../src/control-plane/controllers/workloads/pod-template-hash.ts';
import { settle, startLab, type Lab } from './lab/server.ts';
import { CHANGED_ANSWERS, create, JOBS, patch, pod, PODS, SETUP, workload } from './release-cases.ts';

async function prepared(minor: Minor): Promise<Lab> {
  const lab = await startLab({ config: { release: releaseNamed(minor) } });
  for (const request of SETUP) {
    const { status, text } = await lab.ask(request);
    expect(status, text).toBeLessThan(300);
    await settle();
  }
  // A new definition delays the creation of its objects.
  await lab.clock.advance(10_000);
  return lab;
}

/** Tests share these servers, so none may store an object that another one sends. */
const labs: Partial<Record<Minor, Promise<Lab>>> = {};
const labOf = (minor: Minor): Promise<Lab> => (labs[minor] ??= prepared(minor));
const beside = ({ etcd, clock }: Lab, minor: Minor): Promise<Lab> =>
  startLab({ etcd, clock, seed: minor, config: { release: releaseNamed(minor) } });

describe.each(['1.34', '1.35', '1.36', '1.37'] as const)('new in %s', (minor) => {
  it.each(CHANGED_ANSWERS[minor])('%s', async (_name, request, expected) => {
    const answerOf = async (each: Minor): Promise<string> => {
      const { status, json, text, header } = await (await labOf(each)).ask({ ...request, path: `${request.path}?dryRun=All` });
      return `${status} ${json.message ?? text} ${header('warning')}`;
    };
    expect(await answerOf(minor)).toMatch(expected);
    expect(await answerOf(MINORS[MINORS.indexOf(minor) - 1]!)).not.toMatch(expected);
  });
});

it("doesn't change the template of a suspended Job that still has pods", async () => {
  const request = patch(`${JOBS}/stopping`, { spec: { template: { spec: { nodeSelector: { a: 'b' } } } } });
  expect((await (await labOf('1.36')).ask(request)).json.message).toContain('field is immutable');
});

it('keeps to the version of the Pod Security Standards that a namespace pins', async () => {
  const request = pod({}, { livenessProbe: { tcpSocket: { host: 'example.com', port: 80 } } }, 'pinned');
  expect((await (await labOf('1.35')).ask(request)).status).toBe(201);
});

it("treats a volume's image like a container's", async () => {
  const lab = await startLab({ config: { release: releaseNamed('1.35'), enabledAdmission: ['AlwaysPullImages'] } });
  await lab.ask(create('/api/v1/namespaces/default/serviceaccounts', 'default'));
  const volumes = [{ name: 'data', image: { reference: 'lab.local/site:1' } }];
  const { json } = await lab.ask(pod({ nodeName: 'one', volumes }, {}, 'default'));
  expect.soft(json.spec.volumes[0].image.pullPolicy).toBe('Always');
  await settle();
  const as = { name: 'system:node:one', groups: ['system:nodes'] };
  for (const [image, status] of Object.entries({ site: 200, other: 403 }))
    expect((await lab.ask({ path: `/api/v1/configmaps?labelSelector=tabernetes.dev/image=${image}`, as })).status).toBe(status);
});

it('streams a list through a watch from 1.34', async () => {
  const path = '/api/v1/nodes?watch=true&sendInitialEvents=true&resourceVersionMatch=NotOlderThan&allowWatchBookmarks=true';
  expect((await (await labOf('1.33')).ask({ path })).status).toBe(422);
  const { events, cancel } = await (await labOf('1.34')).watch({ path });
  cancel();
  expect(events.map(({ type }) => type)).toEqual(['ADDED', 'BOOKMARK']);
  expect(events[1].object.metadata).toEqual({ resourceVersion: expect.any(String), annotations: { 'k8s.io/initial-events-end': 'true' } });
});

it.each([
  ['1.34', undefined, 'one'],
  ['1.35', 'east', undefined],
] as const)('a binding in %s leaves the zone %s and the nomination %s', async (minor, zone, nominated) => {
  const lab = await labOf(minor);
  await lab.ask(create(PODS, 'bound', { spec: { containers: [{ name: 'web', image: 'nginx' }] } }));
  await lab.ask(patch(`${PODS}/bound/status`, { status: { nominatedNodeName: 'one' } }));
  await lab.ask(create(`${PODS}/bound/binding`, 'bound', { target: { name: 'one' } }));
  const { metadata, status } = (await lab.ask({ path: `${PODS}/bound` })).json;
  expect([metadata.labels?.['topology.kubernetes.io/zone'], status.nominatedNodeName]).toEqual([zone, nominated]);
});

it('needs the verb create for exec from 1.35', async () => {
  const request = { path: `${PODS}/absent/exec`, as: { name: 'reader', groups: [] } };
  expect((await (await labOf('1.34')).ask(request)).status).toBe(404);
  expect((await (await labOf('1.35')).ask(request)).status).toBe(403);
});

describe('during an upgrade', () => {
  it.each(['deployments', 'daemonsets', 'statefulsets'])('%s keep their generation and revision', async (plural) => {
    const older = await prepared('1.33');
    const request = workload(plural);
    const stored = (await older.ask(request)).json;
    expect(stored.spec.template.metadata.creationTimestamp).toBeNull();
    const path = `${request.path}/web`;
    const newer = await beside(older, '1.34');
    expect((await newer.ask({ path })).json.spec.template.metadata).toEqual({ labels: { app: 'web' } });
    for (const [step, lab] of [newer, older, newer].entries()) {
      const { metadata, spec } = (await lab.ask(patch(path, { metadata: { labels: { step: String(step) } } }))).json;
      expect([metadata.generation, podTemplateHash(spec.template)]).toEqual([1, podTemplateHash(stored.spec.template)]);
      expect(equalIgnoringHash(stored.spec.template, spec.template)).toBe(true);
    }
  });

  it('a StatefulSet that is no longer valid can still be read, scaled, given a status and deleted', async () => {
    const older = await prepared('1.33');
    const request = workload('statefulsets');
    const path = `${request.path}/web`;
    const template = { spec: { containers: [{ name: 'web', volumeMounts: [{ name: 'absent', mountPath: '/a' }] }] } };
    await older.ask(request);
    expect((await older.ask(patch(path, { spec: { template } }))).status).toBe(200);
    const newer = await beside(older, '1.37');
    const { spec } = (await newer.ask({ path })).json;
    expect((await newer.ask(create(request.path, 'copy', { spec }))).json.message).toContain('volumeMounts[0].name: Not found');
    for (const each of [
      patch(`${path}/status`, { status: { replicas: 1 } }),
      patch(path, { spec: { replicas: 0 } }),
      { method: 'DELETE', path },
    ])
      expect((await newer.ask(each)).status).toBe(200);
  });

  it('an older API server keeps the gated fields that an object already has', async () => {
    const newer = await prepared('1.35');
    await newer.ask(pod({ hostnameOverride: 'shop' }, { restartPolicy: 'Never' }));
    const { json } = await (await beside(newer, '1.34')).ask(patch(`${PODS}/web`, { metadata: { labels: { a: 'b' } } }));
    expect(json).toMatchObject({
      metadata: { generation: 1 },
      spec: { hostnameOverride: 'shop', containers: [{ restartPolicy: 'Never' }] },
    });
  });

  it('a Deployment recognizes its ReplicaSet after a gated field was dropped from it, but not an earlier one', () => {
    const plain = { spec: { containers: [{ name: 'web', image: 'nginx' }] } };
    const limited = { spec: { ...plain.spec, resources: { limits: { cpu: '1' } } } };
    const madeOf = (template: object): object => ({ ...plain, metadata: { labels: { 'pod-template-hash': podTemplateHash(template) } } });
    expect([limited, plain].map((template) => equalIgnoringHash(madeOf(template), limited))).toEqual([true, false]);
  });
});
