import { seededRandom } from '#host';
import { createNamespaces, type Namespaces } from '../../../../../../src/os/host/network/network-stack/namespaces.ts';

export const [HOST, NEIGHBOR] = ['10.0.0.10', '10.0.0.11'];
export const [POD, SECOND_POD, REMOTE_POD] = ['10.244.0.2', '10.244.0.3', '10.244.1.2'];

/** The namespaces of the machine `HOST`, which runs `POD` and `SECOND_POD`. */
export function twoPods(): Namespaces {
  const namespaces = createNamespaces(HOST, seededRandom('ports'));
  for (const address of [POD, SECOND_POD]) namespaces.create(address, address);
  return namespaces;
}
