/** Builds the pod spec of a documentation example from its rows in facts.txt. Undefined fields don't appear in the manifest. */
import { readYaml } from '#stdlib/yaml';
import { listOf, mapOf, numberOf, pairsOf, portsOf, rareFields, unlessEmpty, type Fields, type Row } from './facts.ts';
import { scriptCommand } from './scripts.ts';

/** Builders for volume or variable sources, by type. In facts.txt, a source is written as TYPE:ARG:ARG. */
type Sources = Readonly<Record<string, (...args: string[]) => Fields>>;

const VARIABLE_SOURCES: Sources = {
  field: (fieldPath) => ({ fieldRef: { fieldPath } }),
  configMap: (name, key) => ({ configMapKeyRef: { name, key } }),
  secret: (name, key) => ({ secretKeyRef: { name, key } }),
};

const VOLUME_SOURCES: Sources = {
  empty: () => ({ emptyDir: {} }),
  host: (path, type?: string) => ({ hostPath: { path, type } }),
  claim: (claimName) => ({ persistentVolumeClaim: { claimName } }),
  configMap: (name, key?: string, path?: string) => ({ configMap: { name, items: key && [{ key, path }] } }),
  secret: (secretName) => ({ secret: { secretName } }),
  secrets: (...names) => ({ projected: { sources: names.map((name) => ({ secret: { name } })) } }),
  metadata: (...paths) => ({ downwardAPI: { items: paths.map((path) => ({ path, fieldRef: { fieldPath: `metadata.${path}` } })) } }),
};

function sourceOf(text: string, sources: Sources): Fields {
  const [type = '', ...args] = text.split(':');
  const build = sources[type];
  if (!build) throw new Error(`unknown source "${text}"`);
  return build(...args);
}

/** Builds a container's environment variables. Each is written as NAME=VALUE or NAME=SOURCE. */
const variablesOf = (row: Row): Fields[] | undefined =>
  pairsOf(row.env)?.map(([name, value = '']) =>
    value.includes(':') ? { name, valueFrom: sourceOf(value, VARIABLE_SOURCES) } : { name, value },
  );

/** Builds a container's mounts and their volumes. Each is written as VOLUME[/SUBPATH]=PATH[:ro][,SOURCE]. */
function mountsOf(row: Row): { name: string; mount: Fields; volume: Fields }[] {
  return (listOf(row.mounts) ?? []).map((word) => {
    const [, name = '', subPath, mountPath, readOnly, source = 'empty'] = /^([\w-]+)(?:\/(.+))?=([^:,]+)(:ro)?(?:,(.+))?$/.exec(word)!;
    const mount = { name, mountPath, subPath, readOnly: readOnly ? true : undefined };
    return { name, mount, volume: { name, ...sourceOf(source, VOLUME_SOURCES) } };
  });
}

const namedValues = (cell: string | undefined): Fields[] | undefined => pairsOf(cell)?.map(([name, value]) => ({ name, value }));

/** Builds a probe from `exec COMMAND…`, `tcpSocket PORT`, `grpc PORT` or `httpGet PORT PATH [HEADER=VALUE]`. */
function probeOf(cell: string, row: Row): Fields {
  const [type = '', ...args] = listOf(cell)!;
  const [port, path, header] = args;
  return {
    [type]: type === 'exec' ? { command: args } : { path, port: Number(port), httpHeaders: namedValues(header) },
    initialDelaySeconds: numberOf(row.delay),
    periodSeconds: numberOf(row.period),
  };
}

const hookOf = (script: string | undefined): Fields | undefined => (script ? { exec: { command: scriptCommand(script) } } : undefined);

const containerOf = (row: Row): Fields => ({
  name: row.container ?? row.name,
  image: row.image,
  imagePullPolicy: row.pull,
  command: row.script ? scriptCommand(row.script) : listOf(row.command),
  args: listOf(row.args),
  ports: portsOf(row)?.map(({ name, port }) => ({ name, containerPort: port, protocol: row.protocol })),
  env: variablesOf(row),
  envFrom: listOf(row.envFrom)?.map((name) => ({ configMapRef: { name } })),
  resources: unlessEmpty({ requests: mapOf(row.requests), limits: mapOf(row.limits) }),
  readinessProbe: row.readiness && probeOf(row.readiness, row),
  livenessProbe: row.liveness && probeOf(row.liveness, row),
  lifecycle: unlessEmpty({ postStart: hookOf(row.postStart), preStop: hookOf(row.preStop) }),
  securityContext: unlessEmpty({ ...mapOf(row.security, readYaml), capabilities: unlessEmpty({ add: listOf(row.capabilities) }) }),
  volumeMounts: unlessEmpty(mountsOf(row).map(({ mount }) => mount)),
  ...rareFields(row, 'container'),
});

function affinityOf({ requiresNode, prefersNode, avoidsPods }: Row): Fields | undefined {
  const matching = (labels: string): Fields => ({
    matchExpressions: pairsOf(labels)?.map(([key, value]) => ({ key, operator: 'In', values: [value] })),
  });
  return unlessEmpty({
    nodeAffinity: unlessEmpty({
      requiredDuringSchedulingIgnoredDuringExecution: requiresNode && { nodeSelectorTerms: [matching(requiresNode)] },
      preferredDuringSchedulingIgnoredDuringExecution: prefersNode && [{ weight: 1, preference: matching(prefersNode) }],
    }),
    podAntiAffinity: avoidsPods && {
      requiredDuringSchedulingIgnoredDuringExecution: [{ labelSelector: matching(avoidsPods), topologyKey: 'kubernetes.io/hostname' }],
    },
  });
}

/** `row` describes the pod and its first container, and `others` the remaining containers. */
export function podSpec(row: Row, others: readonly Row[]): Fields {
  const containers = [row, ...others];
  const volumes = new Map(containers.flatMap(mountsOf).map(({ name, volume }) => [name, volume]));
  // Leave out the volumes for claim templates, because the StatefulSet controller adds them.
  for (const [name] of pairsOf(row.claims) ?? []) volumes.delete(name);
  return {
    ...rareFields(row, 'pod'),
    restartPolicy: row.restart,
    affinity: affinityOf(row),
    tolerations: pairsOf(row.tolerates)?.map(([key, value]) => ({
      key,
      ...(value ? { value } : { operator: 'Exists' }),
      effect: 'NoSchedule',
    })),
    securityContext: mapOf(row.podSecurity, readYaml),
    imagePullSecrets: namedValues(row.pullSecret),
    dnsPolicy: row.dns,
    dnsConfig: unlessEmpty({ nameservers: listOf(row.nameservers), searches: listOf(row.searches), options: namedValues(row.dnsOptions) }),
    hostAliases: pairsOf(row.hosts)?.map(([ip, names]) => ({ ip, hostnames: names?.split(',') })),
    volumes: unlessEmpty([...volumes.values()]),
    initContainers: unlessEmpty(containers.filter(({ kind }) => kind === 'init').map(containerOf)),
    containers: containers.filter(({ kind }) => kind !== 'init').map(containerOf),
  };
}
