// Warnings about ports in a pod that share a number or a name, which validation allows (api/pod/warnings.go).
import type { ContainerPort } from '../types.ts';
import type { ContainerWithPath } from './container-with-path.ts';

interface PortWithPath {
  readonly port: ContainerPort;
  readonly place: string;
}

/** Classifies the conflict between two ports with the same number and protocol, if any. */
function clash(port: ContainerPort, other: ContainerPort): string | undefined {
  const [host, otherHost] = [port.hostIP ?? '', other.hostIP ?? ''];
  const [hostPort, otherPort] = [port.hostPort ?? 0, other.hostPort ?? 0];
  if (host === otherHost && hostPort === otherPort) return 'duplicate';
  if (hostPort === 0 || otherPort === 0) return 'overlapping';
  return hostPort === otherPort && (host === '') !== (otherHost === '') ? 'dangerously ambiguous' : undefined;
}

export function portWarnings(containers: readonly ContainerWithPath[]): string[] {
  const warnings: string[] = [];
  const ports: PortWithPath[] = containers.flatMap(({ container, at }) =>
    (container.ports ?? []).map((port, index) => ({ port, place: at.child('ports').index(index).toString() })),
  );
  const byNumber = new Map<string, PortWithPath[]>();
  for (const entry of ports) {
    const { port, place } = entry;
    const protocol = port.protocol ?? 'TCP';
    if (port.hostIP && !port.hostPort) {
      const text = `{Name:${port.name ?? ''} HostPort:0 ContainerPort:${port.containerPort} Protocol:${protocol} HostIP:${port.hostIP}}`;
      warnings.push(`${place}: hostIP set without hostPort: ${text}`);
    }
    const key = `${port.containerPort}/${protocol}`;
    const others = byNumber.get(key) ?? [];
    for (const other of others) {
      const how = clash(port, other.port);
      if (how) warnings.push(`${place}: ${how} port definition with ${other.place}`);
    }
    byNumber.set(key, [...others, entry]);
  }
  const byName = new Map<string, string>();
  for (const { port, place } of ports) {
    if (!port.name) continue;
    const first = byName.get(port.name);
    const use = `services and probes that select ports by name will use ${first}`;
    if (first) warnings.push(`${place}: duplicate port name ${JSON.stringify(port.name)} with ${first}, ${use}`);
    else byName.set(port.name, place);
  }
  return warnings;
}
