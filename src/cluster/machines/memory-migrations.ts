/** The migrations of a machine's saved memory, numbered by the stored format. They run before it resumes. */
import type { SavedNetwork } from '#host';
import { migrate, type Migration } from '#stdlib';

/** A machine's memory as JSON texts by key. A checkpoint's key has the process, the name and the item, separated by NUL. */
type Memory = Map<string, string>;

/** Without a filter table, the network had only the FORWARD chain's policy, and no extra addresses. */
function addFilterTable(memory: Memory): Memory {
  const network = JSON.parse(memory.get('network')!) as Partial<SavedNetwork> & { podLinks: { forwarding: { policy?: string } } };
  if (network.filter && network.addresses) return memory;
  const { policy = 'ACCEPT' } = network.podLinks.forwarding;
  const chains = ['INPUT', 'FORWARD', 'OUTPUT'].map((name) => ({ name, policy: name === 'FORWARD' ? policy : 'ACCEPT' }));
  return memory.set('network', JSON.stringify({ addresses: [], filter: { chains, rules: [] }, ...network }));
}

/** The kubelet kept `true` for a running postStart hook, instead of when it began. */
function timePostStartHooks(memory: Memory, uptimeMs: number): Memory {
  for (const [key, text] of memory) if (text === 'true' && key.includes('post-start\0')) memory.set(key, `${uptimeMs}`);
  return memory;
}

const MIGRATIONS: readonly Migration<Memory, number>[] = [
  { format: 7, convert: addFilterTable },
  { format: 8, convert: timePostStartHooks },
];

/** Migrates a resuming machine's memory in place. */
export const migrateMemory = (memory: Memory, uptimeMs: number): void => void migrate(MIGRATIONS, memory, uptimeMs);
