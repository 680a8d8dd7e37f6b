/** Works out where a request comes from, so that the page can show clients that run in pods or connect from outside through the bridge. */
import { header, type Attributes, type HeaderPairs, type IncomingRequest } from '#host';
import type { User } from './authentication/user.ts';
import type { Trace } from './trace.ts';

const CLUSTER_POD = /^(kube-|local-path-storage\/)/;

/** Returns the name of the client's connection to the bridge. */
export const bridgeConnectionOf = (headers: HeaderPairs): string | undefined =>
  /^1\.1 (bridge-\d+)$/.exec(header(headers, 'via') ?? '')?.[1];

/**
 * Whether a request comes from a command-line tool on the bridge. Such a tool sends few enough requests to trace each one through etcd,
 * whereas a controller may send thousands.
 */
export const isBridgeCommand = (headers: HeaderPairs): boolean =>
  bridgeConnectionOf(headers) !== undefined && /^(kubectl|helm|curl|wget)\b/i.test(header(headers, 'user-agent') ?? '');

/** Returns the pod that the user's token was issued for, as `namespace/name`. */
export function podOf(user: User | undefined): string | undefined {
  const name = user?.extra?.['authentication.kubernetes.io/pod-name']?.[0];
  return name && `${user?.name.split(':')[2]}/${name}`;
}

/**
 * Returns the span attributes from which the page shows the client and the authorization and admission results. A request from a system
 * pod, such as one in kube-system, only gets them if it's forbidden, has a traceparent or comes through the bridge.
 */
export function clientAttributes({ headers, peer }: IncomingRequest, user: User | undefined, trace: Trace, status: number): Attributes {
  const [pod, connection] = [podOf(user), bridgeConnectionOf(headers)];
  if (CLUSTER_POD.test(pod ?? '') && status !== 403 && !connection && !header(headers, 'traceparent')) return {};
  return {
    'apiserver.decision': JSON.stringify(trace.decision),
    'client.address': peer.address,
    ...(connection ? { 'client.bridge': connection, 'client.is_command': isBridgeCommand(headers) } : pod ? { 'client.pod': pod } : {}),
  };
}
