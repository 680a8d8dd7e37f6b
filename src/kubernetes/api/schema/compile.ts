// Compiles facts.json, a compact form of Kubernetes' OpenAPI schemas, into SchemaNodes. scripts/api-facts.mjs generates that file and
// describes its format.
import type { ListType } from '#apimachinery';
import { MINORS, type Minor, type Release, releaseNamed } from '#releases';
import facts from './facts.json' with { type: 'json' };
import { goTraitsOf, unsetValuesOf } from './go-fields.ts';
import type { ScalarType, SchemaNode } from './schema-node.ts';
import { memoize } from '#stdlib';

interface SchemaFacts {
  f?: Record<string, string>;
  a?: number;
  any?: number;
  since?: Minor;
  before?: Partial<Record<Minor, Record<string, string>>>;
}

const source = facts.schemas as Readonly<Record<string, SchemaFacts>>;

/**
 * Returns a struct's field descriptions for a release, by undoing the changes of later releases. Without a release, it returns every field
 * that the struct ever had.
 */
function fieldTextsOf({ f = {}, before }: SchemaFacts, release: Release | undefined): [string, string][] {
  if (!before) return Object.entries(f);
  const texts = { ...f };
  for (const minor of MINORS.toReversed())
    for (const [field, text] of Object.entries(before[minor] ?? {}))
      if (release ? !release.includes(minor) : !texts[field]) texts[field] = text;
  return Object.entries(texts)
    .filter(([, text]) => text)
    .sort(([a], [b]) => (a < b ? -1 : 1));
}

const scalarCodes: Readonly<Record<string, { scalar: ScalarType; goType: string }>> = {
  s: { scalar: 'string', goType: 'string' },
  i: { scalar: 'int32', goType: 'int32' },
  l: { scalar: 'int64', goType: 'int64' },
  n: { scalar: 'number', goType: 'float64' },
  b: { scalar: 'boolean', goType: 'bool' },
  y: { scalar: 'bytes', goType: '[]uint8' },
};
/** Named types that are scalars in JSON. */
const specialSchemas: Readonly<Record<string, ScalarType>> = {
  'api.resource.Quantity': 'quantity',
  'util.intstr.IntOrString': 'int-or-string',
  'apis.meta.v1.Time': 'time',
  'apis.meta.v1.MicroTime': 'micro-time',
};

const noFields: ReadonlyMap<string, SchemaNode> = new Map();

/** A field's attributes, parsed from the `|`-separated parts after its type in facts.json. */
interface Traits {
  defaultValue: unknown;
  enumValues: readonly string[];
  listType: ListType;
  mapKeys: readonly string[];
  isAtomic: boolean;
  mergeKey: string;
  patchStrategies: readonly string[];
  isRequired: boolean;
  isMarkedRequired: boolean;
  isPointer: boolean;
  isGranular: boolean;
}

function traitsOf(parts: readonly string[], isRequired: boolean): Traits {
  const traits: Traits = {
    defaultValue: undefined,
    enumValues: [],
    listType: 'atomic',
    mapKeys: [],
    isAtomic: false,
    mergeKey: '',
    patchStrategies: [],
    isRequired,
    isMarkedRequired: isRequired,
    isPointer: false,
    isGranular: false,
  };
  for (const part of parts) {
    const equals = part.indexOf('=');
    const value = part.slice(equals + 1);
    switch (part.slice(0, equals)) {
      case 'd':
        traits.defaultValue = JSON.parse(value) as unknown;
        break;
      case 'e':
      case 'ie':
        traits.enumValues = value.split(',');
        break;
      case 't':
        traits.listType = value === 'set' ? 'set' : 'map';
        traits.mapKeys = value === 'set' ? [] : value.slice('map:'.length).split(',');
        break;
      case 'k':
        traits.mergeKey = value;
        break;
      case 'p':
        traits.patchStrategies = value.split(',');
        break;
      case 'ptr':
        traits.isPointer = true;
        break;
      case 'a':
        traits.isAtomic = true;
        break;
    }
  }
  return traits;
}

const plainTraits: Traits = traitsOf([], false);

/** "core.v1.Container" → "v1.Container", as Go prints a type with its package. */
const goTypeOf = (name: string): string => name.split('.').slice(-2).join('.');

/**
 * Returns a schema lookup by short name. A struct's fields are compiled on first use, because a machine needs only a few kinds and types
 * can be recursive.
 */
