/** Streams log, exec, attach and portforward requests to the kubelet on the pod's node. */
import { kindByGroupKind, storageKey, type Kind, type Node, type Pod, type Subresource } from '#api';
import { badRequest, failure, forbidden, notFound, serviceUnavailable, type StatusError, type StatusReason } from '#apimachinery';
import { header, type Duplex, type HeaderPairs, type HttpAnswer, type HttpRequest, type HttpResponse } from '#host';
import { errorMessage } from '#stdlib';
import type { Core, Exchange } from '../core.ts';
import { isSet } from '../request-info.ts';
import {
  chooseProtocol,
  chooseReaderProtocol,
  internalErrorMessage,
  isTranslated,
  encodeForReader,
  adaptProtocol,
} from './channel-protocols.ts';
import { admitStream } from './connect.ts';
import { attributesOf } from '../authorization/attributes.ts';

const KUBELET_PORT = 10250;

async function podOf(core: Core, exchange: Exchange, kind: Kind): Promise<Pod> {
  const { name, namespace } = exchange.info;
  const stored = await core.store.get(kind, storageKey(kind, name, namespace));
  if (!stored) throw notFound({ group: '', resource: 'pods' }, name);
  return stored.object as Pod;
}

/** Returns the address and port of a node's kubelet, choosing the address by --kubelet-preferred-address-types. Throws StatusError. */
export async function kubeletOf(core: Core, nodeName: string): Promise<{ address: string; port: number }> {
  const kind = kindByGroupKind('', 'Node');
  const key = kind && storageKey(kind, nodeName);
  const node =
    kind && key ? ((core.caches.of(kind).get(key)?.object ?? (await core.store.get(kind, key))?.object) as Node | undefined) : undefined;
  if (!node) throw notFound({ group: '', resource: 'nodes' }, nodeName);
  const endpoint = (node.status as { daemonEndpoints?: { kubeletEndpoint?: { Port?: number } } } | undefined)?.daemonEndpoints
    ?.kubeletEndpoint;
  for (const type of core.config.kubeletAddressTypes) {
    const found = node.status?.addresses?.find((each) => each.type === type);
    if (found) return { address: found.address, port: endpoint?.Port || KUBELET_PORT };
  }
  throw failure(500, '', `no preferred addresses found; known addresses: ${JSON.stringify(node.status?.addresses ?? [])}`);
}

/** Returns the requested container, which defaults to the pod's only one. Throws 400. */
function containerOf(pod: Pod, requested: string | null): string {
  const { name } = pod.metadata;
  const containers = (pod.spec?.containers ?? []).map((container) => container.name);
  const inits = (pod.spec?.initContainers ?? []).map((container) => container.name);
  const ephemeral = (pod.spec?.ephemeralContainers ?? []).map((container) => container.name);
  if (requested) {
    if (![...containers, ...inits, ...ephemeral].includes(requested))
      throw badRequest(`container ${requested} is not valid for pod ${name}`);
    return requested;
  }
  if (containers.length === 1) return containers[0]!;
  const others = inits.length > 0 ? ` or one of the init containers: [${inits.join(' ')}]` : '';
  throw badRequest(`a container name must be specified for pod ${name}, choose one of: [${containers.join(' ')}]${others}`);
}

const reasons: Readonly<Record<number, StatusReason>> = {
  400: 'BadRequest',
  401: 'Unauthorized',
  403: 'Forbidden',
  404: 'NotFound',
  500: 'InternalError',
  503: 'ServiceUnavailable',
};

async function refusal(response: HttpResponse): Promise<StatusError> {
  const text = (await response.text()).trimEnd();
  return failure(response.status, reasons[response.status] ?? '', text);
}

/** Sends a request to a node's kubelet. Throws StatusError, including when the kubelet is unreachable. */
async function requestKubelet(core: Core, exchange: Exchange, nodeName: string, request: HttpRequest): Promise<HttpResponse> {
  if (!core.kubelets) throw serviceUnavailable('the API server has no kubelet client configured');
  const { address, port } = await kubeletOf(core, nodeName);
  try {
    return await core.kubelets.request(address, port, request, exchange.signal);
  } catch (error) {
    const verb = request.method === 'GET' ? 'Get' : 'Post';
    const detail = errorMessage(error);
    throw failure(500, '', `${verb} "https://${address}:${port}${request.path}": ${detail}`);
  }
}

function nodeNameOf(pod: Pod): string {
  const nodeName = pod.spec?.nodeName ?? '';
  if (!nodeName) throw badRequest(`pod ${pod.metadata.name} does not have a host assigned`);
  return nodeName;
}

const offeredProtocols = (headers: HeaderPairs): string[] =>
  headers.filter(([key]) => key === 'sec-websocket-protocol').flatMap(([, value]) => value.split(',').map((protocol) => protocol.trim()));

const refusedProtocols = (offered: readonly string[]): StatusError =>
  failure(403, 'Forbidden', `unable to upgrade: unable to negotiate protocol: client supports [${offered.join(' ')}]`);

const upgradeHeaders = (protocol: string): HeaderPairs => [
  ['upgrade', 'websocket'],
  ['connection', 'Upgrade'],
  ...(protocol ? ([['sec-websocket-protocol', protocol]] as const) : []),
];

