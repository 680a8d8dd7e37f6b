/** Handles `--version`, `--help` and flag errors for a component. */
import type { Process, Program, Importer } from '#host';
import { FlagError } from '#stdlib';
import { hasFlag } from './component-flags.ts';

export interface ComponentManual {
  readonly name: string;
  readonly about: string;
  /** Each flag is a line `name|type|default|description`. A line without `|` is a group's heading. A long list loads on first use. */
  readonly flags: string | Importer<string>;
  /** Whether a flag error also prints the usage, which is cobra's default. */
  readonly printsUsage?: boolean;
}

/** Formats a flag's help line as cobra does, split into the name with its type and the description with its default. */
function flagLine(line: string): { head: string; text: string } {
  const [name = '', type = '', preset = '', about = ''] = line.split('|');
  const head = name === 'v' ? `  -v, --v ${type}` : `      --${name}${type ? ` ${type}` : ''}`;
  return { head, text: `${about}${preset ? ` (default ${preset})` : ''}` };
}

const GLOBAL = ['Global flags:', 'help|||help for COMPONENT', 'version|version[=true]||print the version and exit'];

async function helpText(process: Process, { name, about, flags }: ComponentManual): Promise<string> {
  const list = typeof flags === 'string' ? flags : await process.load(flags);
  const lines = [...list.split('\n'), ...GLOBAL.map((line) => line.replace('COMPONENT', name))];
  const heads = lines.filter((line) => line.includes('|')).map((line) => flagLine(line).head.length);
  const width = Math.max(...heads) + 3;
  const body = lines.map((line) => {
    if (!line.includes('|')) return `\n${line}\n`;
    const { head, text } = flagLine(line);
    return `${head.padEnd(width)}${text}`;
  });
  return `${about}\n\nUsage:\n  ${name} [flags]\n${body.join('\n')}\n`;
}

/** Wraps a program so that `-h` prints its help. */
const withHelp =
  (program: Program, manual: ComponentManual): Program =>
  async (process) => {
    if (!hasFlag('help', process.argv)) return program(process);
    await process.stdout.write(await helpText(process, manual));
    return 0;
  };

/** Wraps a program so that a FlagError is reported as cobra does. */
const withFlagErrors =
  (program: Program, manual: ComponentManual): Program =>
  async (process) => {
    try {
      return await program(process);
    } catch (error) {
      if (!(error instanceof FlagError)) throw error;
      const usage = manual.printsUsage ? `${(await helpText(process, manual)).slice(manual.about.length + 2)}\n` : '';
      await process.stderr.write(`${usage}Error: ${error.message}\n`);
      return 1;
    }
  };

/** Wraps a program to handle `--help`, `--version` and flag errors. `versionOf` returns the whole version line. */
export const withManual = (program: Program, manual: ComponentManual, versionOf: (process: Process) => string): Program => {
  const started = withHelp(withFlagErrors(program, manual), manual);
  return async (process) => {
    if (!hasFlag('version', process.argv)) return started(process);
    await process.stdout.write(`${versionOf(process)}\n`);
    return 0;
  };
};
