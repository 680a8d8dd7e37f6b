// Checks that a CRD's schema is structural: every value has a type, and allOf, anyOf, oneOf and not contain only validations. It also
// checks that each default matches its own schema.
import { deepEqual, forbiddenField, invalid, notSupported, required, type FieldError, type FieldPath } from '#apimachinery';
import { isObject, PatternError, type Regexps } from '#stdlib';
import type { JsonSchema } from './json-schema.ts';
import { pruneBySchema } from './structural-values.ts';
import { ruleErrors, type SchemaAt } from './value-rules.ts';
import { validateBySchema } from './value-validation.ts';

const types = ['array', 'boolean', 'integer', 'number', 'object', 'string'];
/** The keywords that must not be set inside allOf, anyOf, oneOf and not. */
const undefinedInside = [
  'additionalProperties',
  'default',
  'title',
  'description',
  'type',
  'x-kubernetes-list-type',
  'x-kubernetes-map-type',
] as const;
const unsupported = ['id', 'additionalItems', 'patternProperties', 'definitions', 'dependencies', '$ref'];
/** The only types allowed inside `anyOf`, for a field with x-kubernetes-int-or-string. */
const intOrString = [{ type: 'integer' }, { type: 'string' }];

type Where = 'root' | 'property' | 'items' | 'inside';

const mustNotBeEmpty: Readonly<Record<Exclude<Where, 'inside'>, string>> = {
  root: 'must not be empty at the root',
  property: 'must not be empty for specified object fields',
  items: 'must not be empty for specified array items',
};

function mustHaveType({ type }: JsonSchema, at: FieldPath, wanted: string, condition: string): FieldError[] {
  const message = `must be ${wanted} if ${condition}`;
  return type === wanted ? [] : [type ? invalid(at.child('type'), type, message) : required(at.child('type'), message)];
}

function embeddedRules(schema: JsonSchema, at: FieldPath): FieldError[] {
  const condition = 'x-kubernetes-embedded-resource is';
  const errors = mustHaveType(schema, at, 'object', `${condition} true`);
  if (schema.additionalProperties !== undefined)
    errors.push(forbiddenField(at.child('additionalProperties'), `must not be used if ${condition} set`));
  if (!schema['x-kubernetes-preserve-unknown-fields'] && !schema.properties)
    errors.push(required(at.child('properties'), `must not be empty if ${condition} true without x-kubernetes-preserve-unknown-fields`));
  return errors;
}

function typeRules(schema: JsonSchema, at: FieldPath, where: Exclude<Where, 'inside'>): FieldError[] {
  const { type, 'x-kubernetes-int-or-string': isIntOrString } = schema;
  const errors = schema['x-kubernetes-embedded-resource'] ? embeddedRules(schema, at) : [];
  if (type === 'array' && !schema.items) errors.push(required(at.child('items'), 'must be specified'));
  for (const field of ['x-kubernetes-preserve-unknown-fields', 'x-kubernetes-embedded-resource'] as const)
    if (isIntOrString && schema[field]) errors.push(invalid(at.child(field), true, 'must be false if x-kubernetes-int-or-string is true'));
  const mayBeUntyped = isIntOrString || schema['x-kubernetes-preserve-unknown-fields'] || schema['x-kubernetes-embedded-resource'];
  if (!type && !mayBeUntyped) errors.push(required(at.child('type'), mustNotBeEmpty[where]));
  if (where !== 'root') return errors;
  if (type && type !== 'object') errors.push(invalid(at.child('type'), type, 'must be object at the root'));
  if (schema.additionalProperties !== undefined)
    errors.push(forbiddenField(at.child('additionalProperties'), 'must not be used at the root'));
  return errors;
}

function insideRules(schema: JsonSchema, at: FieldPath): FieldError[] {
  const errors: FieldError[] = [];
  for (const field of undefinedInside) {
    if (schema[field] === undefined) continue;
    const isText = field === 'type' || field === 'title' || field === 'description';
    errors.push(forbiddenField(at.child(field), `must be ${isText ? 'empty' : 'undefined'} to be structural`));
  }
  if (schema.nullable) errors.push(forbiddenField(at.child('nullable'), 'must be false to be structural'));
  for (const field of ['x-kubernetes-preserve-unknown-fields', 'x-kubernetes-embedded-resource', 'x-kubernetes-int-or-string'] as const)
    if (schema[field]) errors.push(forbiddenField(at.child(field), 'must be false to be structural'));
  return errors;
}

