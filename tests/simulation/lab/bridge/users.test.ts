/** A client's identity reaches the API server unchanged. */
// @covers src/lab/fetch.ts
import type { IncomingMessage } from 'node:http';
import { request, type RequestOptions } from 'node:https';
import { json } from 'node:stream/consumers';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { CURRENT } from '#releases';
import { createTlsIdentity } from '../../../../src/lab/bridge/tls-listener.ts';
import { createLab, type SimulatedLab } from '../../../../src/lab/library/simulated.ts';
import { prepared } from '../../student.ts';

let lab: SimulatedLab;
let listener: Awaited<ReturnType<SimulatedLab['listen']>>;

beforeAll(async () => {
  lab = await createLab({ controlPlanes: 1, workers: 1, kubernetesVersion: CURRENT }, { prepared });
  listener = await lab.listen();
});
afterAll(() => lab.close());

const field = (kubeconfig: string, name: string): string => new RegExp(`${name}: (\\S+)`).exec(kubeconfig)![1]!;
const pem = (kubeconfig: string, name: string): string => atob(field(kubeconfig, `${name}-data`));
const certificateOf = (kubeconfig: string): RequestOptions => ({
  cert: pem(kubeconfig, 'client-certificate'),
  key: pem(kubeconfig, 'client-key'),
});

async function post(resource: string, options: RequestOptions, body = {}): Promise<unknown> {
  const ca = pem(listener.kubeconfig, 'certificate-authority');
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    request(`${listener.url}/apis/authentication.k8s.io/v1/${resource}`, { ...options, ca, method: 'POST' }, resolve)
      .on('error', reject)
      .setHeader('content-type', 'application/json')
      .end(Buffer.from(JSON.stringify(body)));
  });
  return json(response);
}

const whoAmI = (options: RequestOptions): Promise<unknown> => post('selfsubjectreviews', options);
const bearer = (kubeconfig: string): { authorization: string } => ({ authorization: `Bearer ${field(kubeconfig, 'token')}` });

it('keeps repeated headers, commas and UTF-8 in an impersonation', async () => {
  const headers = {
    ...bearer(listener.kubeconfig),
    'impersonate-user': Buffer.from('Jürgen 李').toString('latin1'),
    'impersonate-uid': '7',
    'impersonate-group': ['a', 'cn=b, ou=c'],
    'impersonate-extra-example.com%2fscope': ['x', 'y,z'],
  };
  const userInfo = {
    username: 'Jürgen 李',
    uid: '7',
    groups: ['a', 'cn=b, ou=c', 'system:authenticated'],
    extra: { 'example.com/scope': ['x', 'y,z'] },
  };
  expect(await whoAmI({ headers })).toMatchObject({ status: { userInfo } });
});

it("knows the user of a kubeconfig's token, also in a TokenReview", async () => {
  const kubeconfig = await listener.kubeconfigFor('李', ['a,b', 'c']);
  const user = { username: '李', groups: ['a,b', 'c', 'system:authenticated'] };
  const review = (token: string): Promise<unknown> => post('tokenreviews', { headers: bearer(listener.kubeconfig) }, { spec: { token } });
  expect(await whoAmI({ headers: bearer(kubeconfig) })).toMatchObject({ status: { userInfo: user } });
  expect(await review(field(kubeconfig, 'token'))).toMatchObject({ status: { authenticated: true, user } });
  expect(await review(`${field(kubeconfig, 'token')}x`)).toMatchObject({ status: { error: 'invalid bearer token' } });
});

it.each([
  ['students', { code: 403 }],
  ['system:masters', { status: { userInfo: { username: 'other' } } }],
])('leaves it to the cluster whether a user in %s may impersonate', async (group, expected) => {
  const headers = { ...bearer(await listener.kubeconfigFor('ada', [group])), 'impersonate-user': 'other' };
  expect(await whoAmI({ headers })).toMatchObject(expected);
});

it("accepts a client certificate only from the cluster's CA", async () => {
  const { stdout } = await lab.run('ssh control-plane cat /etc/kubernetes/scheduler.conf');
  expect(await whoAmI(certificateOf(stdout))).toMatchObject({ status: { userInfo: { username: 'system:kube-scheduler' } } });
  const { certificate: cert, key } = createTlsIdentity();
  expect(await whoAmI({ cert, key })).toMatchObject({ code: 401 });
});

it("believes the bridge's header only from an administrator", async () => {
  const granted = await lab.run(
    'kubectl create clusterrole ada --verb=impersonate --resource=users --resource-name=ada && kubectl create clusterrolebinding ada --clusterrole=ada --serviceaccount=default:default',
  );
  expect(granted.exitCode).toBe(0);
  const { stdout } = await lab.run('kubectl create token default');
  const identity = JSON.stringify({ user: { name: 'ada', groups: [] } });
  const headers = { authorization: `Bearer ${stdout.trim()}`, 'x-bridge-identity': identity };
  expect((await lab.fetch('/version', { headers })).status).toBe(403);
});
