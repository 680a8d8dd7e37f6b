/** A machine keeps its hostname in /etc/hostname. */
import type { Files } from '#host';

export const HOSTNAME_FILE = '/etc/hostname';
export const isHostname = (name: string): boolean => name.length <= 64 && /^[a-z\d]([a-z\d.-]*[a-z\d])?$/i.test(name);

/** The name in /etc/hostname, which the machine takes at its boot. */
export function staticHostname(files: Files): string | undefined {
  const name = files.stat(HOSTNAME_FILE)?.kind === 'file' ? files.readText(HOSTNAME_FILE).trim() : '';
  return isHostname(name) ? name : undefined;
}
