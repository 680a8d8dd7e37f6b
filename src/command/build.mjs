// @ts-check
/** `tabernetes build`. It makes every format in memory first, so a mistake leaves the output folder as it was. */
import { join, resolve } from 'node:path';
import {
  amountOf,
  askWhatToPublish,
  buildWarnings,
  CourseError,
  inLabFolder,
  LAB_FOLDER,
  locateCourse,
  describeCourse,
  pageFoldersOf,
  publishPages,
  readContent,
  readCourse,
  readTeacherFiles,
  realPath,
  singleFileWithCourse,
  siteWithCourse,
  textsWithPrefix,
  withoutContent,
  withoutScenarios,
  withScenarios,
  writeOutput,
} from '#authoring';
import { lessonHeads, lessonOf, taskHeads, trackOf } from '#lessons';
import { builtInIds, coreSteps, scormKitOf, scormPackages } from './site/scorm-packages.mjs';
import { filesOf, SCORM_KIT, SERVICE_WORKER, SITE_ZIP, zipOf } from './site/site-files.mjs';
import { serviceWorkerOf, withoutRemoteDownloads } from './site/site-variants.mjs';
import { readArguments, UsageError } from './arguments.mjs';

/** @typedef {import('./site/site-variants.mjs').SiteFiles} SiteFiles */

const FORMATS = ['site', 'zip', 'scorm', 'single'];

const OPTIONS = /** @type {const} */ ({
  files: { type: 'string' },
  pages: { type: 'boolean' },
  tracked: { type: 'boolean' },
  verbose: { type: 'boolean' },
  id: { type: 'string' },
  out: { type: 'string', default: 'tabernetes-out' },
  format: { type: 'string', multiple: true },
  'no-remote-downloads': { type: 'boolean' },
});

/** @type {(site: SiteFiles) => SiteFiles} */
const withFileLists = (site) => ({ ...site, [SERVICE_WORKER]: serviceWorkerOf(site), [SCORM_KIT]: scormKitOf(site) });

/** @type {(site: SiteFiles, course: import('#course').AuthorCourse, steps: Record<string, number>) => Promise<SiteFiles>} */
async function scormFiles(site, course, steps) {
  const hasContent = course.content.length > 0;
  if (!hasContent && !course.builtInContent)
    throw new CourseError('A SCORM package needs a lesson or a task. List your pages under "content" in course.yaml.');
  const library = { lessonHeads, lessonOf, taskHeads, trackOf };
  const builtIn = await builtInIds(library);
  /** @param {string} wanted */
  const pathsOf = (wanted) => course.content.filter(({ kind }) => kind === wanted).map(({ path }) => path);
  const assignment = { lessons: pathsOf('lesson'), tasks: pathsOf('task') };
  /** @type {Omit<import('#course').ScormPackage, 'version'>} */
  const described = {
    language: course.language,
    texts: await textsWithPrefix(course, 'scorm.'),
    ...(hasContent ? { isCourse: true, steps, assignment } : { steps: await coreSteps(library) }),
    known: { lessons: [...builtIn.lessons, ...assignment.lessons], tasks: [...builtIn.tasks, ...assignment.tasks] },
  };
  const packages = scormPackages(site, `tabernetes-${course.id}`, course.title ?? 'Tabernetes', described);
  return Object.fromEntries(packages.map(([name, files]) => [name, zipOf(files)]));
}

/**
 * Reads the course. Outside a checkout, it first asks about the files that nothing chose, if someone is there to answer.
 * @type {(place: ReturnType<typeof locateCourse>, isVerbose: boolean) => ReturnType<typeof readCourse>}
 */
async function readChosen(place, isVerbose) {
  const course = await readCourse(...place);
  const { stdin, stdout, env } = process;
  // Some CI systems give their jobs a terminal.
  if (course.isCheckout || course.undecided.length === 0 || !stdin.isTTY || !stdout.isTTY || env['CI']) return course;
  await askWhatToPublish(course, isVerbose, stdin, stdout);
  return readCourse(...place);
}

/** @type {import('./main.mjs').Command} */
export async function build(args, lab) {
  const { values, positionals } = readArguments(args, OPTIONS, 1);
  const formats = (values.format ?? ['site']).flatMap((list) => list.split(','));
  const unknown = formats.find((format) => !FORMATS.includes(format));
  if (unknown !== undefined) throw new UsageError(`--format: "${unknown}" is not one of ${FORMATS.join(', ')}.`);
  const withoutPages = formats.find((format) => format === 'scorm' || format === 'single');
  if (values.pages && withoutPages)
    throw new UsageError(`--pages works with the formats site and zip. Build ${withoutPages} without it, since that holds only the lab.`);

  const read = await readChosen(locateCourse(positionals[0], { ...values, purpose: 'build' }), values.verbose ?? false);
  const found = values.pages ? withScenarios(read) : withoutScenarios(read);
  const { problems, warnings, steps, unreadable } = await readContent(found);
  if (problems.length > 0) throw new CourseError(problems);
  const pageFolders = await pageFoldersOf(found);
  const course = { ...withoutContent(found, unreadable), ...(values.pages && { hasPages: true }), pageFolders };

  const out = realPath(resolve(values.out));
  /** @type {Record<string, Buffer | string>} */
  const built = filesOf(lab.site);
  if (values['no-remote-downloads']) built['index.html'] = withoutRemoteDownloads(String(built['index.html']));
  const site = await siteWithCourse(built, course);
  const pages = values.pages ? await publishPages(course, site) : undefined;
  const labFolder = pages ? LAB_FOLDER : '';
  /** @type {(files: SiteFiles) => SiteFiles} */
  const wholeSite = (files) => (pages ? { ...inLabFolder(withFileLists(files)), ...pages.files } : withFileLists(files));
  warnings.push(...(pages?.warnings ?? []));
  const teacherFiles =
    formats.includes('zip') || formats.includes('scorm')
      ? readTeacherFiles(join(out, labFolder), course, values.tracked ?? false, (warning) => warnings.push(warning))
      : undefined;
  const packed = { ...site, ...teacherFiles?.files };
  /** @type {Record<string, SiteFiles>} */
  const outputs = {
    ...(formats.includes('site') && { site: wholeSite(site) }),
    ...(formats.includes('zip') && { zip: { [SITE_ZIP]: zipOf(wholeSite(packed)) } }),
    ...(formats.includes('scorm') && { scorm: await scormFiles(packed, course, steps) }),
    ...(formats.includes('single') && { single: { 'tabernetes.html': await singleFileWithCourse(await lab.singleFile(), course) } }),
  };
  writeOutput(out, outputs, labFolder);

  console.log(await describeCourse(course, teacherFiles, values.verbose, pages));
  for (const [format, files] of Object.entries(outputs)) {
    const paths = format === 'site' ? [values.out] : Object.keys(files).map((name) => join(values.out, name));
    console.log(`Wrote ${paths.join(' and ')} (${amountOf(files)})`);
  }
  for (const warning of buildWarnings(course, warnings, out, values.verbose)) console.error(`Warning: ${warning}`);
}
