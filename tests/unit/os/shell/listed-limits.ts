/** Reads the lists that `limitsHelp` adds to a help text. */

/** Returns the entries under a heading, or none if the help doesn't have it. */
export function listedUnder(heading: 'Not supported' | 'No effect', help: string): string[] {
  const [, list] = new RegExp(`^${heading} in the lab:\\n((?: .*\\n)+)`, 'm').exec(help) ?? [];
  return list?.trim().split(/,\s+/) ?? [];
}
