// Validation of a container's volume mounts and block devices (validation.ValidateVolumeMounts, ValidateVolumeDevices).
import { forbiddenField, invalid, notFoundField, type FieldError, type FieldPath } from '#apimachinery';
import { validateEnum, validateRequired } from '../field-rules.ts';
import type { Container, Volume } from '../types.ts';

type Mounting = Pick<Container, 'volumeMounts' | 'volumeDevices' | 'securityContext'>;
type Mount = NonNullable<Container['volumeMounts']>[number];

/** Checks that a path stays inside its volume. */
export function validateLocalPath(path: string, at: FieldPath): FieldError[] {
  const errors: FieldError[] = [];
  if (path.startsWith('/')) errors.push(invalid(at, path, 'must be a relative path'));
  if (path.split('/').includes('..')) errors.push(invalid(at, path, "must not contain '..'"));
  return errors;
}

/** Validates a mount's subPath, propagation and read-only options. As in Kubernetes, the errors' paths omit the mount's index. */
function validateMountOptions(mount: Mount, isPrivileged: boolean, at: FieldPath): FieldError[] {
  const { subPath, subPathExpr, mountPropagation, recursiveReadOnly, readOnly } = mount;
  const errors: FieldError[] = [];
  if (subPath) errors.push(...validateLocalPath(subPath, at.child('subPath')));
  if (subPathExpr) errors.push(...validateLocalPath(subPathExpr, at.child('subPathExpr')));
  errors.push(...validateEnum(at.child('mountPropagation'), mountPropagation, ['Bidirectional', 'HostToContainer', 'None']));
  if (mountPropagation === 'Bidirectional' && !isPrivileged)
    errors.push(forbiddenField(at.child('mountPropagation'), 'Bidirectional mount propagation is available only to privileged containers'));
  const field = at.child('recursiveReadOnly');
  errors.push(...validateEnum(field, recursiveReadOnly, ['Disabled', 'Enabled', 'IfPossible']));
  if (recursiveReadOnly !== 'Enabled' && recursiveReadOnly !== 'IfPossible') return errors;
  if (!readOnly) errors.push(forbiddenField(field, 'may only be specified when readOnly is true'));
  if ((mountPropagation ?? 'None') !== 'None')
    errors.push(forbiddenField(field, 'may only be specified when mountPropagation is None or not specified'));
  return errors;
}

/** Checks `volumeMounts` against the pod's valid volumes. */
export function validateMounts(container: Mounting, volumes: readonly Volume[], at: FieldPath): FieldError[] {
  const { volumeMounts = [], volumeDevices = [], securityContext } = container;
  const paths = new Set<string>();
  return volumeMounts.flatMap((mount, index) => {
    const { name, mountPath, subPath, subPathExpr } = mount;
    const field = at.index(index);
    const errors = validateRequired(field.child('name'), name);
    if (!volumes.some((volume) => volume.name === name)) errors.push(notFoundField(field.child('name'), name));
    errors.push(...validateRequired(field.child('mountPath'), mountPath));
    if (paths.has(mountPath)) errors.push(invalid(field.child('mountPath'), mountPath, 'must be unique'));
    paths.add(mountPath);
    if (volumeDevices.some((device) => device.name === name))
      errors.push(invalid(field.child('name'), name, 'must not already exist in volumeDevices'));
    if (volumeDevices.some((device) => device.devicePath === mountPath))
      errors.push(invalid(field.child('mountPath'), mountPath, 'must not already exist as a path in volumeDevices'));
    if (subPath && subPathExpr)
      errors.push(invalid(field.child('subPathExpr'), subPathExpr, 'subPathExpr and subPath are mutually exclusive'));
    return [...errors, ...validateMountOptions(mount, securityContext?.privileged === true, at)];
  });
}

/** Checks `volumeDevices` against the pod's valid volumes. */
export function validateDevices(
  { volumeDevices = [], volumeMounts = [] }: Mounting,
  volumes: readonly Volume[],
  at: FieldPath,
): FieldError[] {
  const [names, paths] = [new Set<string>(), new Set<string>()];
  return volumeDevices.flatMap(({ name, devicePath }, index) => {
    const [nameAt, pathAt] = [at.index(index).child('name'), at.index(index).child('devicePath')];
    const errors = validateRequired(nameAt, name);
    if (names.has(name)) errors.push(invalid(nameAt, name, 'must be unique'));
    const volume = volumes.find((each) => each.name === name);
    if (!volume) errors.push(notFoundField(nameAt, name));
    else if (!volume.persistentVolumeClaim && !volume.ephemeral)
      errors.push(invalid(nameAt, name, 'can only use volume source type of PersistentVolumeClaim or Ephemeral for block mode'));
    errors.push(...validateRequired(pathAt, devicePath));
    if (paths.has(devicePath)) errors.push(invalid(pathAt, devicePath, 'must be unique'));
    if (devicePath.split('/').includes('..')) errors.push(invalid(pathAt, devicePath, "can not contain backsteps ('..')"));
    names.add(name);
    paths.add(devicePath);
    if (volumeMounts.some((mount) => mount.name === name)) errors.push(invalid(nameAt, name, 'must not already exist in volumeMounts'));
    if (volumeMounts.some((mount) => mount.mountPath === devicePath))
      errors.push(invalid(pathAt, devicePath, 'must not already exist as a path in volumeMounts'));
    return errors;
  });
}
