/** Writes a number with the German decimal comma. */
export const decimal = (number: number | string): string => String(number).replace('.', ',');
