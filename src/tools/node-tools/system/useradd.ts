/** useradd, usermod, userdel, groupadd and groupdel edit /etc/passwd and /etc/group. Accounts have no passwords. */
import type { Files, Program } from '#host';
import { applet, UsageError, type GivenOptions } from '#shell';
import { accountsIn, findAccount, type AccountFile } from './accounts.ts';

const [USERS, GROUPS] = ['/etc/passwd', '/etc/group'] as const;
const FIRST_REGULAR_ID = 1_000;
const LAST_REGULAR_ID = 60_000;
const EXIT = { usage: 2, badValue: 3, idInUse: 4, missing: 6, busy: 8, nameInUse: 9 } as const;
const USER_OPTIONS = { comment: 'c', home: 'd', 'home-dir': 'd', gid: 'g', groups: 'G', shell: 's' };

const rewrite = (files: Files, path: AccountFile, change: (accounts: string[][]) => string[][]): void =>
  files.write(
    path,
    change(accountsIn(files, path))
      .map((fields) => `${fields.join(':')}\n`)
      .join(''),
  );

/** Returns the account name, which must be the only operand. Rejects text that would corrupt a line of /etc/passwd or /etc/group. */
function readName({ operands, sequence }: GivenOptions, kind: string): string {
  const [name = ''] = operands;
  if (operands.length !== 1) throw new UsageError(`give exactly one ${kind} name`, EXIT.usage);
  if (!/^[a-z_][\w.-]{0,31}$/i.test(name)) throw new UsageError(`invalid ${kind} name '${name}'`, EXIT.badValue);
  for (const { value } of sequence) if (/[:\n]/.test(value)) throw new UsageError(`invalid field '${value}'`, EXIT.badValue);
  return name;
}

function existing(files: Files, path: AccountFile, name: string): string[] {
  const account = findAccount(files, path, name.replace(/^\d+$/, '#$&'));
  if (!account) throw new UsageError(`${path === USERS ? 'user' : 'group'} '${name}' does not exist`, EXIT.missing);
  return account;
}

/**
 * Chooses a user or group ID. System accounts count down from 999, and other accounts get the next ID after the highest, starting at 1000.
 */
function newId(files: Files, path: AccountFile, isSystem: boolean, given?: string): string {
  const used = new Set(accountsIn(files, path).map(([, , id]) => Number(id)));
  if (given !== undefined && !/^\d{1,9}$/.test(given)) throw new UsageError(`invalid ID '${given}'`, EXIT.badValue);
  if (used.has(Number(given)))
    throw new UsageError(path === USERS ? `UID ${given} is not unique` : `GID '${given}' already exists`, EXIT.idInUse);
  let id = isSystem ? FIRST_REGULAR_ID - 1 : Math.max(FIRST_REGULAR_ID, ...[...used].filter((each) => each < LAST_REGULAR_ID));
  while (used.has(id)) id += isSystem ? -1 : 1;
  return given ?? String(id);
}

const listedGroups = (files: Files, options: GivenOptions): string[] =>
  options
    .value('G')
    ?.match(/[^,]+/g)
    ?.map((group) => existing(files, GROUPS, group)[0]!) ?? [];

function setMemberships(files: Files, user: string, groups: readonly string[], keepsOthers = false): void {
  rewrite(files, GROUPS, (all) =>
    all.map(([name = '', password = '', id = '', list = '']) => {
      const members = new Set(list.match(/[^,]+/g));
      if (groups.includes(name)) members.add(user);
      else if (!keepsOthers) members.delete(user);
      return [name, password, id, [...members].join(',')];
    }),
  );
}

export const groupadd: Program = applet(
  { flags: 'rf', values: 'g', long: { system: 'r', force: 'f', gid: 'g' } },
  async ({ files }, options) => {
    const name = readName(options, 'group');
    if (!findAccount(files, GROUPS, name))
      rewrite(files, GROUPS, (all) => [...all, [name, 'x', newId(files, GROUPS, options.has('r'), options.value('g')), '']]);
    else if (!options.has('f')) throw new UsageError(`group '${name}' already exists`, EXIT.nameInUse);
    await files.sync();
    return 0;
  },
);

