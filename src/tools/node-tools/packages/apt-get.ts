/** apt-get and apt. To install or remove packages, they print the planned changes, ask for confirmation and then apply them. */
import { discardWriter, type Process, type Program } from '#host';
import { compareVersions } from '#releases';
import {
  APT_OPTIONS,
  aptProgram,
  commandWithout,
  confirmChanges,
  resolvePath,
  UsageError,
  withOptionSpec,
  type GivenOptions,
} from '#shell';
import { applyPlan } from './apply.ts';
import { readArchive, type Archive, type KnownPackage, packagesMatching, unableToLocate } from './archive.ts';
import { packageInFile } from './contents.ts';
import { packageRecords, writeRecords } from './database.ts';
import { isUpgradable, query } from './holds-and-queries.ts';
import { planInstall, planRemoval, removeUnneeded, type Plan } from './plan.ts';
import { update } from './update.ts';

const USAGE = 'apt 2.6.1 (amd64)\nUsage: apt-get [options] update|upgrade|install|remove|purge|autoremove PACKAGE[=VERSION]...\n';
const UPGRADES: readonly string[] = ['upgrade', 'dist-upgrade', 'full-upgrade'];
const REMOVALS: readonly string[] = ['remove', 'purge', 'autoremove', 'autopurge'];

function classify({ install, remove, named }: Plan) {
  const changed = install.filter(({ installed, version }) => installed && installed.version !== version);
  const down = changed.filter(({ installed, version }) => compareVersions(version, installed!.version) < 0);
  return {
    down,
    up: changed.filter((each) => !down.includes(each)),
    added: install.filter(({ installed }) => !installed),
    additional: install.filter(({ name }) => !named.has(name)),
    again: install.filter(({ installed, version }) => installed?.version === version),
    held: [...changed, ...remove].filter(({ installed }) => installed?.isHeld),
  };
}

function summaryOf(plan: Plan, archive: Archive, isUpgrade: boolean, isPurge: boolean): string {
  const { up, down, added, additional, again, held } = classify(plan);
  const touched = [...plan.install, ...plan.remove].map(({ name }) => name);
  const kept = [...archive.values()].filter((each) => isUpgradable(each) && !touched.includes(each.name));
  const section = (title: string, list: readonly KnownPackage[], mark = ''): string[] => {
    const names = list.map(({ name }) => name + mark).sort();
    return list.length > 0 ? [`The following ${title}:`, `  ${names.join(' ')}`] : [];
  };
  const count = ({ length }: readonly KnownPackage[], what: string): string => (length > 0 ? ` ${length} ${what},` : '');
  return [
    ...plan.messages,
    ...(isUpgrade ? ['Calculating upgrade... Done'] : []),
    ...section('additional packages will be installed', additional),
    ...section('packages will be REMOVED', plan.remove, isPurge ? '*' : ''),
    ...section('NEW packages will be installed', added),
    ...section('packages have been kept back', isUpgrade ? kept : []),
    ...section('held packages will be changed', held),
    ...section('packages will be upgraded', up),
    ...section('packages will be DOWNGRADED', down),
    `${up.length} upgraded, ${added.length} newly installed,${count(again, 'reinstalled')}${count(down, 'downgraded')} ${plan.remove.length} to remove and ${kept.length} not upgraded.\n`,
  ].join('\n');
}

const simulationOf = ({ install, remove }: Plan, isPurge: boolean): string =>
  [
    ...remove.map(({ name, installed }) => `${isPurge ? 'Purg' : 'Remv'} ${name}${installed ? ` [${installed.version}]` : ''}\n`),
    ...install.map(({ name, installed, version }) => `Inst ${name}${installed ? ` [${installed.version}]` : ''} (${version} [amd64])\n`),
    ...install.map(({ name, version }) => `Conf ${name} (${version} [amd64])\n`),
  ].join('');

/** Throws UsageError if the options don't allow the plan. */
function checkAllowed(plan: Plan, options: GivenOptions): void {
  const { held, down } = classify(plan);
  const refuses = (flag: string): boolean => options.has('y') && !options.has(flag) && !options.has('force-yes');
  if (plan.remove.length > 0 && options.has('no-remove')) throw new UsageError('E: Packages need to be removed but remove is disabled.');
  if (held.length > 0 && refuses('allow-change-held-packages') && !options.has('ignore-hold'))
    throw new UsageError('E: Held packages were changed and -y was used without --allow-change-held-packages.');
  if (down.length > 0 && refuses('allow-downgrades'))
    throw new UsageError('E: Packages were downgraded and -y was used without --allow-downgrades.');
}

