// Validates a CustomResourceDefinition's names, versions, columns and subresources. schema-rules.ts validates its schemas.
import {
  deepEqual,
  findCondition,
  forbiddenField,
  goValue,
  immutableFieldMessage,
  invalid,
  isDns1035Label,
  isDns1123Subdomain,
  notSupported,
  path,
  required,
  type FieldError,
  type FieldPath,
} from '#apimachinery';
import type { Regexps } from '#stdlib';
import { goSyntax } from '../go/syntax.ts';
import type { ValidationContext, Validation } from '../kind.ts';
import type { CustomResourceDefinition } from '../types.ts';
import type { JsonSchema } from './json-schema.ts';
import { validateSchema } from './schema-rules.ts';
import { isFieldOf } from './value-rules.ts';
import { validateClientConfig, validateReviewVersions } from '../admissionregistration/client-config.ts';
import { validateEnum } from '../field-rules.ts';
import { isProtectedGroup, approvalOf, approvalAnnotation } from './approval.ts';

type Spec = CustomResourceDefinition['spec'];
type Version = Spec['versions'][number];
type Names = Spec['names'];

const scopes = ['Cluster', 'Namespaced'];
const columnTypes = ['boolean', 'date', 'integer', 'number', 'string'];
const columnFormats = ['byte', 'date', 'date-time', 'double', 'float', 'int32', 'int64', 'password'];
const spec = path('spec');
const SIMPLE_PATH = 'must be a simple json path starting with .';
/**
 * The Go names of the keywords that a schema's root may use if the CRD has a status subresource. Others are forbidden, because the status
 * is validated on its own.
 */
const ROOT_KEYWORDS =
  'Description Type Format Title Maximum ExclusiveMaximum Minimum ExclusiveMinimum MaxLength MinLength Pattern MaxItems MinItems UniqueItems MultipleOf Required Items Properties ExternalDocs Example XPreserveUnknownFields XValidations';
const goNameOf = (keyword: string): string =>
  keyword.replace('-kubernetes', '').replace(/(?:^|-)(.)/g, (_, letter: string) => letter.toUpperCase());

function validateGroup(group: string): FieldError[] {
  if (!group) return [required(spec.child('group'))];
  const messages = isDns1123Subdomain(group);
  if (messages.length > 0) return [invalid(spec.child('group'), group, messages.join(','))];
  return group.includes('.') ? [] : [invalid(spec.child('group'), group, 'should be a domain with at least one dot')];
}

function validateColumns(version: Version, at: FieldPath): FieldError[] {
  return (version.additionalPrinterColumns ?? []).flatMap(({ name, type, format, jsonPath }, index) => {
    const place = at.child('additionalPrinterColumns').index(index);
    const errors: FieldError[] = [];
    if (!name) errors.push(required(place.child('name')));
    const oneOf = `must be one of ${columnTypes.join(',')}`;
    if (!type) errors.push(required(place.child('type'), oneOf));
    else if (!columnTypes.includes(type)) errors.push(invalid(place.child('type'), type, oneOf));
    if (format && !columnFormats.includes(format))
      errors.push(invalid(place.child('format'), format, `must be one of ${columnFormats.join(',')}`));
    if (!jsonPath) errors.push(required(place.child('JSONPath')));
    else if (!jsonPath.startsWith('.')) errors.push(invalid(place.child('JSONPath'), jsonPath, SIMPLE_PATH));
    return errors;
  });
}

function validateSubresources({ subresources }: Version, at: FieldPath): FieldError[] {
  const scale = subresources?.scale;
  if (!scale) return [];
  const place = at.child('subresources', 'scale');
  const errors: FieldError[] = [];
  const under = (field: 'specReplicasPath' | 'statusReplicasPath', root: string): void => {
    const value = scale[field];
    if (!value) errors.push(required(place.child(field)));
    else if (!value.startsWith('.')) errors.push(invalid(place.child(field), value, SIMPLE_PATH));
    else if (!value.startsWith(root)) errors.push(invalid(place.child(field), value, `should be a json path under ${root.slice(0, -1)}`));
  };
  under('specReplicasPath', '.spec.');
  under('statusReplicasPath', '.status.');
  const { labelSelectorPath } = scale;
  if (labelSelectorPath && !labelSelectorPath.startsWith('.'))
    errors.push(invalid(place.child('labelSelectorPath'), labelSelectorPath, SIMPLE_PATH));
  else if (labelSelectorPath && !labelSelectorPath.startsWith('.status.') && !labelSelectorPath.startsWith('.spec.'))
    errors.push(invalid(place.child('labelSelectorPath'), labelSelectorPath, 'should be a json path under either .spec or .status'));
  return errors;
}

