/** Reads sshd_config and decides who may log in. sshd reads the file only at startup. The lab has no password logins. */
import type { Files } from '#host';
import { expandPathname, matchesPattern, resolvePath } from '#shell';
import { fileLines, findUser, type User } from '../system/accounts.ts';
import { SSH_PORT, USER_CA, type OpenRequest } from './protocol.ts';

export const SSHD_CONFIG = '/etc/ssh/sshd_config';
export const SSHD_CONFIG_TEXT = `# A setting in a comment shows its default. Run "systemctl restart ssh" after a change.
Include /etc/ssh/sshd_config.d/*.conf

#Port ${SSH_PORT}
#PermitRootLogin prohibit-password
#PubkeyAuthentication yes
#AuthorizedKeysFile .ssh/authorized_keys
#AllowAgentForwarding yes

# The lab asks for no passwords. With "no", ssh-copy-id needs a key or sudo.
#PasswordAuthentication yes

# Every machine in the lab has a certificate from this CA. With "none", only authorized keys can log in.
#TrustedUserCAKeys ${USER_CA}
`;

const YES_OR_NO = /^(yes|no)$/i;
const VALID_VALUES: ReadonlyMap<string, RegExp> = new Map([
  ['port', /^[1-9]\d{0,4}$/],
  ['permitrootlogin', /^(yes|no|prohibit-password|without-password|forced-commands-only)$/i],
  ['pubkeyauthentication', YES_OR_NO],
  ['allowagentforwarding', YES_OR_NO],
  ['passwordauthentication', YES_OR_NO],
  ...['authorizedkeysfile', 'trustedusercakeys', 'allowusers', 'denyusers', 'include'].map((name) => [name, /./] as const),
]);

/** Splits a line of ssh's or sshd's configuration. The name is in lower case, and empty for a comment. */
export function readSetting(line: string): [name: string, value: string] {
  const [, name = '', value = ''] = /^(\w+)[\s=]*"?([^"#]*)/.exec(line.trim()) ?? [];
  return [name.toLowerCase(), value.trim()];
}

export interface ServerConfig {
  readonly settings: ReadonlyMap<string, string>;
  readonly messages: readonly string[];
  readonly isValid: boolean;
}

/** Reads sshd_config and its includes. As in sshd, the first value of a setting wins, except that ports and lists of users are combined. */
export function readServerConfig(files: Files): ServerConfig {
  const config = { settings: new Map<string, string>(), messages: [] as string[], isValid: true };
  const read = (path: string): void => {
    const lines = files.stat(path)?.kind === 'file' ? files.readText(path).split('\n') : [];
    for (const [at, [name, value]] of lines.map(readSetting).entries()) {
      if (name === '') continue;
      const isValid = VALID_VALUES.get(name)?.test(value) && (name !== 'port' || Number(value) <= 65_535);
      const problem = isValid === false ? `unsupported option "${value}".` : `the lab doesn't simulate ${name}, and skips it`;
      if (!isValid) config.messages.push(`${path} line ${at + 1}: ${problem}\n`);
      if (isValid === false) config.isValid = false;
      // Stop at a Match block, because everything from there to the end of the file is conditional.
      if (name === 'match') return;
      if (name === 'include' && path === SSHD_CONFIG)
        expandPathname(resolvePath('/etc/ssh', value), files, '/')
          .filter((other) => other !== path)
          .forEach(read);
      else if (['allowusers', 'denyusers', 'port'].includes(name)) config.settings.set(name, `${config.settings.get(name) ?? ''} ${value}`);
      else if (!config.settings.has(name)) config.settings.set(name, VALID_VALUES.get(name)?.ignoreCase ? value.toLowerCase() : value);
    }
  };
  read(SSHD_CONFIG);
  return config;
}

/** The ports that sshd listens on. */
export function portsOf({ settings }: ServerConfig): number[] {
  const given = settings.get('port')?.trim().split(' ').map(Number);
  return [...new Set(given ?? [SSH_PORT])];
}

/** Returns the base64 part of a line that holds a public key. */
export const keyInLine = (line: string): string | undefined => /^(?!\s*#).*?\b(?:ssh|ecdsa)-\S+\s+(AAAA\S+)/.exec(line)?.[1];

function hasAuthorizedKey(files: Files, paths: string, { home, user }: User, keys: readonly string[]): boolean {
  return paths
    .split(/\s+/)
    .map((path) => resolvePath(home, path.replace('%h', home).replace('%u', user)))
    .filter((path) => ((files.stat(path)?.mode ?? 0) & 0o002) === 0)
    .flatMap((path) => fileLines(files, path))
    .some((line) => keys.some((key) => keyInLine(key) === (keyInLine(line) ?? '')));
}

/** Decides whether a login is allowed. Returns the user, or the reason for the refusal as sshd logs it. */
export function admit(files: Files, { settings }: ServerConfig, request: OpenRequest, hasCertificate: boolean): User | string {
  const user = findUser(files, request.user);
  const isIn = (list: string): boolean | undefined =>
    settings
      .get(list)
      ?.split(/\s+/)
      .some((pattern) => matchesPattern(request.user, pattern));
  if (!user) return `Invalid user ${request.user}`;
  if (isIn('denyusers') || isIn('allowusers') === false) return `User ${request.user} not allowed`;
  if (user.credentials.uid === 0 && /^(no|forced-commands-only)$/.test(settings.get('permitrootlogin') ?? '')) return 'ROOT LOGIN REFUSED';
  const allowsPassword =
    settings.get('passwordauthentication') !== 'no' && (user.credentials.uid !== 0 || settings.get('permitrootlogin') === 'yes');
  const skipsPassword = request.installsKey === true && allowsPassword;
  const isTrusted = (hasCertificate || skipsPassword) && (settings.get('trustedusercakeys') ?? USER_CA) === USER_CA;
  const isKnown = isTrusted || hasAuthorizedKey(files, settings.get('authorizedkeysfile') ?? '.ssh/authorized_keys', user, request.keys);
  return isKnown && settings.get('pubkeyauthentication') !== 'no' ? user : `Failed publickey for ${request.user}`;
}
