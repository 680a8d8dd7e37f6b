/** apt-get and apt: update, install with a version, upgrade. There is no Internet: what can be installed is what archive.ts knows. */
import type { Process, Program } from '#host';
import { compareVersions, olderReleaseNote } from '#releases';
import { aptProgram, confirmChanges, isOnMirror, SMALL_MIRROR, unpackFromMirror, UsageError, type GivenOptions } from '#shell';
import { availableVersions, offersOf, versionMatching } from './archive.ts';
import { installCniPlugins } from './cni-plugins.ts';
import { installedPackages, recordPackage, type InstalledPackage } from './database.ts';
import { update } from './update.ts';

/** Lab time that unpacking one package takes. */
const INSTALL_MS = 1_500;

/** A package and the version it is to have. */
interface Wanted {
  readonly present: InstalledPackage;
  readonly version: string;
}

function wantedOf({ files }: Process, words: readonly string[]): Wanted[] {
  const installed = installedPackages(files);
  return words.map((word) => {
    const [name = '', pattern] = word.split('=');
    const present = installed.find((found) => found.name === name);
    if (!present) throw new UsageError(`E: Unable to locate package ${name}\n${SMALL_MIRROR}`);
    const versions = availableVersions(files, present);
    const version = pattern === undefined ? versions[0] : versionMatching(versions, pattern);
    if (version === undefined) throw new UsageError(`E: Version '${pattern}' for '${name}' was not found`);
    return { present, version };
  });
}

async function install(process: Process, options: GivenOptions, words: readonly string[]): Promise<number> {
  const { files, stdout, clock } = process;
  await stdout.write('Reading package lists... Done\nBuilding dependency tree... Done\nReading state information... Done\n');
  const installed = installedPackages(files).map(({ name }) => name);
  const missing = [...new Set(words)].filter((word) => !installed.includes(word) && isOnMirror(word));
  const added = options.has('only-upgrade') ? [] : missing;
  const wanted = wantedOf(
    process,
    words.filter((word) => !missing.includes(word)),
  );
  const isReinstall = options.has('reinstall') || options.operands[0] === 'reinstall';
  const again: Wanted[] = [];
  for (const { present, version } of wanted) {
    if (present.version !== version) continue;
    if (!isReinstall) await stdout.write(`${present.name} is already the newest version${version && ` (${version})`}.\n`);
    else if (offersOf(files, present).has(version)) again.push({ present, version });
    else await stdout.write(`Reinstallation of ${present.name} is not possible, it cannot be downloaded.\n`);
  }
  const changed = options.has('no-upgrade') ? [] : wanted.filter(({ present, version }) => present.version !== version);
  const changes = [...changed, ...again];
  const names = (title: string, list: readonly Wanted[]): string =>
    list.length === 0 ? '' : `${title}\n  ${list.map(({ present }) => present.name).join(' ')}\n`;
  const isDown = ({ present, version }: Wanted): boolean => compareVersions(version, present.version) < 0;
  const [down, up, held] = [
    changed.filter(isDown),
    changed.filter((change) => !isDown(change)),
    changed.filter(({ present }) => present.isHeld),
  ];
  if (added.length > 0) await stdout.write(`The following NEW packages will be installed:\n  ${added.join(' ')}\n`);
  await stdout.write(
    `${names('The following held packages will be changed:', held)}${names('The following packages will be upgraded:', up)}${names('The following packages will be DOWNGRADED:', down)}${up.length} upgraded, ${added.length} newly installed,${again.length > 0 ? ` ${again.length} reinstalled,` : ''}${down.length > 0 ? ` ${down.length} downgraded,` : ''} 0 to remove and 0 not upgraded.\n`,
  );
  if (changes.length + added.length === 0) return 0;
  const allows = (flag: string): boolean => options.has(flag) || options.has('force-yes');
  const isAssumed = options.has('y');
  if (held.length > 0 && isAssumed && !allows('allow-change-held-packages'))
    throw new UsageError('E: Held packages were changed and -y was used without --allow-change-held-packages.');
  if (down.length > 0 && isAssumed && !allows('allow-downgrades'))
    throw new UsageError('E: Packages were downgraded and -y was used without --allow-downgrades.');
  if (options.has('s')) {
    for (const name of added) await stdout.write(`Inst ${name}\nConf ${name}\n`);
    for (const { present, version } of changes) await stdout.write(`Inst ${present.name} [${present.version}] (${version} [amd64])\n`);
    for (const { present, version } of changes) await stdout.write(`Conf ${present.name} (${version} [amd64])\n`);
    return 0;
  }
  if (changed.length > 0 && !(await confirmChanges(process, options))) return 1;
  for (const [at, { present, version }] of changes.entries())
    await stdout.write(`Get:${at + 1} ${offersOf(files, present).get(version)!} ${present.name} ${version}\n`);
  if (options.has('d')) return stdout.write('Download complete and in download only mode\n').then(() => 0);
  for (const name of added) await unpackFromMirror(process, name);
  for (const { present, version } of changes) {
    await clock.sleep(INSTALL_MS);
    await stdout.write(
      `Preparing to unpack .../${present.name}_${version}_amd64.deb ...\nUnpacking ${present.name} (${version}) over (${present.version}) ...\n`,
    );
    if (present.name === 'kubernetes-cni') installCniPlugins(files);
    // Installing a held package releases its hold.
    await recordPackage(files, { ...present, version, isHeld: false });
  }
  for (const { present, version } of changes) await stdout.write(`Setting up ${present.name} (${version}) ...\n`);
  return 0;
}

