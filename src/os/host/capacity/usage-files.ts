/** The files in /proc that show what a machine uses. As on Linux, they cover the whole machine even inside a container. */
import type { Kernel } from '../machine/process.ts';

/** Formats /proc/stat. Times are in hundredths of a second, and spread evenly over the CPUs. */
function statText({ usage, facts }: Kernel): string {
  const { userSeconds, systemSeconds, idleSeconds } = usage.read();
  const times = (name: string, shares: number): string =>
    `cpu${name} ${[userSeconds, 0, systemSeconds, idleSeconds].map((seconds) => Math.floor((seconds * 100) / shares)).join(' ')} 0 0 0 0 0 0\n`;
  const each = Array.from({ length: facts.cpus }, (_, at) => times(String(at), facts.cpus));
  return `${times(' ', 1)}${each.join('')}btime ${Math.floor(facts.bootedWallMs / 1000)}\n`;
}

/** Formats /proc/meminfo. The `Swap…` lines are copied from the stored /proc/meminfo, which swapon updates. */
function meminfoText({ usage, facts, root }: Kernel): string {
  const free = Math.max(0, facts.memoryBytes - usage.read().memoryBytes);
  const swap = root.stat('/proc/meminfo')?.kind === 'file' ? root.readText('/proc/meminfo').match(/^Swap.*\n/gm) : undefined;
  return Object.entries({ MemTotal: facts.memoryBytes, MemFree: free, MemAvailable: free, Buffers: 0, Cached: 0 })
    .map(([name, bytes]) => `${`${name}:`.padEnd(16)}${String(Math.floor(bytes / 1024)).padStart(8)} kB\n`)
    .concat(swap ?? [])
    .join('');
}

function loadavgText(kernel: Kernel): string {
  const { loadAverages, busyShare } = kernel.usage.read();
  const pids = kernel.processes().map(({ pid }) => pid);
  const running = 1 + Math.round(busyShare * kernel.facts.cpus);
  return `${loadAverages.map((load) => load.toFixed(2)).join(' ')} ${running}/${pids.length} ${Math.max(...pids)}\n`;
}

export const USAGE_FILES: ReadonlyMap<string, (kernel: Kernel) => string> = new Map([
  ['loadavg', loadavgText],
  ['meminfo', meminfoText],
  ['stat', statText],
]);
