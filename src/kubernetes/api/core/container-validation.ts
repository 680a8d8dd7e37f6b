// Validation of containers (validation.validateContainers), with the API server's error messages in the same order.
import {
  duplicate,
  forbiddenField,
  goName,
  invalid,
  isDns1123Label,
  isValidPortName,
  isValidPortNumber,
  notFoundField,
  notSupported,
  required,
  tooLong,
  type FieldError,
  type FieldPath,
} from '#apimachinery';
import type { Release } from '#releases';
import { isSidecar } from '#rules';
import { validateEnum } from '../field-rules.ts';
import type { Container, ContainerPort, EphemeralContainer, PodSpec, Volume } from '../types.ts';
import { validateHandler, validateProbes } from './probe-validation.ts';
import { validateResources } from './resource-validation.ts';
import { validateEnv } from './env-validation.ts';
import { validateDevices, validateMounts } from './mount-validation.ts';
import { validateSecurityContext } from './security-validation.ts';
import { validateClaimUses } from './resource-claim-validation.ts';

const protocols = ['SCTP', 'TCP', 'UDP'];
const pullPolicies = ['Always', 'IfNotPresent', 'Never'];
const RESTART_RULES_MAX = 20;
const EXIT_CODES_MAX = 255;
const ephemeralForbidden = [
  'ports',
  'resizePolicy',
  'restartPolicy',
  'restartPolicyRules',
  'livenessProbe',
  'readinessProbe',
  'startupProbe',
  'lifecycle',
] as const;

/** The pod-level facts that container validation needs. */
export interface PodContext {
  /** The volumes that passed validation. */
  readonly volumes: readonly Volume[];
  readonly gracePeriodSeconds: number;
  readonly restartPolicy: string | undefined;
  readonly hostUsers: boolean;
  readonly claims: PodSpec['resourceClaims'];
  readonly release: Release;
}

function validatePorts(ports: readonly ContainerPort[], at: FieldPath): FieldError[] {
  const errors: FieldError[] = [];
  const names = new Set<string>();
  ports.forEach((port, index) => {
    const field = at.index(index);
    if (port.name) {
      const problems = isValidPortName(port.name);
      for (const message of problems) errors.push(invalid(field.child('name'), port.name, message));
      if (!problems.length && names.has(port.name)) errors.push(duplicate(field.child('name'), port.name));
      names.add(port.name);
    }
    if (!port.containerPort) errors.push(required(field.child('containerPort')));
    else
      for (const message of isValidPortNumber(port.containerPort))
        errors.push(invalid(field.child('containerPort'), port.containerPort, message));
    if (port.hostPort)
      for (const message of isValidPortNumber(port.hostPort)) errors.push(invalid(field.child('hostPort'), port.hostPort, message));
    if (!port.protocol) errors.push(required(field.child('protocol')));
    else if (!protocols.includes(port.protocol)) errors.push(notSupported(field.child('protocol'), port.protocol, protocols));
  });
  return errors;
}

function validateResizePolicy(policies: Container['resizePolicy'], pod: PodContext, at: FieldPath): FieldError[] {
  const names = new Set<string>();
  return (policies ?? []).flatMap(({ resourceName, restartPolicy }, index) => {
    const errors = names.has(resourceName) ? [duplicate(at.index(index), goName(resourceName))] : [];
    names.add(resourceName);
    if (!resourceName) errors.push(required(at));
    else if (resourceName !== 'cpu' && resourceName !== 'memory') errors.push(notSupported(at, goName(resourceName), ['cpu', 'memory']));
    errors.push(...(restartPolicy ? validateEnum(at, restartPolicy, ['NotRequired', 'RestartContainer']) : [required(at)]));
    if (pod.restartPolicy === 'Never' && restartPolicy !== 'NotRequired')
      errors.push(invalid(at, restartPolicy, "must be 'NotRequired' when `restartPolicy` is 'Never'"));
    return errors;
  });
}

