/** The command line of vi and vim. The editor itself loads on first use. */
import type { Program } from '#host';
import { errorMessage } from '#stdlib';
import { applet, UsageError } from '../applet.ts';
import type { OptionSpec } from '../options.ts';
import type { Programs } from '../program.ts';

/** -n, -N, -f, -X and --noplugin are accepted and have no effect, because they turn off features that this editor lacks. */
const OPTIONS: OptionSpec = {
  flags: 'RMmnNbCfoOpXh',
  values: 'cuiT',
  ignored: 'CoOp',
  long: { help: 'h' },
  longFlags: ['clean', 'noplugin', 'version'],
  longValues: ['cmd'],
};

const VERSION = 'This is the editor of Tabernetes, which follows Vim 9.0.\n';
const USAGE = `Usage: vim [OPTION]... [FILE]...
Edit text files. With - as the FILE, edit standard input.

  +N, +/PATTERN, +  start at a line, at the first match, or at the end
  -c COMMAND        run a command after reading the file
  --cmd COMMAND     run a command before reading the vimrc
  -u FILE           read this file instead of ~/.vimrc, or NONE
  --clean           use the default settings
  -R                write only with :w!
  -m, -M            don't allow writing, or any change
  -b                don't add a missing final newline

In the editor, :help lists the main keys.
`;

const importVim = (): Promise<typeof import('../vim/vim.ts')> => import('../vim/vim.ts');

export const vi = (programs: Programs): Program =>
  applet(OPTIONS, async (process, options) => {
    if (options.has('h') || options.has('version')) {
      await process.stdout.write(options.has('h') ? USAGE : VERSION);
      return 0;
    }
    if (options.operands.includes('')) throw new UsageError(`usage: ${process.name} FILE`);
    const { runVim } = await process.load(importVim).catch((error: unknown) => {
      throw new UsageError(`Input/output error (${errorMessage(error)})`, 126);
    });
    return runVim(process, programs, options);
  });
