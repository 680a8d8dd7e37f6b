/**
 * Reads and applies kernel parameters, which are files below /proc/sys. Every machine runs this at boot, so it's separate from sysctl.ts,
 * which would load the shell's programs.
 */
import type { Files } from '#host';

export const ROOT = '/proc/sys';
export const MAIN_FILE = '/etc/sysctl.conf';
/** The directories for sysctl settings. If two files have the same name, the one in the later directory wins. */
const DIRECTORIES: readonly string[] = ['/usr/lib/sysctl.d', '/run/sysctl.d', '/etc/sysctl.d'];

/** Returns the file for a parameter, given as `net.ipv4.ip_forward` or `net/ipv4/ip_forward`. */
export const pathOf = (name: string): string => `${ROOT}/${name.includes('/') ? name : name.replaceAll('.', '/')}`;
export const nameOf = (path: string): string => path.slice(ROOT.length + 1).replaceAll('/', '.');

/** The files that `sysctl --system` and a boot read, in their order. */
export function systemFiles(files: Files): string[] {
  const byName = new Map<string, string>();
  for (const directory of DIRECTORIES)
    if (files.stat(directory))
      for (const name of files.list(directory)) if (name.endsWith('.conf')) byName.set(name, `${directory}/${name}`);
  const found = [...byName.keys()].sort().map((name) => byName.get(name)!);
  return files.stat(MAIN_FILE) ? [...found, MAIN_FILE] : found;
}

/** Parses the `name = value` lines of a settings file. A leading `-` marks a setting as optional. */
export function settingsIn(text: string): { readonly name: string; readonly value: string; readonly isOptional: boolean }[] {
  return text.split('\n').flatMap((line) => {
    const [, dash, name = '', value = ''] = /^\s*(-?)([^#;\s=]+)\s*=\s*(.*?)\s*$/.exec(line) ?? [];
    return name === '' ? [] : [{ name, value, isOptional: dash === '-' }];
  });
}

/** Whether `value` is valid for a parameter whose current value is `before`. A numeric parameter accepts only numbers. */
export const fits = (before: string, value: string): boolean => !/^-?\d+$/.test(before) || /^\s*-?\d+(\s|$)/.test(value);

/** Applies the machine's sysctl configuration, as systemd-sysctl does at each boot. */
export function applySysctlFiles(files: Files): void {
  for (const file of systemFiles(files).filter((path) => files.stat(path)?.kind === 'file'))
    for (const { name, value } of settingsIn(files.readText(file)))
      if (files.stat(pathOf(name))?.kind === 'file' && fits(files.readText(pathOf(name)).trim(), value))
        files.write(pathOf(name), `${value}\n`);
}
