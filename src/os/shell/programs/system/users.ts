/** Programs for users and ownership: id, whoami, groups, logname, chown, chgrp, su, chroot and getent. */
import { FileError, isCapable, lookUp, readHosts, rootedAt, type Credentials, type Files, type Program } from '#host';
import { applet, MisuseError, UsageError, type Tool } from '../../applet.ts';
import { runProgram } from '../../launch.ts';
import { canonicalPath, joinPath, resolvePath } from '../../paths.ts';
import type { Programs } from '../../program.ts';
import { entryOf, identityOf, nameOfId } from '../files/attributes.ts';
import { readReference } from '../files/modes.ts';
import { forEachOperand, needOperands } from '../files/operands.ts';

/** Returns the groups that list a user as a member. */
function groupsOf(files: Files, user: string): number[] {
  const lines = files.stat('/etc/group')?.kind === 'file' ? files.readText('/etc/group').split('\n') : [];
  return lines.map((line) => line.split(':')).flatMap(([, , id, members]) => (members?.split(',').includes(user) ? [Number(id)] : []));
}

/** Orders a process's groups for printing. BusyBox sorts them by ID, and GNU does too but puts the primary group first. */
function orderedGroups({ isBusybox }: Tool, gid: number, groups: readonly number[]): number[] {
  const sorted = [gid, ...groups].sort((a, b) => a - b);
  return [...new Set(isBusybox ? sorted : [gid, ...sorted])];
}

export const whoami = applet({}, async (process) => {
  const { user, uid } = identityOf(process);
  if (user === undefined) throw new UsageError(process.isBusybox ? `unknown uid ${uid}` : `cannot find name for user ID ${uid}`);
  await process.stdout.write(`${user}\n`);
  return 0;
});

export const id = applet(
  { flags: 'ugnGr', long: { user: 'u', group: 'g', groups: 'G', name: 'n', real: 'r' } },
  async (process, options) => {
    const [wanted] = options.operands;
    let { uid, gid, groups } = identityOf(process);
    let user = identityOf(process).user;
    if (wanted !== undefined) {
      const entry = entryOf(process.files, '/etc/passwd', wanted);
      if (!entry) throw new UsageError(process.isBusybox ? `unknown user ${wanted}` : `'${wanted}': no such user`);
      [user, uid, gid, groups] = [wanted, Number(entry[2]), Number(entry[3]), groupsOf(process.files, wanted)];
    }
    const groupName = (group: number): string | undefined =>
      nameOfId(process.files, '/etc/group', group) ?? (group === gid && gid === uid ? user : undefined);
    const all = orderedGroups(process, gid, groups);
    const named = (number: number, name: string | undefined): string => `${number}${name === undefined ? '' : `(${name})`}`;
    const byName = options.has('n');
    let text = `uid=${named(uid, user)} gid=${named(gid, groupName(gid))} groups=${all.map((group) => named(group, groupName(group))).join(',')}`;
    if (options.has('u')) text = byName ? (user ?? String(uid)) : String(uid);
    else if (options.has('g')) text = byName ? (groupName(gid) ?? String(gid)) : String(gid);
    else if (options.has('G'))
      text = [...new Set([gid, ...all])].map((group) => (byName ? (groupName(group) ?? String(group)) : String(group))).join(' ');
    await process.stdout.write(`${text}\n`);
    return 0;
  },
);

export const groupsProgram = applet({}, async (process, { operands }) => {
  const { files, stdout, isBusybox } = process;
  const names = ({ gid, groups }: { gid: number; groups: readonly number[] }): string =>
    [...new Set([gid, ...orderedGroups(process, gid, groups)])].map((group) => nameOfId(files, '/etc/group', group) ?? group).join(' ');
  if (operands.length === 0) await stdout.write(`${names(identityOf(process))}\n`);
  for (const user of operands) {
    const entry = entryOf(files, '/etc/passwd', user);
    if (!entry) throw new UsageError(isBusybox ? `unknown user ${user}` : `'${user}': no such user`);
    await stdout.write(`${isBusybox ? '' : `${user} : `}${names({ gid: Number(entry[3]), groups: groupsOf(files, user) })}\n`);
  }
  return 0;
});

