/** What is told once and shown for longer: a text as it came, or one of the catalogue, which is asked for anew in every language. */
export type Translatable = string | (() => string);

export const textOf = (value: Translatable): string => (typeof value === 'string' ? value : value());
