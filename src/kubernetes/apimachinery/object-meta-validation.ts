/** Validates an object's metadata and label selectors. Each rule table lists its fields in the order that the API server reports errors. */
import { deepEqual } from './equality.ts';
import {
  type FieldPath,
  forbiddenField,
  formatBadValue,
  goValue,
  immutableFieldMessage,
  invalid,
  required,
  tooLong,
  type FieldError,
} from './field-errors.ts';
import type { LabelSelector } from './labels.ts';
import type { ObjectMeta } from './meta.ts';
import { isDns1123Label, isQualifiedName, isValidLabelValue, utf8Length } from './validation.ts';

/** The limit for all of an object's annotations together, with their keys. */
const ANNOTATIONS_BYTES_MAX = 256 * 1024;
const DELETION_FINALIZERS = ['orphan', 'foregroundDeletion'];
const OPERATOR_TAKES_VALUES = new Map(Object.entries({ In: true, NotIn: true, Exists: false, DoesNotExist: false }));

/** Nested lists of errors. A rule that passes contributes `false` or `undefined`. */
type NestedErrors = FieldError | false | undefined | NestedErrors[];
/** One rule for each field. `Context` is what the rules need to know besides the field's value. */
type Rules<T, Context = void> = { readonly [Key in keyof T]?: (value: T[Key], at: FieldPath, context: Context, key: Key) => NestedErrors };
type Pairs = Readonly<Record<string, string>>;
type Expression = NonNullable<LabelSelector['matchExpressions']>[number];
type Owner = NonNullable<ObjectMeta['ownerReferences']>[number];
type NameFormat = (name: string, isPrefix: boolean) => string[];

function flatten(nestedErrors: NestedErrors, errors: FieldError[] = []): FieldError[] {
  if (Array.isArray(nestedErrors)) for (let at = 0; at < nestedErrors.length; at++) flatten(nestedErrors[at], errors);
  else if (nestedErrors) errors.push(nestedErrors);
  return errors;
}

const check = <T, Context>(rules: Rules<T, Context>, object: T, at: FieldPath, context: Context): NestedErrors =>
  (Object.keys(rules) as (keyof T & string)[]).map((key) => rules[key]!(object[key], at.child(key), context, key));

const malformed = (text: string, at: FieldPath, format: (text: string) => string[]): NestedErrors =>
  format(text).map((message) => invalid(at, text, message));

export const validateLabels = (labels: Pairs | undefined, at: FieldPath): FieldError[] =>
  flatten(
    Object.entries(labels ?? {}).map(([key, value]) => [malformed(key, at, isQualifiedName), malformed(value, at, isValidLabelValue)]),
  );

export function validateAnnotations(annotations: Pairs | undefined, at: FieldPath): FieldError[] {
  if (!annotations) return [];
  const pairs = Object.entries(annotations);
  const bytes = pairs.reduce((sum, [key, value]) => sum + utf8Length(key) + utf8Length(value), 0);
  return flatten([
    pairs.map(([key]) => malformed(key, at, (text) => isQualifiedName(text.toLowerCase()))),
    bytes > ANNOTATIONS_BYTES_MAX && tooLong(at, ANNOTATIONS_BYTES_MAX),
  ]);
}

const EXPRESSION: Rules<Expression> = {
  operator: (operator, at) => !OPERATOR_TAKES_VALUES.has(operator) && invalid(at, operator, 'not a valid selector operator'),
  key: (key, at) => malformed(key, at, isQualifiedName),
  values: (values, at) => values?.map((value, index) => malformed(value, at.index(index), isValidLabelValue)),
};

const OPERANDS: Rules<Expression, boolean | undefined> = {
  values: (values, at, takesValues) =>
    values?.length
      ? takesValues === false && forbiddenField(at, "may not be specified when `operator` is 'Exists' or 'DoesNotExist'")
      : takesValues && required(at, "must be specified when `operator` is 'In' or 'NotIn'"),
};

const SELECTOR: Rules<LabelSelector> = {
  matchLabels: validateLabels,
  matchExpressions: (expressions, at) =>
    expressions?.map((expression, index) => [
      check(OPERANDS, expression, at.index(index), OPERATOR_TAKES_VALUES.get(expression.operator)),
      check(EXPRESSION, expression, at.index(index), undefined),
    ]),
};

const requireNonEmpty = (text: string, at: FieldPath, _: void, key: string): NestedErrors =>
  !text && invalid(at, '', `${key} must not be empty`);

