/** The migrations of a machine's saved memory, numbered by the stored format. They run before it resumes. */
import type { RecordedLog, SavedNetwork } from '#host';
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

/**
 * A line in the journal had its unit only in its text, and a PID only appeared in the unit's start message. A line's key is `j` and its
 * number.
 */
function addJournalSources(memory: Memory): Memory {
  // Check the texts first, so that a current machine's journal isn't parsed twice.
  const lacksPid = (text: string): boolean => text.startsWith('{"component":"systemd"') && !/"pid":\d+}$/.test(text);
  if (![...memory.values()].some(lacksPid)) return memory;
  const keys = [...memory.keys()].filter((key) => key.startsWith('j')).sort((one, other) => Number(one.slice(1)) - Number(other.slice(1)));
  const pids = new Map<string, number>();
  for (const key of keys) {
    const line = JSON.parse(memory.get(key)!) as RecordedLog;
    const { component, message, attributes = {} } = line;
    const isSystemd = component === 'systemd';
    if (line.pid !== undefined || !(isSystemd || pids.has(component))) continue;
    const [, unit = String(attributes['unit']), suffix] = isSystemd ? (/^([\w-]+)(\.service)?: /.exec(message) ?? []) : ['', component];
    const isStart = isSystemd && attributes['pid'] !== undefined;
    if (isStart) pids.set(unit, Number(attributes['pid']));
    memory.set(key, JSON.stringify({ ...line, unit, pid: suffix || isStart ? 1 : (pids.get(unit) ?? 1) }));
  }
  return memory;
}

/** The kubelet kept `true` for a running postStart hook, instead of when it began. */
function timePostStartHooks(memory: Memory, uptimeMs: number): Memory {
  for (const [key, text] of memory) if (text === 'true' && key.includes('post-start\0')) memory.set(key, `${uptimeMs}`);
  return memory;
}

const MIGRATIONS: readonly Migration<Memory, number>[] = [
  { format: 7, convert: addFilterTable },
  { format: 7, convert: addJournalSources },
  { format: 8, convert: timePostStartHooks },
];

/** Migrates a resuming machine's memory in place. */
export const migrateMemory = (memory: Memory, uptimeMs: number): void => void migrate(MIGRATIONS, memory, uptimeMs);
