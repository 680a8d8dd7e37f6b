// Validation of a container's environment and of references to the downward API (validation.ValidateEnv, ValidateEnvFrom).
import {
  invalid,
  isConfigMapKey,
  isDns1123Label,
  isDns1123Subdomain,
  isQualifiedName,
  isRelaxedEnvVarName,
  notFoundField,
  notSupported,
  required,
  type FieldError,
  type FieldPath,
} from '#apimachinery';
import { validateFormat, validateRequired } from '../field-rules.ts';
import type { Container, EnvVar, PodSpec } from '../types.ts';
import { containersOf } from './container-with-path.ts';

type EnvSource = Required<NonNullable<EnvVar['valueFrom']>>;

const envFieldPaths = [
  'metadata.name',
  'metadata.namespace',
  'metadata.uid',
  'spec.nodeName',
  'spec.serviceAccountName',
  'status.hostIP',
  'status.hostIPs',
  'status.podIP',
  'status.podIPs',
];
const resourceFields = [
  'limits.cpu',
  'limits.ephemeral-storage',
  'limits.memory',
  'requests.cpu',
  'requests.ephemeral-storage',
  'requests.memory',
];
const otherFieldPaths = ['metadata.annotations', 'metadata.labels', 'spec.restartPolicy', 'spec.schedulerName', 'status.phase'];
const byteDivisors = ['1', '1k', '1M', '1G', '1T', '1P', '1E', '1Ki', '1Mi', '1Gi', '1Ti', '1Pi', '1Ei'];

/** Checks a fieldRef. `supported` lists the field paths that the caller allows. */
export function validateFieldRef(
  { apiVersion = 'v1', fieldPath }: EnvSource['fieldRef'],
  at: FieldPath,
  supported: readonly string[],
): FieldError[] {
  const field = at.child('fieldPath');
  if (!fieldPath) return [required(field)];
  const unconvertible = (reason: string): FieldError[] => [invalid(field, fieldPath, `error converting fieldPath: ${reason}`)];
  if (apiVersion !== 'v1') return unconvertible(`unsupported pod version: ${apiVersion}`);
  const [, map, key = ''] = /^(.+?)\['(.*)'\]$/.exec(fieldPath) ?? [];
  if (map === 'metadata.labels') return validateFormat(at, key, isQualifiedName);
  if (map === 'metadata.annotations') return validateFormat(at, key, () => isQualifiedName(key.toLowerCase()));
  if (map) return unconvertible(`field label does not support subscript: ${fieldPath}`);
  // spec.host is the old name of spec.nodeName.
  const current = fieldPath === 'spec.host' ? 'spec.nodeName' : fieldPath;
  if (supported.includes(current)) return [];
  if ([...envFieldPaths, ...otherFieldPaths].includes(current)) return [notSupported(field, current, supported)];
  return unconvertible(`field label not supported: ${fieldPath}`);
}

/** Checks a resourceFieldRef and its divisor. */
export function validateResourceFieldRef({ resource, divisor = '0' }: EnvSource['resourceFieldRef'], at: FieldPath): FieldError[] {
  if (!resource) return [required(at.child('resource'))];
  const isHugePages = /^(limits|requests)\.hugepages-/.test(resource);
  if (!isHugePages && !resourceFields.includes(resource)) return [notSupported(at.child('resource'), resource, resourceFields)];
  const name = isHugePages ? 'hugepages' : resource.replace(/^\w+\./, '').replace('ephemeral-', 'local ephemeral ');
  const allowed = name === 'cpu' ? ['1m', '1'] : byteDivisors;
  if (divisor === '0' || allowed.includes(String(divisor))) return [];
  const values = allowed.join(name === 'cpu' ? ' and ' : ', ');
  return [invalid(at.child('divisor'), resource, `only divisor's values ${values} are supported with the ${name} resource`)];
}

function validateKeyRef({ name = '', key }: EnvSource['secretKeyRef'], at: FieldPath): FieldError[] {
  return [...validateFormat(at.child('name'), name, isDns1123Subdomain), ...validateRequired(at.child('key'), key, isConfigMapKey)];
}