const OWNER: Rules<Owner> = {
  apiVersion: (text, at) => !/^([^/]*\/)?[^/]+$/.test(text ?? '') && invalid(at, text ?? '', 'version must not be empty'),
  kind: requireNonEmpty,
  name: requireNonEmpty,
  uid: requireNonEmpty,
};

const ON_EVERY_WRITE: Rules<ObjectMeta> = {
  generation: (generation, at) => (generation ?? 0) < 0 && invalid(at, generation, 'must be greater than or equal to 0'),
  labels: validateLabels,
  annotations: validateAnnotations,
  ownerReferences(owners, at) {
    const first = owners?.findIndex(({ controller }) => controller) ?? 0;
    return owners?.map((owner, index) => [
      check(OWNER, owner, at, undefined),
      owner.apiVersion === 'v1' && owner.kind === 'Event' && invalid(at, owner, '/v1, Kind=Event is disallowed from being an owner'),
      owner.controller &&
        index > first &&
        invalid(
          at,
          goValue(JSON.stringify(owners)),
          `Only one reference can have Controller set to true. Found "true" in references for ${owners[first]!.name ?? ''} and ${owner.name ?? ''}`,
        ),
    ]);
  },
  finalizers: (names, at) => [
    names?.map((name) => malformed(name, at, isQualifiedName)),
    DELETION_FINALIZERS.every((name) => names?.includes(name)) &&
      invalid(at, names, 'finalizer orphan and foregroundDeletion cannot be both set'),
  ],
};

const ON_CREATE: Rules<ObjectMeta, { readonly isNamespaced: boolean; readonly nameFormat: NameFormat }> = {
  generateName: (prefix, at, { nameFormat }) => !!prefix && malformed(prefix, at, (text) => nameFormat(text, true)),
  name: (name, at, { nameFormat }) =>
    name ? malformed(name, at, (text) => nameFormat(text, false)) : required(at, 'name or generateName is required'),
  namespace(name, at, { isNamespaced }) {
    if (!name) return isNamespaced && required(at);
    return isNamespaced ? malformed(name, at, isDns1123Label) : forbiddenField(at, 'not allowed on this type');
  },
};

const unchanged = (value: unknown, at: FieldPath, old: ObjectMeta, key: keyof ObjectMeta): NestedErrors =>
  !deepEqual(value ?? '', old[key] ?? '') && invalid(at, value ?? '', immutableFieldMessage);

const ON_UPDATE: Rules<ObjectMeta, ObjectMeta> = {
  finalizers(names, at, old) {
    const refused = names?.filter((name) => old.deletionTimestamp && !old.finalizers?.includes(name));
    const detail = 'no new finalizers can be added if the object is being deleted, found new finalizers';
    return !!refused?.length && forbiddenField(at, `${detail} ${formatBadValue(refused)}`);
  },
  generation: (generation, at, old) => (generation ?? 0) < (old.generation ?? 0) && invalid(at, generation ?? 0, 'must not be decremented'),
  name: unchanged,
  namespace: unchanged,
  uid: unchanged,
  creationTimestamp: unchanged,
  deletionTimestamp: unchanged,
  deletionGracePeriodSeconds: unchanged,
};

export const validateLabelSelector = (selector: LabelSelector | undefined | null, at: FieldPath): FieldError[] =>
  selector ? flatten(check(SELECTOR, selector, at, undefined)) : [];

/** Validates the metadata of a new object. */
export const validateObjectMeta = (meta: ObjectMeta, isNamespaced: boolean, nameFormat: NameFormat, at: FieldPath): FieldError[] =>
  flatten([check(ON_CREATE, meta, at, { isNamespaced, nameFormat }), check(ON_EVERY_WRITE, meta, at, undefined)]);

export const validateObjectMetaUpdate = (meta: ObjectMeta, old: ObjectMeta, at: FieldPath): FieldError[] =>
  flatten([check(ON_UPDATE, meta, at, old), check(ON_EVERY_WRITE, meta, at, undefined)]);

/** Validates a built-in kind's finalizers. Only Kubernetes' own finalizers may lack a domain prefix. */
export function validateKubernetesFinalizers(names: readonly string[] | undefined, at: FieldPath): FieldError[] {
  const isAllowed = (name: string): boolean => /\/|^kubernetes$/.test(name) || DELETION_FINALIZERS.includes(name);
  const detail = 'name is neither a standard finalizer name nor is it fully qualified';
  return flatten(names?.map((name, index) => !isAllowed(name) && invalid(at.index(index), name, detail)));
}
