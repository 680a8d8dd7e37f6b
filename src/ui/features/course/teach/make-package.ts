/** Makes a SCORM package in the page, from the site's own files and the kit that `scripts/scorm/kit.mjs` adds to a build. */
import { strToU8, Zip, ZipDeflate } from 'fflate';
import { download } from '#loader';
import { packageNames, UNTITLED_PACKAGE, type ScormPackage } from '#course';
import { readCourseTexts } from '#texts/languages.ts';
import { pageCourse } from '../../../state/page-course.ts';

interface Kit {
  /** The files to copy from the site. */
  readonly copied: readonly string[];
  readonly texts: Readonly<Record<string, string>>;
  readonly manifests: Readonly<Record<ScormPackage['version'], string>>;
}

const urlOf = (name: string): string => name.split('/').map(encodeURIComponent).join('/');
const fetchFile = (name: string): Promise<Response> => download(urlOf(name));

const escaped = (text: string): string => text.replace(/[&<>"]/g, (character) => `&#${character.charCodeAt(0)};`);

/** Gives one of the kit's documents, which are those of an untitled assignment, a title and the identifier that goes with it. */
function withTitle(untitled: string, title: string | undefined): string {
  if (title === undefined) return untitled;
  return untitled
    .replace(`identifier="${UNTITLED_PACKAGE}"`, `identifier="${packageNames(title).identifier}"`)
    .replace(/<title>[^<]*/g, () => `<title>${escaped(title)}`);
}

async function launchTexts(language: string | undefined): Promise<ScormPackage['texts']> {
  const course = pageCourse();
  if (!course || course.language !== language) return undefined;
  return Object.fromEntries(Object.entries(await readCourseTexts(course)).filter(([key]) => key.startsWith('scorm.')));
}

/** Resolves to the parts of the zip file. Each file is compressed as it arrives, so the page stays responsive. */
export async function makePackage(described: ScormPackage, added: ReadonlyMap<string, Blob>): Promise<Uint8Array<ArrayBuffer>[]> {
  const kit = (await (await fetchFile('scorm-kit.json')).json()) as Kit;
  const attribute = escaped(JSON.stringify({ ...described, texts: await launchTexts(described.language) }));
  const title = described.assignment?.title;
  const listed = [...added.keys()].map((name) => `<file href="${urlOf(name)}"/>`).join('');
  const texts = {
    'imsmanifest.xml': withTitle(kit.manifests[described.version], title).replace('</resource>', (end) => listed + end),
    ...kit.texts,
    'scorm.html': withTitle(kit.texts['scorm.html']!, title).replace('data-package="null"', () => `data-package="${attribute}"`),
  };
  const parts: Uint8Array<ArrayBuffer>[] = [];
  const zip = new Zip((error, part) => {
    if (error) throw error;
    parts.push(part as Uint8Array<ArrayBuffer>);
  });
  function add(name: string, bytes: Uint8Array): void {
    const entry = new ZipDeflate(name);
    zip.add(entry);
    entry.push(bytes, true);
  }
  for (const [name, text] of Object.entries(texts)) add(name, strToU8(text));
  for (const [name, blob] of added) add(name, new Uint8Array(await blob.arrayBuffer()));
  await Promise.all(kit.copied.map(async (name) => add(name, new Uint8Array(await (await fetchFile(name)).arrayBuffer()))));
  zip.end();
  return parts;
}
