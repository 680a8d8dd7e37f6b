/** What the kernel and the shell need to know about the software that a machine is built for. Whoever creates the machine supplies it. */
import type { OldStoreFinder } from '../storage/backed-files.ts';
import type { TmpfsMounts } from '../storage/volatile-paths.ts';

export interface Distribution {
  /** The memory-backed mounts besides /run, /tmp and the kernel's own. */
  readonly tmpfs?: TmpfsMounts;
  /** Matches the caches that even read-only commands write. A write there doesn't count as a change by the user. */
  readonly caches?: RegExp;
  readonly findOldStore?: OldStoreFinder;
  /** Converts the saved memory of a machine that is about to resume, in place. */
  readonly migrateMemory?: (entries: Map<string, string>, uptimeMs: number) => void;
  /** The name of the machine's network interface. A pod's is always eth0. */
  readonly interfaceName: string;
  /** The addresses that the interface reaches directly, if they go beyond its own /24. */
  readonly localNetwork?: string;
  /** The name of the bridge that network namespaces are attached to. */
  readonly bridgeName: string;
  /** The endings of host names that are never on the Internet, such as `svc`. */
  readonly innerDomains: readonly string[];
  /** URL prefixes and their replacements, for sites whose files have to be downloaded from somewhere else. */
  readonly mirrors: readonly (readonly [from: RegExp, to: string])[];
}

export const PLAIN_LINUX: Distribution = { interfaceName: 'eth0', bridgeName: 'br0', innerDomains: [], mirrors: [] };
