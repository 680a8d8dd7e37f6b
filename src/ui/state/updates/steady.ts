/** For what is derived often and seldom comes out otherwise: whoever reads it is woken by a new object, however equal. */

/** `derive`, but giving the very same value for as long as it is equal as JSON. */
export function steady<T>(derive: () => T): () => T {
  let last: { readonly text: string; readonly value: T } | undefined;
  return () => {
    const value = derive();
    const text = JSON.stringify(value);
    if (!last || last.text !== text) last = { text, value };
    return last.value;
  };
}
