/** The one reader and writer of YAML for Kubernetes data. Both follow sigs.k8s.io/yaml, and the reader limits size, nesting and aliases. */
export { YamlError } from './error.ts';
export { outlineYaml, type YamlField, type YamlNode, type YamlOutline, type YamlRange } from './outline.ts';
export { parseFirstDocument, type ParsedYaml } from './parse.ts';
export { readYaml, readYamlDocuments, readYamlStrict, readYamlWithDuplicates } from './read.ts';
export { doubleQuoted, numberScalar, plainAllowed, UNPRINTABLE, writePrettyYaml, writeYaml } from './write.ts';
export { writeOrderedYaml } from './write-ordered.ts';
