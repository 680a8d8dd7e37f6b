/** The templates of `-o go-template`: Go's functions, plus kubectl's `exists` and `base64decode`. */
import { Base64Error, decodeBase64Text } from '#stdlib';
import { BUILTINS, executeTemplate, fail, goFunction, indexOne, parseTemplate, type GoFunctions, type Template } from '#stdlib/template';

function exists(item: unknown, ...keys: unknown[]): boolean {
  let current = item;
  for (const key of keys) {
    try {
      current = indexOne(current, key);
    } catch (error) {
      if (error instanceof Error) return false;
      throw error;
    }
    if (current === undefined) return false;
  }
  return true;
}

function base64decode(text: string): string {
  try {
    return decodeBase64Text(text);
  } catch (error) {
    if (!(error instanceof Base64Error)) throw error;
    return fail(`base64 decode failed: ${error.message}`);
  }
}

const FUNCTIONS: GoFunctions = {
  ...BUILTINS,
  exists: goFunction(['any', '...any'], exists),
  base64decode: goFunction(['string'], base64decode),
};

/** Throws an Error with Go's text. */
export const parseOutputTemplate = (source: string): Template => parseTemplate('output', source, FUNCTIONS);

/** Throws TemplateError. */
export const runOutputTemplate = (template: Template, data: unknown, allowMissingKeys: boolean): string =>
  executeTemplate(template, data, { functions: FUNCTIONS, missingKey: allowMissingKeys ? 'invalid' : 'error' });
