/** dpkg's queries, for nodes and containers. The lab has no package archives, so dpkg can't install any. */
import type { Files, Program } from '#host';
import { compileGlob } from '#stdlib';
import { resolvePath } from '../../paths.ts';

export interface ListedPackage {
  readonly name: string;
  readonly version: string;
  readonly about: string;
  readonly isHeld?: boolean;
  /** Whether the package was removed, and only its configuration files remain. */
  readonly isRemoved?: boolean;
  readonly paths?: readonly string[];
}

const LONG_NAMES = new Map([
  ['-l', '--list'],
  ['-L', '--listfiles'],
  ['-S', '--search'],
  ['-s', '--status'],
  ['-i', '--install'],
]);
const QUERIES = ['--list', '--listfiles', '--search', '--status', '--get-selections', '--print-architecture'];

function listing(packages: readonly ListedPackage[]): string {
  const width = (values: readonly string[], least: number): number => Math.max(least, ...values.map(({ length }) => length));
  const [names, versions] = [
    width(
      packages.map(({ name }) => name),
      14,
    ),
    width(
      packages.map(({ version }) => version),
      12,
    ),
  ];
  const rows = packages.map(
    ({ name, version, isHeld, isRemoved, about }) =>
      `${isRemoved ? 'rc' : isHeld ? 'hi' : 'ii'}  ${name.padEnd(names)} ${version.padEnd(versions)} amd64        ${about}\n`,
  );
  return `Desired=Unknown/Install/Remove/Purge/Hold\n| Status=Not/Inst/Conf-files/Unpacked/halF-conf/Half-inst/trig-aWait/Trig-pend\n|/ Err?=(none)/Reinst-required (Status,Err: uppercase=bad)\n||/ ${'Name'.padEnd(names)} ${'Version'.padEnd(versions)} Architecture Description\n+++-${'='.repeat(names)}-${'='.repeat(versions)}-============-=================================\n${rows.join('')}`;
}

const selectionOf = ({ isHeld, isRemoved }: ListedPackage): string => (isRemoved ? 'deinstall' : isHeld ? 'hold' : 'install');

const statusOf = (one: ListedPackage): string =>
  `Package: ${one.name}\nStatus: ${selectionOf(one)} ok ${one.isRemoved ? 'config-files' : 'installed'}\nVersion: ${one.version}\nDescription: ${one.about}\n`;

function ownedLines({ name, paths = [] }: ListedPackage, pattern: string): string[] {
  const glob = compileGlob(pattern.startsWith('/') ? pattern : `*${pattern}*`);
  return paths.filter((path) => glob.matches(path)).map((path) => `${name}: ${path}\n`);
}

function missingText(action: string, name: string): string {
  if (action === '--status') return `package '${name}' is not installed and no information is available`;
  if (action === '--listfiles') return `package '${name}' is not installed`;
  return action === '--search' ? `no path found matching pattern ${name}` : `no packages found matching ${name}`;
}

function refusalOf(action: string | undefined, operands: readonly string[], exists: (path: string) => boolean): string {
  if (action === undefined) return 'need an action option';
  if (action === '--install' && operands.length === 0) return '--install needs at least one package archive file argument';
  const missing = action === '--install' ? operands.find((path) => !exists(path)) : undefined;
  if (missing !== undefined) return `cannot access archive '${missing}': No such file or directory`;
  return `the lab doesn't support ${action}. It has ${QUERIES.join(', ')}. To change packages, use apt-get.`;
}

/** Returns a dpkg that answers from a system's list of installed packages. */
export const dpkgWith =
  (installedPackages: (files: Files) => readonly ListedPackage[]): Program =>
  async ({ argv, cwd, files, stdout, stderr }) => {
    const options = argv.filter((word) => word.startsWith('-') && word !== '--no-pager').map((word) => LONG_NAMES.get(word) ?? word);
    const names = argv.filter((word) => !word.startsWith('-'));
    const action = options.find((option) => !QUERIES.includes(option)) ?? options[0];
    if (action === undefined || !QUERIES.includes(action)) {
      await stderr.write(`dpkg: error: ${refusalOf(action, names, (path) => files.stat(resolvePath(cwd, path)) !== undefined)}\n`);
      return 2;
    }
    const matches = (pattern: string, one: ListedPackage): boolean =>
      action === '--search' ? ownedLines(one, pattern).length > 0 : compileGlob(pattern).matches(one.name);
    const found = installedPackages(files).filter((one) => names.length === 0 || names.some((pattern) => matches(pattern, one)));
    const missing = names.filter((pattern) => !found.some((one) => matches(pattern, one)));
    const isSelections = action === '--get-selections';
    if (action === '--print-architecture') await stdout.write('amd64\n');
    else if (action === '--status') await stdout.write(found.map(statusOf).join('\n'));
    else if (action === '--listfiles') await stdout.write(found.flatMap(({ paths = [] }) => paths.map((path) => `${path}\n`)).join(''));
    else if (action === '--search') await stdout.write(found.flatMap((one) => names.flatMap((name) => ownedLines(one, name))).join(''));
    else if (isSelections) await stdout.write(found.map((one) => `${one.name}\t\t\t\t\t${selectionOf(one)}\n`).join(''));
    else if (found.length > 0) await stdout.write(listing(found));
    for (const name of missing) await stderr.write(`${isSelections ? 'dpkg' : 'dpkg-query'}: ${missingText(action, name)}\n`);
    return missing.length > 0 && !isSelections ? 1 : 0;
  };
