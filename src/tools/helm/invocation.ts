/** Builds a command's Invocation from its process and flags. */
import type { Process } from '#host';
import { isPrintableError, openSession, type Session } from '#kubectl';
import type { Flags } from '#stdlib';
import type { Invocation } from './command.ts';
import { connectionFlags, settingsOf } from './settings.ts';
import { USER_AGENT } from './version.ts';

/** Runs `use` with an invocation, and closes its session if it opened one. Returns the exit code. */
export async function withInvocation(
  process: Process,
  path: string,
  flags: Flags,
  use: (invocation: Invocation) => Promise<number | void>,
): Promise<number> {
  const settings = settingsOf(process, flags);
  let session: Session | undefined;
  const invocation: Invocation = {
    process,
    flags,
    args: flags.args,
    path,
    settings,
    get session() {
      return (session ??= openSession(process, connectionFlags(settings, flags), undefined, USER_AGENT));
    },
    get namespace() {
      try {
        return settings.HELM_NAMESPACE || invocation.session.namespace;
      } catch (error) {
        // Ignore a broken kubeconfig here, because commands such as `helm template` don't need it. Other commands report it on their first
        // request.
        if (isPrintableError(error)) return 'default';
        throw error;
      }
    },
    out: (text) => process.stdout.write(text),
    err: (text) => process.stderr.write(text),
  };
  let exitCode = 1;
  try {
    exitCode = (await use(invocation)) ?? 0;
    return exitCode;
  } finally {
    session?.close({ command: path, flagNames: flags.names, exitCode });
  }
}
