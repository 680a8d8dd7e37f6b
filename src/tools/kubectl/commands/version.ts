/** kubectl version. */
import { writeYaml } from '#stdlib/yaml';
import { defineFlag } from '../common-flags.ts';
import type { Command, Invocation } from '../command.ts';
import { CommandError } from '../errors.ts';
import { clientVersionOf } from '../version.ts';
import { minorNumber } from '#releases';

interface ServerVersion {
  readonly gitVersion: string;
}

const SUPPORTED_SKEW = 1;

function skewMessage(client: string, server: string): string | undefined {
  const [own, other] = [client, server].map((text) => /\d+\.\d+/.exec(text));
  if (!own || !other || Math.abs(minorNumber(client) - minorNumber(server)) <= SUPPORTED_SKEW) return undefined;
  return `version difference between client (${own[0]}) and server (${other[0]}) exceeds the supported minor version skew of +/-${SUPPORTED_SKEW}`;
}

function reportSkew({ session, flags }: Invocation, message: string): Promise<void> {
  if (!session.release.has('skewIsOrdinaryWarning')) return session.err(`WARNING: ${message}\n`);
  if (flags.on('warnings-as-errors')) throw new CommandError(message);
  return session.err(`Warning: ${message}\n`);
}

export const version: Command = {
  name: 'version',
  short: "Show kubectl's version and the API server's",
  group: 'Settings Commands',
  completes: 'none',
  flags: [
    defineFlag('client', 'bool', "Don't contact the API server."),
    defineFlag('output', 'string', 'Print all build details, as yaml or json.', { short: 'o' }),
  ],
  async run(invocation) {
    const { session, flags } = invocation;
    const output = flags.text('output');
    if (output !== '' && output !== 'yaml' && output !== 'json') throw new CommandError("--output must be 'yaml' or 'json'");
    let server: ServerVersion | undefined;
    let failure: unknown;
    if (!flags.on('client')) {
      try {
        server = await session.json<ServerVersion>({
          method: 'GET',
          path: '/version',
          query: { timeout: '32s' },
          accept: 'application/json, */*',
        });
      } catch (error) {
        failure = error;
      }
    }
    const clientVersion = clientVersionOf(session.process);
    const { gitVersion } = clientVersion;
    const all = {
      clientVersion,
      kustomizeVersion: session.release.kustomize,
      ...(server && { serverVersion: server }),
    };
    if (output === 'json') await session.out(`${JSON.stringify(all, null, 2)}\n`);
    else if (output === 'yaml') await session.out(`${writeYaml(all)}\n`);
    else
      await session.out(
        `Client Version: ${gitVersion}\nKustomize Version: ${all.kustomizeVersion}\n${server ? `Server Version: ${server.gitVersion}\n` : ''}`,
      );
    if (failure) throw failure;
    const skew = server && skewMessage(gitVersion, server.gitVersion);
    if (skew) await reportSkew(invocation, skew);
  },
};
