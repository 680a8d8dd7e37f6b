/** apt-mark, apt-cache and dpkg: holds, versions there are, and what is installed. */
import type { Program } from '#host';
import { aptProgram, dpkgWith, UsageError } from '#shell';
import { availableVersions, offersOf } from './archive.ts';
import { installedPackages, recordPackage } from './database.ts';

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
export const aptCache: Program = aptProgram(async ({ files, stdout, stderr }, options) => {
  const [verb = '', ...names] = options.operands;
  if (verb !== 'madison' && verb !== 'policy') throw new UsageError(`E: Invalid operation ${verb}`);
  for (const name of names) {
    const present = installedPackages(files).find((candidate) => candidate.name === name);
    if (!present) {
      await stderr.write(`N: Unable to locate package ${name}\n`);
      continue;
    }
    const [versions, offers] = [availableVersions(files, present), offersOf(files, present)];
    const rows = versions.map((version) => {
      const repository = offers.get(version);
      if (verb === 'madison') return repository ? `${name.padStart(10)} | ${version} | ${repository} Packages\n` : '';
      const [priority, origin] = repository ? [500, `${repository} Packages`] : [100, '/var/lib/dpkg/status'];
      return ` ${version === present.version ? '***' : '   '} ${version} ${priority}\n        ${priority} ${origin}\n`;
    });
    const head = verb === 'policy' ? `${name}:\n  Installed: ${present.version}\n  Candidate: ${versions[0]!}\n  Version table:\n` : '';
    await stdout.write(head + rows.join(''));
  }
  return 0;
});

export const dpkg: Program = dpkgWith(installedPackages);
