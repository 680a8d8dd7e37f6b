/** Parses multi-document YAML and JSON, with the error messages of Go's parsers. */
import { parseJson } from '#apimachinery';
import { readYamlDocuments, YamlError } from '#stdlib/yaml';
import { CommandError } from './errors.ts';
import { scanJsonValue } from './json-syntax.ts';

/** A YAML syntax error with kubectl's message. `complaint` is the parser's own message, without kubectl's prefix. */
export class InvalidYamlError extends CommandError {
  constructor(
    source: string,
    readonly complaint: string,
  ) {
    super(`error parsing ${source}: error converting YAML to JSON: ${complaint}`);
  }
}

/** Decodes UTF-8, or UTF-16 if there's a byte order mark, as in files that PowerShell writes. */
export function manifestText(bytes: Uint8Array): string {
  const [first, second] = bytes;
  const encoding = first === 0xff && second === 0xfe ? 'utf-16le' : first === 0xfe && second === 0xff ? 'utf-16be' : 'utf-8';
  return new TextDecoder(encoding).decode(bytes);
}

/**
 * Parses a manifest's documents. A text that starts with `{` is read as JSON, with a fallback to YAML if `allowsFlowYaml` is set. Throws
 * CommandError.
 */
export function parseManifest(text: string, source: string, allowsFlowYaml = false): unknown[] {
  if (!/^\s*\{/.test(text)) return parseDocuments(text, source);
  if (allowsFlowYaml && scanJsonValue(text.trim()).complaint !== undefined) {
    try {
      return readYamlDocuments(text);
    } catch (error) {
      // If the text isn't YAML either, kubectl reports what is wrong with it as JSON.
      if (!(error instanceof YamlError)) throw error;
    }
  }
  return jsonDocuments(text, source);
}

/** The values of a YAML text's documents; empty ones are left out. Throws InvalidYamlError. */
export function parseDocuments(text: string, source: string): unknown[] {
  try {
    return readYamlDocuments(text);
  } catch (error) {
    throw error instanceof YamlError ? new InvalidYamlError(source, error.message) : error;
  }
}

/** Reads a stream of JSON values. Like kubectl, it switches to YAML if a document marker or a comment follows the first value. */
function jsonDocuments(text: string, source: string): unknown[] {
  const values: unknown[] = [];
  for (let rest = text.trim(); rest !== '';) {
    if (values.length === 1 && /^(---|#)/.test(rest)) return [...values, ...parseDocuments(rest, source)];
    const { complaint, end } = scanJsonValue(rest);
    if (complaint !== undefined) throw new CommandError(`error parsing ${source}: ${complaint}`);
    values.push(parseJson(rest.slice(0, end)));
    rest = rest.slice(end).trim();
  }
  return values;
}