function validateRootForStatus(root: JsonSchema, at: FieldPath): FieldError[] {
  if (root.type && root.type !== 'object')
    return [
      invalid(
        at.child('type'),
        root.type,
        'only "object" is allowed as the type at the root of the schema if the status subresource is enabled',
      ),
    ];
  const allowed = ROOT_KEYWORDS.split(' ');
  const isAllowed = ([keyword, value]: [string, unknown]): boolean =>
    value === false || value === '' || value === null || value === undefined || allowed.includes(goNameOf(keyword));
  if (Object.entries(root).every(isAllowed)) return [];
  const message = `only [${ROOT_KEYWORDS}] fields are allowed at the root of the schema if the status subresource is enabled`;
  return [invalid(at, goValue('apiextensions.JSONSchemaProps{...}'), message)];
}

function validateSelectableFields({ selectableFields }: Version, root: JsonSchema, at: FieldPath): FieldError[] {
  return (selectableFields ?? []).flatMap(({ jsonPath }, index) => {
    const place = at.child('selectableFields').index(index).child('jsonPath');
    if (!jsonPath) return [required(place)];
    return isFieldOf(root, jsonPath) ? [] : [invalid(place, jsonPath, 'is an invalid path: does not refer to a valid field')];
  });
}

/** Whether a field is the same in all versions. Kubernetes then reports its errors under `spec` instead of `spec.versions[i]`. */
const isShared = (versions: readonly Version[], field: keyof Version): boolean =>
  versions.every((version) => deepEqual(version[field], versions[0]![field]));

/**
 * Returns only the errors that the stored schemas don't already have. An earlier lab version may have stored a schema that is now invalid,
 * and that mustn't block updates.
 */
function newSchemaErrors(root: JsonSchema, stored: readonly Version[], at: FieldPath, regexps: Regexps): FieldError[] {
  const errors = validateSchema(root, at, regexps);
  if (errors.length === 0) return [];
  const known = stored.flatMap(({ schema }) =>
    schema?.openAPIV3Schema ? validateSchema(schema.openAPIV3Schema as JsonSchema, at, regexps) : [],
  );
  return errors.filter((error) => !known.some((each) => deepEqual(each, error)));
}

function validateSchemas(versions: readonly Version[], stored: readonly Version[], regexps: Regexps): FieldError[] {
  const isSchemaShared = isShared(versions, 'schema');
  return versions.flatMap((version, index) => {
    const place = spec.child('versions').index(index);
    const at = place.child('schema', 'openAPIV3Schema');
    const root = version.schema?.openAPIV3Schema as JsonSchema | undefined;
    const fieldsAt = isShared(versions, 'selectableFields') ? spec : place;
    if (!root) {
      const detail = 'selectableFields may only be set when version.schema.openAPIV3Schema is not included';
      return [
        required(at, 'schemas are required'),
        ...(version.selectableFields ? [invalid(fieldsAt.child('selectableFields'), '', detail)] : []),
      ];
    }
    const schemaAt = isSchemaShared ? spec.child('validation', 'openAPIV3Schema') : at;
    const hasStatus = (isSchemaShared ? versions : [version]).some(({ subresources }) => subresources?.status);
    const isFirstUse = !isSchemaShared || index === 0;
    return [
      ...(isFirstUse && hasStatus ? validateRootForStatus(root, schemaAt) : []),
      ...(isFirstUse ? newSchemaErrors(root, stored, schemaAt, regexps) : []),
      ...validateSelectableFields(version, root, fieldsAt),
    ];
  });
}

