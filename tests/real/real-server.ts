/** Starts a real control plane that listens on loopback and can't open a connection to anything but itself. */
import { generateKeyPairSync, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import type { IncomingHttpHeaders, IncomingMessage } from 'node:http';
import { Agent, request as httpsRequest } from 'node:https';
import { createServer, type AddressInfo } from 'node:net';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { errorMessage } from '#stdlib';
import { createSandbox, type Sandbox } from './sandbox.ts';
import { fetchBody, headersOf, isSuccess, noResponse, parseResponse, poll, type Server } from './server.ts';

export const API_SERVER_PROGRAMS = ['etcd', 'kube-apiserver'];
export const CONTROLLER_PROGRAMS = ['kube-controller-manager', 'kube-scheduler'];

export const HOST = '127.0.0.1';
const READY_POLL_MS = 100;
export const ADMIN_GROUP = 'kubeadm:cluster-admins';
/** The API server signs this certificate itself, and appends its authority. */
export const CERTIFICATE = 'certs/apiserver.crt';
export const KEY = 'certs/apiserver.key';
export const EGRESS_SOCKET = 'egress.sock';

export type Flags = Parameters<Sandbox['start']>[1];

export interface RealOptions {
  /** More flags for the API server. */
  readonly flags?: Flags;
  /** More flags for the controller manager. */
  readonly controllerFlags?: RealOptions['flags'];
  readonly hasControllers: boolean;
  /** The first of three consecutive ports. Without it, the system chooses free ones. */
  readonly port?: number;
}

interface Connection extends Server {
  sendBytes(
    method: string,
    path: string,
    headers: Record<string, string>,
    body?: string | Buffer,
  ): Promise<{ status: number; headers: IncomingHttpHeaders; body: Buffer }>;
}

export interface RealServer extends Connection {
  /** The flags that point the real kubectl at this server. */
  readonly kubectlFlags: readonly string[];
  readonly sandbox: Sandbox;
  /** The time from starting the programs until the API server was ready. */
  readonly startupMs: number;
}

interface Ports {
  readonly api: number;
  readonly etcd: number;
  readonly peer: number;
}

/** Binds the ports briefly, so that a port in use is an error before anything is sent to whatever listens there. */
export async function reservePorts(first: number | undefined): Promise<Ports> {
  const listeners = [0, 1, 2].map((offset) => createServer().listen(first === undefined ? 0 : first + offset, HOST));
  await Promise.all(listeners.map((listener) => once(listener, 'listening')));
  const [api, etcd, peer] = listeners.map((listener) => (listener.address() as AddressInfo).port) as [number, number, number];
  await Promise.all(listeners.map((listener) => once(listener.close(), 'close')));
  return { api, etcd, peer };
}

/** Returns the URL for clients. */
export function startEtcd(sandbox: Sandbox, ports: Ports): string {
  const clientUrl = `http://${HOST}:${ports.etcd}`;
  const peerUrl = `http://${HOST}:${ports.peer}`;
  sandbox.start('etcd', {
    'data-dir': 'etcd',
    'unsafe-no-fsync': true,
    'listen-client-urls': clientUrl,
    'advertise-client-urls': clientUrl,
    'listen-peer-urls': peerUrl,
    'initial-advertise-peer-urls': peerUrl,
    'initial-cluster': `default=${peerUrl}`,
  });
  return clientUrl;
}

/** Writes the files that every API server of the sandbox reads, and returns the flags that they have in common. */
export function prepareApiServers(sandbox: Sandbox, tokenLines: readonly string[]): Flags {
  const write = (name: string, content: string | Buffer): void => writeFileSync(join(sandbox.folder, name), content);
  write('sa.key', generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey.export({ type: 'pkcs1', format: 'pem' }));
  write('tokens.csv', `${tokenLines.join('\n')}\n`);
  // Connections to webhooks, aggregated APIs, nodes and pods go through a proxy whose socket doesn't exist, unless a test serves it.
  const connection = { proxyProtocol: 'HTTPConnect', transport: { uds: { udsName: join(sandbox.folder, EGRESS_SOCKET) } } };
  const egressSelections = ['cluster', 'controlplane'].map((name) => ({ name, connection }));
  write('egress.json', JSON.stringify({ apiVersion: 'apiserver.k8s.io/v1beta1', kind: 'EgressSelectorConfiguration', egressSelections }));
  return {
    'bind-address': HOST,
    'advertise-address': HOST,
    'cert-dir': 'certs',
    'endpoint-reconciler-type': 'none',
    'egress-selector-config-file': 'egress.json',
    'token-auth-file': 'tokens.csv',
    'authorization-mode': 'Node,RBAC',
    'allow-privileged': true,
    'service-cluster-ip-range': '10.96.0.0/12',
    'service-account-key-file': 'sa.key',
    'service-account-signing-key-file': 'sa.key',
    'service-account-issuer': 'https://kubernetes.default.svc.cluster.local',
  };
}

function startApiServer(
  sandbox: Sandbox,
  ports: Ports,
  tokens: { readonly admin: string; readonly root: string },
  flags: RealOptions['flags'],
): void {
  sandbox.start('kube-apiserver', {
    'enable-admission-plugins': 'NodeRestriction',
    ...flags,
    ...prepareApiServers(sandbox, [`${tokens.admin},kubernetes-admin,,${ADMIN_GROUP}`, `${tokens.root},root,,system:masters`]),
    'etcd-servers': startEtcd(sandbox, ports),
    'secure-port': ports.api,
  });
}

export function writeKubeconfig(sandbox: Sandbox, port: number, token: string, name = 'kubeconfig'): void {
  const kubeconfig = {
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [{ name: 'real', cluster: { server: `https://${HOST}:${port}`, 'certificate-authority': CERTIFICATE } }],
    users: [{ name: 'root', user: { token } }],
    contexts: [{ name: 'real', context: { cluster: 'real', user: 'root' } }],
    'current-context': 'real',
  };
  writeFileSync(join(sandbox.folder, name), JSON.stringify(kubeconfig));
}

export const controllerManagerFlags = (sandbox: Sandbox): Flags => ({
  'use-service-account-credentials': true,
  'service-account-private-key-file': 'sa.key',
  'root-ca-file': CERTIFICATE,
  'flex-volume-plugin-dir': join(sandbox.folder, 'volume-plugins'),
});

function startControllers(sandbox: Sandbox, flags: RealOptions['flags']): void {
  const common = { kubeconfig: 'kubeconfig', 'secure-port': 0, 'leader-elect': false };
  sandbox.start('kube-scheduler', common);
  sandbox.start('kube-controller-manager', { ...flags, ...common, ...controllerManagerFlags(sandbox) });
}

export function connect(sandbox: Sandbox, port: number, token: string): Connection {
  const agent = new Agent({ keepAlive: true });
  const certificate = join(sandbox.folder, CERTIFICATE);
  let ca: string | undefined;
  const sendBytes: Connection['sendBytes'] = async (method, path, given, body) => {
    const headers = { ...given, authorization: `Bearer ${token}`, 'content-length': Buffer.byteLength(body ?? '') };
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      httpsRequest({ host: HOST, port, agent, ca, method, path, headers }, resolve).on('error', reject).end(body);
    });
    return { status: response.statusCode!, headers: response.headers, body: await buffer(response) };
  };
  return {
    sendBytes,
    isConcurrent: true,
    wait: sleep,
    async send(request) {
      sandbox.assertRunning();
      if (!ca && existsSync(certificate)) ca = readFileSync(certificate, 'utf8');
      if (!ca) return noResponse('The API server has no certificate yet.');
      try {
        const { status, headers, body } = await sendBytes(
          request.method ?? 'GET',
          request.path,
          headersOf(request),
          JSON.stringify(request.body),
        );
        return { ...parseResponse(status, body.toString(), headers.warning ?? ''), headers };
      } catch (error) {
        return noResponse(errorMessage(error));
      }
    },
    close() {
      agent.destroy();
      return sandbox.close();
    },
  };
}

