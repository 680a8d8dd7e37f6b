/** Asks a node's programs for their flags. A program either has an `OptionSpec`, or lists its flags in each subcommand's help. */
import { createPipe, readAll, type Program } from '#host';
import { nodeTools } from '#node-tools';
import type { Programs } from '#shell';
import { nodePrograms } from '../../src/cluster/shells/node-shell.ts';
import { optionSpecOf } from '../../src/os/shell/applet.ts';
import { subcommandsIn } from '../../src/os/shell/man/pages.ts';
import { optionLines } from '../../src/os/shell/man/usage.ts';
import type { OptionSpec } from '../../src/os/shell/options.ts';
import { PROGRAM_GROUPS } from '../../src/os/shell/programs/index.ts';
import { services } from '../unit/cluster/shells/root-shell-bench.ts';
import { createTestSimulation } from '../unit/create-test-simulation.ts';

export interface Flag {
  readonly name: string;
  readonly short: string | undefined;
  readonly isBoolean: boolean;
}

/** A program's flags by its first subcommand. Those of the program itself are under the empty name. */
export type FlagsByVerb = ReadonlyMap<string, readonly Flag[]>;

type Help = (path: readonly string[]) => Promise<string>;

const HELP_LIMIT_MS = 10_000;
/** Not every help text lists the flag that printed it. */
const HELP_FLAG: Flag = { name: 'help', short: 'h', isBoolean: true };

/** Matches `-a, --all=false:` (kubectl), `-a, --all[=false]` (etcdctl), `-o, --output string` (cobra) and `--output value, -o` (crictl). */
const FLAG_LINE = /^ +(?:-(?<before>\w), )?--(?<name>[\w-]+)(?<value>\[?=\S*| \S+)?(?:, -(?<after>\w))?(?:$|\t| {2})/gm;

function flagsInHelp(help: string): Flag[] {
  const [supported = ''] = help.split('Not supported in the lab:');
  return [...supported.matchAll(FLAG_LINE)].map(({ groups }) => {
    const { before, name = '', value, after } = groups!;
    return { name, short: before ?? after, isBoolean: value === undefined || /^=(?:true|false):|\[=/.test(value) };
  });
}

/** A letter belongs to its shortest long name. An option whose value is optional counts as Boolean, because it never takes the next word. */
function flagsInSpec(spec: OptionSpec): Flag[] {
  return optionLines(spec).flatMap((line) => {
    const short = /^-(\w)\b/.exec(line)?.[1];
    const names = [...line.matchAll(/--([\w-]+)/g)].map(([, name]) => name!).sort((a, b) => a.length - b.length);
    const isBoolean = !line.endsWith(' VALUE');
    if (names.length === 0) return short ? [{ name: short, short, isBoolean }] : [];
    return names.map((name, at) => ({ name, short: at === 0 ? short : undefined, isBoolean }));
  });
}

async function flagsBelow(help: Help, path: readonly string[]): Promise<Flag[]> {
  const text = await help(path);
  const flags = flagsInHelp(text);
  for (const word of subcommandsIn(text, path).keys()) flags.push(...(await flagsBelow(help, [...path, word])));
  return flags;
}

async function flagsOfSubcommands(help: Help, general: string): Promise<FlagsByVerb> {
  const flags = new Map([['', [HELP_FLAG, ...flagsInHelp(general)]]]);
  for (const verb of subcommandsIn(await help([]), []).keys()) flags.set(verb, await flagsBelow(help, [verb]));
  return flags;
}

/** The programs as their code defines them, without the wrappers that load or trace them. */
async function unwrappedPrograms(): Promise<Programs> {
  const groups = await Promise.all(PROGRAM_GROUPS.map(({ load }) => load()));
  return new Map([...groups.flatMap((list) => list(new Map())), ...nodeTools(new Map(), services)]);
}

export async function askForFlags(names: readonly string[]): Promise<ReadonlyMap<string, FlagsByVerb>> {
  const simulation = createTestSimulation('flags');
  const machine = await simulation.powerOn({ name: 'worker-1', address: '10.0.0.41', zone: 'a' });
  const outputOf = async (name: string, program: Program, argv: readonly string[]): Promise<string> => {
    const { reader, writer } = createPipe(Infinity);
    await simulation.settle(machine.spawn(program, { name, argv, stdout: writer }).exit, HELP_LIMIT_MS, `${name} ${argv.join(' ')}`);
    writer.close();
    return readAll(reader);
  };
  const unwrapped = await unwrappedPrograms();
  const programs = nodePrograms(services, new Map());
  const answers = new Map<string, FlagsByVerb>();
  for (const name of names) {
    const spec = unwrapped.has(name) ? optionSpecOf(unwrapped.get(name)!) : undefined;
    if (spec) {
      answers.set(name, new Map([['', flagsInSpec(spec)]]));
      continue;
    }
    const run = (argv: readonly string[]): Promise<string> => outputOf(name, programs.get(name)!, argv);
    // The help of kubectl and etcdctl leaves out the global flags.
    const general = await run(['kubectl', 'etcdctl'].includes(name) ? ['options'] : ['--help']);
    answers.set(name, await flagsOfSubcommands((path) => run([...path, '--help']), general));
  }
  return answers;
}
