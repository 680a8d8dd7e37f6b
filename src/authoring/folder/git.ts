/** Reads a Git checkout's origin and ignore rules from its files, so Git doesn't have to be installed. Config includes aren't followed. */
import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import ignore, { type Ignore } from 'ignore';
import { optionalText, pathInside, realPath } from './paths.ts';

interface Checkout {
  readonly root: string;
  readonly gitFolder: string;
  /** Each worktree has its own. */
  readonly indexFolder: string;
}

export function findCheckout(folder: string): Checkout | undefined {
  const dotGit = join(folder, '.git');
  if (!existsSync(dotGit)) return dirname(folder) === folder ? undefined : findCheckout(dirname(folder));
  // In a worktree or a submodule, .git is a file that names the real folder.
  const own = resolve(folder, /^gitdir: (.+)/.exec(optionalText(dotGit))?.[1] ?? '.git');
  return { root: folder, indexFolder: own, gitFolder: resolve(own, optionalText(join(own, 'commondir')).trim()) };
}

function configValue(file: string, section: string, key: string): string | undefined {
  let isInSection = false;
  for (const line of optionalText(realPath(file)).split('\n')) {
    if (line.trim().startsWith('[')) isInSection = line.trim().toLowerCase().startsWith(`[${section}]`);
    const [, name, quoted, plain] = /^\s*(\w+)\s*=\s*(?:"([^"]*)"|([^#;]*))/.exec(line) ?? [];
    if (isInSection && name?.toLowerCase() === key) return quoted ?? plain?.trim();
  }
  return undefined;
}

/** Turns any form of a remote into a web URL without credentials. Returns undefined for a local path. */
export function repositoryUrl(remote: string): string | undefined {
  const full = remote.includes('://') ? remote : remote.replace(/^([^/\\:]{2,}):\/?/, 'ssh://$1/');
  if (!/^(https?|ssh|git|git\+ssh|git\+https):\/\//i.test(full) || !URL.canParse(full)) return undefined;
  const { protocol, origin, hostname, pathname } = new URL(full);
  const path = pathname.replace(/(\.git)?\/?$/, '');
  // Reject a path with an @, which is the remainder of a password that contains an unescaped slash.
  if (path === '' || path.includes('@')) return undefined;
  return (protocol.startsWith('http') ? origin : `https://${hostname.toLowerCase()}`) + path;
}

export const originOf = ({ gitFolder }: Checkout): string | undefined => configValue(join(gitFolder, 'config'), 'remote "origin"', 'url');

/** The ignore files that apply in a folder, the innermost first. */
export type IgnoreRules = readonly { readonly base: string; readonly patterns: Ignore }[];

const noPatterns = (): Ignore => ignore({ allowRelativePaths: true, ignorecase: process.platform !== 'linux' });

export function isIgnored(rules: IgnoreRules, path: string, isFolder: boolean): boolean {
  for (const { base, patterns } of rules) {
    const { ignored, unignored } = patterns.test(pathInside(base, path) + (isFolder ? '/' : ''));
    if (ignored || unignored) return ignored;
  }
  return false;
}

/** Returns the ignore rules that apply inside `folder`. If `folder` itself is ignored, that doesn't carry over to the files in it. */
export function enterFolder(rules: IgnoreRules, folder: string): IgnoreRules {
  const outer = rules.map(({ base, patterns }) => {
    const path = pathInside(base, folder);
    if (!path || !patterns.ignores(`${path}/`)) return { base, patterns };
    return {
      base,
      patterns: noPatterns()
        .add(patterns)
        .add(`!/${path.replace(/[^/]+/g, '*')}/`),
    };
  });
  const text = optionalText(join(folder, '.gitignore'));
  return text === '' ? outer : [{ base: folder, patterns: noPatterns().add(text) }, ...outer];
}

function excludesOf({ root, gitFolder }: Checkout): IgnoreRules {
  const userFolder = join(process.env['XDG_CONFIG_HOME'] || join(homedir(), '.config'), 'git');
  const configs = [join(gitFolder, 'config'), join(homedir(), '.gitconfig'), join(userFolder, 'config')];
  const named = configs.map((file) => configValue(file, 'core', 'excludesfile')).find(Boolean);
  const files = [join(gitFolder, 'info/exclude'), named?.replace(/^~/, homedir) ?? join(userFolder, 'ignore')];
  return files.map((file) => ({ base: root, patterns: noPatterns().add(optionalText(realPath(resolve(root, file)))) }));
}

/** Collects the rules from the checkout's root down to `folder`. Without a checkout, they start at `top`. */
export function ignoreRulesOf(folder: string, top: string): IgnoreRules {
  const checkout = findCheckout(folder);
  const rulesIn = (each: string): IgnoreRules =>
    enterFolder(pathInside(checkout?.root ?? top, each) ? rulesIn(dirname(each)) : checkout ? excludesOf(checkout) : [], each);
  return rulesIn(folder);
}
