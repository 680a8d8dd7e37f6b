/** Every field of a pod's spec, in every release, has its effect, keeps the pod from starting with an Event, or gets a notice. */
import { describe, expect, it } from 'vitest';
import { schemaNamed, type Container, type Pod, type SchemaNode } from '#api';
import { MINORS, releaseNamed } from '#releases';
import { fieldLimitations } from '../../../../src/node/kubelet/limited-fields.ts';

/** Add a field here only when a component acts on it. */
const EFFECTIVE: Readonly<Record<string, string>> = {
  PodSpec: `activeDeadlineSeconds affinity automountServiceAccountToken containers dnsConfig dnsPolicy enableServiceLinks
    ephemeralContainers hostAliases hostNetwork hostPID hostUsers hostname hostnameOverride initContainers
    nodeName nodeSelector os overhead preemptionPolicy priority priorityClassName readinessGates resources
    restartPolicy schedulerName schedulingGates securityContext serviceAccount serviceAccountName setHostnameAsFQDN
    shareProcessNamespace subdomain terminationGracePeriodSeconds tolerations topologySpreadConstraints
    volumes`,
  Affinity: 'nodeAffinity podAffinity podAntiAffinity',
  NodeAffinity: 'preferredDuringSchedulingIgnoredDuringExecution requiredDuringSchedulingIgnoredDuringExecution',
  PreferredSchedulingTerm: 'preference weight',
  NodeSelectorTerm: 'matchExpressions matchFields',
  NodeSelectorRequirement: 'key operator values',
  NodeSelector: 'nodeSelectorTerms',
  PodAffinity: 'preferredDuringSchedulingIgnoredDuringExecution requiredDuringSchedulingIgnoredDuringExecution',
  WeightedPodAffinityTerm: 'podAffinityTerm weight',
  PodAffinityTerm: 'labelSelector matchLabelKeys mismatchLabelKeys namespaceSelector namespaces topologyKey',
  LabelSelector: 'matchExpressions matchLabels',
  LabelSelectorRequirement: 'key operator values',
  PodAntiAffinity: 'preferredDuringSchedulingIgnoredDuringExecution requiredDuringSchedulingIgnoredDuringExecution',
  Container: `args command env envFrom image imagePullPolicy lifecycle livenessProbe name ports readinessProbe
    resizePolicy resources restartPolicy restartPolicyRules securityContext startupProbe stdin stdinOnce
    terminationMessagePath terminationMessagePolicy tty volumeMounts workingDir`,
  EnvVar: 'name value valueFrom',
  EnvVarSource: 'configMapKeyRef fieldRef fileKeyRef resourceFieldRef secretKeyRef',
  ConfigMapKeySelector: 'key name optional',
  ObjectFieldSelector: 'apiVersion fieldPath',
  FileKeySelector: 'key optional path volumeName',
  ResourceFieldSelector: 'containerName divisor resource',
  SecretKeySelector: 'key name optional',
  EnvFromSource: 'configMapRef prefix secretRef',
  ConfigMapEnvSource: 'name optional',
  SecretEnvSource: 'name optional',
  Lifecycle: 'postStart preStop',
  LifecycleHandler: 'exec httpGet sleep tcpSocket',
  ExecAction: 'command',
  HTTPGetAction: 'host httpHeaders path port scheme',
  HTTPHeader: 'name value',
  SleepAction: 'seconds',
  TCPSocketAction: 'host port',
  Probe: `exec failureThreshold grpc httpGet initialDelaySeconds periodSeconds successThreshold tcpSocket
    terminationGracePeriodSeconds timeoutSeconds`,
  GRPCAction: 'port service',
  ContainerPort: 'containerPort hostIP hostPort name',
  ContainerResizePolicy: 'resourceName restartPolicy',
  ResourceRequirements: 'limits requests',
  ContainerRestartRule: 'action exitCodes',
  ContainerRestartRuleOnExitCodes: 'operator values',
  SecurityContext: `allowPrivilegeEscalation appArmorProfile capabilities privileged readOnlyRootFilesystem runAsGroup
    runAsNonRoot runAsUser seccompProfile`,
  AppArmorProfile: 'type',
  Capabilities: 'drop',
  SeccompProfile: 'type',
  VolumeMount: 'mountPath name readOnly recursiveReadOnly subPath subPathExpr',
  PodDNSConfig: 'nameservers options searches',
  PodDNSConfigOption: 'name value',
  EphemeralContainer: `args command env envFrom image imagePullPolicy lifecycle livenessProbe name ports readinessProbe
    resizePolicy resources restartPolicy restartPolicyRules securityContext startupProbe stdin stdinOnce
    targetContainerName terminationMessagePath terminationMessagePolicy tty volumeMounts workingDir`,
  HostAlias: 'hostnames ip',
  PodOS: 'name',
  PodReadinessGate: 'conditionType',
  PodSchedulingGate: 'name',
  PodSecurityContext: `appArmorProfile fsGroup fsGroupChangePolicy runAsGroup runAsNonRoot runAsUser seccompProfile supplementalGroups
    supplementalGroupsPolicy`,
  Toleration: 'effect key operator tolerationSeconds value',
  TopologySpreadConstraint: `labelSelector matchLabelKeys maxSkew minDomains nodeAffinityPolicy nodeTaintsPolicy topologyKey
    whenUnsatisfiable`,
  Volume: 'configMap csi downwardAPI emptyDir ephemeral hostPath image name nfs persistentVolumeClaim projected secret',
  ConfigMapVolumeSource: 'defaultMode items name optional',
  KeyToPath: 'key mode path',
  CSIVolumeSource: 'driver readOnly volumeAttributes',
  DownwardAPIVolumeSource: 'defaultMode items',
  DownwardAPIVolumeFile: 'fieldRef mode path resourceFieldRef',
  EmptyDirVolumeSource: 'sizeLimit',
  EphemeralVolumeSource: 'volumeClaimTemplate',
  HostPathVolumeSource: 'path',
  ImageVolumeSource: 'pullPolicy reference',
  NFSVolumeSource: 'path readOnly server',
  PersistentVolumeClaimVolumeSource: 'claimName readOnly',
  ProjectedVolumeSource: 'defaultMode sources',
  VolumeProjection: 'configMap downwardAPI secret serviceAccountToken',
  ConfigMapProjection: 'items name optional',
  DownwardAPIProjection: 'items',
  SecretProjection: 'items name optional',
  ServiceAccountTokenProjection: 'audience expirationSeconds path',
  SecretVolumeSource: 'defaultMode items optional secretName',
};

