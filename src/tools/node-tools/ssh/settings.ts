/** ssh takes its settings from the command line, ~/.ssh/config and /etc/ssh/ssh_config, in that order. */
import type { Process } from '#host';
import { matchesPattern, type GivenOptions } from '#shell';
import { fileLines } from '../system/accounts.ts';
import { readSetting } from './access.ts';
import { SshError, userPath } from './command.ts';

/** Returns all values of a setting by its lowercase name. Only the first value applies, except for identity files. */
export type Settings = (name: string) => string[];

const BY_LETTER: Readonly<Record<string, string>> = {
  l: 'User ',
  p: 'Port ',
  i: 'IdentityFile ',
  A: 'ForwardAgent yes',
  a: 'ForwardAgent no',
  L: 'LocalForward ',
  J: 'ProxyJump ',
  o: '',
};
const APPLIED = 'user port hostname identityfile identitiesonly forwardagent connecttimeout stricthostkeychecking userknownhostsfile';
/** The settings that are silently ignored. They concern prompts, notices and the transport, so they'd have no visible effect in the lab. */
const IGNORED_SETTINGS =
  /^(batchmode|loglevel|passwordauthentication|preferredauthentications|checkhostip|compression|serveralive\w+|control\w+)$/;

function matchesHost(host: string, patterns: string): boolean {
  const matching = patterns.split(/\s+/).filter((pattern) => matchesPattern(host, pattern.replace(/^!/, '')));
  return matching.length > 0 && !matching.some((pattern) => pattern.startsWith('!'));
}

export async function readSettings(process: Process, options: GivenOptions, host: string): Promise<Settings> {
  const found = options.sequence.flatMap(({ name = '', value }) => (name in BY_LETTER ? [readSetting(BY_LETTER[name]! + value)] : []));
  const given = options.values('F').filter((name) => name !== 'none' && name !== '/dev/null');
  for (const name of options.has('F') ? given : ['~/.ssh/config', '/etc/ssh/ssh_config']) {
    const path = userPath(process, name);
    if (options.has('F') && !process.files.stat(path)) throw new SshError(`Can't open user config file ${name}: No such file or directory`);
    let applies = true;
    for (const [key, value] of fileLines(process.files, path).map(readSetting)) {
      // Refuse Match and Include, because ignoring them could send the command to the wrong host.
      if (key === 'match' || key === 'include') throw new SshError(`${path}: the lab's ssh doesn't simulate ${key}`);
      if (key === 'host') applies = matchesHost(host, value);
      else if (applies && key !== '') found.push([key, value]);
    }
  }
  for (const [key] of found)
    if (!APPLIED.split(' ').includes(key) && !IGNORED_SETTINGS.test(key))
      await process.stderr.write(`Warning: the lab's ssh doesn't simulate ${key}, so it has no effect.\n`);
  return (name) => found.flatMap(([key, value]) => (key === name ? [value] : []));
}
