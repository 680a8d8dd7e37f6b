// Turns OpenAPI v3 documents, as an API server serves them under /openapi/v3, into the compact facts that the API is compiled from.
// SOURCE is one document or a folder of them. With --add, the schemas join those in the target instead of replacing them all.
// Usage: node scripts/api-facts.mjs [--add] SOURCE [src/kubernetes/api/schema/facts.json]
//
// A field is one text:  [!]TYPE[|KEY=VALUE…]
//   !        required
//   TYPE     s string, i int32, l int64, n number, b boolean, y bytes, o any object, ? anything,
//            @NAME another schema, [TYPE list of, {TYPE map of
//   d=JSON   default          e=A,B  enum            t=map:KEYS | t=set   list type (atomic is not written)
//   k=NAME   merge key        p=A,B  patch strategy  a=1   owned as a whole (struct or map)      ie=A,B enum of the list's elements
//   ptr=1    a pointer in Go
// api-release.mjs adds the history. A schema's `since` is the release that brought it. Its `before` holds, for each release, what the
// fields that this release changed were before it; '' stands for a field that didn't exist.
import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

function fail(message) {
  process.stderr.write(`${message}\n`);
  process.exit(2);
}

const args = process.argv.slice(2);
const [source, target = 'src/kubernetes/api/schema/facts.json', extra] = args.filter((arg) => arg !== '--add');
if (!source || extra || args.some((arg) => arg.startsWith('-') && arg !== '--add'))
  fail('usage: node scripts/api-facts.mjs [--add] SOURCE [TARGET.json]');

function readJson(path) {
  try {
    return JSON.parse(readFileSync(path, 'utf8'));
  } catch (error) {
    return fail(`${path}: ${error.message}`);
  }
}

/** Reads an OpenAPI v3 document, or an extract of the form { kubernetes, schemas }. */
function readDocument(path) {
  const document = readJson(path);
  if (document?.swagger) fail(`${path} is OpenAPI v2, which has no default values. Use the documents under /openapi/v3.`);
  if (!document?.openapi && !document?.schemas) fail(`${path} isn't an OpenAPI v3 document.`);
  return { version: document.kubernetes ?? document.info?.version, schemas: document.schemas ?? document.components?.schemas ?? {} };
}

const paths = statSync(source, { throwIfNoEntry: false })?.isDirectory()
  ? readdirSync(source)
      .filter((name) => name.endsWith('.json'))
      .map((name) => join(source, name))
  : [source];
const documents = paths.sort().map(readDocument);
const published = Object.assign({}, ...documents.map(({ schemas }) => schemas));
if (Object.keys(published).length === 0) fail(`${source} has no schemas.`);
const kept = args.includes('--add') ? readJson(target) : { schemas: {} };
const kubernetes = kept.kubernetes ?? documents.map(({ version }) => version).find((version) => /^v?\d/.test(version)) ?? 'unversioned';

/** io.k8s.api.core.v1.Pod → core.v1.Pod: the part all names share is not written. */
const shortName = (name) =>
  name.replace(/^io\.k8s\.(api|apimachinery\.pkg|apiextensions-apiserver\.pkg\.apis|kube-aggregator\.pkg\.apis)\./, '');
const scalars = {
  'string/': 's',
  'string/byte': 'y',
  'integer/int32': 'i',
  'integer/int64': 'l',
  'integer/': 'l',
  'number/double': 'n',
  'number/': 'n',
  'boolean/': 'b',
};

function typeOf(property) {
  const reference = property.$ref ?? property.allOf?.[0]?.$ref;
  if (reference) return `@${shortName(reference.replace('#/components/schemas/', ''))}`;
  if (property.type === 'array') return `[${typeOf(property.items)}`;
  if (property.type === 'object') return property.additionalProperties ? `{${typeOf(property.additionalProperties)}` : 'o';
  if (!property.type) return '?';
  const code = scalars[`${property.type}/${property.format ?? ''}`];
  if (!code) throw new Error(`no code for ${JSON.stringify(property)}`);
  return code;
}

function fieldOf(property, isRequired) {
  const parts = [`${isRequired ? '!' : ''}${typeOf(property)}`];
  if (property.default !== undefined) parts.push(`d=${JSON.stringify(property.default)}`);
  if (property.enum) parts.push(`e=${property.enum.join(',')}`);
  if (property.items?.enum) parts.push(`ie=${property.items.enum.join(',')}`);
  const listType = property['x-kubernetes-list-type'];
  const mapKeys = property['x-kubernetes-list-map-keys'];
  if (listType === 'map') parts.push(`t=map:${mapKeys.join(',')}`);
  else if (listType === 'set') parts.push('t=set');
  if (property['x-kubernetes-map-type'] === 'atomic') parts.push('a=1');
  if (property['x-kubernetes-patch-merge-key']) parts.push(`k=${property['x-kubernetes-patch-merge-key']}`);
  if (property['x-kubernetes-patch-strategy']) parts.push(`p=${property['x-kubernetes-patch-strategy']}`);
  return parts.join('|');
}

const schemas = kept.schemas;
for (const [name, schema] of Object.entries(published).sort(([a], [b]) => (a < b ? -1 : 1))) {
  const out = {};
  if (schema.properties) {
    out.f = Object.fromEntries(
      Object.entries(schema.properties).map(([field, property]) => [field, fieldOf(property, (schema.required ?? []).includes(field))]),
    );
  } else if (!schema.oneOf && schema.type === 'object') out.any = 1;
  if (schema['x-kubernetes-map-type'] === 'atomic') out.a = 1;
  if (schema['x-kubernetes-unions']) out.u = schema['x-kubernetes-unions'];
  schemas[shortName(name)] = out;
}
for (const [name, { f = {} }] of Object.entries(schemas))
  for (const [field, text] of Object.entries(f)) {
    const reference = /^[![{]*@([^|]+)/.exec(text)?.[1];
    if (reference && !schemas[reference]) fail(`${name}.${field} refers to ${reference}, which has no schema.`);
  }
const lines = Object.entries(schemas).map(([name, schema]) => `${JSON.stringify(name)}:${JSON.stringify(schema)}`);
// A few schemas to a line keep the file short enough to look at and a change small enough to review.
const rows = [];
for (let index = 0; index < lines.length; index += 2) rows.push(lines.slice(index, index + 2).join(','));
writeFileSync(target, `{"kubernetes":${JSON.stringify(kubernetes)},"schemas":{\n${rows.join(',\n')}\n}}\n`);
process.stdout.write(`${Object.keys(schemas).length} schemas of Kubernetes ${kubernetes} written to ${target}\n`);
