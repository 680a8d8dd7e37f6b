/** Offers a way forward when a reader's command didn't find a file, a pod or another object. */
import type { PageFolder } from '#course';
import { internalsOf } from '#lab';
import {
  definesObject,
  directoriesWith,
  directoryToOffer,
  escapePath,
  missingFile,
  missingObject,
  missingPod,
  podsLike,
  withPod,
  type TrackedCommand,
} from '#runner';
import { dockTexts } from '#texts/en/dock.ts';
import type { Views } from '../../../state/context.ts';

export interface Hint {
  message(): string;
  readonly action?: { label(): string; readonly commands: readonly string[] };
}

/** The most directories that a hint names. */
const DIRECTORIES_SHOWN = 3;

async function hintForFile({ lab: { lab } }: Views, line: string, path: string, page: PageFolder | undefined): Promise<Hint | undefined> {
  if (!lab) return undefined;
  const texts = () => dockTexts().hints;
  const found = await directoriesWith(path, (search) => lab.run(search, { session: 'file-hints' }), await internalsOf(lab).sampleFolders());
  if (found.length === 0) return /\.\w+$|Dockerfile$/.test(path) ? { message: () => texts().noFile(path) } : undefined;
  const directory = directoryToOffer(found, page);
  const shown = [...found.slice(0, DIRECTORIES_SHOWN), ...(found.length > DIRECTORIES_SHOWN ? ['…'] : [])].join(', ');
  if (!directory) return { message: () => texts().inSeveral(path, shown) };
  const commands = [`cd ${escapePath(directory)}`, line];
  return { message: () => texts().elsewhere(path, directory), action: { label: () => texts().changeDirectory, commands } };
}

/** Pages often show a manifest, and leave it to the reader to apply it. */
async function hintToApply(views: Views, command: TrackedCommand): Promise<Hint | undefined> {
  const object = missingObject(command);
  if (!object || !views.workbench.hasTabs) return undefined;
  const { openFilesOf } = await import('../../../features/workbench/workspace/open-files.svelte.ts');
  const tab = openFilesOf(views).tabs.findLast(({ machine, text }) => machine === undefined && definesObject(text, object));
  if (!tab) return undefined;
  const namespace = / (?:-n|--namespace)[ =]\w[\w-]*/.exec(command.line.split(' -- ')[0]!)?.[0] ?? '';
  const commands = [`kubectl apply -f ${escapePath(tab.path.replace(`${tab.place.home}/`, '~/'))}${namespace}`, command.line];
  const texts = () => dockTexts().hints;
  return { message: () => texts().notApplied(object.name, tab.name), action: { label: () => texts().apply, commands } };
}

export async function hintFor(views: Views, command: TrackedCommand, page?: PageFolder): Promise<Hint | undefined> {
  const texts = () => dockTexts().hints;
  const pod = missingPod(command);
  const pods = views.lab.pods.all.flatMap(({ metadata }) => (metadata.deletionTimestamp ? [] : metadata));
  const [own] = pod && /-\w{5}$/.test(pod) && command.line.includes(pod) ? podsLike(pod, pods) : [];
  if (pod && own && own !== pod) {
    const commands = [withPod(command.line, pod, own)];
    return { message: () => texts().otherPod(pod), action: { label: () => texts().usePod(own), commands } };
  }
  if (command.login) return undefined;
  const path = missingFile(command);
  return path ? hintForFile(views, command.line, path, page) : hintToApply(views, command);
}
