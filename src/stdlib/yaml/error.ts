/** The only error that the YAML reader throws. */

/** The text isn't YAML, can't be converted to JSON, or exceeds a limit. The message is Go's, such as `yaml: line 3: …`. */
export class YamlError extends Error {
  override readonly name = 'YamlError';
}
