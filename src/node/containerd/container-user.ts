/** Whom a container's processes run as: the pod's wish, the image's user, and what /etc/passwd and /etc/group of the image say of it (containerd's WithUser). */
import { ALL_CAPABILITIES, type Credentials, type Files } from '#host';
import type { ContainerSecurity } from './cri-types.ts';

/** What a container has where nothing is added or dropped (containerd's default). */
const DEFAULT_CAPABILITIES: readonly string[] = [
  'CHOWN',
  'DAC_OVERRIDE',
  'FSETID',
  'FOWNER',
  'MKNOD',
  'NET_RAW',
  'SETGID',
  'SETUID',
  'SETFCAP',
  'SETPCAP',
  'NET_BIND_SERVICE',
  'SYS_CHROOT',
  'KILL',
  'AUDIT_WRITE',
];

const linesOf = (files: Files, path: string): string[][] =>
  files.stat(path)?.kind === 'file'
    ? files
        .readText(path)
        .split('\n')
        .map((line) => line.split(':'))
    : [];

const plainName = (name: string): string => name.toUpperCase().replace(/^CAP_/, '');

/** What a container may have after its pod's wishes. */
function capabilitiesOf({ addCapabilities = [], dropCapabilities = [] }: ContainerSecurity): readonly string[] {
  const [add, drop] = [addCapabilities.map(plainName), dropCapabilities.map(plainName)];
  const kept = drop.includes('ALL') ? [] : add.includes('ALL') ? ALL_CAPABILITIES : DEFAULT_CAPABILITIES;
  return [...new Set([...kept, ...add])].filter((name) => name !== 'ALL' && !drop.includes(name));
}

/** A user as its container has it. */
export interface ContainerUser {
  readonly credentials: Credentials;
  readonly home: string;
  /** What its container may have. */
  readonly capabilities: readonly string[];
}

/** The user of a container whose root file system is `root`. */
export function userOf(root: Files, imageUid: number, security: ContainerSecurity, isPrivileged: boolean): ContainerUser {
  const uid = security.runAsUser ?? imageUid;
  const entry = linesOf(root, '/etc/passwd').find(([, , id]) => Number(id) === uid);
  const gid = security.runAsGroup ?? Number(entry?.[3] ?? 0);
  const name = entry?.[0];
  const ofImage =
    security.supplementalGroupsPolicy === 'Strict' || name === undefined
      ? []
      : linesOf(root, '/etc/group')
          .filter(([, , , members = '']) => members.split(',').includes(name))
          .map(([, , id]) => Number(id));
  const groups = [...new Set([gid, ...(security.supplementalGroups ?? []), ...ofImage])];
  // A process that is not root's begins without capabilities, whatever its container may have.
  const isChanged = !isPrivileged && (security.dropCapabilities ?? []).length > 0;
  const capabilities = isPrivileged ? ALL_CAPABILITIES : capabilitiesOf(security);
  const credentials = { uid, gid, groups, ...(uid === 0 && isChanged ? { capabilities } : {}) };
  return { credentials, home: entry?.[5] || '/', capabilities };
}
