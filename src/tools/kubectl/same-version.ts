/** --match-server-version: refuses to work with a server of another version. */
import { CommandError } from './errors.ts';
import type { Session } from './session.ts';
import { clientVersionOf } from './version.ts';

const VERSION_FIELDS = [
  'major',
  'minor',
  'emulationMajor',
  'emulationMinor',
  'minCompatibilityMajor',
  'minCompatibilityMinor',
  'gitVersion',
  'gitCommit',
  'gitTreeState',
  'buildDate',
  'goVersion',
  'compiler',
  'platform',
];

/** Formats version information as Go prints its `version.Info` struct. */
const inGo = (info: Readonly<Record<string, string>>): string =>
  `version.Info{${VERSION_FIELDS.map((field) => `${field.charAt(0).toUpperCase()}${field.slice(1)}:${JSON.stringify(info[field] ?? '')}`).join(', ')}}`;

/** Throws CommandError if the server's version differs from kubectl's. */
export async function requireSameVersion(session: Session): Promise<void> {
  const server = await session.json<Record<string, string>>({ method: 'GET', path: '/version', accept: 'application/json, */*' });
  const client = clientVersionOf(session.process);
  if (server['gitVersion'] !== client.gitVersion)
    throw new CommandError(`server version (&${inGo(server)}) differs from client version (${inGo(client)})`);
}
