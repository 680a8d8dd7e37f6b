/** An object's YAML as one wants to read it. Pure. */

/** Without the list of who wrote which field: kubectl leaves it out, too, and who sends it back without keeps it. */
export function withoutManagedFields(yaml: string): string {
  return yaml.replace(/^ {2}managedFields:\n(?: {2}[ -].*\n?)*/m, '');
}

/** A line in three parts: what stands before its key, the key, and the rest. Lines without one have all in the first. */
export function keyParts(line: string): readonly [before: string, key: string, rest: string] {
  const found = /^(\s*(?:- )*)([^\s:'"#-][^:'"]*|"[^"]*"|'[^']*')(:(?: .*)?)$/.exec(line);
  return found ? [found[1]!, found[2]!, found[3]!] : [line, '', ''];
}

/** Without what the cluster reports of it. */
export const withoutStatus = (yaml: string): string => yaml.replace(/^status:.*\n?(?: .*\n?|\n)*/m, '');