function validateVersions(versions: readonly Version[]): FieldError[] {
  const at = spec.child('versions');
  const errors = versions.flatMap((version, index) => {
    const messages = isDns1035Label(version.name);
    const place = at.index(index);
    return [
      ...(messages.length > 0 ? [invalid(place.child('name'), version.name, messages.join(','))] : []),
      ...(typeof version.deprecationWarning === 'string' && !version.deprecated
        ? [invalid(place.child('deprecationWarning'), version.deprecationWarning, 'can only be set for deprecated versions')]
        : []),
      ...validateSubresources(version, isShared(versions, 'subresources') ? spec : place),
      ...validateColumns(version, isShared(versions, 'additionalPrinterColumns') ? spec : place),
    ];
  });
  if (new Set(versions.map(({ name }) => name)).size !== versions.length)
    errors.push(invalid(at, goSyntax('[]apiextensions.CustomResourceDefinitionVersion', versions), 'must contain unique version names'));
  if (versions.filter(({ storage }) => storage).length !== 1)
    errors.push(
      invalid(
        at,
        goSyntax('[]apiextensions.CustomResourceDefinitionVersion', versions),
        'must have exactly one version marked as storage version',
      ),
    );
  // Report an invalid first version name at `spec.version` too, because Kubernetes keeps a copy of it in that field.
  const first = versions[0]?.name;
  if (first && isDns1035Label(first).length > 0) errors.push(invalid(spec.child('version'), first, isDns1035Label(first).join(',')));
  return errors;
}

function validateNames(names: Names): FieldError[] {
  const at = spec.child('names');
  const errors: FieldError[] = [];
  for (const field of ['plural', 'singular', 'kind', 'listKind'] as const) if (!names[field]) errors.push(required(at.child(field)));
  const label = (place: FieldPath, value: string | undefined, prefix = ''): void => {
    const messages = value === undefined ? [] : isDns1035Label(prefix ? value.toLowerCase() : value);
    if (messages.length > 0) errors.push(invalid(place, value, prefix + messages.join(',')));
  };
  const mixedCase = 'may have mixed case, but should otherwise match: ';
  label(at.child('plural'), names.plural || undefined);
  label(at.child('singular'), names.singular || undefined);
  label(at.child('kind'), names.kind || undefined, mixedCase);
  label(at.child('listKind'), names.listKind || undefined, mixedCase);
  (names.shortNames ?? []).forEach((name, index) => label(at.child('shortNames').index(index), name));
  (names.categories ?? []).forEach((name, index) => label(at.child('categories').index(index), name));
  if (names.kind && names.kind === names.listKind)
    errors.push(invalid(at.child('listKind'), names.listKind, 'kind and listKind may not be the same'));
  return errors;
}

/** Validates `spec.conversion`. The errors use the field names of Kubernetes' internal type, such as `webhookClientConfig`. */
function validateConversion(conversion: Spec['conversion']): FieldError[] {
  const { strategy, webhook: { clientConfig, conversionReviewVersions: versions = [] } = {} } = conversion ?? {};
  const [configAt, versionsAt] = [spec.child('conversion', 'webhookClientConfig'), spec.child('conversion', 'conversionReviewVersions')];
  if (strategy === 'Webhook')
    return [
      ...(clientConfig ? validateClientConfig(clientConfig, configAt) : [required(configAt, 'required when strategy is set to Webhook')]),
      ...(versions.length ? validateReviewVersions(versions, versionsAt) : [required(versionsAt)]),
    ];
  const unused = [...(clientConfig ? [configAt] : []), ...(versions.length ? [versionsAt] : [])];
  return [
    ...(strategy
      ? validateEnum(spec.child('conversion', 'strategy'), strategy, ['None', 'Webhook'])
      : [required(spec.child('conversion', 'strategy'))]),
    ...unused.map((at) => forbiddenField(at, 'should not be set when strategy is not set to Webhook')),
  ];
}

