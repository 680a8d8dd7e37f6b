// A node in a kind's schema, compiled once from facts.json.
import type { FieldSchema } from '#apimachinery';

/** A scalar's wire format, or '' for other nodes. */
export type ScalarType =
  'string' | 'int32' | 'int64' | 'number' | 'boolean' | 'bytes' | 'quantity' | 'int-or-string' | 'time' | 'micro-time' | '';

/** A FieldSchema that also knows names, formats and defaults. */
export interface SchemaNode extends FieldSchema {
  readonly scalar: ScalarType;
  /** The struct's name in facts.json, such as "core.v1.Container", or '' if the node isn't a struct. */
  readonly structName: string;
  /** The type as Go prints it in decoding errors ("[]v1.Container", "int32"). */
  readonly goType: string;
  /**
   * Whether Go writes the field even when it's zero. This is the OpenAPI `required` flag of the oldest supported release. Later releases
   * change that flag (see `isMarkedRequired`) without changing what Go writes.
   */
  readonly isRequired: boolean;
  /** This release's OpenAPI lists the field as required. */
  readonly isMarkedRequired: boolean;
  /** The field is a scalar behind a pointer in Go, so its zero value differs from an absent field. */
  readonly isPointer: boolean;

  readonly enumValues: readonly string[];
  field(name: string): SchemaNode | undefined;
  /** Declared fields of a struct, by name; empty otherwise. */
  readonly fields: ReadonlyMap<string, SchemaNode>;
  /** The fields that are required or have a default. */
  readonly presetFields: readonly string[];
  readonly items: SchemaNode | undefined;
  /** Values of a map. */
  readonly values: SchemaNode | undefined;
}
