/** Offers a way forward when a reader's command didn't find a file, a pod or another object. */
import { internalsOf } from '#lab';
import { definesObject, missingFile, missingObject, missingPod, podsLike, searchForFile, withPod, type TrackedCommand } from '#runner';
import { baseName } from '#stdlib';
import { dockTexts } from '#texts/en/dock.ts';
import type { Views } from '../../../state/context.ts';

export interface Hint {
  message(): string;
  readonly action?: { label(): string; readonly commands: readonly string[] };
}

const escaped = (path: string): string => path.replace(/[^\p{L}\d_~./-]/gu, '\\$&');

/**
 * Returns the directory in which `path` exists, as it's typed. If there are several, it's the one where that changed last. One of the lab's
 * samples has the same name only by chance.
 */
async function directoryWith({ lab: { lab } }: Views, path: string): Promise<string | undefined> {
  if (!lab) return undefined;
  const { stdout } = await lab.run(searchForFile(path), { session: 'file-hints' });
  if (stdout === '') return undefined;
  const samples = (await internalsOf(lab).sampleFolders()).map((folder) => `./${baseName(folder)}/${path}`);
  const found = stdout.split('\n').find((file) => !samples.includes(file));
  return found ? `~${found.slice(1, -path.length - 1)}` : undefined;
}

/** Pages often show a manifest, and leave it to the reader to apply it. */
async function hintToApply(views: Views, command: TrackedCommand): Promise<Hint | undefined> {
  const object = missingObject(command);
  if (!object || !views.workbench.hasTabs) return undefined;
  const { openFilesOf } = await import('../../../features/workbench/workspace/open-files.svelte.ts');
  const tab = openFilesOf(views).tabs.findLast(({ machine, text }) => machine === undefined && definesObject(text, object));
  if (!tab) return undefined;
  const namespace = / (?:-n|--namespace)[ =]\w[\w-]*/.exec(command.line.split(' -- ')[0]!)?.[0] ?? '';
  const commands = [`kubectl apply -f ${escaped(tab.path.replace(`${tab.place.home}/`, '~/'))}${namespace}`, command.line];
  const texts = () => dockTexts().hints;
  return { message: () => texts().notApplied(object.name, tab.name), action: { label: () => texts().apply, commands } };
}

export async function hintFor(views: Views, command: TrackedCommand): Promise<Hint | undefined> {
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
  if (!path) return hintToApply(views, command);
  const directory = await directoryWith(views, path);
  if (!directory) return /\.\w+$|Dockerfile$/.test(path) ? { message: () => texts().noFile(path) } : undefined;
  const commands = [`cd ${escaped(directory)}`, command.line];
  return { message: () => texts().elsewhere(path, directory), action: { label: () => texts().changeDirectory, commands } };
}
