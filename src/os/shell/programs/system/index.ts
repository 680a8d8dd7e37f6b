/** The programs for processes, mounts, users and packages, by name. */
import type { Program } from '#host';
import type { Programs } from '../../program.ts';
import { apk } from './apk.ts';
import { df, mount, mountpoint, umount } from './mounts.ts';
import { apt, dpkg } from './apt.ts';
import { pidof, ps, top } from './processes.ts';
import { kill, killall, pgrep, pkill } from './signals.ts';
import { sysctl } from './sysctl.ts';
import { free, nproc, uptime } from './usage.ts';
import { chgrp, chown, chroot, getent, groupsProgram, id, su, whoami } from './users.ts';

export const systemPrograms = (programs: Programs): readonly (readonly [string, Program])[] => [
  ['ps', ps],
  ['top', top],
  ['kill', kill],
  ['killall', killall],
  ['pgrep', pgrep],
  ['pkill', pkill],
  ['pidof', pidof],
  ['free', free],
  ['uptime', uptime],
  ['nproc', nproc],
  ['sysctl', sysctl],
  ['df', df],
  ['mount', mount],
  ['umount', umount],
  ['mountpoint', mountpoint],
  ['id', id],
  ['whoami', whoami],
  ['logname', whoami],
  ['groups', groupsProgram],
  ['chown', chown],
  ['chgrp', chgrp],
  ['su', su(programs)],
  ['chroot', chroot(programs)],
  ['getent', getent],
  ['apt-get', apt],
  ['apt', apt],
  ['apk', apk],
  ['dpkg', dpkg],
];