function validateStoredVersions({ spec: { versions }, status }: CustomResourceDefinition): FieldError[] {
  const at = path('status', 'storedVersions');
  const stored = status?.storedVersions ?? [];
  if (stored.length === 0) return [invalid(at, goValue('[]string(nil)', 'null'), 'must have at least one stored version')];

  const errors = stored.flatMap((name, index) =>
    versions.some((version) => version.name === name)
      ? []
      : [
          invalid(
            at.index(index),
            name,
            `missing from spec.versions; ${name} was previously a storage version, and must remain in spec.versions until a storage migration ensures no data remains persisted in ${name} and removes ${name} from status.storedVersions`,
          ),
        ],
  );
  const missing = versions.filter(({ storage, name }) => storage && !stored.includes(name));
  return [...missing.map(({ name }) => invalid(at, stored, `must have the storage version ${name}`)), ...errors];
}

/** Whether the approval annotation's value is a URL or starts with "unapproved". */
const isApprovalValid = (approval: string): boolean => /^https?:\/\/[^/]+/.test(approval) || approval.startsWith('unapproved');

function validateApproval(crd: CustomResourceDefinition): FieldError[] {
  if (!isProtectedGroup(crd.spec.group)) return [];
  const at = path('metadata', 'annotations').key(approvalAnnotation);
  const approval = approvalOf(crd);
  if (!approval)
    return [
      required(
        at,
        `protected groups must have approval annotation "${approvalAnnotation}", see https://github.com/kubernetes/enhancements/pull/1111`,
      ),
    ];
  return isApprovalValid(approval)
    ? []
    : [
        invalid(
          at,
          approval,
          `protected groups must have approval annotation "${approvalAnnotation}" with either a URL or a reason starting with "unapproved", see https://github.com/kubernetes/enhancements/pull/1111`,
        ),
      ];
}

function validateDefinition(crd: CustomResourceDefinition, { regexps }: ValidationContext, old?: CustomResourceDefinition): FieldError[] {
  const { metadata, spec: wanted } = crd;
  const { group, names, scope, versions = [] } = wanted;
  const errors: FieldError[] = [];
  for (const field of old ? [] : (['generateName', 'name'] as const))
    if (metadata[field] && metadata[field] !== `${names.plural}.${group}`)
      errors.push(invalid(path('metadata', field), metadata[field], 'must be spec.names.plural+"."+spec.group'));
  errors.push(...validateGroup(group));
  if (!scope) errors.push(required(spec.child('scope')));
  else if (!scopes.includes(scope)) errors.push(notSupported(spec.child('scope'), scope, scopes));
  if (!deepEqual(versions, old?.spec.versions)) errors.push(...validateSchemas(versions, old?.spec.versions ?? [], regexps!));
  errors.push(...validateVersions(versions), ...validateNames(names));
  errors.push(...validateConversion(wanted.conversion));
  if (wanted.preserveUnknownFields)
    errors.push(
      invalid(
        spec.child('preserveUnknownFields'),
        true,
        'cannot set to true, set x-kubernetes-preserve-unknown-fields to true in spec.versions[*].schema instead',
      ),
    );
  return [...errors, ...validateStoredVersions(crd), ...validateApproval(crd)];
}

/** Validates an update. Once a CRD is established, its group, scope, kind and plural are immutable. */
function validateDefinitionUpdate(crd: CustomResourceDefinition, old: CustomResourceDefinition, context: ValidationContext): FieldError[] {
  const errors = validateDefinition(crd, context, old);
  if (findCondition(old.status?.conditions, 'Established')?.status !== 'True') return errors;
  const same = (place: FieldPath, now: string, before: string): void => {
    if (now !== before) errors.push(invalid(place, now, immutableFieldMessage));
  };
  same(spec.child('group'), crd.spec.group, old.spec.group);
  same(spec.child('scope'), crd.spec.scope, old.spec.scope);
  same(spec.child('names', 'kind'), crd.spec.names.kind, old.spec.names.kind);
  same(spec.child('names', 'plural'), crd.spec.names.plural, old.spec.names.plural);
  return errors;
}

export const definitionValidation: Validation<CustomResourceDefinition> = {
  validate: validateDefinition,
  validateUpdate: validateDefinitionUpdate,
};
