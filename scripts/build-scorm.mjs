/** `npm run build:scorm`: the lab as a package of SCORM 1.2 and one of SCORM 2004, for the whole path or one lesson. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { loadModule } from './load.mjs';
import { pack } from './packing.mjs';
import { plainScript } from './plain-script.mjs';
import { launchPage, manifest, versions } from './scorm/documents.mjs';
import { writeZip } from './site-files.mjs';

const languages = ['en', 'de'];

/** What a package teaches: its name and title, the lesson it opens, the steps of each lesson that counts, and files it adds. */
async function contentOf(asked, language) {
  const { lessonHeads, lessonOf, readLesson } = await loadModule('src/lessons/index.ts');
  const one = ({ id, title, steps }, lesson = id) => ({ name: `tabernetes-${id}`, title, lesson, steps: { [lesson]: steps.length } });
  if (/\.md$/i.test(asked ?? '')) {
    const text = readFileSync(asked, 'utf8');
    return { ...one(readLesson(text, asked), 'lesson.md'), added: { 'lesson.md': text } };
  }
  const heads = await lessonHeads();
  if (asked === undefined) {
    const core = await Promise.all(heads.filter((head) => head.core).map(({ id }) => lessonOf(id)));
    return { name: 'tabernetes', title: 'Tabernetes', steps: Object.fromEntries(core.map(({ id, steps }) => [id, steps.length])) };
  }
  const lesson = await lessonOf(asked, language);
  if (!lesson) throw new Error(`There is no lesson "${asked}". There are: ${heads.map(({ id }) => id).join(', ')}.`);
  return one(lesson);
}

/** Platforms serve each upload from a new folder, behind a login: a service worker would leave a copy for each. */
function withoutServiceWorker({ 'service-worker.js': _worker, 'manifest.webmanifest': _manifest, ...site }) {
  return { ...site, 'index.html': String(site['index.html']).replace(/<link rel="manifest"[^>]*>/, '') };
}

await pack('build:scorm', { lesson: 'ID|FILE.md', lang: languages.join('|') }, async ({ lesson: asked, lang: language, out, site }) => {
  if (language !== undefined && !languages.includes(language)) throw new Error(`The lab does not speak "${language}".`);
  const { name: taught, title, lesson, steps, added } = await contentOf(asked, language);
  const name = language ? `${taught}-${language}` : taught;
  const shared = { ...withoutServiceWorker(site()), ...added, 'scorm.js': await plainScript('scripts/scorm/launch.mjs') };
  for (const version of versions) {
    const files = { ...shared, 'scorm.html': launchPage(title, { version, language, lesson, steps }) };
    writeZip(join(out, `${name}-scorm-${version}.zip`), {
      'imsmanifest.xml': manifest(version, name, title, Object.keys(files)),
      ...files,
    });
  }
});
