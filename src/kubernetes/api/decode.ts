// Decodes request bodies: checks types, finds unknown fields, canonicalizes quantities and applies defaults.
import { badRequest, parseGroupVersion, StatusError, type FieldSchema, type KubeObject } from '#apimachinery';
import { releaseNamed, type Release } from '#releases';
import { isObject } from '#stdlib';
import { apiVersionOf, type Kind } from './kind.ts';
import { schemaNamed } from './schema/compile.ts';
import { decodeBySchema } from './schema/decoding.ts';
import { fillDefaults } from './schema/defaulting.ts';

export interface DecodeResult<T extends KubeObject = KubeObject> {
  /** The object without unknown fields, and before defaulting. */
  object: T;
  /** `unknown field "spec.foo"` for each dropped field. Strict validation rejects these; otherwise they become warnings. */
  unknownFields: string[];
}

/** The 400 Bad Request error for a body that has the wrong `kind` or a value of the wrong type. */
export class DecodeError extends StatusError {
  constructor(
    found: { readonly kind: string; readonly version: string },
    expectedKind: string,
    readonly detail: string,
  ) {
    super(badRequest(`${found.kind} in version "${found.version}" cannot be handled as a ${expectedKind}: ${detail}`).status);
  }
}

/**
 * Decodes a parsed body as an object of the kind, without modifying the body. Throws DecodeError, or another 400 for a non-object or the
 * wrong API version. Set `isConverted` for the result of a strategic patch or an apply, which Kubernetes converts instead of parsing.
 */
export function decodeObject<T extends KubeObject>(kind: Kind<T>, body: unknown, release?: Release, isConverted = false): DecodeResult<T> {
  const wanted = apiVersionOf(kind);
  if (!isObject(body)) {
    const found = Array.isArray(body) ? 'array' : body === null ? 'null' : typeof body === 'boolean' ? 'bool' : typeof body;
    throw badRequest(
      `the object provided is unrecognized (must be of type ${kind.kind}): couldn't get version/kind; json parse error: json: cannot unmarshal ${found} into Go value of type struct { APIVersion string "json:\\"apiVersion,omitempty\\""; Kind string "json:\\"kind,omitempty\\"" } (${JSON.stringify(body)})`,
    );
  }
  const { apiVersion = wanted, kind: name = kind.kind } = body as { apiVersion?: unknown; kind?: unknown };
  if (typeof apiVersion === 'string' && typeof name === 'string' && name !== kind.kind) throw wrongKind(kind, apiVersion, name);
  let decoded: { value: unknown; unknownFields: string[] };
  try {
    decoded = kind.ownSchema
      ? kind.ownSchema.decode(body, isConverted)
      : decodeBySchema(body, schemaNamed(kind.schema, release), isConverted);
  } catch (error) {
    throw new DecodeError({ kind: kind.kind, version: parseGroupVersion(wanted).version }, kind.kind, (error as Error).message);
  }
  if (apiVersion !== wanted)
    throw badRequest(`the API version in the data (${String(apiVersion)}) does not match the expected API version (${wanted})`);
  // kind, apiVersion and metadata come first, as the API server writes objects.
  const first = { kind: kind.kind, apiVersion: wanted, metadata: (decoded.value as KubeObject).metadata ?? { name: '' } };
  return { object: Object.assign({}, first, decoded.value, first) as T, unknownFields: decoded.unknownFields };
}

function wrongKind(kind: Pick<Kind, 'group' | 'kind'>, apiVersion: string, name: string): Error {
  const { version } = parseGroupVersion(apiVersion);
  const internalName = (text: string): string => (text === '' ? 'core' : (text.split('.')[0] ?? text));
  return new DecodeError(
    { kind: name, version },
    kind.kind,
    `converting (${version}.${name}) to (${internalName(kind.group)}.${kind.kind}): unknown conversion`,
  );
}

/** Applies the schema's and the kind's defaults in place, and returns the object. */
export function applyDefaults<T extends KubeObject>(kind: Kind<T>, object: T, release = releaseNamed()): T {
  if (kind.ownSchema) kind.ownSchema.fillDefaults(object);
  else fillDefaults(object, schemaNamed(kind.schema, release));
  kind.strategy.setDefaults?.(object, release);
  return object;
}

/** The structure of a kind's objects, for strategic patches and field ownership. */
export function fieldSchemaOf(kind: Pick<Kind, 'schema' | 'ownSchema'>, release?: Release): FieldSchema {
  return kind.ownSchema?.fields ?? schemaNamed(kind.schema, release);
}
