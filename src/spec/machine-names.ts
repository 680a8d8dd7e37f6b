/** The rules for machines' names. */

/** An RFC 1123 host name, short enough for the suffixes that Kubernetes adds. */
const NAME = /^[a-z0-9]([-a-z0-9]{0,50}[a-z0-9])?$/;

/** A machine's database is named after it, so `data-centre` is reserved for the lab's own database. */
export const isMachineName = (name: string): boolean => NAME.test(name) && name !== 'data-centre';

/** Returns why a new machine can't have this name, or undefined if it can. */
export function whyNameInvalid(name: unknown, taken: readonly string[]): string | undefined {
  if (typeof name !== 'string' || !NAME.test(name))
    return `${JSON.stringify(name)} is not a valid host name (lowercase letters, digits and "-")`;
  // Plain objects are keyed by machine name, and each of them already has a `constructor`.
  if (!isMachineName(name) || name === 'localhost' || name === 'constructor') return `the name ${name} is reserved`;
  return taken.includes(name) ? `a machine named ${name} already exists` : undefined;
}
