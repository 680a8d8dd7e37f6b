/**
 * The page drops a snapshot if the learner changed nothing. A cluster changes by itself all the time, so comparing snapshots wouldn't
 * reveal who changed it. Instead, a user's processes get wrappers around the file and kernel APIs, which report each change.
 */
import type { Kernel, ProcessView } from '../machine/process.ts';
import type { Files } from '../storage/files.ts';
import { withFileMethods } from '../storage/files-view.ts';

/**
 * Whether a write to the path doesn't count as a change, because even read-only commands write there: devices, process substitutions, the
 * shell's history and the distribution's `caches`.
 */
export const isIncidental = (path: string, caches: RegExp | undefined): boolean =>
  /^\/dev\/|^\/tmp\/sh-np-|\/\.bash_history$/.test(path) || caches?.test(path) === true;

const FILE_CHANGES = [
  'write',
  'append',
  'makeDirectory',
  'remove',
  'rename',
  'symlink',
  'changeMode',
  'changeOwner',
  'changeTime',
] as const;

/** Wraps the named methods of `target`, so that they call `after` when they have succeeded. */
function reportingMethods<T extends object>(target: T, names: readonly (keyof T)[], after: (first: unknown) => void): Partial<T> {
  const wrap = (name: keyof T) =>
    function (...args: unknown[]): unknown {
      const result = (target[name] as (...args: unknown[]) => unknown)(...args);
      after(args[0]);
      return result;
    };
  return Object.fromEntries(names.map((name) => [name, wrap(name)])) as Partial<T>;
}

const reporting = <T extends object>(target: T, names: readonly (keyof T)[], after: () => void): T => ({
  ...target,
  ...reportingMethods(target, names, after),
});

export const reportingFiles = (files: Files, noteChange: () => void, caches?: RegExp): Files =>
  withFileMethods(
    files,
    reportingMethods(files, FILE_CHANGES, (path) => isIncidental(String(path), caches) || noteChange()),
  );

export const reportingPeers = (peers: ProcessView, noteChange: () => void): ProcessView => reporting(peers, ['signal'], noteChange);

export const reportingKernel = (kernel: Kernel, noteChange: () => void): Kernel => ({
  ...reporting(kernel, ['signal', 'setRoutes', 'setRouteTable', 'setServiceRules', 'setTrafficPolicies'], noteChange),
  addresses: reporting(kernel.addresses, ['add', 'remove'], noteChange),
  firewall: reporting(kernel.firewall, ['set'], noteChange),
  podLinks: reporting(kernel.podLinks, ['setForwarding', 'setBridge'], noteChange),
});
