/** Opens a file from a host page or a lesson in the editor, and saves the user's edits before that page's or lesson's commands run. */
import { homeDirectory } from '#spec';
import { dockTexts } from '#texts/en/dock.ts';
import { workspaceTexts } from '#texts/en/workspace.ts';
import { reasonOf } from '#texts/reason-of.ts';
import { openFilesOf } from './open-files.svelte.ts';
import { comparable, isPartOfValues, originOf, rememberVersion } from './page-versions.ts';
import type { Tab } from './tab.svelte.ts';
import type { Views } from '../../../state/context.ts';
import { placeOf } from '../../../state/place.ts';

const TEXT_LENGTH_MAX = 500_000;

let withdrawOffer: (() => void) | undefined;

/** Joins the paths. If the shell is already in the folders that `path` starts with, they aren't repeated. */
function within(directory: string, path: string): string {
  const folders = path.slice(0, path.lastIndexOf('/') + 1);
  return `${directory}/${`${directory}/`.endsWith(`/${folders}`) ? path.slice(folders.length) : path}`;
}

/** Returns the path to open, and creates the file if it's new. */
async function provideFile(
  { lab, terminals }: Views,
  given: string,
  text: string | undefined,
  isFromPage: boolean,
  start?: string,
): Promise<string> {
  if (!lab.lab) throw new Error(lab.problem);
  const { files } = lab.lab;
  let path = given;
  if (!/^~?\//.test(given)) {
    const directory = start ?? (await terminals.front?.directory()) ?? homeDirectory(lab.spec);
    path = isFromPage ? within(directory, given) : `${directory}/${given}`;
  }
  if (text === undefined || (await files.stat(path))) return path;
  await lab.undo.run(
    () => workspaceTexts().saveStep(given),
    () => files.write(path, text),
  );
  return path;
}

function showEditor({ router, layout, workbench }: Views): void {
  router.adjust({ stage: 'files', topic: '', panel: undefined });
  layout.show({ terminal: false, lesson: false, editor: false });
  workbench.showEditor(true);
}

/** Offers to replace a file with the page's version, or to restore the course's. */
function offerVersion(views: Views, { name, path }: Tab, text: string, version: 'page' | 'course'): void {
  const { lab, recovered, parameters } = views;
  const editor = openFilesOf(views);
  const message = (): string => dockTexts().file[version === 'page' ? 'differs' : 'replaced'](name);
  withdrawOffer = () => lab.notices.dismiss(message());
  async function replace(): Promise<void> {
    withdrawOffer?.();
    // Open the file again, because the user may have closed its tab in the meantime.
    await editor.open(path);
    const tab = editor.active!;
    await recovered.add([{ path: tab.path.replace(`${tab.place.home}/`, ''), data: tab.bytes, modifiedMs: lab.nowMs }], parameters.cluster);
    tab.text = text.replaceAll('\r\n', '\n');
    await tab.save();
  }
  const run = (): void => void replace().catch((error: unknown) => lab.notify(() => reasonOf(error), 'bad'));
  lab.notices.add(message, 'plain', { label: () => dockTexts().file[version === 'page' ? 'usePage' : 'useCourse'], run });
}

/** Reopens stored drafts. After a page load, they may not be back in their tabs yet. */
async function reopenDrafts(views: Views): Promise<void> {
  const drafts = views.recovered.listed.filter(({ draft }) => draft?.tab && draft.place === placeOf(views).key);
  if (drafts.length > 0 && !views.learning.attempt && !views.storage.isInMemory) await openFilesOf(views).reopen([], drafts, false);
}

/**
 * With `replaces`, `text` replaces a file that the reader hasn't edited. Otherwise a notice offers that. A relative path starts at
 * `directory`, or else at the shell's.
 */
export async function openHostFile(
  views: Views,
  path: string,
  text: string | undefined,
  replaces = false,
  directory?: string,
): Promise<void> {
  if (text !== undefined && text.length > TEXT_LENGTH_MAX) throw new Error(`the text has more than ${TEXT_LENGTH_MAX} characters`);
  const editor = openFilesOf(views);
  withdrawOffer?.();
  if (replaces) await views.recovered.load().then(() => reopenDrafts(views));
  const provided = await provideFile(views, path, text, replaces, directory);
  await editor.open(provided);
  if (views.learning.session) editor.reveal();
  else showEditor(views);
  const tab = editor.active!;
  if (text === undefined) return;
  if (replaces) rememberVersion(text);
  const old = tab.text;
  if (comparable(old) === comparable(text)) return;
  const origin = replaces && tab.file.kind === 'text' && (await originOf(tab.path.replace(`${tab.place.home}/`, ''), old));
  if (!origin || tab.isDirty || isPartOfValues(tab.path, old, text)) return offerVersion(views, tab, text, 'page');
  tab.text = text.replaceAll('\r\n', '\n');
  await tab.save();
  // The page may show only a part of the course's file, so offer the way back.
  if (origin === 'course') offerVersion(views, tab, old, 'course');
}

/** Saves all edited files. If one can't be saved, it shows that file's tab with the error, and rejects. */
export async function saveEdits(views: Views): Promise<void> {
  const editor = openFilesOf(views);
  withdrawOffer?.();
  await reopenDrafts(views);
  for (const tab of editor.tabs) {
    if (tab.machine !== undefined || !tab.isDirty || (await tab.save())) continue;
    editor.show(tab, false);
    editor.reveal();
    throw new Error(`the changes to ${tab.name} couldn't be saved, so the commands didn't run`);
  }
}
