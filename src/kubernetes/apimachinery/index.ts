// The lab's k8s.io/apimachinery: the parts of the API that don't depend on a kind, such as metadata, selectors, quantities, errors, patches
// and CEL. Start with meta.ts and status.ts.
export * from './meta.ts';
export * from './group-version.ts';
export * from './generated-names.ts';
export * from './selector-requirement.ts';
export * from './labels.ts';
export * from './fields.ts';
export * from './int64.ts';
export * from './quantity.ts';
export * from './int-or-string.ts';
export * from './time.ts';
export * from './schema-duration.ts';
export * from './conditions.ts';
export * from './owner-references.ts';
export * from './equality.ts';
export * from './field-errors.ts';
export * from './validation.ts';
export * from './addresses.ts';
export * from './object-meta-validation.ts';
export * from './status.ts';
export * from './strict.ts';
export * from './json.ts';
export * from './json-lines.ts';
export * from './watch.ts';
export * from './tables.ts';
export * from './field-schema.ts';
export * from './patch/json.ts';
export * from './patch/merge.ts';
export * from './patch/strategic.ts';
export * from './patch/apply.ts';
export { decodeFieldsV1, encodeFieldsV1, unionOf } from './field-set.ts';
export { recordUpdate, type FieldWrite } from './managed-fields.ts';
export { typedErrors } from './typed-errors.ts';
export { mergeTyped } from './typed-values.ts';
export * from './jsonpath.ts';
export {
  CEL_PATCH_TYPES,
  CelError,
  celFormatted,
  celOptional,
  celText,
  celToJson,
  celTypeNameOf,
  celTypeOf,
  compileCel,
  type CelExpression,
  type CelProgram,
  type CelType,
  type CelTypes,
} from './cel/index.ts';
export { estimateCost as estimateCelCost } from './cel/cost.ts';
export * from './simulated-condition.ts';
