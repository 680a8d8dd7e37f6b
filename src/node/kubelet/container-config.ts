/** Builds the CRI configuration of a pod's sandbox and containers from its spec: DNS, environment, command, mounts and resources. */
import { podQosClass, type Container, type Pod, type VolumeMount } from '#api';
import type { cri } from '#contracts';
import type { Files } from '#host';
import { initAndAppContainers } from '#rules';
import { directoryName } from '#stdlib';
import { cpuRequestOf, limitsOf, oomScoreAdjOf, sharedResourcesOf } from './container-resources.ts';
import { podDirectory, type KubeletContext } from './context.ts';
import {
  ANNOTATION_GRACE_PERIOD,
  ANNOTATION_HASH,
  ANNOTATION_RESOURCES,
  ANNOTATION_TERMINATION_PATH,
  ANNOTATION_TERMINATION_POLICY,
  LABEL_CONTAINER_NAME,
  LABEL_POD_NAME,
  LABEL_POD_NAMESPACE,
  LABEL_POD_UID,
} from './cri-client.ts';
import { ANNOTATION_SIMULATION } from './simulated-containers.ts';
import { ContainerConfigError, createExpander, makeEnvironment } from './environment.ts';
import type { NodeFacts } from './field-values.ts';
import { containerHash, newest } from './pod-actions.ts';
import { resourcesText } from './resize.ts';
import { rootProblem, securityOf } from './security.ts';
import type { KubeletSettings } from './configuration.ts';
import { isTmpfs, type Volumes } from './volumes/index.ts';
import { fileKeyReader } from './env-files.ts';
import { firstHostIdOf } from './user-namespaces.ts';

interface Dns {
  readonly dnsServers: string[];
  readonly dnsSearches: string[];
  readonly dnsOptions: string[];
}

/** Reads the node's resolv.conf, whose DNS settings pods can inherit. */
function hostDns(files: Files, path: string): Dns {
  const dns: Dns = { dnsServers: [], dnsSearches: [], dnsOptions: [] };
  if (!path || files.stat(path)?.kind !== 'file') return dns;
  for (const line of files.readText(path).split('\n')) {
    const [word, ...values] = line.trim().split(/\s+/);
    if (word === 'nameserver') dns.dnsServers.push(...values);
    else if (word === 'search') dns.dnsSearches.splice(0, Infinity, ...values);
    else if (word === 'options') dns.dnsOptions.push(...values);
  }
  return dns;
}

/** Returns a pod's DNS settings according to its dnsPolicy. */
function dnsOf(pod: Pod, settings: KubeletSettings, files: Files): Dns {
  const policy = pod.spec?.dnsPolicy ?? 'ClusterFirst';
  const useCluster = policy === 'ClusterFirstWithHostNet' || (policy === 'ClusterFirst' && !pod.spec?.hostNetwork);
  const host = policy === 'None' ? { dnsServers: [], dnsSearches: [], dnsOptions: [] } : hostDns(files, settings.resolvConfPath);
  const domain = settings.clusterDomain;
  const searches = domain ? [`${pod.metadata.namespace}.svc.${domain}`, `svc.${domain}`, domain] : [];
  const base: Dns =
    useCluster && settings.clusterDns.length
      ? { dnsServers: [...settings.clusterDns], dnsSearches: [...searches, ...host.dnsSearches], dnsOptions: ['ndots:5'] }
      : host;
  const own = pod.spec?.dnsConfig;
  if (!own) return base;
  return {
    dnsServers: [...new Set([...base.dnsServers, ...(own.nameservers ?? [])])],
    dnsSearches: [...new Set([...base.dnsSearches, ...(own.searches ?? [])])],
    dnsOptions: [
      ...base.dnsOptions.filter((option) => !own.options?.some(({ name }) => name === option.split(':')[0])),
      ...(own.options ?? []).map((option) => (option.value ? `${option.name}:${option.value}` : (option.name ?? ''))),
    ],
  };
}

