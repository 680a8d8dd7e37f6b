/** `edit` and `download` hand files to the page that shows the terminal. A real machine has no such programs. */
import { FileError, type page, type Process, type Program } from '#host';
import { applet, MisuseError, UsageError } from '../applet.ts';
import { importZipWriter } from '../lazy-zip-writer.ts';
import { failureText } from '../messages.ts';
import { baseName, directoryName, resolvePath } from '../paths.ts';

const MEBIBYTE = 1024 ** 2;
const EDIT_MEBIBYTES_MAX = 2;
const DOWNLOAD_MEBIBYTES_MAX = 64;

const EDIT_HELP = `Usage: edit [-w] FILE...
Open each FILE in the lab's editor, above the terminal.

  -w, --wait   wait until you close the file's tab

On a node, under sudo, and as the editor of another program, edit always waits:
  KUBE_EDITOR=edit kubectl edit deployment web
`;
const DOWNLOAD_HELP = `Usage: download FILE...
Save each FILE on your computer, as a browser download. A directory becomes a zip file.
`;

/**
 * Returns a function that sends a request to the page, or throws UsageError if there is no page. The returned function rejects with
 * UsageError if the page reports an error.
 */
function connectToPage(process: Process, alternative: string): page.RequestHandler {
  const send = process.terminal?.requestPage;
  if (!send)
    throw new UsageError(
      `this command only works in the terminal of the lab's page. ${alternative} For a single command over ssh, use ssh -t.`,
    );
  return async (request) => {
    const reply = await send(request);
    // Go through the process's scheduler, so that it doesn't continue if it was stopped or killed while waiting for the page.
    await process.yield();
    if (reply.error !== undefined) throw new UsageError(reply.error);
    return reply;
  };
}

/** Runs `use` for each operand. A file error is printed with its operand, and makes the exit code 1. */
async function forEachPath(process: Process, operands: readonly string[], use: (path: string) => Promise<unknown>): Promise<number> {
  let exitCode = 0;
  for (const operand of operands) {
    try {
      await use(resolvePath(process.cwd, operand));
    } catch (error) {
      await process.stderr.write(`${process.name}: ${operand}: ${error instanceof UsageError ? error.message : failureText(error)}\n`);
      exitCode = 1;
    }
  }
  return exitCode;
}

/** Reads a file to edit. Returns undefined if it doesn't exist yet but its directory does. */
function readForEditing({ files }: Process, path: string): Uint8Array | undefined {
  const stat = files.stat(path);
  if (!stat && files.stat(directoryName(path))?.kind !== 'directory') throw new FileError('ENOENT', path);
  if (stat?.kind === 'directory') throw new FileError('EISDIR', path);
  if (stat && stat.sizeBytes > EDIT_MEBIBYTES_MAX * MEBIBYTE)
    throw new UsageError(`the editor opens files of up to ${EDIT_MEBIBYTES_MAX} MiB`);
  return stat && files.readBytes(path);
}

/** Reads and writes the file for the page until its tab is closed. */
async function editUntilClosed(process: Process, request: page.RequestHandler, path: string): Promise<void> {
  const { files, hostname: machine } = process;
  const id = `${machine}/${process.pid}/${process.clock.wallMs()}/${path}`;
  let content = readForEditing(process, path);
  let isSaving = false;
  const reportChange = async (): Promise<void> => {
    content = readForEditing(process, path);
    await request({ kind: 'changed', file: { id, machine, path, content } });
  };
  const stopWatching = files.watch(path, () => {
    if (!isSaving)
      reportChange().catch((error: unknown) => process.stderr.write(`${process.name}: ${path}: ${(error as Error).message}\n`));
  });
  try {
    for (let outcome = {}; ;) {
      const { save } = await request({ kind: 'edit', file: { id, machine, path, content }, ...outcome });
      if (!save) return;
      isSaving = true;
      try {
        files.write(path, save);
        content = save;
        await files.sync();
        outcome = {};
      } catch (error) {
        outcome = { saveError: error instanceof FileError ? failureText(error) : (error as Error).message };
      }
      isSaving = false;
    }
  } finally {
    stopWatching();
  }
}

const editProgram = (alwaysWaits: boolean): Program =>
  applet({ flags: 'wh', long: { wait: 'w', help: 'h' } }, async (process, options) => {
    if (options.has('h')) return process.stdout.write(EDIT_HELP).then(() => 0);
    if (options.operands.length === 0) throw new MisuseError('missing file operand');
    const request = connectToPage(process, 'Use nano or vi in other terminals, and lab.files in a script.');
    // Under sudo, keep running, so that this process reads and writes the file. Otherwise the page does, as the workstation's user.
    const waits = alwaysWaits || options.has('w') || process.env['SUDO_USER'] !== undefined;
    return forEachPath(process, options.operands, async (path) => {
      readForEditing(process, path);
      if (!waits) return request({ kind: 'open', path });
      await process.stderr.write(`Waiting for you to close ${baseName(path)} in the editor. Press Ctrl+C to cancel.\n`);
      return editUntilClosed(process, request, path);
    });
  });

/** `edit [-w] FILE...` on the workstation. It opens editor tabs and returns without waiting. */
export const edit = editProgram(false);
/** The `edit` that waits until its tab is closed. It's used on nodes, and as the editor of other programs. */
export const waitingEdit = editProgram(true);

async function downloadRequest(process: Process, path: string): Promise<page.Request> {
  const { files } = process;
  const isDirectory = files.stat(path)?.kind === 'directory';
  const data = isDirectory ? (await process.load(importZipWriter)).zip(files, path) : files.readBytes(path);
  if (data.length > DOWNLOAD_MEBIBYTES_MAX * MEBIBYTE) throw new UsageError(`a download can have up to ${DOWNLOAD_MEBIBYTES_MAX} MiB`);
  const name = path === '/' ? process.hostname : baseName(path);
  return { kind: 'download', name: isDirectory ? `${name}.zip` : name, data };
}

/** download FILE... */
export const download = applet({ flags: 'h', long: { help: 'h' } }, async (process, options) => {
  if (options.has('h')) return process.stdout.write(DOWNLOAD_HELP).then(() => 0);
  if (options.operands.length === 0) throw new MisuseError('missing file operand');
  const request = connectToPage(process, 'Use lab.files.read in a script.');
  return forEachPath(process, options.operands, async (path) => request(await downloadRequest(process, path)));
});
