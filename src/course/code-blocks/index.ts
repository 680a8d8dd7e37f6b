/**
 * Classifies a course's code block as commands, a manifest, another file or plain text. `live.js`, lessons and `tabernetes check` share this module, so
 * they agree. Start with read-block.ts.
 */
export { headOf, kindOfCommand, runsUntilStopped, type CommandKind } from './command-kinds.ts';
export { fileNameNear, type Surroundings } from './file-name.ts';
export { indentOf } from './lines.ts';
export { mayChange } from './may-change.ts';
export { fillPlaceholders, keyOfPlaceholder, mayBeLiteral, placeholdersIn, valuesFor } from './placeholders.ts';
export { isLackingTool, isTool, startsWithVariable } from './programs.ts';
export { markerIn, readBlock, type Block } from './read-block.ts';
export { contextsOf, splitCommands, unquotedPart } from './scanner.ts';
