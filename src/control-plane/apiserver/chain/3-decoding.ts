/**
 * Stage 3, decoding. It parses the body, handles unknown and duplicate fields according to fieldValidation, and applies defaults. As in the
 * real server, values are only validated after mutating admission.
 */
import { apiVersionOf, applyDefaults, decodeObject, kindOf, type Kind } from '#api';
import { badRequest, checkNesting, formatJson, invalid, invalidObject, type KubeObject, parseJson, parseJsonStrict } from '#apimachinery';
import { header } from '#host';
import { errorMessage } from '#stdlib';
import type { Exchange } from '../core.ts';
import { staged } from '../trace.ts';
import { bodyFormat } from '../media-types.ts';
import type { WriteOptions } from '../registry/write-options.ts';
import { parseYamlBody } from '../yaml-body.ts';
import { strictErrorsOf, strictText, type ParsedBody } from './strict-errors.ts';

/** How many bytes of a request body an error message quotes. */
const BODY_SHOWN_MAX = 30;

function bodyShown(text: string): string {
  if (text === '') return '<empty>';
  return text.length > BODY_SHOWN_MAX ? `${text.slice(0, BODY_SHOWN_MAX)} ...` : text;
}

/** Parses a JSON body, and finds the paths of its duplicate fields. Throws an Error with Go's message. */
export function parseJsonBody(text: string): ParsedBody {
  const value = parseJson(text);
  checkNesting(value);
  // For compact JSON, which most clients send, equal lengths prove that there are no duplicate fields. That avoids the slow parser.
  if (formatJson(value).length === text.trimEnd().length) return { value, duplicates: [], json: text };
  return { ...parseJsonStrict(text), json: text };
}

/** Parses a body of any accepted format. `wanted` names the kind in messages. Throws 400 and 415. */
export function parseBody(exchange: Exchange, text: string, wanted: string): ParsedBody {
  if (bodyFormat(header(exchange.headers, 'content-type')) === 'yaml') return parseYamlBody(text);
  try {
    return parseJsonBody(text);
  } catch (error) {
    const detail = errorMessage(error);
    throw badRequest(
      `the object provided is unrecognized (must be of type ${wanted}): couldn't get version/kind; json parse error: ${detail} (${bodyShown(text)})`,
    );
  }
}

const packageOf = (group: string): string => (group === '' ? 'core' : (group.split('.')[0] ?? group));

/** Checks that a custom resource's apiVersion and kind match the endpoint exactly, because custom resources aren't converted. */
function checkCustomKind(kind: Kind, value: unknown): void {
  const { apiVersion, kind: name, metadata } = (value ?? {}) as Partial<KubeObject>;
  if (!name) throw badRequest(`Object 'Kind' is missing in '${formatJson(value)}'`);
  if (apiVersion !== apiVersionOf(kind))
    throw badRequest(`the API version in the data (${apiVersion ?? ''}) does not match the expected API version (${apiVersionOf(kind)})`);
  if (name !== kind.kind) throw invalidObject(kind, metadata?.name ?? '', [invalid('kind', name, `must be ${kind.kind}`)]);
}

function checkKind(kind: Kind, value: unknown): void {
  const { apiVersion, kind: name } = (value ?? {}) as { apiVersion?: unknown; kind?: unknown };
  if (kind.ownSchema) return checkCustomKind(kind, value);
  if (typeof apiVersion !== 'string' || typeof name !== 'string' || apiVersion === '' || name === '') return;
  if (apiVersion === apiVersionOf(kind) && name === kind.kind) return;
  const version = apiVersion.split('/').at(-1) ?? apiVersion;
  const found = kindOf(apiVersion, name);
  const detail = found
    ? `converting (${found.version}.${found.kind}) to (${packageOf(kind.group)}.${kind.kind}): unknown conversion`
    : `no kind "${name}" is registered for version "${apiVersion}" in scheme "pkg/api/legacyscheme/scheme.go:30"`;
  throw badRequest(`${name} in version "${version}" cannot be handled as a ${kind.kind}: ${detail}`);
}

/** Reports unknown and duplicate fields according to fieldValidation. Throws 400 for Strict. */
function reportFields(
  exchange: Pick<Exchange, 'warnings'>,
  validation: WriteOptions['fieldValidation'],
  texts: readonly string[],
  refusal: (detail: string) => string,
): void {
  if (texts.length === 0 || validation === 'Ignore') return;
  if (validation === 'Strict') throw badRequest(refusal(strictText(texts)));
  for (const text of texts) exchange.warnings.add(text);
}

/** Converts a parsed body to an object of the kind, with defaults applied. */
function decodeValue(
  exchange: Pick<Exchange, 'warnings' | 'release'>,
  kind: Kind,
  body: ParsedBody,
  validation: WriteOptions['fieldValidation'],
): KubeObject {
  const { value } = body;
  checkKind(kind, value);
  const given = typeof value === 'object' && value !== null ? { ...value, apiVersion: apiVersionOf(kind), kind: kind.kind } : value;
  const { object, unknownFields } = decodeObject(kind, given, exchange.release);
  reportFields(
    exchange,
    validation,
    strictErrorsOf(body, unknownFields, !kind.ownSchema),
    (detail) => `${kind.kind} in version "${kind.version}" cannot be handled as a ${kind.kind}: ${detail}`,
  );
  object.metadata ??= { name: '' };
  return applyDefaults(kind, object, exchange.release);
}

export async function decodeBody(exchange: Exchange, kind: Kind, validation: WriteOptions['fieldValidation']): Promise<KubeObject> {
  bodyFormat(header(exchange.headers, 'content-type'));
  return staged(exchange.trace, 'decode and default', async () => {
    return decodeValue(exchange, kind, parseBody(exchange, await exchange.readBody(), kind.kind), validation);
  });
}
