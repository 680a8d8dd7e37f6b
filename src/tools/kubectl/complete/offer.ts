/** The result of a Tab completion: the choices, and a directive for the shell (Cobra's ShellCompDirective). */

export interface Choice {
  readonly text: string;
  readonly description?: string;
}

/** `directive` is a bit mask: 2 adds no trailing space, 4 disables file name completion, and 8 treats the choices as file extensions. */
export interface Offer {
  readonly choices: readonly Choice[];
  readonly directive: number;
}

/** Offers the given choices. The default directive, 4, keeps the shell from falling back to file names. */
export const offerValues = (texts: readonly string[], directive = 4): Offer => ({ choices: texts.map((text) => ({ text })), directive });

/** Offers nothing, not even file names. */
export const nothing = (): Offer => offerValues([]);

/** Lets the shell complete file names. */
export const files = (): Offer => offerValues([], 0);

/** Lets the shell complete JSON and YAML file names. */
export const manifests = (): Offer => offerValues(['json', 'yaml', 'yml'], 8);
