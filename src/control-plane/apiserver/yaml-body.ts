/** Reads the YAML body of a request. */
import { badRequest } from '#apimachinery';
import { readYamlWithDuplicates, YamlError } from '#stdlib/yaml';

/** Returns the value of a YAML text, and a message for each key that appears twice. Throws 400. */
export function parseYamlBody(text: string): { readonly value: unknown; readonly duplicates: readonly string[] } {
  try {
    return readYamlWithDuplicates(text);
  } catch (error) {
    throw error instanceof YamlError ? badRequest(`error converting YAML to JSON: ${error.message}`) : error;
  }
}