/** Throws UsageError with every unknown package of an installation, so that one corrected command is enough. */
function checkNames(process: Process, archive: Archive, options: GivenOptions): void {
  const nameOf = (word: string): string => word.split('=')[0]!;
  const missing = options.operands
    .slice(1)
    .filter((word) => !word.endsWith('.deb') && packagesMatching(archive, nameOf(word)).length === 0);
  if (missing.length > 0)
    throw new UsageError([...unableToLocate(missing.map(nameOf)), ...commandWithout(process, options, missing)].join('\n'));
}

function planOf({ files, cwd }: Process, archive: Archive, options: GivenOptions, isPurge: boolean): Plan {
  const [verb = '', ...given] = options.operands;
  const words = given.map((word) => (word.endsWith('.deb') ? packageInFile(files, resolvePath(cwd, word)) : word));
  const upgrades = [...archive.values()]
    .filter((each) => UPGRADES.includes(verb) && isUpgradable(each) && (!each.installed!.isHeld || options.has('ignore-hold')))
    .map(({ name }) => name)
    .filter((name) => !words.some((word) => word.split('=')[0] === name));
  const leftovers = isPurge ? packageRecords(files).map(({ name }) => name) : [];
  const plan = REMOVALS.includes(verb)
    ? planRemoval(archive, words, leftovers)
    : planInstall(archive, [...words, ...upgrades], (option) => option === verb || options.has(option));
  if (verb.startsWith('auto') || options.last('auto-remove', 'autoremove')) removeUnneeded(plan, archive);
  return plan;
}

async function change(process: Process, options: GivenOptions, verb: string): Promise<number> {
  const { stdout, files } = process;
  await stdout.write('Reading package lists... Done\nBuilding dependency tree... Done\nReading state information... Done\n');
  const isPurge = verb.endsWith('purge') || options.has('purge');
  const archive = readArchive(process);
  if (!REMOVALS.includes(verb)) checkNames(process, archive, options);
  const plan = planOf(process, archive, options, isPurge);
  await stdout.write(summaryOf(plan, archive, UPGRADES.includes(verb), isPurge));
  checkAllowed(plan, options);
  if (options.has('s')) return stdout.write(simulationOf(plan, isPurge)).then(() => 0);
  const { up, down, additional } = classify(plan);
  const asks = [...up, ...down, ...additional, ...plan.remove, ...(options.has('assume-no') ? plan.install : [])].length > 0;
  if (asks && !(await confirmChanges(process, options))) return 1;
  for (const [at, { name, version, offers }] of plan.install.entries())
    if (offers.has(version)) await stdout.write(`Get:${at + 1} ${offers.get(version)!} ${name} ${version}\n`);
  if (options.has('d')) return stdout.write('Download complete and in download only mode\n').then(() => 0);
  await applyPlan(process, plan, isPurge);
  for (const record of verb === 'install' ? packageRecords(files) : []) {
    if (!record.isAutomatic || !plan.named.has(record.name)) continue;
    writeRecords(files, [{ ...record, isAutomatic: false }]);
    await stdout.write(`${record.name} set to manually installed.\n`);
  }
  return 0;
}

async function run(given: Process, options: GivenOptions): Promise<number> {
  const [verb] = options.last('h', 'v') ? [] : options.operands;
  if (verb === undefined) return given.stdout.write(USAGE).then(() => 0);
  // -qq prints only errors, and implies -y.
  const isSilent = options.values('q').length > 1 && !options.has('s');
  if (isSilent && !options.has('y')) return aptProgram(run)({ ...given, argv: ['-y', ...given.argv] });
  const process = isSilent ? { ...given, stdout: discardWriter } : given;
  if (verb === 'update') return update(process);
  // There's nothing to clean, because the lab doesn't keep downloaded archives.
  if (verb === 'clean' || verb === 'autoclean') return 0;
  return ['install', 'reinstall', ...UPGRADES, ...REMOVALS].includes(verb) ? change(process, options, verb) : query(given, options);
}

export const aptGet: Program = withOptionSpec(APT_OPTIONS, aptProgram(run));
