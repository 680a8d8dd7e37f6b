/** Writes YAML for people to edit. It's separate from write.ts, which a boot needs, because it loads the whole YAML library. */
import { stringify } from 'yaml';

/** Works like `writeYaml`, but keeps the order of keys and doesn't fold long lines. */
export const writeOrderedYaml = (value: unknown): string =>
  stringify(value, { version: '1.1', indentSeq: false, lineWidth: 0, aliasDuplicateObjects: false });