/** What `upgrade` takes along: whatever has a newer version and is not held. */
const upgradable = ({ files }: Process): InstalledPackage[] =>
  installedPackages(files).filter((each) => !each.isHeld && availableVersions(files, each)[0] !== each.version);

async function list(process: Process, options: GivenOptions, words: readonly string[]): Promise<number> {
  const rows = installedPackages(process.files).flatMap((present) => {
    const { name, version } = present;
    if (words.length > 0 && !words.includes(name)) return [];
    const versions = options.has('a') ? availableVersions(process.files, present) : [version];
    return versions.map((found) => `${name}/unknown ${found} amd64${found === version ? ' [installed]' : ''}\n`);
  });
  await process.stdout.write(`Listing... Done\n${rows.join('')}`);
  return 0;
}

async function run(process: Process, options: GivenOptions): Promise<number> {
  const [verb, ...words] = options.last('h', 'v') ? [] : options.operands;
  switch (verb) {
    case 'update':
      return update(process);
    case 'install':
    case 'reinstall':
      return install(process, options, words);
    case 'upgrade':
    case 'dist-upgrade':
    case 'full-upgrade':
      return install(process, options, [
        ...words,
        ...upgradable(process).flatMap(({ name }) => (words.some((word) => word.split('=')[0] === name) ? [] : [name])),
      ]);
    case 'list':
      return list(process, options, words);
    case 'remove':
    case 'purge':
    case 'autoremove':
      throw new UsageError(
        `E: ${verb}: the programs of this machine are part of the lab and cannot be taken away; systemctl disable stops a service for good`,
      );
    case undefined:
      await process.stdout.write('apt 2.6.1 (amd64)\nUsage: apt-get [options] update|upgrade|install PACKAGE[=VERSION]...\n');
      return 0;
    default:
      throw new UsageError(`E: Invalid operation ${verb}`);
  }
}

export const aptGet: Program = async (process) => {
  const exitCode = await aptProgram(run)(process);
  const note = exitCode && olderReleaseNote(process, process.argv.filter((word) => /^(kube|cri-tools)/.test(word)).join(' '));
  if (note) await process.stderr.write(note);
  return exitCode;
};