/** The host name inside a pod. */
function hostnameOf(pod: Pod, settings: KubeletSettings): string {
  if (pod.spec?.hostNetwork) return settings.nodeName;
  if (pod.spec?.hostnameOverride) return pod.spec.hostnameOverride;
  return (pod.spec?.hostname || pod.metadata.name).slice(0, 63).replace(/[-.]+$/, '');
}

/** Returns a pod's fully qualified domain name, which it only has if it sets a subdomain. */
function fqdnOf(pod: Pod, settings: KubeletSettings): string | undefined {
  const { subdomain, hostnameOverride, hostNetwork } = pod.spec ?? {};
  if (!subdomain || hostnameOverride || hostNetwork || !settings.clusterDomain) return undefined;
  return `${hostnameOf(pod, settings)}.${subdomain}.${pod.metadata.namespace}.svc.${settings.clusterDomain}`;
}

/** Returns the pod's hostPort mappings. A hostNetwork pod needs none. */
const portMappingsOf = ({ spec }: Pod): cri.PortMapping[] =>
  (spec?.containers ?? []).flatMap(({ ports = [] }) =>
    ports.flatMap(({ hostPort, hostIP = '', containerPort, protocol = 'TCP' }) =>
      hostPort && !spec?.hostNetwork
        ? [{ protocol: protocol as cri.PortMapping['protocol'], containerPort, hostPort, hostIp: hostIP }]
        : [],
    ),
  );

const QOS_CGROUPS: Readonly<Record<string, string>> = { BestEffort: 'besteffort/', Burstable: 'burstable/' };

export function sandboxConfigOf(pod: Pod, attempt: number, settings: KubeletSettings, files: Files): cri.PodSandboxConfig {
  const { name, namespace = '', uid = '' } = pod.metadata;
  const sysctls = pod.spec?.securityContext?.sysctls;
  const portMappings = portMappingsOf(pod);
  const limits = initAndAppContainers(pod.spec).map((each) => limitsOf(pod, each).memoryLimitBytes);
  return {
    metadata: { name, namespace, uid, attempt },
    hostname: (pod.spec?.setHostnameAsFQDN && fqdnOf(pod, settings)) || hostnameOf(pod, settings),
    labels: { ...pod.metadata.labels, [LABEL_POD_NAME]: name, [LABEL_POD_NAMESPACE]: namespace, [LABEL_POD_UID]: uid },
    annotations: { ...pod.metadata.annotations, ...(pod.spec?.resources && { [ANNOTATION_RESOURCES]: resourcesText(pod.spec) }) },
    hostNetwork: pod.spec?.hostNetwork === true,
    ...(settings.cgroupDriver === 'cgroupfs' && { cgroupParent: `/kubepods/${QOS_CGROUPS[podQosClass(pod.spec)] ?? ''}pod${uid}` }),
    ...(portMappings.length && { portMappings }),
    ...(!limits.includes(0) && { memoryLimitBytes: limits.reduce((total, limit) => total + limit, 0) }),
    ...sharedResourcesOf(pod),
    qosClass: podQosClass(pod.spec),
    ...(sysctls?.length && { sysctls: Object.fromEntries(sysctls.map(({ name: key, value }) => [key, value])) }),
    ...dnsOf(pod, settings, files),
  };
}

/** /etc/hosts of a pod, managed by the kubelet. */
function hostsFileOf(pod: Pod, podIp: string, settings: KubeletSettings, files: Files): string {
  const hostname = hostnameOf(pod, settings);
  const fqdn = fqdnOf(pod, settings);
  const aliases = (pod.spec?.hostAliases ?? []).map((alias) => `${alias.ip}\t${(alias.hostnames ?? []).join('\t')}\n`).join('');
  const added = aliases ? `\n# Entries added by HostAliases.\n${aliases}` : '';
  if (pod.spec?.hostNetwork) return `# Kubernetes-managed hosts file (host network).\n${files.readText('/etc/hosts')}${added}`;
  return [
    '# Kubernetes-managed hosts file.\n127.0.0.1\tlocalhost\n::1\tlocalhost ip6-localhost ip6-loopback\nfe00::0\tip6-localnet\nfe00::0\tip6-mcastprefix\nfe00::1\tip6-allnodes\nfe00::2\tip6-allrouters\n',
    podIp ? `${podIp}\t${fqdn ? `${fqdn}\t` : ''}${hostname}\n` : '',
    added,
  ].join('');
}

