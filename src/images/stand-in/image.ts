/**
 * Builds the image for a published repository that isn't in the catalog. It has common tools and a stand-in, which is a generic server that
 * replaces the real application.
 * Read commands.ts next, and then server.ts.
 */
import { executablesOf, repositoryOf, type ImageFile, type ImageReference, type Release } from '#containerd/oci';
import { baseName, executableText, resolvePath } from '#shell';
import type { CatalogImage } from '../catalog/catalog-image.ts';
import { softwareOf } from '../databases/index.ts';
import { imageConfig } from '../facts/image-config.ts';
import { imageFactsOf, type ImageFacts } from '../facts/index.ts';
import { binariesOf, lacksTool } from './binaries.ts';
import { missingInShell, SERVER_PATH, unknownCommand } from './commands.ts';
import { containerSetup } from './container-setup.ts';
import { ANNOTATION_CHECKED, ANNOTATION_SIMULATED } from './kubelet-hooks.ts';
import { toolsOfVersion, withoutForeignBinaries } from './foreign-programs.ts';
import { grpcHealthProbe } from './grpc-health-probe.ts';
import { IDLE_USAGE } from './traffic.ts';
import { userland } from '../base/userland.ts';
import { isRegistry } from '../catalog/registries.ts';
import { releaseOfTag, type VersionLines } from '../catalog/version-lines.ts';
import { interpretersOf } from './interpreters.ts';
import { isKubernetesProject, knownPorts } from './known-software.ts';
import { isNearMiss } from './near-miss.ts';
import { isNonexistentName, isNonexistentTag } from './nonexistent-names.ts';
import { copyingOwnFiles } from './own-files.ts';
import type { ReplacedImage } from './server.ts';
import { knownVersions } from '../catalog/official-versions.ts';

/** Matches plain OS images. They have no application, so a missing command is a real error. */
const BARE_SYSTEM = /^library\/(\w+linux|bash|centos|cirros|fedora|mageia|opensuse|photon)$/;

/** Resolves a tag such as `latest` to the software's version. An unknown tag is returned unchanged. */
const versionOf = (tag: string, versions: VersionLines | undefined): string => (versions && releaseOfTag(tag, versions)?.software) ?? tag;

const SIZE_BYTES = 62_914_560;

/** Whether a repository outside the catalog exists. Official images must be known by name, and others exist unless they look misspelled. */
function isPublished(reference: ImageReference): boolean {
  const { registry, path } = reference;
  if (registry === 'registry.k8s.io') return isKubernetesProject(path);
  const isOfficial = registry === 'docker.io' && path.startsWith('library/');
  if (isOfficial) return (imageFactsOf(path) ?? knownPorts(path)) !== undefined;
  const looksMistaken = isNonexistentName(path) || isNearMiss(repositoryOf(reference));
  return isRegistry(registry) && !looksMistaken;
}

/**
 * Returns a placeholder executable for each of an image's programs that the lab doesn't simulate. Each one runs the generic server, even
 * after it's copied into a container of another generic image.
 */
function binaryFiles(facts: ImageFacts, simulated: readonly string[]): Record<string, ImageFile> {
  const paths = binariesOf(facts)
    .filter((command) => !['sh', 'bash', ...simulated.map(baseName)].includes(baseName(command)))
    .map((command) => (command.includes('/') ? resolvePath(facts.workingDir ?? '/', command) : `/usr/local/bin/${command}`));
  return Object.fromEntries(paths.map((path) => [path, { content: executableText(SERVER_PATH), mode: 0o755 }]));
}

/** Removes the files of the tools that an image lacks. A package manager can still install them. */
function withoutLackingTools(programs: CatalogImage['programs'], facts: ImageFacts | undefined): CatalogImage['programs'] {
  if (!facts?.lacks) return programs;
  let kept: ReturnType<typeof executablesOf> | undefined;
  const isKept = ([path]: readonly [string, unknown]): boolean => !path.startsWith('/') || !lacksTool(facts, path);
  return () => (kept ??= Object.fromEntries(Object.entries(executablesOf(programs)).filter(isKept)));
}

