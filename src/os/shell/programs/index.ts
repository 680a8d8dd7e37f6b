/**
 * Lists the generic programs by name. Their code is split into four groups, and a machine loads a group when it first starts one of its
 * programs. To add a program, list it in its group's file and name it here. A test compares the two lists.
 */
import { lazyProgram, type Program } from '#host';
import type { Outside } from '../outside.ts';
import type { ProgramList, Programs } from '../program.ts';
import type { ShellOptions } from '../shell.ts';
import { vi } from './vi.ts';

interface ProgramGroup {
  readonly load: () => Promise<(registry: Programs) => ProgramList>;
  readonly names: string;
}

const loadBasic = () => import('./basic.ts');
const loadAdministration = () => import('./administration.ts');

export const PROGRAM_GROUPS: readonly ProgramGroup[] = [
  {
    load: () => loadBasic().then(({ basicPrograms }) => basicPrograms),
    names: `cat echo printf pwd grep egrep sleep sync tty basename dirname true false test [ yes hostname uname date env printenv
      timeout watch time nice nohup setsid stdbuf which`,
  },
  {
    load: () => import('./utilities.ts').then(({ utilityPrograms }) => utilityPrograms),
    names: `head tail wc sort uniq cut tr tee sed envsubst column tac rev nl fold expand unexpand paste split shuf seq factor cmp comm
      join base64 md5sum sha1sum sha256sum sha512sum cksum od hexdump hd xxd strings ls cp mv install rm mkdir rmdir touch ln
      unlink chmod stat readlink realpath du dd truncate mktemp gzip gunzip zcat find tar diff expr less more clear reset stty
      tput xargs`,
  },
  {
    load: () => loadAdministration().then(({ administrationPrograms }) => administrationPrograms),
    names: `curl wget ping nslookup dig host nc ncat netcat telnet traceroute ip bridge ifconfig route arp netstat ss lsof tcpdump ps top
      kill killall pgrep pkill pidof free uptime nproc sysctl df mount umount mountpoint id whoami logname groups chown chgrp su
      chroot getent apt-get apt apk dpkg`,
  },
  { load: () => import('./applications.ts').then(({ applicationPrograms }) => applicationPrograms), names: 'awk jq bc nano' },
];

/**
 * Returns every generic program by name, except the shell, which the caller adds with `programs.set('sh', shell({ programs }))`.
 * env, xargs, timeout and watch look up commands in `registry`. It defaults to the returned map, including programs added to it later.
 */
export function genericPrograms(registry?: Programs): Map<string, Program> {
  const programs = new Map<string, Program>();
  const found = registry ?? programs;
  for (const { load, names } of PROGRAM_GROUPS) {
    let loaded: Programs | undefined;
    const programOf = (name: string): Program => lazyProgram(load, (list) => (loaded ??= new Map(list(found))).get(name)!);
    for (const name of names.split(/\s+/)) programs.set(name, programOf(name));
  }
  for (const name of ['vi', 'vim']) programs.set(name, vi(found));
  return programs;
}

/** Returns the shell as a program. */
export const shell = (options: ShellOptions): Program => lazyProgram(loadBasic, (loaded) => loaded.shell(options));

/** `curlWith` and `wgetWith` return programs that get URLs outside the lab from `outside`. */
export const curlWith = (outside: Outside): Program => lazyProgram(loadAdministration, (loaded) => loaded.curlWith(outside));
export const wgetWith = (outside: Outside): Program => lazyProgram(loadAdministration, (loaded) => loaded.wgetWith(outside));

/** Returns a program that only busybox has. */
export const busyboxOnly = (name: 'httpd' | 'nslookup' | 'oldNslookup'): Program =>
  lazyProgram(loadAdministration, (loaded) => loaded[name]);