function listRules(schema: JsonSchema, at: FieldPath): FieldError[] {
  const { 'x-kubernetes-list-type': listType, 'x-kubernetes-list-map-keys': keys, items } = schema;
  const errors: FieldError[] = [];
  if (listType !== undefined) errors.push(...mustHaveType(schema, at, 'array', 'x-kubernetes-list-type is specified'));
  if (listType !== undefined && !['atomic', 'map', 'set'].includes(listType))
    errors.push(notSupported(at.child('x-kubernetes-list-type'), listType, ['atomic', 'map', 'set']));
  if (listType === 'map') {
    if (!keys?.length) errors.push(required(at.child('x-kubernetes-list-map-keys'), 'must not be empty if x-kubernetes-list-type is map'));
    if (!items) errors.push(required(at.child('items'), 'must have a schema if x-kubernetes-list-type is map'));
    else if (items.type !== 'object')
      errors.push(invalid(at.child('items', 'type'), items.type ?? '', "must be object if parent array's x-kubernetes-list-type is map"));
    else
      (keys ?? []).forEach((key) => {
        if (!items.properties?.[key])
          errors.push(invalid(at.child('x-kubernetes-list-map-keys'), keys, 'entries must all be names of item properties'));
        else if (!items.required?.includes(key) && items.properties[key].default === undefined)
          errors.push(
            required(
              at.child('items', 'properties').key(key).child('default'),
              'this property is in x-kubernetes-list-map-keys, so it must have a default or be a required property',
            ),
          );
      });
  } else if (keys?.length) {
    const [field, message] = [at.child('x-kubernetes-list-type'), 'must be map if x-kubernetes-list-map-keys is non-empty'];
    errors.push(listType ? invalid(field, listType, message) : required(field, message));
  }
  const mapType = schema['x-kubernetes-map-type'];
  if (mapType !== undefined) errors.push(...mustHaveType(schema, at, 'object', 'x-kubernetes-map-type is specified'));
  if (mapType !== undefined && !['granular', 'atomic'].includes(mapType))
    errors.push(notSupported(at.child('x-kubernetes-map-type'), mapType, ['atomic', 'granular']));
  return errors;
}

function defaultRules(schema: JsonSchema, at: FieldPath, regexps: Regexps): FieldError[] {
  if (schema.default === undefined) return [];
  const field = at.child('default');
  const pruned = pruneBySchema({ value: schema.default }, { properties: { value: schema } });
  if (pruned.unknownFields.length > 0) return [invalid(field, schema.default, 'must not have unknown fields')];
  return validateBySchema(schema.default, schema, regexps).map((error) => ({
    ...error,
    field: error.field === '<nil>' ? String(field) : `${String(field)}.${error.field}`,
  }));
}

function ownRules(schema: JsonSchema, at: FieldPath): FieldError[] {
  const errors: FieldError[] = [];
  const { type } = schema;
  if (type && !types.includes(type)) errors.push(notSupported(at.child('type'), type, types));
  if (schema.uniqueItems)
    errors.push(
      forbiddenField(at.child('uniqueItems'), 'uniqueItems cannot be set to true since the runtime complexity becomes quadratic'),
    );
  if (schema.additionalProperties !== undefined && schema.additionalProperties !== true && Object.keys(schema.properties ?? {}).length > 0)
    errors.push(forbiddenField(at.child('additionalProperties'), 'additionalProperties and properties are mutual exclusive'));
  for (const [field, value] of Object.entries(schema))
    if (unsupported.includes(field) && value !== null) errors.push(forbiddenField(at.child(field), `${field} is not supported`));
  if (schema['x-kubernetes-preserve-unknown-fields'] === false)
    errors.push(invalid(at.child('x-kubernetes-preserve-unknown-fields'), false, 'must be true or undefined'));
  return errors;
}

function patternRules({ pattern }: JsonSchema, at: FieldPath, regexps: Regexps): FieldError[] {
  try {
    if (pattern !== undefined) regexps.compile(pattern, { dialect: 'go' });
    return [];
  } catch (error) {
    if (!(error instanceof PatternError)) throw error;
    return [invalid(at.child('pattern'), pattern, `must be a valid regular expression, but isn't: ${error.message}`)];
  }
}

/** Checks the schema's `apiVersion`, `kind` and `metadata`. It may declare them, but it can restrict only the object's name. */
function resourceRules({ properties }: JsonSchema, at: FieldPath, isRoot: boolean): FieldError[] {
  const errors = Object.entries({ apiVersion: 'string', kind: 'string', metadata: 'object' }).flatMap(([name, type]) => {
    const own = properties?.[name];
    return own && own.type !== type ? [invalid(at.child('properties').key(name).child('type'), own.type ?? '', `must be ${type}`)] : [];
  });
  const { type: _type, default: _default, properties: fields, ...rest } = properties?.['metadata'] ?? {};
  const isRestricted =
    Object.values(rest).some(Boolean) || Object.keys(fields ?? {}).some((name) => name !== 'name' && name !== 'generateName');
  const message = 'must not specify anything other than name and generateName, but metadata is implicitly specified';
  return isRoot && isRestricted ? [...errors, forbiddenField(at.child('properties').key('metadata'), message)] : errors;
}

/** Returns the schemas in allOf, anyOf, oneOf and not. */
function branchesOf({ schema, at }: SchemaAt): SchemaAt[] {
  const listed = (['allOf', 'anyOf', 'oneOf'] as const).flatMap((name) =>
    (schema[name] ?? []).map((each, index) => ({ schema: each, at: at.child(name).index(index) })),
  );
  return schema.not ? [...listed, { schema: schema.not, at: at.child('not') }] : listed;
}

