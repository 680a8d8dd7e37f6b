/** The commands that don't depend on connection state. AUTH, MULTI, SUBSCRIBE and similar ones are in session.ts. */
import type { CommandTable } from './command.ts';
import { hashCommands } from './hashes.ts';
import { keyCommands } from './keys.ts';
import { listCommands } from './lists.ts';
import { serverCommands } from './server.ts';
import { setCommands } from './sets.ts';
import { stringCommands } from './strings.ts';

export type { CommandContext } from './command.ts';
export { globMatcher } from './keys.ts';

/** Commands by name in lower case. */
export const commands: CommandTable = Object.freeze({
  ...serverCommands,
  ...keyCommands,
  ...stringCommands,
  ...listCommands,
  ...hashCommands,
  ...setCommands,
});