function compiled(release?: Release): (name: string) => SchemaNode | undefined {
  const nodes = new Map<string, SchemaNode>();
  const fieldsOf = new Map<string, ReadonlyMap<string, SchemaNode>>();

  const fieldsNamed = (name: string, schema: SchemaFacts): ReadonlyMap<string, SchemaNode> => {
    const known = fieldsOf.get(name);
    if (known) return known;
    const fields = new Map<string, SchemaNode>();
    fieldsOf.set(name, fields);
    for (const [field, text] of fieldTextsOf(schema, release)) {
      const [type = '', ...parts] = text.split('|');
      const isRequired = type.startsWith('!');
      const traits = traitsOf(parts, isRequired);
      const first = schema.before && MINORS.map((minor) => schema.before?.[minor]?.[field]).find(Boolean);
      if (first) traits.isRequired = first.startsWith('!');
      if (!schema.since && !traits.isPointer) Object.assign(traits, goTraitsOf(name, field));
      fields.set(field, nodeOfType(isRequired ? type.slice(1) : type, traits));
    }
    return fields;
  };

  const reference = (name: string, traits: Traits): SchemaNode => {
    const schema = source[name];
    if (!schema) throw new Error(`the schema facts name ${name} but do not hold it`);
    const special = specialSchemas[name];
    if (special) return new CompiledNode('scalar', goTypeOf(name), traits, { scalar: special });
    if (!schema.f) return new CompiledNode('any', goTypeOf(name), { ...traits, isAtomic: name === 'runtime.RawExtension' }, {});
    const isAtomic = !traits.isGranular && (traits.isAtomic || schema.a === 1);
    return new CompiledNode(
      'struct',
      goTypeOf(name),
      { ...traits, isAtomic },
      { structName: name, unsetValues: unsetValuesOf(name, release), compile: () => fieldsNamed(name, schema) },
    );
  };

  const nodeOfType = (type: string, traits: Traits): SchemaNode => {
    const rest = type.slice(1);
    switch (type.charAt(0)) {
      case '@':
        return reference(rest, traits);
      case '[': {
        const items = nodeOfType(rest, plainTraits);
        return new CompiledNode('list', `[]${items.goType}`, traits, { items });
      }
      case '{': {
        const values = nodeOfType(rest, plainTraits);
        return new CompiledNode('map', values.scalar === 'quantity' ? 'v1.ResourceList' : `map[string]${values.goType}`, traits, {
          values,
        });
      }
      case 'o':
      case '?':
        return new CompiledNode('any', 'interface {}', traits, {});
      default: {
        const code = scalarCodes[type];
        if (!code) throw new Error(`the schema facts hold an unknown type ${type}`);
        return new CompiledNode('scalar', code.goType, traits, { scalar: code.scalar });
      }
    }
  };

  return (name) => {
    let node = nodes.get(name);
    if (!node && source[name]) {
      node = reference(name, plainTraits);
      nodes.set(name, node);
    }
    return node;
  };
}

/** The properties that only some node types have. */
type Parts = Partial<Pick<SchemaNode, 'scalar' | 'structName' | 'items' | 'values' | 'unsetValues'>> & {
  compile?: () => SchemaNode['fields'];
};

/** The single class for all node types, which keeps the code that walks objects monomorphic and therefore fast. */
class CompiledNode implements SchemaNode {
  readonly scalar: ScalarType;
  readonly structName;
  readonly items;
  readonly values;
  readonly defaultValue;
  readonly enumValues;
  readonly listType;
  readonly mapKeys;
  readonly isAtomic;
  readonly mergeKey;
  readonly patchStrategies;
  readonly isRequired;
  readonly isMarkedRequired;
  readonly isPointer;
  readonly unsetValues;
  private readonly compile;
  private compiled: SchemaNode['fields'] | undefined;
  private preset: readonly string[] | undefined;

  constructor(
    readonly type: SchemaNode['type'],
    readonly goType: string,
    traits: Traits,
    parts: Parts,
  ) {
    this.scalar = parts.scalar ?? '';
    this.structName = parts.structName ?? '';
    this.items = parts.items;
    this.values = parts.values;
    this.compile = parts.compile;
    this.defaultValue = traits.defaultValue;
    this.enumValues = traits.enumValues;
    this.listType = traits.listType;
    this.mapKeys = traits.mapKeys;
    this.isAtomic = traits.isAtomic;
    this.mergeKey = traits.mergeKey;
    this.patchStrategies = traits.patchStrategies;
    this.isRequired = traits.isRequired;
    this.isMarkedRequired = traits.isMarkedRequired;
    this.isPointer = traits.isPointer;
    this.unsetValues = parts.unsetValues;
  }

  get fields(): SchemaNode['fields'] {
    return (this.compiled ??= this.compile?.() ?? noFields);
  }

  get presetFields(): readonly string[] {
    return (this.preset ??= [...this.fields]
      .filter(([, field]) => field.isRequired || field.defaultValue !== undefined)
      .map(([name]) => name));
  }

  field(name: string): SchemaNode | undefined {
    return this.values ?? this.fields.get(name);
  }
}

const compilerOf = memoize((minor: Minor | undefined) => compiled(minor && releaseNamed(minor)));

/** Matches the prefixes that facts.json omits from schema names. */
const sharedPrefix = /^io\.k8s\.(api|apimachinery\.pkg|apiextensions-apiserver\.pkg\.apis|kube-aggregator\.pkg\.apis)\./;

export const shortNameOf = (name: string): string => name.replace(sharedPrefix, '');

/** Returns a struct's raw field descriptions from facts.json, without compiling them. Empty for other types. */
export function fieldFactsOf(shortName: string, release?: Release): Readonly<Record<string, string>> {
  const schema = source[shortName]!;
  return schema.before ? Object.fromEntries(fieldTextsOf(schema, release)) : (schema.f ?? {});
}

/** Whether a release has a type, such as "io.k8s.api.resource.v1.DeviceClass". */
export function hasSchema(name: string, release: Release): boolean {
  const since = source[shortNameOf(name)]?.since;
  return !since || release.includes(since);
}

/**
 * Returns the schema of a type such as "io.k8s.api.core.v1.Pod" in one release. Without a release, it has the fields of all releases.
 * Throws for an unknown name.
 */
export function schemaNamed(name: string, release?: Release): SchemaNode {
  const node = compilerOf(release?.minor)(shortNameOf(name));
  if (!node) throw new Error(`there is no schema named ${name}`);
  return node;
}