/** A pod with one of these doesn't start, and an Event says that the lab lacks the volume type or devices. */
const REFUSED: Readonly<Record<string, string>> = {
  PodSpec: 'resourceClaims',
  ResourceRequirements: 'claims',
  Volume: `awsElasticBlockStore azureDisk azureFile cephfs cinder fc flexVolume flocker gcePersistentDisk gitRepo glusterfs iscsi
    photonPersistentDisk portworxVolume quobyte rbd scaleIO storageos vsphereVolume`,
};

/** Only some values of these fields get a notice. */
const SAMPLES: Readonly<Record<string, string>> = { protocol: 'SCTP', type: 'BlockDevice' };

function noticesOf(spec: object): string[] {
  const { containers, initContainers, ephemeralContainers } = spec as Record<string, Container[] | undefined>;
  return fieldLimitations({ spec } as Pod, (containers ?? initContainers ?? ephemeralContainers)?.[0] ?? { name: 'main' });
}

/** Returns the unlisted fields below a node that get no notice. `specWith` builds a spec with a value in that node's place. */
function silentFields(node: SchemaNode, specWith: (value: object) => object, seen: Set<string>): string[] {
  if (node.items) return silentFields(node.items, (value) => specWith([value]), seen);
  const struct = node.structName.split('.').at(-1)!;
  return [...node.fields].flatMap(([name, field]) => {
    const isIn = (list: typeof EFFECTIVE) => list[struct]?.split(/\s+/).includes(name);
    seen.add(`${struct}.${name}`);
    // A claim template's fields belong to the claim.
    if (isIn(REFUSED) || name === 'volumeClaimTemplate') return [];
    if (isIn(EFFECTIVE)) return silentFields(field, (value) => specWith({ [name]: value }), seen);
    return noticesOf(specWith({ [name]: SAMPLES[name] ?? 'set' })).some((notice) => notice.includes(name)) ? [] : [`${struct}.${name}`];
  });
}

describe('the fields of a pod', () => {
  it('are all accounted for in every release', () => {
    const seen = new Set<string>();
    for (const minor of MINORS)
      expect(
        silentFields(schemaNamed('core.v1.PodSpec', releaseNamed(minor)), (spec) => spec, seen),
        minor,
      ).toEqual([]);
    const listed = [EFFECTIVE, REFUSED].flatMap((list) =>
      Object.entries(list).flatMap(([struct, names]) => names.split(/\s+/).map((name) => `${struct}.${name}`)),
    );
    expect(listed.filter((field) => !seen.has(field))).toEqual([]);
  });

  it('get no notice in an ordinary hardened pod', () => {
    const profiles = { seccompProfile: { type: 'RuntimeDefault' }, appArmorProfile: { type: 'RuntimeDefault' }, seLinuxOptions: {} };
    const securityContext = { ...profiles, procMount: 'Default', capabilities: { drop: ['ALL'], add: ['NET_BIND_SERVICE'] } };
    const containers = [{ securityContext, ports: [{ protocol: 'TCP' }], volumeMounts: [{ mountPropagation: 'None' }] }];
    const volumes = [{ emptyDir: { medium: 'Memory' } }, { hostPath: { type: 'Directory' } }];
    expect(noticesOf({ hostIPC: false, imagePullSecrets: [], securityContext: { ...profiles, sysctls: [] }, containers, volumes })).toEqual(
      [],
    );
  });
});

it.each([
  [{ securityContext: { sysctls: [{ name: 'net.ipv4.ip_unprivileged_port_start', value: '0' }] } }, []],
  [{ securityContext: { sysctls: [{ name: 'net.ipv4.ip_unprivileged_port_start', value: '80' }] } }, ['securityContext.sysctls']],
  [{ securityContext: { sysctls: [{ name: 'kernel.shm_rmid_forced', value: '0' }] } }, ['securityContext.sysctls']],
  [{ securityContext: { seLinuxOptions: { level: 's0' } } }, ['securityContext.seLinuxOptions']],
  [{ containers: [{ command: ['/opt/bin/flanneld'], securityContext: { capabilities: { add: ['NET_ADMIN'] } } }] }, []],
  [{ containers: [{ securityContext: { capabilities: { add: ['NET_ADMIN'] } } }] }, ['securityContext.capabilities.add']],
])('%j gets notices for %j', (spec, fields) => {
  expect(noticesOf(spec).map((notice) => notice.split(' ')[2])).toEqual(fields);
});
