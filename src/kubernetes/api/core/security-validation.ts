// Validation of the security contexts of pods and containers, and of the fields that depend on a pod's operating system.
import {
  duplicate,
  forbiddenField,
  invalid,
  isDns1123Subdomain,
  isInRange,
  notSupported,
  required,
  type FieldError,
  type FieldPath,
} from '#apimachinery';
import { validateEnum, validateFormat } from '../field-rules.ts';
import { goSyntax } from '../go/syntax.ts';
import type { Container, PodSpec } from '../types.ts';
import { validateLocalPath } from './mount-validation.ts';
import { containersOf } from './container-with-path.ts';

type SecurityContext = NonNullable<Container['securityContext']>;

const profileTypes = ['Localhost', 'RuntimeDefault', 'Unconfined'];
const isId = (value: number): string[] => isInRange(value, 0, 2_147_483_647);

function validateSeccomp(profile: SecurityContext['seccompProfile'], at: FieldPath): FieldError[] {
  if (!profile) return [];
  const { type, localhostProfile } = profile;
  const errors = type
    ? validateEnum(at.child('type'), type, profileTypes)
    : [required(at.child('type'), 'type is required when seccompProfile is set')];
  const field = at.child('localhostProfile');
  if (type === 'Localhost')
    return localhostProfile === undefined
      ? [required(field, 'must be set when seccomp type is Localhost')]
      : validateLocalPath(localhostProfile, field);
  if (localhostProfile !== undefined)
    errors.push(invalid(field, goSyntax('*SeccompProfile', profile), 'can only be set when seccomp type is Localhost'));
  return errors;
}

function validateAppArmor(profile: SecurityContext['appArmorProfile'], at: FieldPath): FieldError[] {
  if (!profile) return [];
  const { type, localhostProfile: name } = profile;
  const field = at.child('localhostProfile');
  if (!type) return [required(at.child('type'), 'type is required when appArmorProfile is set')];
  if (!profileTypes.includes(type)) return [notSupported(at.child('type'), type, profileTypes)];
  if (type !== 'Localhost') return name === undefined ? [] : [invalid(field, name, 'can only be set when AppArmor type is Localhost')];
  if (!name) return [required(field, 'must be set when AppArmor type is Localhost')];
  return name.trim() === name ? [] : [invalid(field, name, 'must not be padded with whitespace')];
}

function validateProfiles(
  context: Pick<SecurityContext, 'seccompProfile' | 'appArmorProfile' | 'windowsOptions'>,
  at: FieldPath,
): FieldError[] {
  return [
    ...validateSeccomp(context.seccompProfile, at.child('seccompProfile')),
    ...validateAppArmor(context.appArmorProfile, at.child('appArmorProfile')),
    ...validateFormat(
      at.child('windowsOptions', 'gmsaCredentialSpecName'),
      context.windowsOptions?.gmsaCredentialSpecName,
      isDns1123Subdomain,
    ),
    ...(['gmsaCredentialSpec', 'runAsUserName'] as const).flatMap((name) =>
      context.windowsOptions?.[name] === '' ? [invalid(at.child('windowsOptions', name), '', `${name} cannot be an empty string`)] : [],
    ),
  ];
}

/** Checks a container's security context. `hostUsers` is false for a pod with its own user namespace. */
export function validateSecurityContext(context: SecurityContext | undefined, hostUsers: boolean, field: FieldPath): FieldError[] {
  if (!context) return [];
  const errors = [
    ...validateFormat(field.child('runAsUser'), context.runAsUser, isId),
    ...validateFormat(field.child('runAsGroup'), context.runAsGroup, isId),
    ...validateEnum(field.child('procMount'), context.procMount, ['Default', 'Unmasked']),
  ];
  if (hostUsers && context.procMount === 'Unmasked')
    errors.push(invalid(field.child('procMount'), 'Unmasked', '`hostUsers` must be false to use `Unmasked`'));
  errors.push(...validateProfiles(context, field));
  if (context.allowPrivilegeEscalation === false) {
    if (context.privileged)
      errors.push(
        invalid(field, goSyntax('SecurityContext', context), 'cannot set `allowPrivilegeEscalation` to false and `privileged` to true'),
      );
    if (context.capabilities?.add?.includes('CAP_SYS_ADMIN'))
      errors.push(
        invalid(
          field,
          goSyntax('SecurityContext', context),
          'cannot set `allowPrivilegeEscalation` to false and `capabilities.Add` CAP_SYS_ADMIN',
        ),
      );
  }
  return errors;
}

/** The error message quotes this pattern, so it must match the real server's exactly. */
const SYSCTL_PATTERN = '([a-z0-9]([-_a-z0-9]*[a-z0-9])?[\\./])*[a-z0-9]([-_a-z0-9]*[a-z0-9])?';
const SYSCTL = new RegExp(`^${SYSCTL_PATTERN}$`);

