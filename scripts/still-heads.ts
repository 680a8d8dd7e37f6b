/** Fills `src/ui/app/embed/still-heads.ts` from the front matter of the lessons and tasks, so that a still picture needs none of their texts. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Plugin } from 'vite';
import { parse } from 'yaml';
import { translatedLanguages } from './languages.mjs';

const LIST = /\/src\/ui\/app\/embed\/still-heads\.ts$/;
const DRAWN = ['topology', 'controlPlanes', 'workers', 'etcdMembers', 'hosts'];

/** Reads one field by itself, because others may have placeholders that aren't valid YAML yet. */
function fieldOf(file: string, name: string): unknown {
  const lines = readFileSync(file, 'utf8')
    .split(/^---$/m)[1]
    ?.split(/\n(?=\S)/);
  return (parse(lines?.find((line) => line.startsWith(`${name}:`)) ?? '{}') as Record<string, unknown>)[name];
}

function headOf(file: string, translationIn: (language: string) => string): object {
  const languages = translatedLanguages().filter((language) => existsSync(translationIn(language)));
  const titles = Object.fromEntries(languages.map((language) => [language, fieldOf(translationIn(language), 'title')]));
  const shape = Object.entries(fieldOf(file, 'cluster') ?? {}).filter(([name]) => DRAWN.includes(name));
  return { title: { en: fieldOf(file, 'title'), ...titles }, shape: Object.fromEntries(shape) };
}

/** By `lesson/ID` and `task/ID`. */
export function stillHeadsIn(root: string): Record<string, object> {
  const content = join(root, 'src/lessons/content');
  const files = readdirSync(content, { recursive: true, encoding: 'utf8' }).map((path) => path.replaceAll('\\', '/'));
  const heads = files.sort().flatMap((path) => {
    const lesson = /^([\w-]+)\/lesson\.md$/.exec(path)?.[1];
    const task = /^tasks\/\w+\/([\w-]+)\.md$/.exec(path)?.[1];
    if (!lesson && !task) return [];
    const translationIn = (language: string): string =>
      join(content, lesson ? `${language}/${lesson}.md` : path.replace(/md$/, `${language}.md`));
    return [[lesson ? `lesson/${lesson}` : `task/${task}`, headOf(join(content, path), translationIn)] as const];
  });
  return Object.fromEntries(heads);
}

export function stillHeads(): Plugin {
  return {
    name: 'still-heads',
    enforce: 'pre',
    load: {
      filter: { id: LIST },
      handler() {
        return `export const STILL_HEADS = ${JSON.stringify(stillHeadsIn(this.environment.config.root))};`;
      },
    },
  };
}
