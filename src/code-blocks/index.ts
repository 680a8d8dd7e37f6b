/** Decides from its text what a course's code block holds. `live.js`, lessons and `tabernetes check` share it, so they agree. */
export { headOf, kindOfCommand, runsUntilStopped, type CommandKind } from './command-kinds.ts';
export { fileNameNear } from './file-name.ts';
export { indentOf } from './lines.ts';
export { fillPlaceholders } from './placeholders.ts';
export { markerIn, readBlock, type Block } from './read-block.ts';
export { splitCommands } from './scanner.ts';
