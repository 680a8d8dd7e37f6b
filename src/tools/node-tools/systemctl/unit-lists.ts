/** `systemctl list-units` and `list-unit-files`, with their filters. */
import type { Process } from '#host';
import type { GivenOptions } from '#shell';
import { compileGlob } from '#stdlib';
import { fullName, unitFileNames, type UnitStatus } from '#systemd';
import { linksOf } from './file-verbs.ts';
import { listed } from './options.ts';
import { listText, unitFilesText } from './unit-text.ts';

const TYPES: readonly string[] = 'service mount swap socket target device automount timer path slice scope'.split(' ');

/** Returns the states that --state can match for a unit. In the lab, a unit that keeps restarting also counts as failed. */
const statesOf = ({ definition, state, subState }: UnitStatus): string[] => [
  definition.loadState,
  state,
  subState,
  ...(subState === 'auto-restart' ? ['failed'] : []),
];

/** Prints the units, or their files, that match the patterns, --type and --state. */
export async function listUnits(process: Process, units: readonly UnitStatus[], options: GivenOptions): Promise<number> {
  const [verb, ...patterns] = options.operands;
  const isFiles = verb === 'list-unit-files';
  const types = listed(options, 't');
  if (types.includes('help')) return process.stdout.write(`Available unit types:\n${TYPES.join('\n')}\n`).then(() => 0);
  const unknown = types.find((type) => !TYPES.includes(type));
  if (unknown !== undefined) {
    await process.stderr.write(`Unknown unit type or load state '${unknown}'.\nUse -t help to see a list of allowed values.\n`);
    return 1;
  }
  const states = [...listed(options, 'state'), ...(options.has('failed') ? ['failed'] : [])];
  const globs = patterns.map((pattern) => compileGlob(pattern));
  const isShown = (name: string, own: readonly string[]): boolean =>
    (types.length === 0 || types.some((type) => fullName(name).endsWith(`.${type}`))) &&
    (globs.length === 0 || globs.some((glob) => glob.matches(fullName(name)) || glob.matches(name))) &&
    (states.length === 0 || own.some((state) => states.includes(state)));
  const files = unitFileNames(process.files)
    .map((name) => ({ name, state: linksOf(process).state(name) ?? 'bad' }))
    .filter(({ name, state }) => isShown(name, [state]));
  const loaded = units.filter(
    (unit) => isShown(unit.name, statesOf(unit)) && (unit.state !== 'inactive' || states.length > 0 || options.has('a')),
  );
  const [shown, text] = isFiles ? [files, unitFilesText(files)] : [loaded, listText(loaded)];
  const rows = text.split('\n').slice(1, shown.length + 1);
  await process.stdout.write(options.has('no-legend') ? rows.map((row) => `${row}\n`).join('') : text);
  return isFiles && shown.length === 0 ? 1 : 0;
}
