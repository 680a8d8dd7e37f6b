/** The templates of `-o go-template`: Go's functions, plus kubectl's `exists` and `base64decode`. */
import { formatSortedJson, type KeyOrder } from '#apimachinery';
import { Base64Error, decodeBase64Text, errorMessage } from '#stdlib';
import {
  BUILTINS,
  executeTemplate,
  fail,
  goFunction,
  goText,
  indexOne,
  parseTemplate,
  TemplateError,
  type GoFunctions,
  type Template,
} from '#stdlib/template';
import { CommandError, PrintError } from '../errors.ts';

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

/** Parses a template. Throws an Error with Go's message if it's invalid. */
export const parseOutputTemplate = (source: string): Template => parseTemplate('output', source, FUNCTIONS);

/** Executes a template. Throws TemplateError. */
export const runOutputTemplate = (template: Template, data: unknown, allowMissingKeys: boolean): string =>
  executeTemplate(template, data, { functions: FUNCTIONS, missingKey: allowMissingKeys ? 'invalid' : 'error' });

/** Returns a function that renders data with a template. If rendering fails, the CommandError includes the data and the output so far. */
export function templateWriter(source: string, allowMissingKeys: boolean): (data: unknown, order?: KeyOrder) => string {
  let template: Template;
  try {
    template = parseOutputTemplate(source);
  } catch (error) {
    throw new CommandError(`error parsing template ${source}, ${errorMessage(error)}`);
  }
  return (data, order) => {
    try {
      return runOutputTemplate(template, data, allowMissingKeys);
    } catch (error) {
      if (!(error instanceof TemplateError)) throw error;
      const help = `Printing more information for debugging the template:\n\ttemplate was:\n\t\t${source}\n\traw data was:\n\t\t${formatSortedJson(data, 0, order)}\n\tobject given to template engine was:\n\t\t${goText(data)}\n\n`;
      throw new PrintError(
        `${error.printed}Error executing template: ${error.message}. ${help}`,
        `error executing template ${JSON.stringify(source)}: ${error.message}`,
      );
    }
  };
}
