/** The API server reads some of its files again while it runs, and keeps the last usable content of each. */
import type { Files } from '#host';

export interface ReloadableFile<Value> {
  readonly path: string;
  readonly text: string;
  readonly value: Value;
  /** Returns whether the content has changed. It throws if the file is missing or unusable. */
  reload(): boolean;
}

/** Wraps a file for reloading. `first` is what the server read when it started. */
export function reloadableFile<Value>(
  files: Files,
  path: string,
  first: { readonly text: string; readonly value: Value },
  parse: (text: string) => Value,
): ReloadableFile<Value> {
  const file = {
    path,
    ...first,
    reload(): boolean {
      // A lab snapshot records what `readText` last returned, and a resumed server starts with that text. So check the content through
      // `readBytes` first, and call `readText` only if it's valid.
      const text = new TextDecoder().decode(files.readBytes(path));
      if (text === file.text) return false;
      file.value = parse(text);
      file.text = files.readText(path);
      return true;
    },
  };
  return file;
}
