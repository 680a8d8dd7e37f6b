/** Stores UI preferences in localStorage. If storage is denied, nothing throws: reads return undefined and writes return false. */

const keyOf = (name: string): string => `tabernetes-${name}`;

/** Returns the saved value if it's still a valid choice. */
export function keptChoice<T extends string>(name: string, choices: readonly T[]): T | undefined {
  const kept = keptText(name);
  return choices.find((choice) => choice === kept);
}

export function keptText(name: string): string | undefined {
  try {
    return localStorage.getItem(keyOf(name)) ?? undefined;
  } catch {
    // Depending on the browser, denied storage throws or is null.
    return undefined;
  }
}

/** Returns whether the choice was saved. */
export function keepChoice(name: string, choice: string): boolean {
  try {
    localStorage.setItem(keyOf(name), choice);
    return true;
  } catch {
    return false;
  }
}

/** Returns false if storage is unavailable. */
export function forgetChoice(name: string): boolean {
  try {
    localStorage.removeItem(keyOf(name));
    return true;
  } catch {
    return false;
  }
}