/**
 * Checks that each field named in an allOf, anyOf, oneOf or not is also declared outside that keyword. As in Kubernetes, only the root
 * schema's keywords are checked.
 */
function undeclaredRules(branch: SchemaAt, declared: JsonSchema | undefined, at: FieldPath): FieldError[] {
  if (!declared) return [required(at, `because it is defined in ${String(branch.at)}`)];
  const { items, properties } = branch.schema;
  return [
    ...branchesOf(branch).flatMap((each) => undeclaredRules(each, declared, at)),
    ...(items ? undeclaredRules({ schema: items, at: branch.at.child('items') }, declared.items, at.child('items')) : []),
    ...Object.entries(properties ?? {}).flatMap(([name, schema]) =>
      undeclaredRules(
        { schema, at: branch.at.child('properties').key(name) },
        declared.properties?.[name],
        at.child('properties').key(name),
      ),
    ),
  ];
}

interface NestedSchema extends SchemaAt {
  readonly where: Where;
  /** The lists and maps around the schema, the outermost first. */
  readonly collections: readonly SchemaAt[];
}

/** Yields a schema and all schemas nested in it. Skips `anyOf: [integer, string]`, which x-kubernetes-int-or-string fields may have. */
function* schemasIn(
  schema: JsonSchema,
  at: FieldPath,
  where: Where,
  collections: readonly SchemaAt[],
  mayListTypes = false,
): Generator<NestedSchema> {
  yield { schema, at, where, collections };
  const nested = [...collections, { schema, at }];
  const below = (place: Where): Where => (where === 'inside' ? where : place);
  for (const [name, property] of Object.entries(schema.properties ?? {}))
    yield* schemasIn(property, at.child('properties').key(name), below('property'), collections);
  if (isObject(schema.items)) yield* schemasIn(schema.items, at.child('items'), below('items'), nested);
  if (isObject(schema.additionalProperties))
    yield* schemasIn(schema.additionalProperties, at.child('additionalProperties'), below('property'), nested);
  for (const name of ['allOf', 'anyOf', 'oneOf'] as const) {
    if (name === 'anyOf' && (where !== 'inside' || mayListTypes) && deepEqual(schema.anyOf, intOrString)) continue;
    for (const [index, each] of (schema[name] ?? []).entries())
      yield* schemasIn(each, at.child(name).index(index), 'inside', collections, where !== 'inside' && name === 'allOf' && index === 0);
  }
  if (schema.not) yield* schemasIn(schema.not, at.child('not'), 'inside', collections);
}

function itemsRules({ items }: JsonSchema, at: FieldPath): FieldError[] {
  if (Array.isArray(items)) return [forbiddenField(at.child('items'), 'items must be a schema object and not an array')];
  // Report `items` as missing if it isn't an object, because Go reads such a value as an empty schema.
  return items === undefined || isObject(items) ? [] : [required(at.child('items'), 'must be specified')];
}

/** Validates a CRD's schema. `at` is its path in the CRD. */
export function validateSchema(root: JsonSchema, at: FieldPath, regexps: Regexps): FieldError[] {
  const all = [...schemasIn(root, at, 'root', [])];
  const check = (rules: (nestedSchema: NestedSchema) => FieldError[]): FieldError[] => all.flatMap(rules);
  const errors = check(({ schema, at }) => [...ownRules(schema, at), ...itemsRules(schema, at), ...listRules(schema, at)]);
  if (root.nullable) errors.push(forbiddenField(at.child('nullable'), 'nullable cannot be true at the root'));
  // Skip the structural checks if the schema uses a keyword that structural schemas don't support.
  if (errors.some(({ field }) => unsupported.some((name) => field.endsWith(`.${name}`)))) return errors;
  if (all.some(({ schema }) => '$schema' in schema && schema.$schema))
    return [...errors, invalid(at, '', "OpenAPIV3Schema 'schema' is not supported")];
  const structural = check(({ schema, at, where }) => [
    ...(where === 'inside' ? insideRules(schema, at) : typeRules(schema, at, where)),
    ...(where === 'root' || schema['x-kubernetes-embedded-resource'] ? resourceRules(schema, at, where === 'root') : []),
    ...patternRules(schema, at, regexps),
  ]);
  structural.push(...branchesOf({ schema: root, at }).flatMap((branch) => undeclaredRules(branch, root, at)));
  structural.sort((a, b) => (a.field < b.field ? -1 : 1));
  if (structural.length > 0) return [...structural, ...errors];
  const defaults = check(({ schema, at }) => defaultRules(schema, at, regexps));
  return [
    ...defaults,
    ...errors,
    ...check((nestedSchema) => ruleErrors(nestedSchema, nestedSchema.collections, regexps, nestedSchema.where === 'root')),
  ];
}
