/** `systemctl list-units` and `list-unit-files`, with their filters. The lab has only service units. */
import type { Process } from '#host';
import type { GivenOptions } from '#shell';
import { compileGlob } from '#stdlib';
import type { UnitStatus } from '#systemd';
import { listed } from './options.ts';
import { listText, subOf, unitFilesText } from './unit-text.ts';

const TYPES: readonly string[] = 'service mount swap socket target device automount timer path slice scope'.split(' ');

/** The words by which --state selects a loaded unit. One that keeps restarting counts as failed here. */
const statesOf = (unit: UnitStatus): string[] => ['loaded', unit.state, subOf(unit), ...(unit.state === 'activating' ? ['failed'] : [])];

const fileStatesOf = ({ isEnabled }: UnitStatus): string[] => [isEnabled ? 'enabled' : 'disabled'];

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
  const shown = units.filter(
    (unit) =>
      (types.length === 0 || types.includes('service')) &&
      (globs.length === 0 || globs.some((glob) => glob.matches(`${unit.name}.service`) || glob.matches(unit.name))) &&
      (states.length === 0 || (isFiles ? fileStatesOf(unit) : statesOf(unit)).some((state) => states.includes(state))),
  );
  const text = isFiles ? unitFilesText(shown) : listText(shown);
  const rows = text.split('\n').slice(1, shown.length + 1);
  await process.stdout.write(options.has('no-legend') ? rows.map((row) => `${row}\n`).join('') : text);
  return isFiles && shown.length === 0 ? 1 : 0;
}
