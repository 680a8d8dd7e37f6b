/** Lets `cp` succeed on files that the real image would have but its generic replacement lacks, as init containers often need. */
import { cleanPath, FileError, isWithin, type Process, type Program } from '#host';
import { baseName, executableText, resolvePath } from '#shell';
import type { ImageFacts } from '../facts/index.ts';
import { SERVER_PATH } from './commands.ts';
import { isOfConfigMap, MAIN_VARIABLE, mentions, readHints, scriptsOf, type Hints } from './hints.ts';

/** Matches the options of `install` that take a value. */
const VALUE_OPTION = /^-[a-zA-Z]*[mog]$/;
/** Matches the options of `cp` and `install` with which the last operand isn't the target. */
const OTHER_FORM = /^(-t|--target-directory.*|-d)$/;

/**
 * Fakes the copy of a file that only the real image has. A file becomes a program that runs the generic server, and a directory stays
 * empty.
 */
function copyPlaceholder({ files, argv }: Process, source: string, target: string): void {
  const isDirectory = /\*|\/\.?$/.test(source) || (argv.some((word) => /^-[a-z]*[rRa]/.test(word)) && !source.includes('bin/'));
  if (isDirectory) return files.makeDirectory(target, { recursive: true });
  const path = files.stat(target)?.kind === 'directory' ? `${target}/${baseName(source)}` : target;
  if (!files.stat(path)) files.write(path, executableText(SERVER_PATH), { mode: 0o755 });
}

/** Whether a glob could match files written by one of the image's own programs, which the lab only pretends to run. */
function mayBeGenerated({ files }: Process, facts: ImageFacts | undefined, hints: Hints, path: string): boolean {
  if (!facts?.binaries || !path.includes('*') || isOfConfigMap(hints, path)) return false;
  const scripts = scriptsOf(files, hints);
  return facts.binaries
    .trim()
    .split(/\s+/)
    .some((name) => mentions(scripts, name));
}

/** Wraps `cp` or `install`. A missing source on a volume is still an error, unless the image could have generated it. */
export const copyingOwnFiles =
  (tool: () => Program, facts: ImageFacts | undefined): Program =>
  async (process) => {
    const { argv, cwd, files, name, stderr } = process;
    if (!(MAIN_VARIABLE in process.env) || argv.some((word) => OTHER_FORM.test(word))) return tool()(process);
    const hints = readHints(files);
    const sources = argv.filter((word, at) => !word.startsWith('-') && !(name === 'install' && VALUE_OPTION.test(argv[at - 1] ?? '')));
    const target = resolvePath(cwd, sources.pop() ?? '.');
    const own = sources.filter((source) => {
      const path = resolvePath(cwd, source);
      if (files.stat(path)) return false;
      return !hints.mountPaths.some((mount) => isWithin(path, cleanPath(mount))) || mayBeGenerated(process, facts, hints, path);
    });
    if (own.length === 0) return tool()(process);
    for (const source of own) {
      try {
        copyPlaceholder(process, source, target);
      } catch (error) {
        if (!(error instanceof FileError)) throw error;
        await stderr.write(`${name}: cannot create '${target}': ${error.message}\n`);
        return 1;
      }
      await stderr.write(`SIMULATED: the lab doesn't have this image's ${source}, so it copied a placeholder.\n`);
    }
    return own.length === sources.length ? 0 : tool()({ ...process, argv: argv.filter((word) => !own.includes(word)) });
  };