export async function bindAdmins(root: Server): Promise<void> {
  const binding = {
    metadata: { name: ADMIN_GROUP },
    roleRef: { kind: 'ClusterRole', name: 'cluster-admin' },
    subjects: [{ kind: 'Group', name: ADMIN_GROUP }],
  };
  await fetchBody(root, { method: 'POST', path: '/apis/rbac.authorization.k8s.io/v1/clusterrolebindings', body: binding });
}

/** Requests are sent as kubeadm's administrator, as in the lab. */
export async function startRealServer({ hasControllers, port, flags, controllerFlags }: RealOptions): Promise<RealServer> {
  const ports = await reservePorts(port);
  const tokens = { admin: randomUUID(), root: randomUUID() };
  const sandbox = createSandbox();
  startApiServer(sandbox, ports, tokens, flags);
  const startMs = performance.now();
  const root = connect(sandbox, ports.api, tokens.root);
  if (!(await poll(root, async () => isSuccess(await root.send({ path: '/readyz' })), READY_POLL_MS)))
    throw new Error("kube-apiserver didn't get ready.");
  const startupMs = performance.now() - startMs;
  await bindAdmins(root);
  const admin = connect(sandbox, ports.api, tokens.admin);
  await poll(admin, async () => isSuccess(await admin.send({ path: '/api/v1/namespaces/default' })));
  writeKubeconfig(sandbox, ports.api, tokens.root);
  if (hasControllers) startControllers(sandbox, controllerFlags);
  else
    await fetchBody(admin, { method: 'POST', path: '/api/v1/namespaces/default/serviceaccounts', body: { metadata: { name: 'default' } } });
  return {
    ...admin,
    sandbox,
    startupMs,
    kubectlFlags: [`--kubeconfig=${join(sandbox.folder, 'kubeconfig')}`, `--cache-dir=${join(sandbox.folder, 'cache')}`],
  };
}
