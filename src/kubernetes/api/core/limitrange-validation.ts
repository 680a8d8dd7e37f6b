// Validates LimitRanges.
import {
  compareQuantity,
  duplicate,
  forbiddenField,
  invalid,
  isQualifiedName,
  maybeParseQuantity,
  milliValue,
  parseQuantity,
  path,
  quantityValue,
  required,
  type FieldError,
  type FieldPath,
  type Quantity,
} from '#apimachinery';
import { goSyntax } from '../go/syntax.ts';
import type { LimitRange } from '../types.ts';
import { allowsOvercommit, validateContainerResourceName, validateResourceName } from './resource-names.ts';
import type { Validation } from '../kind.ts';

type Item = NonNullable<NonNullable<LimitRange['spec']>['limits']>[number];
type Amounts = Readonly<Record<string, string | number>>;
type Part = 'max' | 'min' | 'default' | 'defaultRequest' | 'maxLimitRequestRatio';
const types: readonly string[] = ['Pod', 'Container', 'PersistentVolumeClaim'];

/**
 * The ordering rules for a limit's quantities, such as min <= max. A row is [lower field, upper field, field that the error is reported on,
 * field whose value the error prints, lower field's name in the message, upper field's name in the message].
 */
const orderingRules: readonly (readonly [Part, Part, Part, Part, string, string])[] = [
  ['min', 'max', 'min', 'min', 'min', 'max'],
  ['min', 'defaultRequest', 'defaultRequest', 'defaultRequest', 'min', 'default request'],
  ['defaultRequest', 'max', 'defaultRequest', 'defaultRequest', 'default request', 'max'],
  ['defaultRequest', 'default', 'defaultRequest', 'defaultRequest', 'default request', 'default limit'],
  ['min', 'default', 'default', 'min', 'min', 'default'],
  ['default', 'max', 'default', 'max', 'default', 'max'],
];

function validateType(type: string, at: FieldPath): FieldError[] {
  const errors = isQualifiedName(type).map((message) => invalid(at, type, message));
  if (errors.length || type.includes('/') || types.includes(type)) return errors;
  return [invalid(at, type, 'must be a standard limit type or fully qualified')];
}

function validateRatio(ratio: string | number, min: Quantity | undefined, max: Quantity | undefined, at: FieldPath): FieldError[] {
  const amount = parseQuantity(ratio);
  const errors: FieldError[] = [];
  if (quantityValue(amount) < 1 || amount.nanos < 1_000_000_000n)
    errors.push(invalid(at, goSyntax('q', ratio), `ratio ${ratio} is less than 1`));
  if (!min || !max) return errors;
  const most = milliValue(max) / milliValue(min);
  if (milliValue(amount) / 1000 > most)
    errors.push(invalid(at, goSyntax('q', ratio), `ratio ${ratio} is greater than max/min = ${most.toFixed(6)}`));
  return errors;
}

function validateAmounts(item: Readonly<Partial<Record<Part, Amounts>>>, name: string, at: FieldPath): FieldError[] {
  const amountOf = (part: Part): Quantity | undefined => maybeParseQuantity(item[part]?.[name]);
  const errors = orderingRules.flatMap(([lower, upper, place, shown, low, high]) => {
    const [left, right] = [amountOf(lower), amountOf(upper)];
    if (!left || !right || compareQuantity(left, right) <= 0) return [];
    const detail = `${low} value ${item[lower]![name]!} is greater than ${high} value ${item[upper]![name]!}`;
    return [invalid(at.child(place).key(name), goSyntax('q', item[shown]![name]), detail)];
  });
  const ratio = item.maxLimitRequestRatio?.[name];
  if (ratio !== undefined)
    errors.push(...validateRatio(ratio, amountOf('min'), amountOf('max'), at.child('maxLimitRequestRatio').key(name)));
  const [limit, request] = [amountOf('default'), amountOf('defaultRequest')];
  if (limit && request && !allowsOvercommit(name) && compareQuantity(limit, request) !== 0) {
    const [shownLimit, shownRequest] = [item.default![name]!, item.defaultRequest![name]!];
    const detail = `default value ${shownLimit} must equal to defaultRequest value ${shownRequest} in ${name}`;
    errors.push(invalid(at.child('defaultRequest').key(name), goSyntax('q', shownRequest), detail));
  }
  return errors;
}

function validateItem(item: Item, at: FieldPath): FieldError[] {
  const given = item as Partial<Record<Part, Amounts>>;
  const errors: FieldError[] = [];
  const isPod = item.type === 'Pod';
  const validateName = isPod || item.type === 'Container' ? validateContainerResourceName : validateResourceName;
  const validateNamesIn = (part: Part): void => {
    for (const name of Object.keys(given[part] ?? {})) errors.push(...validateName(name, at.child(part).key(name)));
  };
  validateNamesIn('max');
  validateNamesIn('min');
  for (const part of ['default', 'defaultRequest'] as const) {
    if (!isPod) validateNamesIn(part);
    else if (Object.keys(given[part] ?? {}).length)
      errors.push(forbiddenField(at.child(part), "may not be specified when `type` is 'Pod'"));
  }
  if (item.type === 'PersistentVolumeClaim' && given.min?.['storage'] === undefined && given.max?.['storage'] === undefined)
    errors.push(required(at.child('limits'), 'either minimum or maximum storage value is required, but neither was provided'));
  validateNamesIn('maxLimitRequestRatio');
  const compared = isPod ? { ...given, default: {}, defaultRequest: {} } : given;
  const names = new Set(Object.values(compared).flatMap((amounts) => (typeof amounts === 'object' ? Object.keys(amounts) : [])));
  return [...errors, ...[...names].flatMap((name) => validateAmounts(compared, name, at))];
}

function validate(object: LimitRange): FieldError[] {
  const at = path('spec', 'limits');
  const seen = new Set<string>();
  return (object.spec?.limits ?? []).flatMap((item, index) => {
    const errors = validateType(item.type, at.index(index).child('type'));
    if (seen.has(item.type)) errors.push(duplicate(at.index(index).child('type'), item.type));
    seen.add(item.type);
    return [...errors, ...validateItem(item, at.index(index))];
  });
}

export const limitRangeValidation: Validation<LimitRange> = {
  validate,
  validateUpdate: validate,
};
