/**
 * The etcd image. With host networking, it runs the cluster's own etcd. In any other pod it's an ordinary workload, which the map, the etcd
 * view and fault injection must not mistake for a member.
 */
import type { Program, Telemetry } from '#host';
import type { CatalogImage } from '#images';
import { etcdVersionOf, MINORS, releaseNamed, RELEASES, UNVERSIONED } from '#releases';
import { lazyTool } from '../lazy/programs.ts';
import { reportingVersion } from '../machines/reported-version.ts';
import { componentImage, releaseEnvironment, withShell } from './component-image.ts';

/** The etcd image's tools, which `etcdctl watch -- COMMAND` can also run. */
function etcdTools(): Record<string, Program> {
  const etcdutl = lazyTool(({ etcdSnapshotTool }) => etcdSnapshotTool);
  const byName = new Map([['etcdutl', etcdutl]]);
  const client = lazyTool(({ etcdctl }) => etcdctl(byName));
  byName.set('etcdctl', client);
  return { '/usr/local/bin/etcdctl': client, '/usr/local/bin/etcdutl': etcdutl };
}

/**
 * Builds the etcd image. The tag selects the version that etcd and its tools simulate. A patch version that no Kubernetes release
 * ships behaves like the newer patch version that one does ship.
 */
function etcdImage(program: Program): CatalogImage {
  const releases = MINORS.map((minor) => releaseNamed(minor));
  const image = componentImage({
    repository: 'registry.k8s.io/etcd',
    version: RELEASES[UNVERSIONED].images.etcd,
    program,
    path: '/usr/local/bin/etcd',
    sizeBytes: 58_938_593,
    cpuMillis: 20,
    memoryBytes: 48 * 1024 ** 2,
  });
  const tagged = (tag: string, version: string) => ({ version: tag, tags: [tag], env: releaseEnvironment(version) });
  const olderPatches = releases.flatMap((release) => {
    const { minor, version } = etcdVersionOf(release);
    return Array.from({ length: Number(version.split('.')[2]) }, (_, patch) => tagged(`${minor}.${patch}-0`, release.version));
  });
  return {
    ...withShell(image, etcdTools()),
    releases: [...releases.map(({ images, version }) => tagged(images.etcd, version)), ...olderPatches],
  };
}

const discard = (): void => undefined;

/** Telemetry for an etcd that's an ordinary workload. It keeps its metrics and container log, but reports nothing to the lab. */
const unreported = ({ metrics }: Telemetry): Telemetry => ({
  metrics,
  log: discard,
  span: () => ({ traceparent: '', end: discard }),
  publishState: discard,
  report: discard,
  trackLifecycle: () => discard,
  leaveLifecycle: discard,
  takeLifecycle: discard,
  facts: discard,
  onInspect: discard,
  onLoad: discard,
});

const workloadEtcdImage = (etcd: Program): CatalogImage => ({
  ...etcdImage((process) => etcd({ ...process, telemetry: unreported(process.telemetry) })),
  component: undefined,
});

export const clusterEtcdImage = (etcd: Program): CatalogImage => ({
  ...etcdImage(reportingVersion(etcd, ({ images }) => images.etcd)),
  inPodNetwork: workloadEtcdImage(etcd),
});
