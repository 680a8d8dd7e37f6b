/** The errors that end a vim command. Each also ends any macro or mapping that is running. */

/** A command has failed. The message is empty where Vim only beeps. */
export class VimError extends Error {}

/** A command has reached a limit or was interrupted. Unlike other errors, this one also ends an enclosing `:normal` or `:silent!`. */
export class LimitError extends VimError {}

/** Thrown for an unsupported command that would read more keys in Vim. Those keys must not run as commands. */
export class UnsupportedPrefix extends VimError {}

/** The editor is exiting. */
export class Exit extends Error {
  constructor(readonly code: number) {
    super('vim is exiting');
  }
}

export function fail(message = ''): never {
  throw new VimError(message);
}

export function unsupported(what: string): never {
  fail(`Not supported in this vim: ${what}`);
}

export function unsupportedPrefix(what: string): never {
  throw new UnsupportedPrefix(`Not supported in this vim: ${what} (press Esc)`);
}

/** A paste has arrived where a command expected a key. The text is inserted instead. */
export class PasteInterruption extends Error {
  constructor(readonly text: string) {
    super('a paste has interrupted a command');
  }
}
