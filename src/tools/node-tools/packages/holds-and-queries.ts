/** apt-mark, apt-cache and dpkg: holds, versions there are, and what is installed. */
import type { Program } from '#host';
import { aptProgram, dpkgWith, UsageError } from '#shell';
import { availableVersions, repositoryOf } from './archive.ts';
import { installedPackages, recordPackage } from './database.ts';

const FAILED = 100;

/** apt-mark hold|unhold|showhold. */
export const aptMark: Program = aptProgram(async ({ files, stdout }, options) => {
  if (options.last('h', 'v'))
    return stdout.write('apt 2.6.1 (amd64)\nUsage: apt-mark [options] hold|unhold|showhold PACKAGE...\n').then(() => 0);
  const [verb = '', ...names] = options.operands;
  const installed = installedPackages(files);
  if (verb === 'showhold') {
    await stdout.write(installed.flatMap(({ name, isHeld }) => (isHeld ? [`${name}\n`] : [])).join(''));
    return 0;
  }
  if (verb !== 'hold' && verb !== 'unhold') throw new UsageError(`E: Invalid operation ${verb}`);
  const isHeld = verb === 'hold';
  const packages = names.map((name) => {
    const found = installed.find((candidate) => candidate.name === name);
    if (!found) throw new UsageError(`E: Unable to locate package ${name}`);
    return found;
  });
  for (const found of packages) {
    const { name } = found;
    if (found.isHeld === isHeld) await stdout.write(`${name} was already ${isHeld ? '' : 'not '}${isHeld ? 'set on hold' : 'on hold'}.\n`);
    else {
      if (!options.has('s')) await recordPackage(files, { ...found, isHeld });
      await stdout.write(isHeld ? `${name} set on hold.\n` : `Canceled hold on ${name}.\n`);
    }
  }
  return 0;
});

/** apt-cache madison|policy. */
export const aptCache: Program = async ({ argv, files, stdout, stderr }) => {
  const [verb = '', ...names] = argv.filter((word) => !word.startsWith('-'));
  if (verb !== 'madison' && verb !== 'policy') {
    await stderr.write(`E: Invalid operation ${verb}\n`);
    return FAILED;
  }
  for (const name of names) {
    const versions = availableVersions(files, name);
    const present = installedPackages(files).find((candidate) => candidate.name === name)?.version;
    if (versions.length === 0) await stderr.write(`N: Unable to locate package ${name}\n`);
    else if (verb === 'madison')
      await stdout.write(versions.map((version) => `${name.padStart(10)} | ${version} | ${repositoryOf(name)}\n`).join(''));
    else {
      const table = versions.map(
        (version) => ` ${version === present ? '***' : '   '} ${version} 500\n        500 ${repositoryOf(name)}\n`,
      );
      await stdout.write(
        `${name}:\n  Installed: ${present ?? '(none)'}\n  Candidate: ${versions[0]!}\n  Version table:\n${table.join('')}`,
      );
    }
  }
  return 0;
};

export const dpkg: Program = dpkgWith(installedPackages);
