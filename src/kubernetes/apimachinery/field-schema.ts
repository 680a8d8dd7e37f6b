// The structural schema that patching and field ownership use. #api builds it from the published OpenAPI schema.

/** How a list is merged by server-side apply. */
export type ListType = 'atomic' | 'set' | 'map';

/** The structure of one value: a struct with declared fields, a map, a list, a scalar, or anything ('any': treated as one value). */
export interface FieldSchema {
  readonly type: 'struct' | 'map' | 'list' | 'scalar' | 'any';
  /** The schema of a declared field (struct) or of any value (map); undefined for a field that does not exist. */
  field(name: string): FieldSchema | undefined;
  readonly items: FieldSchema | undefined;
  /** Lists: how server-side apply merges them; atomic unless declared. */
  readonly listType: ListType;
  /** Lists of type map: the fields that identify an element, in order. */
  readonly mapKeys: readonly string[];
  /** Whether the field is a pointer in Go. A list item may omit such a field even if it's one of the list's keys. */
  readonly isPointer?: boolean;
  /** Structs and maps: whether a field manager owns the whole value instead of its individual fields. */
  readonly isAtomic: boolean;
  /** Lists: the field that identifies an element in a strategic merge patch; '' for lists of scalars. */
  readonly mergeKey: string;
  /** Strategic patch strategies declared on the field: 'merge', 'retainKeys', 'replace'. */
  readonly patchStrategies: readonly string[];
  /** The default, if any. It counts toward a list item's identity when a map key is omitted, as with a port's `protocol: TCP`. */
  readonly defaultValue: unknown;
  /** Structs: the optional fields that are written even when they are unset, with the value that Go writes. */
  readonly unsetValues?: Readonly<Record<string, unknown>> | undefined;
  /** Whether the API server writes the field even when it's empty. */
  readonly isRequired: boolean;
  /** Declared fields of a struct; empty for anything else. */
  readonly fields: ReadonlyMap<string, FieldSchema>;
  /** The fields that are required or have a default, if the schema keeps that list. */
  readonly presetFields?: readonly string[];
  /** Scalars: the expected type, such as 'string', 'int64', 'boolean', 'quantity' or 'int-or-string'. */
  readonly scalar: string;
}

/** The fallback for values without a schema, in which lists are atomic. Upstream calls it the deduced type. */
export const untypedSchema: FieldSchema = Object.freeze({
  type: 'any',
  field: () => undefined,
  items: undefined,
  listType: 'atomic',
  mapKeys: Object.freeze([]),
  isAtomic: false,
  mergeKey: '',
  patchStrategies: Object.freeze([]),
  defaultValue: undefined,
  isRequired: false,
  fields: new Map(),
  scalar: '',
} satisfies FieldSchema);