export const useradd: Program = applet(
  {
    flags: 'rmMU',
    values: 'cdgGsu',
    long: { ...USER_OPTIONS, uid: 'u', system: 'r', 'create-home': 'm', 'no-create-home': 'M', 'user-group': 'U' },
  },
  async ({ files }, options) => {
    const [name, group] = [readName(options, 'user'), options.value('g')];
    if (findAccount(files, USERS, name)) throw new UsageError(`user '${name}' already exists`, EXIT.nameInUse);
    if (group === undefined && findAccount(files, GROUPS, name))
      throw new UsageError(`group ${name} exists - if you want to add this user to that group, use -g.`, EXIT.nameInUse);
    const home = options.value('d')?.replace(/(?<=.)\/+$/, '') ?? `/home/${name}`;
    if (!home.startsWith('/')) throw new UsageError(`invalid home directory '${home}'`, EXIT.badValue);
    const uid = newId(files, USERS, options.has('r'), options.value('u'));
    const ownGroupId = findAccount(files, GROUPS, `#${uid}`) ? newId(files, GROUPS, options.has('r')) : uid;
    const [gid, others] = [group === undefined ? ownGroupId : existing(files, GROUPS, group)[2]!, listedGroups(files, options)];
    rewrite(files, USERS, (all) => [...all, [name, 'x', uid, gid, options.value('c') ?? '', home, options.value('s') ?? '/bin/sh']]);
    if (group === undefined) rewrite(files, GROUPS, (all) => [...all, [name, 'x', gid, '']]);
    setMemberships(files, name, others);
    if (options.last('m', 'M')?.name === 'm' && !files.stat(home)) {
      files.makeDirectory(home, { recursive: true });
      files.changeOwner(home, { uid: Number(uid), gid: Number(gid) });
    }
    await files.sync();
    return 0;
  },
);

export const usermod: Program = applet(
  { flags: 'a', values: 'cdgGs', long: { ...USER_OPTIONS, append: 'a' } },
  async ({ files }, options) => {
    const [name, group] = [readName(options, 'user'), options.value('g')];
    if (options.has('a') && !options.has('G')) throw new UsageError('-a flag is only allowed with the -G flag', EXIT.usage);
    const given = [
      name,
      undefined,
      undefined,
      group && existing(files, GROUPS, group)[2],
      ...[...'cds'].map((letter) => options.value(letter)),
    ];
    const changed = existing(files, USERS, name).map((field, at) => given[at] ?? field);
    if (options.has('G')) setMemberships(files, name, listedGroups(files, options), options.has('a'));
    rewrite(files, USERS, (all) => all.map((fields) => (fields[0] === name ? changed : fields)));
    await files.sync();
    return 0;
  },
);

const primaryUserOf = (files: Files, gid: string | undefined): string | undefined =>
  accountsIn(files, USERS).find((fields) => fields[3] === gid)?.[0];

export const userdel: Program = applet({ flags: 'r', long: { remove: 'r' } }, async ({ files }, options) => {
  const name = readName(options, 'user');
  const [, , uid, gid, , home = '/'] = existing(files, USERS, name);
  if (uid === '0') throw new UsageError(`user ${name} is currently used by process 1`, EXIT.busy);
  rewrite(files, USERS, (all) => all.filter(([user]) => user !== name));
  if (!primaryUserOf(files, gid)) rewrite(files, GROUPS, (all) => all.filter(([group, , id]) => group !== name || id !== gid));
  setMemberships(files, name, []);
  if (options.has('r') && files.stat(home)?.uid === Number(uid)) files.remove(home, { recursive: true });
  await files.sync();
  return 0;
});

export const groupdel: Program = applet({}, async ({ files }, options) => {
  const name = readName(options, 'group');
  const user = primaryUserOf(files, existing(files, GROUPS, name)[2]);
  if (user) throw new UsageError(`cannot remove the primary group of user '${user}'`, EXIT.busy);
  rewrite(files, GROUPS, (all) => all.filter(([group]) => group !== name));
  await files.sync();
  return 0;
});
