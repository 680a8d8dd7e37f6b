/**
 * A component's secure port, like the scheduler's and controller manager's. /healthz, /livez and /readyz are public. For other paths, such
 * as /metrics, access checks are delegated to the API server (TokenReview and SubjectAccessReview).
 */
import { failure } from '#apimachinery';
import {
  header,
  listenHttp,
  type Certificate,
  type Clock,
  type Crypto,
  type Files,
  type HttpAnswer,
  type Identity,
  type IncomingRequest,
  type Listener,
  type Network,
  type NetworkError,
  type Telemetry,
} from '#host';
import type { Release } from '#releases';
import { errorMessage } from '#stdlib';
import { featureMetric } from './component-gates.ts';
import { readKeyPair } from './credential-files.ts';
import { isFrontProxy, proxiedUser, type FrontProxyRules } from './front-proxy.ts';
import { aggregateText, certificateProblems } from './refused-credentials.ts';
import type { RestClient } from './rest-client.ts';

/** The trusted front proxies and client CAs. */
interface TrustedCas {
  readonly clientCas?: readonly Certificate[];
  readonly frontProxy?: FrontProxyRules & { readonly cas: readonly Certificate[] };
}

/** Whether each named health check passes. */
type Checks = Readonly<Record<string, () => boolean>>;

export interface ComponentServerOptions extends TrustedCas {
  readonly network: Network;
  readonly telemetry: Telemetry;
  readonly port: number;
  /** The `--bind-address` to listen on. 0.0.0.0 means all addresses. */
  readonly address?: string;
  /** If set, the port serves TLS. */
  readonly identity?: Identity;
  /** Client CAs that become known after the start, in place of `clientCas`. */
  readonly laterClientCas?: Promise<readonly Certificate[]> | undefined;
  /** The client for delegated access checks. Without it, every path is public, as on kube-proxy's metrics port. */
  readonly reviewer?: RestClient;
  /** The checks that /readyz has besides `ping`. */
  readonly readinessChecks?: Checks | undefined;
  /** The release whose feature gates /metrics lists. */
  readonly release?: Release;
  readonly flagz?: string | undefined;
  readonly statusz?: (() => string) | undefined;
  /** Handlers for additional paths. */
  readonly handlers?: Readonly<Record<string, (request: IncomingRequest) => Promise<HttpAnswer>>>;
}

const plain = (status: number, body: string): HttpAnswer => ({
  status,
  headers: [
    ['content-type', 'text/plain; charset=utf-8'],
    ['x-content-type-options', 'nosniff'],
  ],
  body,
});

function health(path: string, checks: Checks, verbose: boolean): HttpAnswer {
  const name = path.slice(1);
  const lines: string[] = [];
  let failed = false;
  for (const [check, run] of Object.entries({ ping: () => true, ...checks })) {
    const isPassed = run();
    if (!isPassed) failed = true;
    lines.push(isPassed ? `[+]${check} ok` : `[-]${check} failed: reason withheld`);
  }
  if (failed) return plain(500, `${lines.join('\n')}\n${name} check failed\n`);
  return plain(200, verbose ? `${lines.join('\n')}\n${name} check passed\n` : 'ok');
}

interface AuthenticatedUser {
  readonly user: string;
  readonly groups: readonly string[];
  readonly extra?: Readonly<Record<string, readonly string[]>> | undefined;
}

/** Returns the user, or the reasons for refusing the request's credentials. */
async function authenticate(
  request: IncomingRequest,
  reviewer: RestClient,
  { frontProxy, clientCas = [] }: TrustedCas,
): Promise<AuthenticatedUser | string[]> {
  const { certificate, certificateProblem } = request.peer;
  if (certificate && frontProxy && isFrontProxy(certificate, frontProxy.cas, clientCas)) {
    const proxied = proxiedUser(certificate, frontProxy, request.headers);
    if (!proxied) return [];
    return { user: proxied.name, groups: [...new Set([...proxied.groups, 'system:authenticated'])], extra: proxied.extra };
  }
  if (certificate) return { user: certificate.subject.commonName, groups: [...certificate.subject.organizations, 'system:authenticated'] };
  const token = /^Bearer (.+)$/i.exec(header(request.headers, 'authorization') ?? '')?.[1];
  const problems = certificateProblems(certificateProblem, frontProxy !== undefined);
  if (!token && certificateProblem) return problems;
  if (!token) return { user: 'system:anonymous', groups: ['system:unauthenticated'] };
  const body = { apiVersion: 'authentication.k8s.io/v1', kind: 'TokenReview', spec: { token } };
  const review = await reviewer.json<{ status?: { authenticated?: boolean; user?: { username?: string; groups?: string[] } } }>({
    method: 'POST',
    path: '/apis/authentication.k8s.io/v1/tokenreviews',
    body,
  });
  if (!review.status?.authenticated) return [...problems, 'invalid bearer token'];
  return { user: review.status.user?.username ?? '', groups: review.status.user?.groups ?? [] };
}

interface DelegatedAuthOptions extends TrustedCas {
  readonly resourceAttributes?: Readonly<Record<'verb' | 'group' | 'resource' | 'namespace' | 'name', string>> | undefined;
}