/** Builds the generic replacement for an image that isn't in the catalog. Returns undefined if the repository doesn't exist. */
export const standInImage = (reference: ImageReference): CatalogImage | undefined =>
  isPublished(reference) ? standInFor(reference) : undefined;

/** How an image that is built on a stand-in differs from it. */
export interface Variation {
  /** The name and the server to use instead, and further ports. */
  readonly replaced?: Partial<Pick<ReplacedImage, 'repository' | 'tag' | 'ports' | 'server'>>;
  /** Directories that may have further programs. */
  readonly programDirectories?: readonly string[] | undefined;
}

function withPrograms(facts: ImageFacts | undefined, { programDirectories: more }: Variation): ImageFacts | undefined {
  return facts && more ? { ...facts, programDirectories: [...(facts.programDirectories ?? []), ...more] } : facts;
}

export function standInFor(reference: ImageReference, variation: Variation = {}): CatalogImage {
  const { registry, path, digest } = reference;
  const tag = reference.tag ?? 'latest';
  const onHub = registry === 'docker.io' ? path : '';
  const versions = knownVersions(onHub);
  const repository = repositoryOf(reference);
  const release: Release = { version: tag, tags: [tag], ...(digest !== undefined && { digest }) };
  const row = withPrograms(imageFactsOf(`${repository}:${tag}`), variation);
  const facts = row && withoutForeignBinaries(row);
  const ports = facts ? facts.ports : knownPorts(onHub || repository);
  // Treat an image that is known to have no ports as an interpreter. It starts a shell, which exits at once without a terminal.
  const isInterpreter = knownPorts(onHub)?.length === 0;
  const version = versionOf(tag, versions);
  const database = softwareOf(repository, version, facts);
  const software = database && { ...database, tools: () => toolsOfVersion(database.tools(), facts) };
  const application = unknownCommand(
    { repository, tag, version, software, facts, ports: ports ?? [], ...variation.replaced },
    () => programs,
  );
  const fallback = BARE_SYSTEM.test(onHub) && !variation.replaced ? undefined : application;
  const simulated = { ...interpretersOf(onHub, version, facts, application, () => programs), ...software?.tools() };
  const copying = ['cp', 'install'].map(
    (name) => [`/usr/bin/${name}`, copyingOwnFiles(() => executablesOf(programs)[name]!, facts)] as const,
  );
  const everything = userland({
    system: 'tools',
    ...(fallback && { unknownCommand: missingInShell(facts, fallback) }),
    own: {
      [SERVER_PATH]: application,
      '/usr/bin/grpc_health_probe': grpcHealthProbe,
      ...Object.fromEntries(copying),
      // The replicated MySQL tutorial serves backups with ncat. The lab's MySQL makes none, so the generic server runs in ncat's place.
      ...(path.endsWith('/xtrabackup') && { '/usr/bin/ncat': application }),
      ...simulated,
    },
  });
  const programs: CatalogImage['programs'] = withoutLackingTools(everything, facts);
  const config = facts && imageConfig(facts);
  const guessed = isInterpreter ? { cmd: ['/bin/bash'] } : { entrypoint: [SERVER_PATH], user: software?.user };
  const guessedFiles =
    software?.files ?? (isInterpreter ? {} : ({ '/app': { directory: true }, '/usr/src/app': { directory: true } } as const));
  return {
    repository,
    releases: versions || isNonexistentTag(tag) ? [] : [release],
    ...(versions && { versions }),
    sizeBytes: SIZE_BYTES,
    annotations: { [ANNOTATION_SIMULATED]: 'true', ...(facts && { [ANNOTATION_CHECKED]: 'true' }) },
    ...(config ?? guessed),
    setUpContainer: containerSetup(programs, fallback, facts),
    env: { ...facts?.env, ...software?.env },
    files: facts ? { ...software?.files, ...config?.files, ...binaryFiles(facts, Object.keys(simulated)) } : guessedFiles,
    usage: IDLE_USAGE,
    programs,
  };
}
