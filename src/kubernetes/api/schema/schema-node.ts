// A node in a kind's schema, compiled once from facts.json.
import type { FieldSchema } from '#apimachinery';

/** A scalar's wire format, or '' for other nodes. */
export type ScalarType =
  'string' | 'int32' | 'int64' | 'number' | 'boolean' | 'bytes' | 'quantity' | 'int-or-string' | 'time' | 'micro-time' | '';

/** A FieldSchema that also knows names, formats and defaults. */
export interface SchemaNode extends FieldSchema {
  readonly scalar: ScalarType;
  /** Name of the struct in the facts ("core.v1.Container"); '' for anything else. */
  readonly structName: string;
  /** The type as Go prints it in decoding errors ("[]v1.Container", "int32"). */
  readonly goType: string;
  /**
   * Whether Go writes the field even when it's zero. The value comes from the oldest supported release, because later ones change only
   * `isMarkedRequired`, not what Go writes.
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
