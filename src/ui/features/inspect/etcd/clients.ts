/** The clients that each member knows, as one list. Pure. */
import type { MachineInfo } from '#lab';
import type { Insides } from './side-by-side.ts';

/** One certificate from one place. */
interface Client {
  /** A machine; an address where it is none, as a pod's. */
  readonly from: string;
  readonly commonName: string;
  /** Those it is connected to now. */
  readonly members: string[];
}

/** By where they come from. A member may not have noticed yet that a client's machine is off: that client has gone all the same. */
export function clientsOf(insides: Insides, machines: readonly MachineInfo[]): Client[] {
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
