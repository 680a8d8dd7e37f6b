/**
 * What is remembered is kept as facts: the name of a sentence of the catalogue and its parts. It is put into words when it is shown, so that
 * it changes with the language. Pure.
 */
type Sentence = (...parts: never[]) => string;

/** A sentence of `Texts` by its name, with its parts: `['elected', 'control-plane-1', 4]`. */
export type MessageRef<Texts> = {
  [Name in keyof Texts]: Texts[Name] extends Sentence ? readonly [name: Name, ...parts: Parameters<Texts[Name]>] : never;
}[keyof Texts];

/** The sentence in the words of `texts`. */
export function formatMessage<Texts extends object>(texts: Texts, [name, ...parts]: MessageRef<Texts>): string {
  // Said pairs each name with the parts of its own sentence, which the compiler cannot follow through a lookup.
  return (texts[name] as (...parts: readonly unknown[]) => string)(...parts);
}