/** The checks that apply to app, init and ephemeral containers alike. */
function validateCommon(container: Container | EphemeralContainer, pod: PodContext, at: FieldPath): FieldError[] {
  const errors: FieldError[] = [];
  if (!container.name) errors.push(required(at.child('name')));
  else for (const message of isDns1123Label(container.name)) errors.push(invalid(at.child('name'), container.name, message));
  if (!container.image) errors.push(required(at.child('image')));
  const policy = container.terminationMessagePolicy;
  if (!policy) errors.push(required(at.child('terminationMessagePolicy')));
  else if (policy !== 'File' && policy !== 'FallbackToLogsOnError')
    errors.push(notSupported(at.child('terminationMessagePolicy'), policy, ['FallbackToLogsOnError', 'File']));
  errors.push(...validatePorts(container.ports ?? [], at.child('ports')));
  errors.push(...validateEnv(container, at));
  errors.push(...validateMounts(container, pod.volumes, at.child('volumeMounts')));
  errors.push(...validateDevices(container, pod.volumes, at.child('volumeDevices')));
  if (!container.imagePullPolicy) errors.push(required(at.child('imagePullPolicy')));
  else if (!pullPolicies.includes(container.imagePullPolicy))
    errors.push(notSupported(at.child('imagePullPolicy'), container.imagePullPolicy, pullPolicies));
  errors.push(...validateResources(container.resources, at.child('resources')));
  errors.push(...validateClaimUses(container.resources, pod.claims, at.child('resources')));
  errors.push(...validateResizePolicy(container.resizePolicy, pod, at.child('resizePolicy')));
  errors.push(...validateSecurityContext(container.securityContext, pod.hostUsers, at.child('securityContext')));
  return errors;
}

function validateLifecycle(container: Container, gracePeriodSeconds: number, at: FieldPath): FieldError[] {
  const { postStart, preStop } = container.lifecycle ?? {};
  const errors: FieldError[] = [];
  if (postStart) errors.push(...validateHandler(postStart, at.child('lifecycle', 'postStart'), gracePeriodSeconds));
  if (preStop) errors.push(...validateHandler(preStop, at.child('lifecycle', 'preStop'), gracePeriodSeconds));
  return errors;
}

function validateRestartRules(
  { restartPolicy, restartPolicyRules: rules = [] }: Container,
  { release }: PodContext,
  at: FieldPath,
): FieldError[] {
  const actions = release.has('RestartAllContainersOnContainerExits') ? ['Restart', 'RestartAllContainers'] : ['Restart'];
  const errors = validateEnum(at.child('restartPolicy'), restartPolicy, ['Always', 'Never', 'OnFailure']);
  if (restartPolicy === undefined && rules.length > 0)
    errors.push(required(at.child('restartPolicy'), 'must specify restartPolicy when restart rules are used'));
  const list = at.child('restartPolicyRules');
  if (rules.length > RESTART_RULES_MAX) errors.push(tooLong(list, RESTART_RULES_MAX));
  rules.forEach(({ action = '', exitCodes }, index) => {
    const field = list.index(index).child('exitCodes');
    errors.push(...validateEnum(list.index(index).child('action'), action, actions));
    if (!exitCodes) errors.push(required(field, 'must be specified'));
    else errors.push(...validateEnum(field.child('operator'), exitCodes.operator ?? '', ['In', 'NotIn']));
    if ((exitCodes?.values?.length ?? 0) > EXIT_CODES_MAX) errors.push(tooLong(field.child('values'), EXIT_CODES_MAX));
  });
  return errors;
}

/** Validates the app containers. A pod needs at least one. */
export function validateContainers(containers: readonly Container[], pod: PodContext, at: FieldPath): FieldError[] {
  if (!containers.length) return [required(at)];
  const errors: FieldError[] = [];
  const names = new Set<string>();
  containers.forEach((container, index) => {
    const field = at.index(index);
    errors.push(...validateCommon(container, pod, field));
    if (names.has(container.name)) errors.push(duplicate(field.child('name'), container.name));
    names.add(container.name);
    errors.push(...validateLifecycle(container, pod.gracePeriodSeconds, field));
    errors.push(...validateProbes(container, pod.gracePeriodSeconds, field));
    if (pod.release.has('ContainerRestartRules')) errors.push(...validateRestartRules(container, pod, field));
    else if (container.restartPolicy !== undefined)
      errors.push(forbiddenField(field.child('restartPolicy'), 'may not be set for non-init containers'));
  });
  return [...errors, ...hostPortConflicts(containers, at)];
}

