/** Merges the client lists of all etcd members. */
import type { MachineInfo } from '#lab';
import type { MemberStates } from './log-comparison.ts';

/** A client, identified by its origin and its certificate's common name. */
interface Client {
  /** A machine name, or else an IP address, such as a pod's. */
  readonly from: string;
  readonly commonName: string;
  /** The members that it's currently connected to. */
  readonly members: string[];
}

/** Returns the clients sorted by origin. A client on a powered-off machine counts as disconnected, even before etcd notices. */
export function clientsOf(insides: MemberStates, machines: readonly MachineInfo[]): Client[] {
  const found = new Map<string, Client>();
  for (const [member, { clients }] of insides) {
    for (const { address, commonName, connections } of clients) {
      const machine = machines.find((each) => (address.startsWith('127.') ? each.name === member : each.address === address));
      const from = machine?.name ?? address;
      const name = `${from} ${commonName}`;
      const client = found.get(name) ?? { from, commonName, members: [] };
      found.set(name, client);
      if (connections > 0 && machine?.power !== 'off' && !client.members.includes(member)) client.members.push(member);
    }
  }
  return [...found].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, client]) => client);
}
