/** Loads the built-in practice tasks in a given language. The files are fetched once, on first use. */
import { DOMAINS } from '../../engine/file/curriculum.ts';
import { readTask, readTaskHead, translateTask, translateTaskHead } from '../../engine/file/read-task.ts';
import type { Task, TaskHead } from '../../engine/file/task.ts';
import { textForRelease } from '../earlier-releases.ts';
import { translationOf } from '../translations.ts';

const filesOf = (language: string): Promise<Readonly<Record<string, string>>> | undefined =>
  language === 'en' ? import('./english-tasks.ts').then(({ files }) => files) : translationOf(language)?.tasks();

/** The text and the file name of each task, by its ID. */
export async function textsOf(language: string): Promise<ReadonlyMap<string, readonly [string, string]>> {
  const files = Object.entries((await filesOf(language)) ?? {});
  return new Map(files.map(([path, text]) => [/([^/.]+)[^/]*$/.exec(path)![1]!, [text, `tasks/${path.split('/').slice(-2).join('/')}`]]));
}

const bothTexts = (language: string) => Promise.all([textsOf('en'), language === 'en' ? undefined : textsOf(language)]);

/** Returns each task's metadata, sorted by domain and then by duration. A task without a translation falls back to English. */
export async function taskHeads(language = 'en'): Promise<readonly TaskHead[]> {
  const [english, translations] = await bothTexts(language);
  const heads = [...english].map(([id, file]) => {
    const head = readTaskHead(...file);
    const translation = translations?.get(id);
    return translation ? translateTaskHead(head, ...translation) : head;
  });
  return heads.sort((one, other) => DOMAINS.indexOf(one.domain) - DOMAINS.indexOf(other.domain) || one.minutes - other.minutes);
}

/** Loads the variant of a task that `seed` selects, for a Kubernetes release. Returns undefined for an unknown ID. */
export async function taskOf(id: string, language = 'en', seed = 0, release?: string): Promise<Task | undefined> {
  const [file, translation] = (await bothTexts(language)).map((texts) => {
    const found = texts?.get(id);
    return found && ([textForRelease(found[0], id, release), found[1]] as const);
  });
  const task = file && readTask(...file, seed);
  return task && translation ? translateTask(task, ...translation) : task;
}
