/** Checks values against the values.schema.json of a chart and its subcharts, as Helm's `chartutil/jsonschema.go` does. */
import { checkNesting, parseJson } from '#apimachinery';
import type { Process } from '#host';
import { loadRegexps, PatternError } from '#stdlib';
import type { Chart, Values } from '../../chart/chart.ts';
import { HelmError } from '../../command.ts';
import { withFloats } from '../tables.ts';
import { draftOf, SCHEMA_URL, SchemaDocument } from './document.ts';
import { metaschemaOf } from './metaschema.ts';
import { formatProblems } from './problems.ts';
import { validate } from './validate.ts';

function parseSchema(content: Uint8Array): unknown {
  const text = new TextDecoder().decode(content);
  try {
    const schema = parseJson(text);
    checkNesting(schema);
    return withFloats(schema);
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    throw new HelmError(text.trim() === '' ? 'EOF' : error.message.replace('unexpected end of JSON input', 'unexpected EOF'));
  }
}

const metaschemaUrl = (draft: number): string =>
  draft < 2019
    ? `http://json-schema.org/draft-0${draft}/schema#`
    : `https://json-schema.org/draft/${draft === 2019 ? '2019-09' : '2020-12'}/schema#`;

/** Returns what is wrong with the values or with the schema itself, or an empty text. */
export async function schemaProblems(process: Process, content: Uint8Array, values: Values): Promise<string> {
  const regexps = await process.load(loadRegexps);
  try {
    const schema = parseSchema(content);
    const draft = draftOf(schema);
    const mistakes = validate(new SchemaDocument(metaschemaOf(draft), 2020, regexps), schema);
    if (mistakes.length > 0)
      return `"${SCHEMA_URL}#" is not valid against metaschema: jsonschema validation failed with '${metaschemaUrl(draft)}'\n${formatProblems(mistakes)}`;
    await process.yield();
    const problems = validate(new SchemaDocument(schema, draft, regexps), withFloats(values));
    return problems.length > 0 ? `${formatProblems(problems)}\n` : '';
  } catch (error) {
    if (error instanceof HelmError || error instanceof PatternError) return error.message;
    throw error;
  }
}

async function chartProblems(process: Process, { metadata, schema, dependencies }: Chart, values: Values): Promise<string> {
  const own = schema && (await schemaProblems(process, schema, values));
  let text = own ? `${metadata.name}:\n${own}` : '';
  for (const subchart of dependencies) text += await chartProblems(process, subchart, values[subchart.metadata.name] as Values);
  return text;
}

/** Throws HelmError if the coalesced values don't meet the schemas. */
export async function checkValues(process: Process, chart: Chart, values: Values): Promise<void> {
  const problems = await chartProblems(process, chart, values);
  if (problems) throw new HelmError(`values don't meet the specifications of the schema(s) in the following chart(s):\n${problems}`);
}