function validateSysctls(spec: PodSpec, at: FieldPath): FieldError[] {
  const sysctls = spec.securityContext?.sysctls ?? [];
  return sysctls.flatMap(({ name }, index) => {
    const field = at.child('securityContext', 'sysctls').index(index).child('name');
    if (!name) return [required(field, '')];
    if (name.length > 253 || !SYSCTL.test(name))
      return [invalid(field, name, `must have at most 253 characters and match regex ${SYSCTL_PATTERN}`)];
    const errors = sysctls.findIndex((other) => other.name === name) < index ? [duplicate(field, name)] : [];
    const shared = /^net[./]/.test(name) ? 'hostNetwork' : /^(kernel[./](shm|msg|sem$)|fs[./]mqueue[./])/.test(name) && 'hostIPC';
    return shared && spec[shared] ? [...errors, invalid(field, name, `may not be specified when '${shared}' is true`)] : errors;
  });
}

/** Checks a pod's security context and its use of the host's namespaces. `at` is the path of the pod's spec. */
export function validatePodSecurity(spec: PodSpec, at: FieldPath): FieldError[] {
  const context = spec.securityContext ?? {};
  const field = at.child('securityContext');
  const errors = [
    ...(['fsGroup', 'runAsUser', 'runAsGroup'] as const).flatMap((name) => validateFormat(field.child(name), context[name], isId)),
    ...(context.supplementalGroups ?? []).flatMap((id, index) => validateFormat(field.child('supplementalGroups').index(index), id, isId)),
  ];
  if (spec.shareProcessNamespace && spec.hostPID)
    errors.push(invalid(field.child('shareProcessNamespace'), true, 'ShareProcessNamespace and HostPID cannot both be enabled'));
  errors.push(
    ...validateSysctls(spec, at),
    ...validateEnum(field.child('fsGroupChangePolicy'), context.fsGroupChangePolicy, ['Always', 'OnRootMismatch']),
    ...validateProfiles(context, field),
    ...validateEnum(field.child('supplementalGroupsPolicy'), context.supplementalGroupsPolicy, ['Merge', 'Strict']),
    ...validateEnum(field.child('seLinuxChangePolicy'), context.seLinuxChangePolicy, ['Recursive']),
  );
  if (spec.hostUsers !== false) return errors;
  for (const name of ['hostNetwork', 'hostPID', 'hostIPC'] as const) {
    const shown = name === 'hostNetwork' ? name : name.replace('h', 'H');
    if (spec[name]) errors.push(forbiddenField(at.child(shown), 'when `pod.Spec.HostUsers` is false'));
  }
  return errors;
}

/** If a pod has a Windows HostProcess container, all of its containers must be HostProcess containers, and `hostNetwork` must be true. */
export function validateHostProcess(spec: PodSpec, at: FieldPath): FieldError[] {
  const ofPod = spec.securityContext?.windowsOptions?.hostProcess;
  const errors: FieldError[] = [];
  const values = containersOf(spec, at).map(({ container, at: place }) => {
    const own = container.securityContext?.windowsOptions?.hostProcess;
    const detail = `pod hostProcess value must be identical if both are specified, was ${ofPod}`;
    if (own !== undefined && ofPod !== undefined && own !== ofPod)
      errors.push(invalid(place.child('securityContext', 'windowsOptions', 'hostProcess'), own, detail));
    return own ?? ofPod;
  });
  if (!values.includes(true)) return errors;
  if (!values.every(Boolean))
    errors.push(invalid(at, '', 'If pod contains any hostProcess containers then all containers must be HostProcess containers'));
  if (!spec.hostNetwork)
    errors.push(invalid(at.child('hostNetwork'), false, 'hostNetwork must be true if pod contains any hostProcess containers'));
  return errors;
}

const linuxFields = ['appArmorProfile', 'seLinuxOptions', 'seccompProfile'];
const idFields = ['runAsUser', 'runAsGroup'];
/** The security context fields that are forbidden for each value of `spec.os.name`. */
const forbiddenFieldsByOs = {
  linux: { pod: ['windowsOptions'], container: ['windowsOptions'], detail: 'windows options cannot be set for a linux pod' },
  windows: {
    pod: [
      ...linuxFields,
      'fsGroup',
      'fsGroupChangePolicy',
      'sysctls',
      ...idFields,
      'supplementalGroups',
      'supplementalGroupsPolicy',
      'seLinuxChangePolicy',
    ],
    container: [
      ...linuxFields,
      'capabilities',
      'readOnlyRootFilesystem',
      'privileged',
      'allowPrivilegeEscalation',
      'procMount',
      ...idFields,
    ],
    detail: 'cannot be set for a windows pod',
  },
};

/** Checks `spec.os` and the fields that it rules out. */
export function validateOs(spec: PodSpec, at: FieldPath): FieldError[] {
  if (!spec.os) return [];
  const { name } = spec.os;
  if (!name) return [required(at.child('os', 'name'), 'cannot be empty')];
  if (name !== 'linux' && name !== 'windows') return [notSupported(at.child('os'), name, ['linux', 'windows'])];
  const { pod, container, detail } = forbiddenFieldsByOs[name];
  const refuse = (holder: object | undefined, fields: readonly string[], place: FieldPath): FieldError[] =>
    fields.flatMap((field) => (holder && field in holder ? [forbiddenField(place.child(field), detail)] : []));
  return [
    ...refuse(spec.securityContext, pod, at.child('securityContext')),
    ...refuse(spec, name === 'windows' ? ['hostUsers', 'hostPID', 'hostIPC', 'shareProcessNamespace'] : [], at),
    ...containersOf(spec, at).flatMap((entry) => refuse(entry.container.securityContext, container, entry.at.child('securityContext'))),
  ];
}
