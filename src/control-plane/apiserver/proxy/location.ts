/**
 * Resolves a proxy target (NAME, NAME:PORT or SCHEME:NAME:PORT) to a pod, a Service's ready pod or a node, like ResourceLocation in
 * registry/core. Loopback and other special pod addresses are rejected.
 */
import { kindByGroupKind, storageKey, type Endpoints, type Kind, type Pod, type Service } from '#api';
import { badRequest, notFound, serviceUnavailable, type KubeObject } from '#apimachinery';
import type { Core, Exchange } from '../core.ts';
import { kubeletOf } from '../subresources/kubelet-streams.ts';

export interface Location {
  readonly scheme: 'http' | 'https';
  readonly address: string;
  readonly port: number;
  /** Whether the target is a kubelet. Only kubelets are sent the API server's client certificate. */
  readonly isKubelet: boolean;
}

interface ProxyTarget {
  readonly scheme: 'http' | 'https';
  readonly name: string;
  readonly port: string;
}

const defaultPorts = { http: 80, https: 443 } as const;

/** Parses NAME, NAME:PORT or SCHEME:NAME:PORT from the request's path. Throws 400. */
function parseProxyTarget(id: string, what: string): ProxyTarget {
  const parts = id.split(':');
  const [scheme, name, port] = parts.length === 3 ? parts : ['', ...parts, ''];
  if (parts.length > 3 || !name || !['', 'http', 'https'].includes(scheme ?? '')) throw badRequest(`invalid ${what} request "${id}"`);
  return { scheme: scheme === 'https' ? 'https' : 'http', name, port: port ?? '' };
}

/** Whether an IPv4 address is an ordinary one, like Go's IsGlobalUnicast: not unset, loopback, link-local, multicast or broadcast. */
export function isGlobalUnicast(address: string): boolean {
  const [first = 0, second = 0, ...others] = address.split('.').map(Number);
  if (others.length !== 2 || address === '0.0.0.0' || address === '255.255.255.255') return false;
  return first !== 127 && !(first === 169 && second === 254) && !(first >= 224 && first < 240);
}

async function objectOf<T extends KubeObject>(core: Core, kindName: string, namespace: string, name: string): Promise<T> {
  const kind = kindByGroupKind('', kindName)!;
  const stored = await core.store.get(kind, storageKey(kind, name, namespace));
  if (!stored) throw notFound({ group: '', resource: kind.plural }, name);
  return stored.object as T;
}

/**
 * Returns the target's port number. Like Go's dialer, it also accepts `http` and `https` as ports. Throws 503 with the dialer's message.
 */
function portNumber({ scheme, port }: ProxyTarget): number {
  if (port === '') return defaultPorts[scheme];
  if (port === 'http' || port === 'https') return defaultPorts[port];
  if (/^\d+$/.test(port) && Number(port) <= 65_535) return Number(port);
  const cause = /^\d+$/.test(port) ? `address ${port}: invalid port` : `lookup tcp/${port}: unknown port`;
  throw serviceUnavailable(`error trying to reach service: dial tcp: ${cause}`);
}

async function podLocation(core: Core, namespace: string, id: string): Promise<Location> {
  const target = parseProxyTarget(id, 'pod');
  const pod = await objectOf<Pod>(core, 'Pod', namespace, target.name);
  const declared = pod.spec?.containers.find(({ ports }) => ports?.length)?.ports?.[0]?.containerPort;
  const address = pod.status?.podIPs?.[0]?.ip ?? '';
  if (!isGlobalUnicast(address)) throw badRequest('address not allowed');
  const port = target.port === '' && declared ? declared : portNumber(target);
  return { scheme: target.scheme, address, port, isKubelet: false };
}

/** Checks that an endpoint belongs to a pod in the namespace, so that users can't reach other hosts by writing Endpoints. */
async function isPodAddress(core: Core, namespace: string, address: EndpointAddress): Promise<boolean> {
  const { targetRef, ip } = address;
  if (!targetRef?.name || targetRef.namespace !== namespace) return false;
  const kind = kindByGroupKind('', 'Pod')!;
  const pod = (await core.store.get(kind, storageKey(kind, targetRef.name, namespace)))?.object as Pod | undefined;
  return (pod?.status?.podIPs ?? []).some((each) => each.ip === ip) && isGlobalUnicast(ip);
}

interface EndpointAddress {
  readonly ip: string;
  readonly targetRef?: { readonly name?: string; readonly namespace?: string };
}

/** Rotates the list by a random offset. */
function rotateRandomly<T>(core: Core, list: readonly T[]): T[] {
  const start = Math.floor(core.random.next() * list.length);
  return [...list.slice(start), ...list.slice(0, start)];
}

async function serviceLocation(core: Core, namespace: string, id: string): Promise<Location> {
  const target = parseProxyTarget(id, 'service');
  let portName = target.port;
  if (/^\d+$/.test(target.port)) {
    const service = await objectOf<Service>(core, 'Service', namespace, target.name);
    const port = service.spec?.ports?.find((each) => each.port === Number(target.port));
    if (!port) throw serviceUnavailable(`no service port ${Number(target.port)} found for service "${target.name}"`);
    portName = port.name ?? '';
  }
  const { subsets = [] } = await objectOf<Endpoints>(core, 'Endpoints', namespace, target.name);
  if (subsets.length === 0) throw serviceUnavailable(`no endpoints available for service "${target.name}"`);
  for (const { addresses = [], ports = [] } of rotateRandomly(core, subsets)) {
    const port = ports.find(({ name = '' }) => name === portName);
    if (!port) continue;
    for (const address of rotateRandomly(core, addresses as EndpointAddress[]))
      if (await isPodAddress(core, namespace, address))
        return { scheme: target.scheme, address: address.ip, port: port.port, isKubelet: false };
  }
  throw serviceUnavailable(`no endpoints available for service "${id}"`);
}

async function nodeLocation(core: Core, id: string): Promise<Location> {
  const target = parseProxyTarget(id, 'node');
  const { address, port } = await kubeletOf(core, target.name);
  if (target.port === '' || target.port === String(port)) return { scheme: 'https', address, port, isKubelet: true };
  return { scheme: target.scheme, address, port: portNumber(target), isKubelet: false };
}

/** Resolves the target of a proxy request for a pod, Service or node. Throws StatusError. */
export function locationOf(core: Core, { info }: Exchange, kind: Kind): Promise<Location> {
  if (kind.plural === 'nodes') return nodeLocation(core, info.name);
  return kind.plural === 'pods' ? podLocation(core, info.namespace, info.name) : serviceLocation(core, info.namespace, info.name);
}
