/** Checks an argument of a host page's call. The message isn't translated, because it goes to the host's script. */
export function oneOf<Choice extends string>(choices: readonly Choice[], asked: string): Choice {
  const found = choices.find((choice) => choice === asked);
  if (found === undefined) throw new Error(`"${asked.slice(0, 60)}" is not one of ${choices.join(', ')}`);
  return found;
}
