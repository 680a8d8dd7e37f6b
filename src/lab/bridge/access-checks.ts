/** The bridge's access checks: which paths and Host headers it accepts, and which cross-origin requests it allows. */
import type { IncomingHttpHeaders, IncomingMessage } from 'node:http';
import type { Refusal } from './refusals.ts';
import type { BridgeUsers } from './users.ts';

/** The API server's paths. The page's web server handles paths that match neither this nor `LAB_PATH`. */
const API_PATH = /^\/(api|apis|openapi|version|healthz|livez|readyz|metrics|logs|openid|\.well-known\/openid-configuration)(\/|\?|$)/;
const LAB_PATH = /^\/lab\/./;
/** The accepted Host names. A DNS rebinding attack would send a different one. */
const LOOPBACK_NAMES: readonly string[] = ['127.0.0.1', 'localhost', '[::1]'];
const READ_METHODS: readonly string[] = ['GET', 'HEAD', 'OPTIONS'];

export const isForBridge = (url: string): boolean => API_PATH.test(url) || LAB_PATH.test(url);
/** Whether the URL is under /lab/, which serves the lab's own methods instead of the Kubernetes API. */
export const isForLab = (url: string): boolean => LAB_PATH.test(url);

export function whyHostRefused({ headers }: IncomingMessage, server: string): string | undefined {
  const name = (headers.host ?? '').replace(/:\d+$/, '');
  return LOOPBACK_NAMES.includes(name) ? undefined : `${server} answers to ${LOOPBACK_NAMES.join(', ')}, not to "${name}"`;
}

/**
 * Returns the reason to refuse a request, or undefined to allow it. The check keeps other sites that are open in the browser from changing
 * the cluster: a write with a foreign Origin needs the lab's token or a cluster credential. An upgrade counts as a write, because its
 * content isn't inspected. WebSocket libraries also send an Origin, but pass because they have credentials or use the server's own address.
 */
export function whyRefused(request: IncomingMessage, token: string, isUpgrade = false): string | undefined {
  const { headers, method = 'GET', url = '/' } = request;
  const wrongHost = whyHostRefused(request, 'the bridge');
  if (wrongHost) return wrongHost;
  const isChange = isUpgrade || !READ_METHODS.includes(method);
  const hasCredential = !isForLab(url) && credentialOf(headers) !== undefined;
  const isKnown = headers.origin === undefined || headers['x-lab-token'] === token || isOwnPage(request) || hasCredential;
  if (isChange && !isKnown)
    return 'a request that may change something and comes from a page needs the X-Lab-Token that the server printed when it started, or a credential of the cluster';
  return undefined;
}

/**
 * The extra check of `lab.listen()`: returns a refusal unless the request has credentials.
 *
 * For the cluster's API, any well-formed bearer token or client certificate passes, because the API server verifies it. A malformed token
 * is refused here, because the API server would treat it as anonymous. The /lab/ routes give full control, so they require the
 * administrator.
 */
export function credentialRefusal(
  { headers, url = '/' }: IncomingMessage,
  chain: readonly string[],
  users: BridgeUsers,
): Refusal | undefined {
  const credential = credentialOf(headers);
  if (credential === undefined ? chain.length === 0 : !/^Bearer [!-~]+$/i.test(credential)) return [401, 'Unauthorized'];
  const role = users.roleOf(credential, chain);
  if (!isForLab(url) || role === 'administrator') return undefined;
  return [role ? 403 : 401, 'the routes under /lab/ need the credentials of kubernetes-admin'];
}

/** Matches the subprotocol in which a browser sends its token, in base64url, because its WebSocket can't set headers. */
const TOKEN_PROTOCOL = /^base64url\.bearer\.authorization\.k8s\.io\./;

const protocolsOf = (headers: IncomingHttpHeaders): string[] =>
  (headers['sec-websocket-protocol'] ?? '')
    .split(',')
    .map((protocol) => protocol.trim())
    .filter((protocol) => protocol !== '');

/** Returns the Authorization header, or builds one from a token subprotocol. */
export function credentialOf(headers: IncomingHttpHeaders): string | undefined {
  if (headers.authorization !== undefined) return headers.authorization;
  const token = protocolsOf(headers).find((protocol) => TOKEN_PROTOCOL.test(protocol));
  return token === undefined ? undefined : `Bearer ${Buffer.from(token.replace(TOKEN_PROTOCOL, ''), 'base64url').toString('utf8')}`;
}

/** Returns the requested WebSocket subprotocols, without the subprotocol that only carries a bearer token. */
export const requestedProtocols = (headers: IncomingHttpHeaders): string =>
  protocolsOf(headers)
    .filter((protocol) => !TOKEN_PROTOCOL.test(protocol))
    .join(', ');

/** Whether the request is same-origin. A sandboxed page's Origin, `null`, never matches. */
export function isOwnPage({ headers: { origin, host } }: IncomingMessage): boolean {
  return origin !== undefined && host !== undefined && URL.canParse(origin) && new URL(origin).host === host;
}
