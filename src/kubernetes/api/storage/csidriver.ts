// CSIDriver: a storage driver's capabilities and requirements (registry/storage/csidriver).
import { duplicate, invalid, path, type FieldError } from '#apimachinery';
import { defineKind } from '../define-kind.ts';
import { validateEnum, validateFormat, validateImmutable } from '../field-rules.ts';
import { ageColumn, nameColumn, textColumn } from '../tables.ts';
import type { Column } from '../kind.ts';
import type { CSIDriver } from '../types.ts';

const flag = (name: string, description: string, value: (object: CSIDriver) => boolean | undefined): Column<CSIDriver> => ({
  name,
  type: 'boolean',
  format: '',
  description,
  priority: 0,
  value: (object) => value(object) ?? false,
});

const at = path('spec');
const minUpdateSeconds = 10;
const minTokenSeconds = 600;
const maxTokenSeconds = 2 ** 32;

function validateTokenRequests({ tokenRequests = [] }: CSIDriver['spec']): FieldError[] {
  const audiences = new Set<string>();
  return tokenRequests.flatMap(({ audience, expirationSeconds: seconds = minTokenSeconds }, index) => {
    const field = at.child('tokenRequests').index(index);
    if (audiences.has(audience)) return [duplicate(field.child('audience'), audience)];
    audiences.add(audience);
    if (seconds >= minTokenSeconds && seconds <= maxTokenSeconds) return [];
    const limit = seconds < minTokenSeconds ? 'less than 10 minutes' : 'larger than 2^32 seconds';
    return [invalid(field.child('expirationSeconds'), seconds, `may not specify a duration ${limit}`)];
  });
}

function validate({ spec }: CSIDriver): FieldError[] {
  return [
    ...validateEnum(at.child('fsGroupPolicy'), spec.fsGroupPolicy, ['File', 'None', 'ReadWriteOnceWithFSType']),
    ...validateFormat(at.child('nodeAllocatableUpdatePeriodSeconds'), spec.nodeAllocatableUpdatePeriodSeconds, (seconds) =>
      seconds < minUpdateSeconds ? [`must be greater than or equal to ${minUpdateSeconds} seconds`] : [],
    ),
    ...validateFormat(at.child('serviceAccountTokenInSecrets'), spec.serviceAccountTokenInSecrets, () =>
      spec.tokenRequests ? [] : ['serviceAccountTokenInSecrets is set but no tokenRequests are specified'],
    ),
    ...validateTokenRequests(spec),
    ...(spec.volumeLifecycleModes ?? []).flatMap((mode) =>
      validateEnum(at.child('volumeLifecycleModes'), mode, ['Persistent', 'Ephemeral']),
    ),
  ];
}

function validateUpdate(object: CSIDriver, old: CSIDriver): FieldError[] {
  return [
    ...validate(object),
    // The real API server also misspells `attachRequired` as `attachedRequired` in this error.
    ...validateImmutable(at.child('attachedRequired'), object.spec.attachRequired, old.spec.attachRequired),
    ...validateImmutable(at.child('volumeLifecycleModes'), object.spec.volumeLifecycleModes, old.spec.volumeLifecycleModes),
  ];
}

export const csiDriver = defineKind<CSIDriver>({
  group: 'storage.k8s.io',
  version: 'v1',
  kind: 'CSIDriver',
  plural: 'csidrivers',
  scope: 'Cluster',
  schema: 'io.k8s.api.storage.v1.CSIDriver',
  storageVersionHash: 'hL6j/rwBV5w=',
  cachedOnDemand: true,
  strategy: {
    tracksGeneration: true,
    // The generation is unset until the first change.
    prepareForCreate({ metadata }) {
      delete metadata.generation;
    },
    validate,
    validateUpdate,
    setDefaults({ spec }) {
      spec.attachRequired ??= true;
      spec.podInfoOnMount ??= false;
      spec.storageCapacity ??= false;
      spec.fsGroupPolicy ??= 'ReadWriteOnceWithFSType';
      if (!spec.volumeLifecycleModes?.length) spec.volumeLifecycleModes = ['Persistent'];
      spec.requiresRepublish ??= false;
      spec.seLinuxMount ??= false;
    },
  },
  columns: [
    nameColumn(),
    flag('AttachRequired', 'Whether volumes are attached first.', ({ spec }) => spec.attachRequired),
    flag('PodInfoOnMount', 'Whether the driver is told of the pod.', ({ spec }) => spec.podInfoOnMount),
    flag('StorageCapacity', 'Whether the scheduler looks at capacity.', ({ spec }) => spec.storageCapacity),
    textColumn(
      'TokenRequests',
      'Audiences of the tokens it gets.',
      ({ spec }) => (spec.tokenRequests ?? []).map(({ audience }) => audience).join(',') || '<unset>',
    ),
    flag('RequiresRepublish', 'Whether it is called again and again.', ({ spec }) => spec.requiresRepublish),
    textColumn(
      'Modes',
      'The volume lifecycle modes that the driver supports.',
      ({ spec }) => (spec.volumeLifecycleModes ?? []).join(',') || '<none>',
    ),
    ageColumn(),
  ],
});
