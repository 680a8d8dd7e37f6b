/** Reads a machine's users and groups. */
import { ROOT_CREDENTIALS, type Credentials, type Files } from '#host';

/** The accounts that every machine has, even if they're missing from /etc/passwd or /etc/group. */
const BUILT_IN = { '/etc/passwd': 'root:x:0:0::/root\nnobody:x:65534:65534::/nonexistent', '/etc/group': 'root:x:0\nnogroup:x:65534' };

export type AccountFile = keyof typeof BUILT_IN;

export const fileLines = (files: Files, path: string): string[] =>
  files.stat(path)?.kind === 'file' ? (files.readText(path).match(/.+/g) ?? []) : [];

export const accountsIn = (files: Files, path: AccountFile): string[][] => fileLines(files, path).map((line) => line.split(':'));

/** Returns the fields of the account with this name or `#number`. */
export const findAccount = (files: Files, path: AccountFile, name: string): string[] | undefined =>
  [...accountsIn(files, path), ...BUILT_IN[path].split('\n').map((line) => line.split(':'))].find(
    (fields) => fields.length > 2 && (fields[0] === name || `#${fields[2]!}` === name),
  );

export interface User {
  readonly user: string;
  readonly home: string;
  readonly shell: string;
  readonly credentials: Credentials;
}

export function findUser(files: Files, name: string): User | undefined {
  const [user, , userId, groupId, , home = '/', shell = '/bin/bash'] = findAccount(files, '/etc/passwd', name) ?? [];
  if (user === undefined) return undefined;
  const [uid, gid] = [Number(userId), Number(groupId)];
  const others = accountsIn(files, '/etc/group').flatMap(([, , id, members]) => (members?.split(',').includes(user) ? [Number(id)] : []));
  return { user, home, shell, credentials: uid === 0 ? { ...ROOT_CREDENTIALS, gid } : { uid, gid, groups: [gid, ...others] } };
}
