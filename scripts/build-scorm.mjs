/** `npm run build:scorm`: the lab as a package of SCORM 1.2 and one of SCORM 2004, for the Architecture track, one lesson or an assignment. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { translatedLanguages } from './languages.mjs';
import { loadModule } from './load.mjs';
import { pack } from './packing.mjs';
import { plainScript } from './plain-script.mjs';
import { builtInIds, coreSteps, scormPackages } from '../src/command/site/scorm-packages.mjs';
import { writeZip } from '../src/command/site/site-files.mjs';

const languages = ['en', ...translatedLanguages()];

/** The IDs in an option's list, each once. */
function idsIn(list, kind, known) {
  const ids = [...new Set(list?.split(',').map((id) => id.trim()))].filter(Boolean);
  const unknown = ids.filter((id) => !known.includes(id));
  if (unknown.length > 0) throw new Error(`There is no ${kind} "${unknown.join('", "')}". There are: ${known.join(', ')}.`);
  return ids;
}

async function assignmentOf({ lessonOf }, { lesson, lessons, tasks, title: typed = '' }, known) {
  if (lesson !== undefined) throw new Error('Use either --lesson, or --lessons and --tasks.');
  const { cleanTitle, packageNames, TITLE_LENGTH_MAX } = await loadModule('src/course/index.ts');
  if (typed.length > TITLE_LENGTH_MAX) throw new Error(`A title can have at most ${TITLE_LENGTH_MAX} characters.`);
  const title = cleanTitle(typed);
  const assignment = { lessons: idsIn(lessons, 'lesson', known.lessons), tasks: idsIn(tasks, 'task', known.tasks), title };
  if (assignment.lessons.length + assignment.tasks.length === 0) throw new Error('An assignment needs at least one lesson or task.');
  const steps = await Promise.all(assignment.lessons.map(async (id) => [id, (await lessonOf(id)).steps.length]));
  const { identifier, fileStem } = packageNames(title);
  return { name: identifier, fileStem, title: title ?? 'Tabernetes', steps: Object.fromEntries(steps), assignment };
}

/** What a package teaches: its name and title, the lesson it opens, the steps of each lesson that counts, and files it adds. */
async function contentOf(library, asked, language) {
  const { lessonHeads, lessonOf, readLesson } = library;
  const one = ({ id, title, steps }, lesson = id) => ({ name: `tabernetes-${id}`, title, lesson, steps: { [lesson]: steps.length } });
  if (/\.md$/i.test(asked ?? '')) {
    const text = readFileSync(asked, 'utf8');
    return { ...one(readLesson(text, asked), 'lesson.md'), added: { 'lesson.md': text } };
  }
  const heads = await lessonHeads();
  if (asked === undefined) return { name: 'tabernetes', title: 'Tabernetes', steps: await coreSteps(library) };
  const lesson = await lessonOf(asked, language);
  if (!lesson) throw new Error(`There is no lesson "${asked}". There are: ${heads.map(({ id }) => id).join(', ')}.`);
  return one(lesson);
}

const options = { lesson: 'ID|FILE.md', lessons: 'ID,ID', tasks: 'ID,ID', title: 'TEXT', lang: languages.join('|') };

await pack('build:scorm', options, async ({ lang: language, out, site, ...asked }) => {
  if (language !== undefined && !languages.includes(language)) throw new Error(`The lab does not speak "${language}".`);
  const library = await loadModule('src/lessons/index.ts');
  const known = await builtInIds(library);
  const isAssignment = asked.lessons !== undefined || asked.tasks !== undefined;
  if (asked.title !== undefined && !isAssignment) throw new Error('--title is for an assignment. Add --lessons or --tasks.');
  const content = await (isAssignment ? assignmentOf(library, asked, known) : contentOf(library, asked.lesson, language));
  const { name: taught, fileStem = taught, title, added, ...described } = content;
  const name = language ? `${taught}-${language}` : taught;
  const script = await plainScript('scripts/scorm/launch.mjs');
  for (const [file, files] of scormPackages({ ...site(), ...added }, name, title, { language, ...described, known }, script))
    writeZip(join(out, fileStem + file.slice(taught.length)), files);
});