/** Validates init containers. Those with restartPolicy Always are sidecars, which may have probes. */
export function validateInitContainers(
  containers: readonly Container[],
  regular: readonly Container[],
  pod: PodContext,
  at: FieldPath,
): FieldError[] {
  const errors: FieldError[] = [];
  const names = new Set(regular.map((container) => container.name));
  containers.forEach((container, index) => {
    const field = at.index(index);
    errors.push(...validateCommon(container, pod, field));
    if (container.restartPolicy !== undefined && pod.release.has('ContainerRestartRules'))
      errors.push(...validateRestartRules(container, pod, field));
    else if (container.restartPolicy !== undefined && container.restartPolicy !== 'Always')
      errors.push(notSupported(field.child('restartPolicy'), container.restartPolicy, ['Always']));
    if (names.has(container.name)) errors.push(duplicate(field.child('name'), container.name));
    names.add(container.name);
    if (isSidecar(container)) {
      if (container.restartPolicyRules && !pod.release.has('RestartAllContainersOnContainerExits'))
        errors.push(
          forbiddenField(
            field.child('restartPolicyRules'),
            'restartPolicyRules are not allowed for init containers with restart policy Always',
          ),
        );
      errors.push(
        ...validateLifecycle(container, pod.gracePeriodSeconds, field),
        ...validateProbes(container, pod.gracePeriodSeconds, field),
      );
      return;
    }
    for (const forbidden of ['lifecycle', 'livenessProbe', 'readinessProbe', 'startupProbe'] as const) {
      if (container[forbidden])
        errors.push(forbiddenField(field.child(forbidden), 'may not be set for init containers without restartPolicy=Always'));
    }
  });
  return errors;
}

/** Validates ephemeral containers, which can't have ports, probes, lifecycle hooks or resources. */
export function validateEphemeralContainers(
  containers: readonly EphemeralContainer[],
  others: readonly Container[],
  pod: PodContext,
  at: FieldPath,
): FieldError[] {
  const errors: FieldError[] = [];
  const names = new Set(others.map((container) => container.name));
  containers.forEach((container, index) => {
    const field = at.index(index);
    errors.push(...validateCommon(container, pod, field));
    if (names.has(container.name)) errors.push(duplicate(field.child('name'), container.name));
    names.add(container.name);
    if (container.targetContainerName && !others.some((other) => other.name === container.targetContainerName)) {
      errors.push(notFoundField(field.child('targetContainerName'), container.targetContainerName));
    }
    for (const forbidden of ephemeralForbidden) {
      if (container[forbidden]) errors.push(forbiddenField(field.child(forbidden), 'cannot be set for an Ephemeral Container'));
    }
    if (Object.keys(container.resources ?? {}).length)
      errors.push(forbiddenField(field.child('resources'), 'cannot be set for an Ephemeral Container'));
    container.volumeMounts?.forEach((mount, position) => {
      for (const name of ['subPath', 'subPathExpr'] as const)
        if (mount[name])
          errors.push(forbiddenField(field.child('volumeMounts').index(position).child(name), 'cannot be set for an Ephemeral Container'));
    });
  });
  return errors;
}

function hostPortConflicts(containers: readonly Container[], at: FieldPath): FieldError[] {
  const errors: FieldError[] = [];
  const seen = new Set<string>();
  containers.forEach((container, index) => {
    (container.ports ?? []).forEach((port, position) => {
      if (!port.hostPort) return;
      const text = `${port.protocol ?? 'TCP'}/${port.hostIP ?? ''}/${port.hostPort}`;
      if (seen.has(text)) errors.push(duplicate(at.index(index).child('ports').index(position).child('hostPort'), text));
      seen.add(text);
    });
  });
  return errors;
}