/** Resolves a user or group, given by name or number, to its ID. Throws UsageError. */
export function numberOf(process: Tool, path: string, text: string, complaint: string): number {
  if (/^\d+$/.test(text)) return Number(text);
  const entry = entryOf(process.files, path, text);
  if (!entry && text !== 'root') throw new UsageError(complaint);
  return Number(entry?.[2] ?? 0);
}

const ownershipProgram = (isGroupOnly: boolean): Program =>
  applet(
    { flags: 'RhvcfHLP', ignored: 'vc', longValues: ['reference'], long: { recursive: 'R', 'no-dereference': 'h', verbose: 'v' } },
    async (process, options) => {
      const reference = readReference(process, options);
      const referenced = reference && `${isGroupOnly ? '' : `${reference.uid}:`}${reference.gid}`;
      const [owner, ...operands] = referenced ? [referenced, ...options.operands] : options.operands;
      needOperands(process, owner === undefined ? [] : [owner]);
      needOperands(process, operands, `missing operand after '${owner!}'`);
      const [, user = '', group] = isGroupOnly ? ['', '', owner!] : /^([^:.]*)[:.]?([^]*)$/.exec(owner!)!;
      const { isBusybox } = process;
      const uid =
        user === '' ? undefined : numberOf(process, '/etc/passwd', user, isBusybox ? `unknown user ${user}` : `invalid user: '${owner!}'`);
      const gid = !group
        ? undefined
        : numberOf(process, '/etc/group', group, isBusybox ? `unknown group ${group}` : `invalid group: '${owner!}'`);
      // With -R, links are followed only on request: -H follows the operands, -L follows all.
      const traversal = options.last('H', 'L', 'P')?.name;
      const change = (path: string, isOperand: boolean): void => {
        const follow = options.has('R') ? traversal === 'L' || (traversal === 'H' && isOperand) : !options.has('h');
        const stat = process.files.stat(path, { follow });
        if (!stat) throw new FileError('ENOENT', path);
        process.files.changeOwner(path, { uid: uid ?? stat.uid, gid: gid ?? stat.gid }, { follow });
        if (options.has('R') && stat.kind === 'directory') for (const name of process.files.list(path)) change(joinPath(path, name), false);
      };
      const exists = (operand: string): boolean => process.files.stat(resolvePath(process.cwd, operand)) !== undefined;
      const wording = {
        isQuiet: options.has('f'),
        gnu: (operand: string): string =>
          exists(operand) ? `changing ${isGroupOnly ? 'group' : 'ownership'} of '${operand}'` : `cannot access '${operand}'`,
      };
      return forEachOperand(process, operands, wording, (path, operand) =>
        change(operand.endsWith('/') ? (canonicalPath(process.files, path) ?? path) : path, true),
      );
    },
  );

/** chown accepts USER, USER:GROUP or :GROUP, and the options -R and -h. */
export const chown = ownershipProgram(false);
export const chgrp = ownershipProgram(true);

/** su [-] [-c COMMAND] [-s SHELL] [USER] */
export const su = (programs: Programs): Program =>
  applet({ flags: 'lpm', values: 'cs', long: { login: 'l', command: 'c', shell: 's' } }, async (process, options) => {
    const words = options.operands.filter((word) => word !== '-');
    const [name = 'root', ...args] = words;
    const entry = entryOf(process.files, '/etc/passwd', name);
    if (!entry)
      throw new UsageError(
        process.isBusybox
          ? `unknown user ${name}`
          : `user ${name} does not exist or the user entry does not contain all the required fields`,
      );
    if (!isCapable(process.credentials, 'SETUID'))
      throw new UsageError(process.isBusybox ? 'must be suid to work properly' : 'Authentication failure');
    const [uid, gid, home = '/', given = ''] = [Number(entry[2]), Number(entry[3]), entry[5], entry[6]];
    const shell = options.value('s') ?? (given || '/bin/sh');
    const command = options.value('c');
    const isLogin = options.has('l') || options.operands.includes('-');
    return runProgram(process, programs, [shell, ...(command === undefined ? [] : ['-c', command]), ...args], {
      env: options.last('p', 'm') && !isLogin ? process.env : { ...process.env, HOME: home, USER: name, LOGNAME: name, SHELL: shell },
      credentials: { uid, gid, groups: [gid, ...groupsOf(process.files, name)] },
      ...(isLogin && process.files.stat(home) && { cwd: home }),
    });
  });

