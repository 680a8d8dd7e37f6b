/** How systemctl shows units: status, the list of units, the list of unit files, and their properties. */
import type { JournalEntry, UnitStatus } from '#systemd';
import { journalLine } from '../journal-formats.ts';

const DAYS: readonly string[] = ['Sun', 'Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat'];
export const timestampText = (wallMs: number): string =>
  `${DAYS[new Date(wallMs).getUTCDay()]!} ${new Date(wallMs).toISOString().slice(0, 19).replace('T', ' ')} UTC`;

const SPANS = [
  ['d', 86_400],
  ['h', 3_600],
  ['min', 60],
  ['s', 1],
] as const;

/** `2min 3s ago`, the two largest units. */
function ago(ms: number): string {
  let left = Math.max(0, Math.floor(ms / 1_000));
  const texts: string[] = [];
  for (const [unit, seconds] of SPANS) {
    if (left < seconds) continue;
    texts.push(`${Math.floor(left / seconds)}${unit}`);
    left %= seconds;
  }
  return `${texts.length === 0 ? '0s' : texts.slice(0, 2).join(' ')} ago`;
}

const SUB_STATES: Readonly<Record<UnitStatus['state'], string>> = {
  active: 'running',
  activating: 'auto-restart',
  deactivating: 'stop-sigterm',
  inactive: 'dead',
  failed: 'failed',
};
export const subOf = ({ isOneShot, state }: UnitStatus): string => (isOneShot && state === 'active' ? 'exited' : SUB_STATES[state]);

/** What systemd.exec(5) calls an exit code. */
const codeName = (code: number): string => `${code}${{ 0: '/SUCCESS', 1: '/FAILURE', 203: '/EXEC' }[code] ?? '/n/a'}`;

function dropInLines(paths: readonly string[]): string[] {
  const directories = [...new Set(paths.map((path) => path.slice(0, path.lastIndexOf('/'))))];
  return directories.flatMap((directory, at) => {
    const names = paths.filter((path) => path.startsWith(`${directory}/`)).map((path) => path.slice(directory.length + 1));
    return [`${at === 0 ? '    Drop-In: ' : '             '}${directory}`, `             └─${names.join(', ')}`];
  });
}

/** `systemctl status`; `lines` are the newest of its journal. */
export function statusText(unit: UnitStatus, nowMs: number, hostname: string, lines: readonly JournalEntry[]): string {
  const { name, description, isEnabled, state, pid, lastPid, argv, sinceWallMs, exitCode, fragmentPath, dropInPaths, needsReload } = unit;
  const dot = { active: '●', activating: '●', deactivating: '●', failed: '×', inactive: '○' }[state];
  const hasEnded = exitCode !== undefined && pid === undefined;
  const rows = [
    ...(needsReload
      ? [
          `Warning: The unit file, source configuration file or drop-ins of ${name}.service changed on disk. Run 'systemctl daemon-reload' to reload units.`,
        ]
      : []),
    `${dot} ${name}.service - ${description}`,
    `     Loaded: loaded (${fragmentPath}; ${isEnabled ? 'enabled' : 'disabled'}; preset: enabled)`,
    ...dropInLines(dropInPaths),
    `     Active: ${state} (${subOf(unit)})${state === 'activating' || state === 'failed' ? ' (Result: exit-code)' : ''} since ${timestampText(sinceWallMs)}; ${ago(nowMs - sinceWallMs)}`,
    ...(hasEnded ? [`    Process: ${lastPid} ExecStart=${argv.join(' ')} (code=exited, status=${codeName(exitCode)})`] : []),
    ...(pid === undefined
      ? []
      : [`   Main PID: ${pid} (${name})`, `     CGroup: /system.slice/${name}.service`, `             └─${pid} ${argv.join(' ')}`]),
  ];
  return `${rows.join('\n')}\n\n${lines.map((entry) => journalLine(hostname, entry, 'short')).join('')}`;
}

/** `systemctl list-units`. */
export function listText(units: readonly UnitStatus[]): string {
  const width = Math.max(4, ...units.map(({ name }) => name.length + 8));
  const rows = units.map(
    (unit) =>
      `${unit.state === 'failed' ? '●' : ' '} ${`${unit.name}.service`.padEnd(width)} loaded ${unit.state.padEnd(10)} ${subOf(unit).padEnd(12)} ${unit.description}`,
  );
  return `  ${'UNIT'.padEnd(width)} LOAD   ACTIVE     SUB          DESCRIPTION\n${rows.join('\n')}\n\nLegend: LOAD   → Reflects whether the unit definition was properly loaded.\n        ACTIVE → The high-level unit activation state, i.e. generalization of SUB.\n        SUB    → The low-level unit activation state, values depend on unit type.\n\n${units.length} loaded units listed.\n`;
}

/** `systemctl list-unit-files`. */
export function unitFilesText(units: readonly UnitStatus[]): string {
  const width = Math.max(9, ...units.map(({ name }) => name.length + 8));
  const rows = units.map(({ name, isEnabled }) => `${`${name}.service`.padEnd(width)} ${isEnabled ? 'enabled ' : 'disabled'} enabled\n`);
  return `${'UNIT FILE'.padEnd(width)} STATE    PRESET\n${rows.join('')}\n${units.length} unit files listed.\n`;
}

/** The properties that `systemctl show` prints, of those that mean something here. */
export function propertiesOf(unit: UnitStatus): ReadonlyMap<string, string> {
  return new Map([
    ['Type', unit.isOneShot ? 'oneshot' : 'simple'],
    ['Restart', unit.restart],
    ['RestartUSec', `${unit.restartMs / 1_000}s`],
    ['NRestarts', String(unit.restarts)],
    ['MainPID', String(unit.pid ?? 0)],
    ['ExecMainStatus', String(unit.exitCode ?? 0)],
    ['ExecStart', `{ path=${unit.argv[0] ?? ''} ; argv[]=${unit.argv.join(' ')} ; ignore_errors=no }`],
    ['Id', `${unit.name}.service`],
    ['Names', `${unit.name}.service`],
    ['Description', unit.description],
    ['LoadState', 'loaded'],
    ['ActiveState', unit.state],
    ['SubState', subOf(unit)],
    ['FragmentPath', unit.fragmentPath],
    ['DropInPaths', unit.dropInPaths.join(' ')],
    ['UnitFileState', unit.isEnabled ? 'enabled' : 'disabled'],
    ['UnitFilePreset', 'enabled'],
    ['NeedDaemonReload', unit.needsReload ? 'yes' : 'no'],
    ['ActiveEnterTimestamp', unit.state === 'active' ? timestampText(unit.sinceWallMs) : ''],
  ]);
}
