/** Resolves host names as the C library does, with the process's own files and network. */
import { DnsError, lookUp, type Address, type Process } from '#host';

/** Resolves a name to its addresses. The result is empty if the name doesn't exist or no DNS server responds. */
export async function addressesOf(process: Process, name: string): Promise<Address[]> {
  try {
    return await lookUp(process, name);
  } catch (error) {
    if (error instanceof DnsError) return [];
    throw error;
  }
}
