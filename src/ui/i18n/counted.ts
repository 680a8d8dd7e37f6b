/** A number with its noun, for the languages whose nouns have one form for one and another for all else. Pure. */
export const counted = (count: number, one: string, many: string): string => `${count} ${count === 1 ? one : many}`;
