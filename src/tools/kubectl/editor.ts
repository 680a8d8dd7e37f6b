/** The editor of kubectl edit: KUBE_EDITOR, EDITOR or vi, run by a shell on a file below /tmp. */
import { keptOpen } from '#host';
import { genericPrograms, quoteForShell, shell, waitingEdit } from '#shell';
import { CommandError } from './errors.ts';
import type { Flags } from './flags.ts';
import type { Session } from './session.ts';

export const EDIT_HEADER = `# Please edit the object below. Lines beginning with a '#' will be ignored,
# and an empty file will abort the edit. If an error occurs while saving this file will be
# reopened with the relevant failures.
#
`;

/** Returns a random path in /tmp, without creating the file. */
export function temporaryFile(session: Session, prefix: string, suffix: string): string {
  return `/tmp/${prefix}${1_000_000_000 + session.process.random.below(3_000_000_000)}${suffix}`;
}

/** Runs a shell command, such as $KUBE_EDITOR or $KUBECTL_EXTERNAL_DIFF, with kubectl's standard streams. Returns its exit code. */
export async function runExternal(session: Session, line: string): Promise<number> {
  const { process } = session;
  const programs = genericPrograms().set('edit', waitingEdit);
  if (session.program) programs.set('kubectl', session.program);
  const sh = shell({ programs });
  for (const name of ['sh', 'bash']) programs.set(name, sh);
  const child = process.spawn(sh, {
    name: 'sh',
    argv: ['-c', line],
    env: process.env,
    cwd: process.cwd,
    stdin: process.stdin,
    stdout: keptOpen(process.stdout),
    stderr: keptOpen(process.stderr),
    ...(process.terminal && { terminal: process.terminal }),
  });
  for (const signal of ['TERM', 'HUP'] as const) process.onSignal(signal, () => child.kill(signal));
  return (await child.exit).code;
}

/** Returns the format in which the editor shows objects. Throws CommandError for any other -o. */
export function editedFormat(session: Session, flags: Flags, hasKyaml = false): string {
  const format = flags.text('output').toLowerCase() || 'yaml';
  if (format === 'yaml' || format === 'json' || (hasKyaml && session.writeKyaml)) return format;
  throw new CommandError(
    `unable to match a printer suitable for the output format "${flags.text('output')}", allowed formats are: json,yaml`,
  );
}

/** Opens a file in the user's editor. Throws CommandError if the editor fails. */
async function runEditor(session: Session, path: string): Promise<void> {
  const command = session.process.env.KUBE_EDITOR || session.process.env.EDITOR || 'vi';
  const code = await runExternal(session, `${command} ${quoteForShell(path)}`);
  if (code !== 0) throw new CommandError(`there was a problem with the editor ${JSON.stringify(command)}`);
}

/** The result of trying to save the edited text. */
export interface SaveResult {
  /** The errors to show at the top of the reopened file. */
  readonly reasons: readonly string[];
  /** Whether to reopen the file for another try. */
  readonly failed: boolean;
}

/** The text to edit. The header consists of comment lines. */
export interface Editable {
  readonly header: string;
  readonly body: string;
  /** The temporary file's extension, such as `.yaml`. */
  readonly extension: string;
  /** Whether the temporary file has CRLF line endings. */
  readonly isWindows?: boolean;
}

const withoutComments = (text: string): string =>
  text
    .split('\n')
    .filter((line) => !line.trimStart().startsWith('#'))
    .join('\n');

/**
 * Opens the editor, and passes the edited text to `attempt` to save it. If that fails, the editor reopens with the errors at the top.
 * Unchanged or empty text cancels the edit. Throws CommandError if the user closes the reopened file without changing it.
 */
export async function editUntilSaved(
  session: Session,
  { header, body, extension, isWindows = false }: Editable,
  attempt: (content: string, path: string) => Promise<SaveResult>,
): Promise<void> {
  const { files } = session.process;
  const path = temporaryFile(session, 'kubectl-edit-', extension);
  const original = withoutComments(header + body);
  let text = header + body;
  for (let isRetry = false; ; isRetry = true) {
    files.makeDirectory('/tmp', { recursive: true });
    files.write(path, isWindows ? text.replaceAll('\n', '\r\n') : text, { mode: 0o600 });
    await runEditor(session, path);
    const edited = isWindows ? files.readText(path).replaceAll('\r\n', '\n') : files.readText(path);
    const content = withoutComments(edited);
    if (isRetry && edited === text) {
      await session.err(`A copy of your changes has been stored to "${path}"\n`);
      throw new CommandError('Edit cancelled, no valid changes were saved.');
    }
    const isEmpty = content.trim() === '';
    if (isEmpty || content === original) {
      files.remove(path);
      return session.err(isEmpty ? 'Edit cancelled, saved file was empty.\n' : 'Edit cancelled, no changes made.\n');
    }
    const { failed, reasons } = await attempt(content, path);
    if (!failed) return files.remove(path);
    text = `${header}${reasons.map((reason) => `# ${reason.replaceAll('\n', '\n# ')}\n`).join('')}#\n${content}`;
  }
}