const flags: readonly string[] = ['follow', 'previous', 'timestamps', 'stdin', 'stdout', 'stderr', 'tty'];

/** Builds the kubelet's query. It drops `container`, which goes in the path, and normalizes booleans. */
function queryFor(query: URLSearchParams): string {
  const passed = new URLSearchParams();
  for (const name of new Set(query.keys())) {
    if (name === 'container') continue;
    if (!flags.includes(name)) for (const value of query.getAll(name)) passed.append(name, value);
    else if (isSet(query, name)) passed.append(name, 'true');
  }
  const text = passed.toString();
  return text && `?${text}`;
}

/** Streams a log over a WebSocket, for browser clients. */
function logOverMessages({ headers }: Exchange, log: HttpResponse): HttpAnswer {
  const offered = offeredProtocols(headers);
  const protocol = chooseReaderProtocol(offered);
  if (protocol === undefined) throw refusedProtocols(offered);
  return {
    status: 101,
    headers: upgradeHeaders(protocol),
    async upgrade(stream) {
      try {
        for await (const chunk of log.chunks()) await stream.send(encodeForReader(protocol, chunk));
        stream.end();
      } catch {
        // One side disconnected, so cancel both.
        stream.cancel();
        log.cancel();
      }
    },
  };
}

export async function serveLog(core: Core, exchange: Exchange, kind: Kind): Promise<HttpAnswer> {
  const { query } = exchange.info;
  const pod = await podOf(core, exchange, kind);
  const container = containerOf(pod, query.get('container'));
  // An unscheduled pod has an empty log, as on a real server.
  if (!pod.spec?.nodeName) return { status: 204, headers: [] };
  const { namespace = '', name } = pod.metadata;
  const response = await requestKubelet(core, exchange, pod.spec.nodeName, {
    method: 'GET',
    path: `/containerLogs/${namespace}/${name}/${container}${queryFor(query)}`,
    headers: [],
  });
  if (response.status !== 200) throw await refusal(response);
  if (header(exchange.headers, 'upgrade') !== undefined) return logOverMessages(exchange, response);
  return { status: 200, headers: [['content-type', 'text/plain']], body: response.chunks() };
}

/** Carries messages both ways until either side ends. */
export async function pump(client: Duplex, kubelet: Duplex): Promise<void> {
  const carry = async (from: Duplex, to: Duplex): Promise<void> => {
    for (let message = await from.receive(); message !== undefined; message = await from.receive()) await to.send(message);
    to.end();
  };
  try {
    await Promise.all([carry(client, kubelet), carry(kubelet, client)]);
  } catch {
    // One side disconnected, so cancel both.
    client.cancel();
    kubelet.cancel();
  }
}

const kubeletPaths: Readonly<Record<string, string>> = { exec: 'exec', attach: 'attach', portforward: 'portForward' };

/**
 * Requires the `create` verb for exec, attach and portforward, in releases that check it. A WebSocket starts with a GET, so in older
 * releases `get` is enough to run commands.
 */
function requireCreate({ config: { release }, authorizer }: Core, { info, user }: Exchange): void {
  if (info.verb === 'create' || !release.has('AuthorizePodWebsocketUpgradeCreatePermission')) return;
  const { allowed, reason } = authorizer.authorize(attributesOf({ ...info, verb: 'create' }, user));
  if (!allowed) throw forbidden({ group: '', resource: 'pods' }, info.name, reason ?? '');
}

/** Serves exec, attach and portforward by upgrading both connections and relaying messages between them. */
export async function serveExec(core: Core, exchange: Exchange, kind: Kind, subresource: Subresource): Promise<HttpAnswer> {
  const { headers } = exchange;
  const query = await admitStream(core, exchange, kind, subresource);
  requireCreate(core, exchange);
  const pod = await podOf(core, exchange, kind);
  const nodeName = nodeNameOf(pod);
  const { namespace = '', name } = pod.metadata;
  const isForward = subresource.name === 'portforward';
  const place = isForward ? `${namespace}/${name}` : `${namespace}/${name}/${containerOf(pod, query.get('container'))}`;
  if (header(headers, 'upgrade') === undefined) throw badRequest('Upgrade request required');
  const offered = offeredProtocols(headers);
  const protocol = chooseProtocol(offered);
  if (protocol === undefined) throw refusedProtocols(offered);
  const response = await requestKubelet(core, exchange, nodeName, {
    method: 'POST',
    path: `/${kubeletPaths[subresource.name]}/${place}${queryFor(query)}`,
    headers: headers.filter(([key]) => key === 'upgrade' || key === 'connection'),
  });
  if (response.status !== 101) {
    const refused = await refusal(response);
    if (isForward || !isTranslated(protocol)) throw refused;
    return {
      status: 101,
      headers: upgradeHeaders(protocol),
      async upgrade(stream) {
        await stream.send(internalErrorMessage(`unable to upgrade connection: ${refused.message}`));
        stream.end();
      },
    };
  }
  return {
    status: 101,
    headers: upgradeHeaders(protocol),
    upgrade: (stream) => pump(adaptProtocol(protocol, stream, isForward), response.duplex),
  };
}