function validateFileKeyRef({ key, volumeName, path }: EnvSource['fileKeyRef'], at: FieldPath): FieldError[] {
  return [
    ...validateRequired(at.child('key'), key, isRelaxedEnvVarName),
    ...validateRequired(at.child('volumeName'), volumeName, isDns1123Label),
    ...validateRequired(at.child('path'), path, () => (path.split('/').includes('..') ? ["must not contain '..'"] : [])),
  ];
}

/** Checks that each env file is in one of the pod's emptyDir volumes. */
export function validateEnvFileVolumes(spec: PodSpec, at: FieldPath): FieldError[] {
  return containersOf(spec, at).flatMap((entry) =>
    (entry.container.env ?? []).flatMap(({ valueFrom }, index) => {
      if (!valueFrom?.fileKeyRef) return [];
      const { volumeName } = valueFrom.fileKeyRef;
      const field = entry.at.child('env').index(index).child('valueFrom', 'fileKeyRef', 'volumeName');
      const volume = spec.volumes?.findLast(({ name }) => name === volumeName);
      if (!volume) return [notFoundField(field, volumeName)];
      return volume.emptyDir ? [] : [invalid(field, volumeName, 'referenced volume must be of type emptyDir')];
    }),
  );
}

function validateEnvSource(variable: EnvVar, at: FieldPath): FieldError[] {
  const { valueFrom } = variable;
  if (!valueFrom) return [];
  const errors: FieldError[] = [];
  const { fieldRef, resourceFieldRef, configMapKeyRef, secretKeyRef, fileKeyRef } = valueFrom;
  if (fieldRef) errors.push(...validateFieldRef(fieldRef, at.child('fieldRef'), envFieldPaths));
  if (resourceFieldRef) errors.push(...validateResourceFieldRef(resourceFieldRef, at.child('resourceFieldRef')));
  if (configMapKeyRef) errors.push(...validateKeyRef(configMapKeyRef, at.child('configMapKeyRef')));
  if (secretKeyRef) errors.push(...validateKeyRef(secretKeyRef, at.child('secretKeyRef')));
  if (fileKeyRef) errors.push(...validateFileKeyRef(fileKeyRef, at.child('fileKeyRef')));
  const count = [fieldRef, resourceFieldRef, configMapKeyRef, secretKeyRef, fileKeyRef].filter(Boolean).length;
  if (count === 0) errors.push(invalid(at, '', 'must specify one of: `fieldRef`, `resourceFieldRef`, `configMapKeyRef` or `secretKeyRef`'));
  else if (variable.value) errors.push(invalid(at, '', 'may not be specified when `value` is not empty'));
  else if (count > 1) errors.push(invalid(at, '', 'may not have more than one field specified at a time'));
  return errors;
}

/** Checks a container's `env` and `envFrom`. `at` is the container's field path. */
export function validateEnv({ env = [], envFrom = [] }: Pick<Container, 'env' | 'envFrom'>, at: FieldPath): FieldError[] {
  const errors = env.flatMap((variable, index) => {
    const field = at.child('env').index(index);
    return [
      ...validateRequired(field.child('name'), variable.name, isRelaxedEnvVarName),
      ...validateEnvSource(variable, field.child('valueFrom')),
    ];
  });
  const list = at.child('envFrom');
  envFrom.forEach(({ prefix, configMapRef, secretRef }, index) => {
    errors.push(...validateFormat(list.index(index).child('prefix'), prefix, isRelaxedEnvVarName));
    for (const [name, reference] of Object.entries({ configMapRef, secretRef })) {
      // Allow a trailing dash, because the API server validates this name as if it were a name prefix.
      const isName = (text: string): string[] => isDns1123Subdomain(text.replace(/.-$/, 'a'));
      if (reference) errors.push(...validateRequired(list.index(index).child(name, 'name'), reference.name, isName));
    }
    if (!configMapRef && !secretRef) errors.push(invalid(list, '', 'must specify one of: `configMapRef` or `secretRef`'));
    if (configMapRef && secretRef) errors.push(invalid(list, '', 'may not have more than one field specified at a time'));
  });
  return errors;
}
