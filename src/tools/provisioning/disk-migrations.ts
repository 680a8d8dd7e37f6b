/** The migrations of a machine's files, numbered by the stored format. They run at each start, after provisioning. */
import { FileError, readIfFile, type Files, type MachineFacts } from '#host';
import { DEBIAN_GROUPS, DEBIAN_USERS } from '#shell';
import { migrate, type Migration } from '#stdlib';
import { kernelFiles, writeMissing } from './machine-files.ts';

/** A boot writes /proc/sys, but a machine that resumes has only the parameters that its version of the lab knew. */
function addKernelParameters(files: Files, facts: MachineFacts): Files {
  writeMissing(files, Object.fromEntries(Object.entries(kernelFiles(facts)).filter(([path]) => path.startsWith('/proc/sys/'))));
  return files;
}

/** Adds Debian's standard accounts to a file without `daemon`. It skips names and IDs that are taken. */
function addStandardAccounts(files: Files): Files {
  for (const [path, standard] of Object.entries({ '/etc/passwd': DEBIAN_USERS, '/etc/group': DEBIAN_GROUPS })) {
    const text = readIfFile(files, path);
    if (!text?.endsWith('\n') || /^daemon:/m.test(text)) continue;
    const known = text.split('\n').map((line) => line.split(':'));
    const missing = standard.split(/(?<=\n)/).filter((line) => {
      const [name, , id] = line.split(':');
      return !known.some((fields) => fields[0] === name || fields[2] === id);
    });
    if (missing.length > 0) files.append(path, missing.join(''));
  }
  return files;
}

const MIGRATIONS: readonly Migration<Files, MachineFacts>[] = [
  { format: 7, convert: addKernelParameters },
  { format: 9, convert: addStandardAccounts },
];

export function migrateDisk(files: Files, facts: MachineFacts): void {
  try {
    migrate(MIGRATIONS, files, facts);
  } catch (error) {
    // Ignore a file error, such as a full disk. The machine can start without these steps, and tries again at its next start.
    if (!(error instanceof FileError)) throw error;
  }
}
