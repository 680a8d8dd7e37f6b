/** Go's `text/template`, for `kubectl -o go-template` and for Helm's charts. Start with parser.ts, and then read execute.ts. */
export { executeTemplate, TemplateError, TemplateLimitError, type Budget } from './execute.ts';
export { goSource, goText } from './format.ts';
export { BUILTINS, indexOne, queryEscape } from './functions.ts';
export { addDefinition, parseTemplate, type Definition, type Template } from './parser.ts';
export { byteCount, bytesOf, hexOf, sliceBytes, STRING_LENGTH_MAX, textOf } from './strings.ts';
export {
  fail,
  floatOf,
  GoFloat,
  goFunction,
  isMap,
  isNil,
  isTrue,
  isWhole,
  itemsOf,
  kindOf,
  newMap,
  sortedEntries,
  treeGuard,
  typed,
  typeName,
  typeOf,
  type GoFunction,
  type GoFunctions,
  type GoMap,
} from './values.ts';