/**
 * Returns the host path for a subPath, creating a directory if it's missing. A file of a ConfigMap, Secret or similar volume is copied to
 * `copyTo`, because a real subPath mount doesn't see later updates to that file either.
 */
function subPathOf(files: Files, volumePath: string, subPath: string, copyTo: string | undefined): string {
  const path = `${volumePath}/${subPath}`;
  const stat = files.stat(path);
  if (!stat) files.makeDirectory(path, { recursive: true, mode: files.stat(volumePath)?.mode ?? 0o755 });
  if (copyTo === undefined || stat?.kind !== 'file') return path;
  files.makeDirectory(directoryName(copyTo), { recursive: true });
  files.write(copyTo, files.readBytes(path), { mode: stat.mode, owner: stat });
  return copyTo;
}

/** Returns a mount's expanded subPath. Throws ContainerConfigError if it escapes the volume or uses an undefined variable. */
function subPathWithin({ subPath, subPathExpr }: VolumeMount, env: Readonly<Record<string, string>>): string | undefined {
  const missing = new Set<string>();
  const path = subPathExpr ? createExpander()(subPathExpr, env, (name) => missing.add(name)) : subPath;
  if (missing.size > 0) throw new ContainerConfigError(`missing value for ${[...missing].sort().join(', ')}`);
  if (path?.startsWith('/')) throw new ContainerConfigError(`error SubPath \`${path}\` must not be an absolute path`);
  if (path?.split('/').includes('..')) throw new ContainerConfigError(`unable to provision SubPath \`${path}\`: must not contain '..'`);
  return path;
}

function mountsOf(
  pod: Pod,
  container: Container,
  attempt: number,
  context: KubeletContext,
  volumes: Volumes,
  env: Readonly<Record<string, string>>,
  podIp: string,
): cri.CriMount[] {
  const { files } = context.process;
  const directory = podDirectory(pod.metadata.uid!);
  const mounts: cri.CriMount[] = [];
  for (const [index, mount] of (container.volumeMounts ?? []).entries()) {
    const volume = pod.spec?.volumes?.find(({ name }) => name === mount.name);
    if (volume?.image) {
      const image = { reference: volume.image.reference ?? '', subPath: subPathWithin(mount, env) ?? '' };
      mounts.push({ containerPath: mount.mountPath, hostPath: '', readOnly: true, image });
      continue;
    }
    const isProjection = (volume?.configMap ?? volume?.secret ?? volume?.projected ?? volume?.downwardAPI) !== undefined;
    const volumePath = volumes.pathOf(pod, mount.name);
    const subPath = subPathWithin(mount, env);
    const own = `${directory}/volume-subpaths/${mount.name}/${container.name}/${index}`;
    const hostPath = subPath ? subPathOf(files, volumePath, subPath, isProjection ? own : undefined) : volumePath;
    const isInMemory = volume !== undefined && isTmpfs(volume);
    const readOnly = mount.readOnly === true || volume?.persistentVolumeClaim?.readOnly === true || isProjection;
    mounts.push({ containerPath: mount.mountPath, hostPath, readOnly, ...(isInMemory && { isInMemory }) });
  }
  const own = `${directory}/containers/${container.name}`;
  files.makeDirectory(own, { recursive: true });
  const message = `${own}/${attempt}`;
  if (!files.stat(message)) files.write(message, '', { mode: 0o666 });
  mounts.push({ containerPath: container.terminationMessagePath ?? '/dev/termination-log', hostPath: message, readOnly: false });
  if (!mounts.some((mount) => mount.containerPath === '/etc/hosts')) {
    if (pod.spec?.hostNetwork && !pod.spec.hostAliases?.length) {
      if (files.stat('/etc/hosts')) mounts.push({ containerPath: '/etc/hosts', hostPath: '/etc/hosts', readOnly: false });
    } else {
      const hosts = `${directory}/etc-hosts`;
      files.write(hosts, hostsFileOf(pod, podIp, context.settings, files));
      mounts.push({ containerPath: '/etc/hosts', hostPath: hosts, readOnly: false });
    }
  }
  return mounts;
}

