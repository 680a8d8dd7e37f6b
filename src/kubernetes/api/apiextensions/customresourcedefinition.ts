// CustomResourceDefinition: a user-defined kind (apiextensions-apiserver registry/customresourcedefinition).
import { formatTime, isConditionTrue, setCondition, type KubeObject } from '#apimachinery';
import type { Release } from '#releases';
import { defineKind } from '../define-kind.ts';
import type { Column } from '../kind.ts';
import { keepOldStatus, statusSubresource } from '../status-subresource.ts';
import { createdAtColumn, nameColumn, textColumn } from '../tables.ts';
import type { CustomResourceDefinition } from '../types.ts';
import { unknownFormats } from './value-formats.ts';
import type { JsonSchema } from './json-schema.ts';
import { definitionValidation } from './definition-validation.ts';

/** The finalizer that blocks a CRD's deletion until its custom resources are gone. */
export const customResourceCleanup = 'customresourcecleanup.apiextensions.k8s.io';

function setDefaults({ spec: wanted }: CustomResourceDefinition): void {
  if (!wanted) return;
  wanted.conversion ??= { strategy: 'None' };
  const service = wanted.conversion.webhook?.clientConfig?.service;
  if (service) service.port ??= 443;
  wanted.names.singular ||= (wanted.names.kind ?? '').toLowerCase();
  if (wanted.names.kind) wanted.names.listKind ||= `${wanted.names.kind}List`;
}

const storageVersionOf = ({ spec }: CustomResourceDefinition): string | undefined => spec.versions?.find(({ storage }) => storage)?.name;

function prepareForCreate(object: CustomResourceDefinition): void {
  const storage = storageVersionOf(object);
  // There are no conditions yet, and Go writes the empty list as null.
  const conditions = null as unknown as [];
  object.status = { conditions, acceptedNames: { plural: '', kind: '' }, storedVersions: storage === undefined ? [] : [storage] };
}

function prepareForUpdate(object: CustomResourceDefinition, old: CustomResourceDefinition): void {
  keepOldStatus<KubeObject>(object, old);
  const storage = storageVersionOf(object);
  const stored = object.status?.storedVersions ?? [];
  if (object.status && storage !== undefined && !stored.includes(storage)) object.status.storedVersions = [...stored, storage];
}

function prepareForDelete(object: CustomResourceDefinition, nowMs: number): void {
  const finalizers = object.metadata.finalizers ?? [];
  if (!finalizers.includes(customResourceCleanup)) object.metadata.finalizers = [...finalizers, customResourceCleanup];
  const terminating = {
    type: 'Terminating',
    status: 'True',
    reason: 'InstanceDeletionPending',
    message: 'CustomResourceDefinition marked for deletion; CustomResource deletion will be initiated soon',
  };
  object.status = { ...object.status, conditions: setCondition(object.status?.conditions, terminating, formatTime(nowMs)) };
}

function warningsOf(object: CustomResourceDefinition, old: CustomResourceDefinition | undefined, release: Release): string[] {
  const warnings = object.spec.conversion?.strategy === 'Webhook' ? ['spec.conversion: this lab calls no conversion webhooks'] : [];
  if (!release.has('warnsOfUnknownFormats')) return warnings;
  const [now = [], before = []] = [object, old].map((each) =>
    each?.spec.versions.flatMap(({ schema }) => unknownFormats(schema?.openAPIV3Schema as JsonSchema | undefined, release)),
  );
  return [
    ...warnings,
    ...now.filter((format) => !before.includes(format)).map((format) => `unrecognized format ${JSON.stringify(format)}`),
  ];
}

const addedColumn = (...definition: Parameters<typeof textColumn<CustomResourceDefinition>>): Column<CustomResourceDefinition> => ({
  ...textColumn(...definition),
  since: 'definitionColumns',
});

const servedVersions = ({ spec }: CustomResourceDefinition): string =>
  spec.versions
    .filter(({ served }) => served)
    .map(({ name, storage }) => (storage ? `${name}(storage)` : name))
    .sort()
    .join(',');

export const customResourceDefinition = defineKind<CustomResourceDefinition>({
  group: 'apiextensions.k8s.io',
  version: 'v1',
  kind: 'CustomResourceDefinition',
  plural: 'customresourcedefinitions',
  shortNames: ['crd', 'crds'],
  categories: ['api-extensions'],
  scope: 'Cluster',
  schema: 'io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceDefinition',
  storagePrefix: '/registry/apiextensions.k8s.io/customresourcedefinitions',
  storageVersionHash: 'jfWCUB31mvA=',
  subresources: [statusSubresource<CustomResourceDefinition>('CustomResourceDefinition')],
  strategy: {
    tracksGeneration: true,
    setDefaults,
    prepareForCreate,
    prepareForUpdate,
    prepareForDelete,
    usesRegexps: true,
    ...definitionValidation,
    warnings: warningsOf,
  },
  columns: [
    nameColumn(),
    addedColumn('Scope', 'Whether the objects are in namespaces.', ({ spec }) => spec.scope),
    addedColumn('Versions', 'The versions that are served.', servedVersions),
    createdAtColumn(),
    addedColumn('Group', 'The API group.', ({ spec }) => spec.group, 1),
    addedColumn('Kind', 'The kind that it defines.', ({ spec }) => spec.names.kind, 1),
    addedColumn('ShortNames', 'The short names of that kind.', ({ spec }) => spec.names.shortNames?.join(',') ?? '', 1),
    {
      ...addedColumn('Established', 'Whether the kind is served.', ({ status }) => isConditionTrue(status?.conditions, 'Established'), 1),
      type: 'boolean',
    },
  ],
});