/** Resolves `--userspec USER[:GROUP]` with the /etc/passwd and /etc/group inside the new root. Throws UsageError. */
function credentialsOf(tool: Tool, root: string, spec: string): Credentials {
  const process = { ...tool, files: rootedAt(tool.files, root) };
  const [user = '', group] = spec.split(':');
  const uid = user === '' ? tool.credentials.uid : numberOf(process, '/etc/passwd', user, 'invalid user');
  const ownGroup = Number(entryOf(process.files, '/etc/passwd', user)?.[3] ?? tool.credentials.gid);
  const gid = group ? numberOf(process, '/etc/group', group, 'invalid group') : ownGroup;
  if (uid === tool.credentials.uid) return { ...tool.credentials, gid: isCapable(tool.credentials, 'SETGID') ? gid : tool.credentials.gid };
  if (!isCapable(tool.credentials, 'SETUID')) throw new UsageError('failed to set user-ID: Operation not permitted');
  return { uid, gid, groups: [gid] };
}

/** chroot DIRECTORY [COMMAND]: the command sees the directory as its root. */
export const chroot = (programs: Programs): Program =>
  applet(
    { stopAtOperand: true, longValues: ['userspec', 'groups'], ignored: ['groups'], long: { 'skip-chdir': 'skip' } },
    async (process, options) => {
      const [directory, ...words] = options.operands;
      if (directory === undefined) throw new MisuseError(process.isBusybox ? '' : 'missing operand', 125);
      const path = resolvePath(process.cwd, directory);
      const kind = process.files.stat(path)?.kind;
      const isRefused = process.peers !== undefined && !isCapable(process.credentials, 'SYS_CHROOT');
      if (kind !== 'directory' || isRefused)
        throw new UsageError(
          `${process.isBusybox ? "can't change root directory to" : 'cannot change root directory to'} '${directory}': ${kind === 'directory' ? 'Operation not permitted' : kind ? 'Not a directory' : 'No such file or directory'}`,
          125,
        );
      if (options.has('skip') && path !== '/') throw new MisuseError("option --skip-chdir only permitted if NEWROOT is old '/'", 125);
      const command = words.length ? words : [process.env['SHELL'] ?? '/bin/sh', '-i'];
      // Also look up executables among the node's programs, because a container may chroot into the node's file system.
      const ofFile = (text: string): Program | undefined => process.machineProgram(text) ?? programs.ofFile?.(text);
      const there: Programs = programs.ofFile ? Object.assign(new Map(programs), { ofFile }) : programs;
      return runProgram(process, there, command, {
        cwd: options.has('skip') ? process.cwd : '/',
        files: rootedAt(process.files, path),
        ...(options.has('userspec') && { credentials: credentialsOf(process, path, options.value('userspec')!) }),
      });
    },
    125,
  );

/** Returns the lines of /etc/hosts that have a name or an address, as getent prints them: the address and all its names. */
function linesInHosts({ files }: Tool, key: string): string[] {
  return readHosts(files, key)
    .filter((words) => words.length > 1 && words.includes(key))
    .map(([address, ...names]) => `${address!.padEnd(15)} ${names.join(' ')}\n`);
}

/** getent passwd|group|hosts [KEY]. */
export const getent = applet({ stopAtOperand: true }, async (process, options) => {
  const [database, ...keys] = options.operands;
  if (database === undefined) throw new UsageError('wrong number of arguments');
  if (database === 'hosts' || database.startsWith('ahosts')) {
    let status = 0;
    for (const key of keys) {
      const listed = database === 'hosts' ? linesInHosts(process, key) : [];
      if (listed.length > 0) {
        await process.stdout.write(listed.join(''));
        continue;
      }
      const addresses = await lookUp(process, key).catch(() => []);
      if (addresses.length === 0) status = 2;
      for (const address of addresses) await process.stdout.write(`${address.padEnd(15)} ${key}\n`);
    }
    return status;
  }
  const path = `/etc/${database}`;
  if (process.files.stat(path)?.kind !== 'file') throw new UsageError(`Unknown database: ${database}`);
  const lines = process.files
    .readText(path)
    .split('\n')
    .filter((line) => line !== '');
  const wanted = keys.length ? lines.filter((line) => keys.some((key) => line.startsWith(`${key}:`) || line.split(':')[2] === key)) : lines;
  await process.stdout.write(wanted.map((line) => `${line}\n`).join(''));
  return wanted.length ? 0 : 2;
});