/** Path on the machine of a container's termination message. */
export function terminationMessagePathOf(uid: string, name: string, attempt: number): string {
  return `${podDirectory(uid)}/containers/${name}/${attempt}`;
}

/** Builds a container's CRI configuration. Throws ContainerConfigError or MountError. */
export async function containerConfigOf(
  pod: Pod,
  container: Container,
  attempt: number,
  image: string,
  context: KubeletContext,
  volumes: Volumes,
  facts: NodeFacts,
): Promise<cri.ContainerConfig> {
  const env = await makeEnvironment(pod, container, context.api, facts, fileKeyReader(context.process, volumes, pod));
  const { name, namespace = '', uid = '' } = pod.metadata;
  const status = await context.cri.imageStatus(image);
  const isUserUnknown = status !== undefined && status.username === undefined;
  const nonRootUid = isUserUnknown && rootProblem(pod, container, status) ? context.imageHooks.nonRootUid?.(status) : undefined;
  const problem = rootProblem(pod, container, nonRootUid === undefined ? status : { uid: nonRootUid });
  const imageData = status && context.imageHooks.imageData?.(status, pod, container);
  const simulation = status && context.imageHooks.simulationOf?.(status);
  if (problem) throw new ContainerConfigError(problem);
  const target = (container as { readonly targetContainerName?: string }).targetContainerName;
  const targetId = target ? newest(await context.cri.pod(uid), target)?.id : undefined;
  const binary = attempt === 0 && Object.keys(env).find((key) => env[key]!.includes('\uFFFD'));
  if (binary) {
    const notice = `The variable ${binary} isn't valid UTF-8, which many real clusters refuse with CreateContainerError. Is its Secret's data base64-encoded?`;
    context.recorder.event(pod, 'Warning', 'LabLimitation', notice);
  }
  const expand = createExpander();
  return {
    metadata: { name: container.name, attempt },
    image,
    command: (container.command ?? []).map((word) => expand(word, env)),
    args: (container.args ?? []).map((word) => expand(word, env)),
    workingDir: container.workingDir ?? '',
    env: Object.entries(env).map(([key, value]) => ({ key, value })),
    mounts: mountsOf(pod, container, attempt, context, volumes, env, facts.podIps[0] ?? ''),
    labels: { [LABEL_CONTAINER_NAME]: container.name, [LABEL_POD_NAME]: name, [LABEL_POD_NAMESPACE]: namespace, [LABEL_POD_UID]: uid },
    annotations: {
      [ANNOTATION_HASH]: containerHash(container),
      [ANNOTATION_RESOURCES]: resourcesText(container),
      'io.kubernetes.container.restartCount': String(attempt),
      [ANNOTATION_TERMINATION_PATH]: container.terminationMessagePath ?? '/dev/termination-log',
      [ANNOTATION_TERMINATION_POLICY]: container.terminationMessagePolicy ?? 'File',
      [ANNOTATION_GRACE_PERIOD]: String(pod.spec?.terminationGracePeriodSeconds ?? 30),
      ...(simulation && { [ANNOTATION_SIMULATION]: simulation }),
      ...(container.ports?.length && { 'io.kubernetes.container.ports': JSON.stringify(container.ports) }),
    },
    logPath: `${container.name}/${attempt}.log`,
    stdin: container.stdin === true,
    ...(container.stdinOnce && { stdinOnce: true }),
    tty: container.tty === true,
    privileged: container.securityContext?.privileged === true,
    security: {
      ...(nonRootUid !== undefined && { runAsUser: nonRootUid }),
      ...securityOf(pod, container, targetId, volumes.groupsOf(pod)),
      ...(pod.spec?.hostUsers === false && { firstHostId: firstHostIdOf(context.process.files, uid) }),
    },
    ...(imageData !== undefined && { imageData }),
    cpuRequestMillis: cpuRequestOf(container),
    oomScoreAdj: oomScoreAdjOf(pod, container, context.process.kernel!.facts.memoryBytes),
    ...limitsOf(pod, container),
  };
}
