/**
 * Makes the images that the catalog doesn't list. Each is another image under a new name, with the layer and settings of its Dockerfile if
 * it was built. A course's application and a built image in another language both use a stand-in's userland, because that copes with any
 * command that a manifest names.
 */
import {
  environmentOf,
  executablesOf,
  isUnpublished,
  parseReference,
  repositoryOf,
  sizeOf,
  type BuiltImage,
  type Image,
  type ImageDefinition,
  type ImageReference,
  type ResolvedImage,
} from '#containerd/oci';
import { RpcError, type Program } from '#host';
import { baseName } from '#shell';
import { listenOn } from '../base/http-server.ts';
import type { AssembleImage } from '../catalog/catalog.ts';
import { SERVER_PATH } from '../stand-in/commands.ts';
import { readHints } from '../stand-in/hints.ts';
import { standInFor, type Variation } from '../stand-in/image.ts';
import { ANNOTATION_DESCRIBED, ANNOTATION_SIMULATED, isStandIn } from '../stand-in/kubelet-hooks.ts';
import { listenWhereFree, portsOf } from '../stand-in/ports.ts';
import { runApplication, type Behavior } from './application.ts';
import { withDefaults } from './definition.ts';
import { asVariables } from './paths.ts';

/** A name about which the lab has no facts, so its stand-in has every tool and accepts any command. */
const GENERIC: ImageReference = { registry: 'lab.local', path: 'generic', tag: 'latest', digest: undefined };

const SCRATCH: ResolvedImage = { image: { repository: 'scratch', sizeBytes: 0, programs: {} }, release: { version: '', tags: [] } };

const APPLICATION_BYTES = 8_388_608;

const generic = (variation: Variation): ResolvedImage => ({
  image: standInFor(GENERIC, variation),
  release: { version: 'latest', tags: [] },
});

/** Returns a course's application. Without a `port`, it listens wherever the pod or the Dockerfile expects it, or else on every port. */
const courseApplication =
  (definition: ImageDefinition, exposed: readonly number[]): Program =>
  (process) => {
    const hints = readHints(process.files);
    const settings = withDefaults(definition);
    const named = definition['port'] === undefined ? portsOf(process, hints, exposed) : [Number(settings.port)];
    const ports = named.length > 0 ? named : [Number(settings.port)];
    const isInUse = process.network.sockets().some(({ state, local }) => state === 'LISTEN' && local.port === ports[0]);
    const listen: Behavior['listen'] = async (handler) => {
      // Let a plain server fail on a port that's in use, so that the log has the usual error.
      if (isInUse) return (await listenOn(process, ports[0]!, handler)) ? ports.slice(0, 1) : [];
      return listenWhereFree(process, ports, hints, handler, named.length === 0 && hints.isAlone);
    };
    return runApplication(process, settings, { listen, isOneShot: hints.isOneShot });
  };

/** Removes every program but the application, as in a distroless image. Commands that the lab doesn't know still count as its own. */
function withoutShell({ image, release }: ResolvedImage): ResolvedImage {
  const tools = executablesOf(image.programs);
  const setUpContainer: Image['setUpContainer'] = (container) => {
    const setup = image.setUpContainer!(container);
    const isTool = (command: string): boolean => Object.hasOwn(tools, baseName(command));
    return { ...setup, missingCommand: (command, isMain) => (isTool(command) ? undefined : setup.missingCommand(command, isMain)) };
  };
  // Layers are cached by version, so it needs one of its own.
  return {
    image: { ...image, programs: { [SERVER_PATH]: tools[SERVER_PATH]! }, setUpContainer },
    release: { ...release, version: 'distroless' },
  };
}

function described(definition: ImageDefinition, ports: readonly number[]): ResolvedImage {
  const { image, release } = generic({ replaced: { server: courseApplication(definition, ports) } });
  const own = { annotations: { [ANNOTATION_DESCRIBED]: 'true' }, sizeBytes: APPLICATION_BYTES, usage: { cpuMillis: 0, memoryBytes: 0 } };
  const whole = { image: { ...image, ...own }, release };
  return definition['shell'] === 'false' ? withoutShell(whole) : whole;
}

const tcpPortsOf = (built: BuiltImage | undefined): number[] =>
  (built?.config.ports ?? []).filter((port) => port.endsWith('/tcp')).map((port) => Number.parseInt(port));

/** Returns the image whose programs a built image runs. */
function baseOf(name: ImageReference, built: BuiltImage, base: ResolvedImage): ResolvedImage {
  if (!built.standIn) return base;
  const replaced = { repository: repositoryOf(name), tag: name.tag ?? 'latest', ports: tcpPortsOf(built) };
  const variation = { replaced, programDirectories: built.standIn.programDirectories };
  if (isStandIn(base.image)) return { ...base, image: standInFor(parseReference(built.base!), variation) };
  // A server such as nginx still runs, with placeholders for the files that the lab couldn't compile.
  if (base.image.exposedPorts?.length) return { ...base, image: { ...base.image, annotations: { [ANNOTATION_SIMULATED]: 'true' } } };
  return generic(variation);
}

function configOf(built: BuiltImage): Partial<Image> {
  const { env, entrypoint, cmd, workingDir, volumes, user } = built.config;
  const username = /^\d*(:|$)/.test(user?.name ?? '') ? '' : user!.name.split(':')[0]!;
  const account = user && { uid: user.uid, gid: user.gid, username };
  return { env, entrypoint, cmd, workingDir, volumes, exposedPorts: tcpPortsOf(built), ...account };
}

export const assembleImage: AssembleImage = (name, custom, find) => {
  const stored = custom.built?.read();
  // A built image that the lab can run is used as it is. For any other, the course says what it does.
  const ofCourse = stored && (!stored.standIn || isUnpublished(custom.settings)) ? undefined : custom.settings;
  const settings = ofCourse ?? stored?.settings;
  const built = ofCourse?.['like'] === undefined ? stored : undefined;
  const { like, tag: _tag, ...others } = settings ?? {};
  if (like !== undefined && Object.keys(others).length > 0)
    throw new RpcError('Unknown', `like can't be combined with ${Object.keys(others).join(', ')}`);
  let base: ResolvedImage;
  if (like !== undefined) base = find(like);
  else if (settings) base = described(settings, tcpPortsOf(built));
  else base = baseOf(name, built!, built!.base === undefined ? SCRATCH : find(built!.base));
  const { applyDefinition: _apply, envOfVersion: _env, inPodNetwork, ...inherited } = base.image;
  const digest = stored?.id ?? name.digest;
  const config = built && configOf(built);
  const env = { ...asVariables(JSON.parse(settings?.['env'] ?? '{}') as object), ...config?.env };
  const own = {
    repository: repositoryOf(name),
    sizeBytes: sizeOf(base),
    ...config,
    env: config ? env : { ...environmentOf(base), ...env },
  };
  return {
    image: { ...inherited, ...own, ...(inPodNetwork && { inPodNetwork: { ...inPodNetwork, ...own } }) },
    release: { version: JSON.stringify([name.tag, stored?.id, settings]), tags: [], ...(digest !== undefined && { digest }) },
    base,
    layer: built?.layer,
  };
};
