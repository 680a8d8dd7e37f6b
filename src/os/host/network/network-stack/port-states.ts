/** Reports the listening ports and network policies for an endpoint, without connecting. The page's Service scene shows the result. */
import type { PortState } from '#host/contracts';
import type { Endpoint } from '../packets.ts';
import { LOOPBACK } from './namespaces.ts';
import type { StackParts } from './parts.ts';
import { socketsOf } from './sockets.ts';
import { coversPort } from './traffic-policies.ts';

export type PortQuestion = Endpoint & { readonly protocol: string };

/** Returns the listener and policy state of a port, or undefined if the address isn't on this machine. */
export function portState({ namespaces, traffic }: StackParts, { address, port, protocol }: PortQuestion): PortState | undefined {
  const name = namespaces.list().find(({ addresses }) => addresses.includes(address))?.name;
  const space = name === undefined ? undefined : namespaces.find(name);
  if (!space) return undefined;
  const bound = socketsOf(space, []).flatMap((socket) => (socket.protocol === protocol.toLowerCase() ? socket.local : []));
  const listening = bound.filter((local) => local.address !== LOOPBACK).map((local) => local.port);
  const isLoopbackOnly = !listening.includes(port) && bound.some((local) => local.port === port);
  const ingress = traffic.policies()?.pods.get(address)?.ingress;
  const allowed = ingress?.allowed.filter((each) => coversPort(each, port, protocol)) ?? [];
  const isOpen = !ingress || allowed.some(({ block }) => !block);
  return {
    listening,
    ...(isLoopbackOnly && { isLoopbackOnly }),
    ...(!isOpen && { policies: { names: ingress.names, allows: allowed.length > 0 ? 'some' : 'none' } }),
  };
}