/** Checks a request with the API server. Returns a 401 or 403 response, or undefined if it's allowed. It logs refused credentials. */
export async function delegatedRefusal(
  request: IncomingRequest,
  path: string,
  reviewer: RestClient,
  telemetry: Telemetry,
  authOptions: DelegatedAuthOptions = {},
): Promise<HttpAnswer | undefined> {
  const { resourceAttributes } = authOptions;
  const user = await authenticate(request, reviewer, authOptions);
  const refuse = (code: number, reason: 'Unauthorized' | 'Forbidden', message: string): HttpAnswer => ({
    status: code,
    headers: [['content-type', 'application/json']],
    body: JSON.stringify(failure(code, reason, message).status),
  });
  if (Array.isArray(user)) {
    if (user.length > 0) telemetry.log('error', `"Unable to authenticate the request" err=${JSON.stringify(aggregateText(user))}`);
    return refuse(401, 'Unauthorized', 'Unauthorized');
  }
  if (user.groups.includes('system:masters')) return undefined;
  const verb = request.method.toLowerCase();
  const spec = {
    user: user.user,
    groups: user.groups,
    ...(user.extra && { extra: user.extra }),
    ...(resourceAttributes ? { resourceAttributes } : { nonResourceAttributes: { path, verb } }),
  };
  const body = { apiVersion: 'authorization.k8s.io/v1', kind: 'SubjectAccessReview', spec };
  const review = await reviewer.json<{ status?: { allowed?: boolean } }>({
    method: 'POST',
    path: '/apis/authorization.k8s.io/v1/subjectaccessreviews',
    body,
  });
  if (review.status?.allowed) return undefined;
  if (!resourceAttributes) return refuse(403, 'Forbidden', `forbidden: User "${user.user}" cannot ${verb} path "${path}"`);
  const { resource, group, namespace } = resourceAttributes;
  const scope = namespace ? `in the namespace "${namespace}"` : 'at the cluster scope';
  const denied = `User "${user.user}" cannot ${resourceAttributes.verb} resource "${resource}" in API group "${group}" ${scope}`;
  return refuse(403, 'Forbidden', `${resource}.${group} is forbidden: ${denied}`);
}

export function listenFailureText(address: string | undefined, port: number, error: NetworkError): string {
  const place = `${address ?? '0.0.0.0'}:${port}`;
  return `failed to create listener: failed to listen on ${place}: listen tcp ${place}: ${error.message}`;
}

/** Serves a component's port until the process ends. Rejects with NetworkError if the port is already in use. */
export function serveComponent(options: ComponentServerOptions): Promise<Listener> {
  const { network, telemetry, readinessChecks = {}, handlers = {}, reviewer, release, flagz, statusz } = options;
  let trusted: TrustedCas = options;
  const handle = async (request: IncomingRequest): Promise<HttpAnswer> => {
    const [path = '/', query = ''] = request.path.split('?');
    if (path === '/healthz' || path === '/livez' || path === '/readyz')
      return (
        handlers[path]?.(request) ?? health(path, path === '/readyz' ? readinessChecks : {}, new URLSearchParams(query).has('verbose'))
      );
    const refused = reviewer && (await delegatedRefusal(request, path, reviewer, telemetry, trusted));
    if (refused) return refused;
    if (path === '/flagz' && flagz) return plain(200, flagz);
    if (path === '/statusz' && statusz) return plain(200, statusz());
    if (path === '/metrics')
      return {
        ...plain(200, telemetry.metrics.text() + (release ? featureMetric(release) : '')),
        headers: [['content-type', 'text/plain; version=0.0.4; charset=utf-8']],
      };
    return handlers[path]?.(request) ?? plain(404, '404 page not found\n');
  };
  const allCas = (): Certificate[] => [...(trusted.clientCas ?? []), ...(trusted.frontProxy?.cas ?? [])];
  const listen = {
    ...(options.address && options.address !== '0.0.0.0' && { address: options.address }),
    ...(options.identity && { identity: options.identity }),
    clientCas: allCas(),
  };
  options.laterClientCas?.then(
    (clientCas) => {
      trusted = { ...trusted, clientCas };
      // The listener reads its options at each handshake.
      listen.clientCas = allCas();
    },
    (error: unknown) => telemetry.log('error', `Unable to load the client CA bundle: ${errorMessage(error)}`),
  );
  return listenHttp(network, options.port, listen, handle, (error) =>
    telemetry.log('error', `http: panic serving: ${errorMessage(error)}`),
  );
}

/**
 * Returns a component's serving certificate and key, from `--tls-cert-file` and `--tls-private-key-file`. Without those, it creates a
 * self-signed one (`name@time`) at each start, which is why kubeadm's probes don't verify it.
 */
export function servingIdentity(
  crypto: Crypto,
  clock: Clock,
  files: Files,
  name: string,
  host: string,
  certFile?: string,
  keyFile?: string,
): Identity {
  if (certFile && keyFile) return readKeyPair({ files, crypto }, 'serving-cert', certFile, keyFile);
  const key = crypto.generateKey();
  const now = clock.wallMs();
  const template = {
    subject: { commonName: `${name}@${Math.floor(now / 1000)}`, organizations: [] },
    notBeforeMs: now - 3_600_000,
    notAfterMs: now + 365 * 86_400_000,
    usages: ['server auth'] as const,
    dnsNames: [host, 'localhost'],
    ipAddresses: ['127.0.0.1'],
  };
  return { chain: [crypto.issueCertificate(template, key.publicKey, key)], key };
}
