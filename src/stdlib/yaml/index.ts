/**
 * Reads and writes YAML for Kubernetes data, as sigs.k8s.io/yaml does. The reader limits size, nesting and aliases. Start with read.ts or
 * write.ts.
 */
export { YamlError } from './error.ts';
export { outlineYaml, type YamlField, type YamlNode, type YamlOutline, type YamlRange } from './outline.ts';
export { parseFirstDocument, type ParsedYaml } from './parse.ts';
export { readYaml, readYamlDocuments, readYamlStrict, readYamlWithDuplicates } from './read.ts';
export { doubleQuoted, numberScalar, plainAllowed, UNPRINTABLE, writePrettyYaml, writeYaml } from './write.ts';
export { writeOrderedYaml } from './write-ordered.ts';
