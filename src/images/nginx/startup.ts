/** Sets up the workers' user, the temporary directories and the pid file. */
import { FileError, type Credentials, type Files, type Process } from '#host';
import { attempt, ConfigurationError, orConfigurationError } from './errors.ts';
import type { Configuration } from './model.ts';
import { pathIn } from './syntax.ts';

const TEMPORARY_PATHS: Readonly<Record<string, string>> = {
  client_body_temp_path: '/var/cache/nginx/client_temp',
  proxy_temp_path: '/var/cache/nginx/proxy_temp',
  fastcgi_temp_path: '/var/cache/nginx/fastcgi_temp',
  uwsgi_temp_path: '/var/cache/nginx/uwsgi_temp',
  scgi_temp_path: '/var/cache/nginx/scgi_temp',
};

/** Returns the text of a file, or the empty string if it can't be read. */
export function textOf(files: Files, path: string): string {
  const text = attempt(() => files.readText(path));
  return text instanceof FileError ? '' : text;
}

/** Returns the credentials that the workers run with. Only root can change to another user. Throws ConfigurationError. */
export function workerCredentials({ files, credentials }: Process, { main }: Configuration): Credentials {
  if (credentials.uid !== 0) return credentials;
  const [directive] = main.own('user');
  const [user = 'nginx', group = user] = directive?.args ?? [];
  const idOf = (call: string, path: string, name: string): number => {
    const text = `\n${textOf(files, path)}`;
    const start = text.indexOf(`\n${name}:`);
    if (start < 0) throw new ConfigurationError(`${call}("${name}") failed ${directive?.place ?? ''}`.trim());
    return Number(text.slice(start).split(':', 3)[2]);
  };
  const [uid, gid] = [idOf('getpwnam', '/etc/passwd', user), idOf('getgrnam', '/etc/group', group)];
  return { uid, gid, groups: [gid] };
}

/** Creates the temporary directories and gives them to the workers' user. Throws ConfigurationError. */
export function createTemporaryPaths(
  { files, credentials }: Process,
  { http, directives, prefix }: Configuration,
  { uid }: Credentials,
): void {
  if (!http) return;
  for (const [name, byDefault] of Object.entries(TEMPORARY_PATHS)) {
    const given = directives.filter((directive) => directive.name === name).map(({ args }) => pathIn(prefix, args[0]!));
    for (const path of given.length > 0 ? given : [byDefault]) {
      const stat = orConfigurationError(`mkdir() "${path}"`, () => {
        const existing = files.stat(path);
        if (!existing) files.makeDirectory(path, { mode: 0o700 });
        return existing ?? credentials;
      });
      if (credentials.uid === 0 && stat.uid !== uid)
        orConfigurationError(`chown("${path}", ${uid})`, () => files.changeOwner(path, { uid, gid: stat.gid }));
    }
  }
}

/** Returns the pid file's path under both /run and /var/run. They're linked in the real image, so a volume may be mounted on either. */
function pidPaths({ main, prefix }: Configuration): readonly [string, string] {
  const path = pathIn(prefix, main.value('pid') ?? '/run/nginx.pid');
  return [path, path.startsWith('/run/') ? `/var${path}` : path.replace(/^\/var\/run\//, '/run/')];
}

/** Writes the pid file. With `isTest`, as for `nginx -t`, it only checks that the file can be opened. Throws ConfigurationError. */
export function writePidFile({ files, pid }: Process, configuration: Configuration, isTest: boolean): void {
  const [path, alias] = pidPaths(configuration);
  const write = (target: string): void => (isTest ? files.append(target, '') : files.write(target, `${pid}\n`));
  orConfigurationError(`open() "${path}"`, () => {
    const failure = attempt(() => write(path));
    if (failure instanceof FileError && attempt(() => write(alias)) instanceof FileError) throw failure;
  });
}

/** Returns the pid of the master. Throws ConfigurationError. */
export function readPidFile({ files }: Process, configuration: Configuration): number {
  const [path, alias] = pidPaths(configuration);
  const text = (textOf(files, alias) || orConfigurationError(`open() "${path}"`, () => files.readText(path))).trim();
  if (!/^\d+$/.test(text)) throw new ConfigurationError(`invalid PID number "${text}" in "${path}"`);
  return Number(text);
}
