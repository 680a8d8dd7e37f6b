/** Reads the YAML body of a request. */
import { badRequest, failure } from '#apimachinery';
import { errorMessage } from '#stdlib';
import { loadYamlReader, YamlError } from '#stdlib/yaml';
import type { Exchange } from './core.ts';

/** Returns the value of a YAML text, and a message for each key that appears twice. Throws 400, or 500 without the reader. */
export async function parseYamlBody(
  exchange: Pick<Exchange, 'load'>,
  text: string,
): Promise<{ readonly value: unknown; readonly duplicates: readonly string[] }> {
  const { readYamlWithDuplicates } = await loadYamlReader(exchange).catch((error: unknown) => {
    throw failure(500, 'InternalError', errorMessage(error));
  });
  try {
    return readYamlWithDuplicates(text);
  } catch (error) {
    throw error instanceof YamlError ? badRequest(`error converting YAML to JSON: ${error.message}`) : error;
  }
}
