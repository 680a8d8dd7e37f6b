/** The programs that guides use to add a repository to apt. */
import type { Program } from '#host';
import { applet, readBytes, resolvePath, UsageError } from '#shell';
import { removeFile, unpackFile } from './contents.ts';
import { dearmor } from './gpg.ts';
import { parseLine } from './sources.ts';
import { update } from './update.ts';

export const lsbRelease: Program = applet(
  { flags: 'aidrcs', long: { all: 'a', id: 'i', description: 'd', release: 'r', codename: 'c', short: 's' } },
  async ({ files, stdout }, options) => {
    const values = new Map([...files.readText('/etc/os-release').matchAll(/^(\w+)="?([^"\n]*)/gm)].map(([, key, value]) => [key, value]));
    const rows = [
      ['i', 'Distributor ID', values.get('ID')?.replace(/^./, (letter) => letter.toUpperCase())],
      ['d', 'Description', values.get('PRETTY_NAME')],
      ['r', 'Release', values.get('VERSION_ID')],
      ['c', 'Codename', values.get('VERSION_CODENAME')],
    ] as const;
    if (stdout.terminal) await stdout.write('No LSB modules are available.\n');
    for (const [flag, label, value = 'n/a'] of rows)
      if (options.last('a', flag)) await stdout.write(`${options.has('s') ? '' : `${label}:\t`}${value}\n`);
    return 0;
  },
);

export const aptKey: Program = applet({ flags: '', values: 'k', long: { keyring: 'k' } }, async (process, options) => {
  const { files, cwd, stdin, stdout, stderr } = process;
  const [verb, path = '-'] = options.operands;
  if (verb !== 'add') throw new UsageError('the lab supports only "apt-key add FILE"');
  await stderr.write('Warning: apt-key is deprecated. Manage keyring files in trusted.gpg.d instead (see apt-key(8)).\n');
  const key = dearmor(path === '-' ? new TextDecoder().decode(await readBytes(stdin)) : files.readText(resolvePath(cwd, path)));
  if (!key) return stderr.write('gpg: no valid OpenPGP data found.\n').then(() => 2);
  files.append(resolvePath(cwd, options.value('k') ?? '/etc/apt/trusted.gpg'), key);
  await stdout.write('OK\n');
  return 0;
});

export const addAptRepository: Program = applet(
  { flags: 'ynru', long: { yes: 'y', 'no-update': 'n', remove: 'r', update: 'u' } },
  async (process, options) => {
    const { files, stdin, stdout } = process;
    const line = options.operands.join(' ').replace(/\s+/g, ' ').trim();
    const [source] = line.startsWith('deb ') ? parseLine(line, 1, 'the command line') : [];
    if (!source) throw new UsageError('the lab supports only a whole line, such as "deb URL SUITE COMPONENT"');
    const path = `/etc/apt/sources.list.d/archive_uri-${source.url.replace(/[^\w-]+/g, '_')}-bookworm.list`;
    await stdout.write(`Repository: '${line}'\n${options.has('r') ? 'Removing' : 'Adding'} repository.\n`);
    if (stdin.terminal && !options.has('y')) {
      await stdout.write('Press [ENTER] to continue or Ctrl-c to cancel.');
      if (!(await stdin.read())) return 1;
    }
    if (options.has('r')) removeFile(files, path);
    else unpackFile(files, { path, text: `${line}\n` });
    return options.has('n') ? 0 : update(process);
  },
);
