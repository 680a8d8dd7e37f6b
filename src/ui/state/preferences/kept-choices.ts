/** What the reader chose for the page itself, kept on this device. Where the browser stores nothing, a choice ends with the page. */

const keyOf = (name: string): string => `tabernetes-${name}`;

/** What was chosen before, if it is still one of the choices. */
export function keptChoice<T extends string>(name: string, choices: readonly T[]): T | undefined {
  const kept = keptText(name);
  return choices.find((choice) => choice === kept);
}

export function keptText(name: string): string | undefined {
  try {
    return localStorage.getItem(keyOf(name)) ?? undefined;
  } catch {
    // Denied storage throws what its browser likes, or is null.
    return undefined;
  }
}

/** Remembers a choice. Gives whether it could be. */
export function keepChoice(name: string, choice: string): boolean {
  try {
    localStorage.setItem(keyOf(name), choice);
    return true;
  } catch {
    return false;
  }
}

/** Forgets a choice. Gives whether it could be. */
export function forgetChoice(name: string): boolean {
  try {
    localStorage.removeItem(keyOf(name));
    return true;
  } catch {
    return false;
  }
}
