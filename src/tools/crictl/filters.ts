/** The flags that filter containers and pods, shared by the list and inspect commands. */
import type { cri } from '#contracts';
import type { Process } from '#host';
import { loadRegexps, PatternError, type Flags } from '#stdlib';
import { CrictlError, findImage, type Runtime } from './runtime-client.ts';

/** The label that holds the namespace of a container's pod. */
export const POD_NAMESPACE = 'io.kubernetes.pod.namespace';

/** Returns a predicate for a Go regular expression. Without a pattern, every name matches. Throws CrictlError if it's malformed. */
async function nameFilter(process: Process, source: string | undefined): Promise<(name: string) => boolean> {
  if (!source) return () => true;
  try {
    const pattern = (await process.load(loadRegexps)).compile(source, { dialect: 'go' });
    return (name) => pattern.test(name);
  } catch (error) {
    throw error instanceof PatternError ? new CrictlError(error.message) : error;
  }
}

/** The lowercase value of `--state`; undefined without one. Throws CrictlError for a state that is not in `known`. */
function stateOf(flags: Flags, known: readonly string[]): string | undefined {
  const state = flags.text('state').toLowerCase();
  if (state === '' || known.includes(state)) return state || undefined;
  throw new CrictlError(`--state should be ${known.length > 2 ? 'one of ' : ''}${known.slice(0, -1).join(', ')} or ${known.at(-1)}`);
}

/** How many of the newest items `--latest` or `--last` asks for. */
const countOf = (flags: Flags): number => (flags.on('latest') ? 1 : flags.number('last') > 0 ? flags.number('last') : Infinity);

const newest = <Item extends { readonly createdAt: number }>(items: Item[], flags: Flags): Item[] =>
  items.sort((one, other) => other.createdAt - one.createdAt).slice(0, countOf(flags));

/** Returns a predicate that requires every `key=value` in --label. Throws CrictlError. */
function labelFilter(flags: Flags): (labels: Readonly<Record<string, string>>) => boolean {
  const pairs = flags.list('label').map((pair) => pair.split('='));
  const malformed = pairs.find((pair) => pair.length !== 2);
  if (malformed) throw new CrictlError(`incorrectly specified label: ${malformed.join('=')}`);
  return (labels) => pairs.every(([key, value]) => labels[key!] === value);
}

/** The image of a container, if the runtime still has it. */
export const imageOf = (images: readonly cri.Image[], { image, imageRef }: cri.Container): cri.Image | undefined =>
  [image, imageRef]
    .map((name) => images.find(({ id, repoTags, repoDigests }) => [id, ...repoTags, ...repoDigests].includes(name)))
    .find(Boolean);

/** Returns the containers that match the filter flags, newest first. Without `--all`, a state or a count, only running containers match. */
export async function chooseContainers(process: Process, runtime: Runtime, flags: Flags): Promise<cri.Container[]> {
  const wantedState = stateOf(flags, ['created', 'running', 'exited', 'unknown']);
  const state = wantedState ?? (flags.on('all') || countOf(flags) < Infinity ? undefined : 'running');
  const hasLabels = labelFilter(flags);
  const [hasName, hasNamespace] = [await nameFilter(process, flags.get('name')), await nameFilter(process, flags.get('namespace'))];
  const images = flags.text('image') === '' ? undefined : await runtime.images();
  const wantedImage = images && findImage(images, flags.text('image'));
  const chosen = (await runtime.containers()).filter(
    (container) =>
      (state === undefined || container.state === `CONTAINER_${state.toUpperCase()}`) &&
      hasName(container.metadata.name) &&
      hasNamespace(container.labels[POD_NAMESPACE] ?? '') &&
      container.podSandboxId.startsWith(flags.text('pod')) &&
      container.id.startsWith(flags.text('id')) &&
      (!images || (wantedImage !== undefined && imageOf(images, container) === wantedImage)) &&
      hasLabels(container.labels),
  );
  return newest(chosen, flags);
}

/** Returns the pod sandboxes that match the filter flags, newest first. */
export async function chooseSandboxes(process: Process, runtime: Runtime, flags: Flags): Promise<cri.PodSandbox[]> {
  const wantedState = stateOf(flags, ['ready', 'notready']);
  const hasLabels = labelFilter(flags);
  const [hasName, hasNamespace] = [await nameFilter(process, flags.get('name')), await nameFilter(process, flags.get('namespace'))];
  const chosen = (await runtime.sandboxes()).filter(
    ({ metadata, state, labels, id }) =>
      hasName(metadata.name) &&
      hasNamespace(metadata.namespace) &&
      (wantedState === undefined || (state === 'SANDBOX_READY') === (wantedState === 'ready')) &&
      id.startsWith(flags.text('id')) &&
      hasLabels(labels),
  );
  return newest(chosen, flags);
}
