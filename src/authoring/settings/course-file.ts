/** Reads the optional course.yaml. Its fields are defined in course.schema.json, which also ships for editors. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import type { CourseSettings } from '#course';
import { DEFAULT_SPEC, profileDefaults, REMOVED_FIELDS, whySpecInvalid, type ClusterSpec } from '#spec';
import type { Problem } from '#lessons';
import { CourseError } from '../folder/course-error.ts';
import { encodingWarnings } from '../folder/encoding.ts';
import { repositoryUrl } from '../folder/git.ts';
import { optionalText, pathInside, realPath } from '../folder/paths.ts';
import schema from './course.schema.json';
import { imagesOf, type ImagesSetting, type WrittenImages } from './images.ts';
import { readMappedUrls, type MappedUrl } from './mapped-urls.ts';
import { readBySchema, violationOf } from './schema.ts';

export const COURSE_FILE = 'course.yaml';

type PlainFields = Partial<Pick<CourseSettings, 'id' | 'title' | 'servicesOnLocalhost' | 'builtInContent' | 'language'>> & {
  readonly content?: readonly string[];
  readonly texts?: string;
  readonly pages?: readonly string[];
  readonly copyRemotePictures?: boolean;
};

export interface CourseFile extends PlainFields {
  readonly repository?: false | { readonly url: string; readonly folder?: string };
  /** The entries of `repositories` and `downloads`. */
  readonly mappedUrls: readonly MappedUrl[];
  readonly cluster: Partial<ClusterSpec>;
  readonly values: CourseSettings['values'];
  readonly files: { readonly folder: string; readonly include: readonly string[]; readonly exclude: readonly string[] };
  /** Whether `files.folder` is written, and not just the default. */
  readonly namesFilesFolder: boolean;
  /** Whether to publish each file or folder. */
  readonly publish: ReadonlyMap<string, boolean>;
  readonly images: ImagesSetting;
  readonly problems: readonly Problem[];
  readonly warnings: readonly Problem[];
  /** Creates a Problem that points to the line of course.yaml that mentions `path`. */
  problemAt(path: string, message: string): Problem;
}

interface WrittenFields extends PlainFields {
  readonly images?: WrittenImages;
  readonly publish?: Readonly<Record<string, boolean>>;
  readonly repository?: boolean | string | { readonly url?: string; readonly folder?: string };
  readonly repositories?: Readonly<Record<string, string>>;
  readonly downloads?: Readonly<Record<string, string>>;
  readonly cluster?: Partial<ClusterSpec>;
  readonly values?: Readonly<Record<string, string | number>>;
  readonly files?: string | string[] | Partial<CourseFile['files']>;
}

const normalized = (path: string): string => posix.normalize(path.replaceAll('\\', '/')).replace(/\/$/, '');

export function requireId(id: string): void {
  const violation = violationOf(id, schema.properties.id);
  if (violation) throw new CourseError(`--id ${violation}.`);
}

/** Normalizes the cluster settings. Converts the version and flag values to strings, because YAML reads unquoted ones as numbers. */
function clusterOf({ kubernetesVersion, extraArgs, etcd, addons, ...others }: Partial<ClusterSpec> = {}): Partial<ClusterSpec> {
  const { controlPlanes, workers } = schema.properties.cluster.properties;
  const asTexts = (flags: object) => Object.fromEntries(Object.entries(flags).map(([name, value]) => [name, String(value)]));
  return {
    controlPlanes: controlPlanes.default,
    workers: others.controlPlanes === 0 ? 0 : workers.default,
    ...(others.profile === 'minikube' && profileDefaults(others)),
    ...others,
    ...(kubernetesVersion && { kubernetesVersion: String(kubernetesVersion) }),
    ...(addons && { addons: [...new Set(addons)] }),
    ...(etcd && { etcd: { ...DEFAULT_SPEC.etcd, ...etcd } }),
    ...(extraArgs && { extraArgs: Object.fromEntries(Object.entries(extraArgs).map(([name, flags]) => [name, asTexts(flags)])) }),
  };
}

function filesOf(written: WrittenFields['files'] = {}): CourseFile['files'] {
  if (typeof written === 'string') return filesOf({ folder: written });
  if (Array.isArray(written)) return filesOf({ include: written });
  const { folder = '.', include = ['.'], exclude = [] } = written;
  return { folder: normalized(folder), include: include.map(normalized), exclude: exclude.map(normalized) };
}

function repositoryIn(written: WrittenFields['repository'], report: (message: string) => undefined): CourseFile['repository'] {
  if (typeof written === 'string') return repositoryIn({ url: written }, report);
  if (written === false) return false;
  if (written === true || written?.url === undefined) return undefined;
  const url = repositoryUrl(written.url);
  if (!url) return report('must be a URL, such as https://github.com/OWNER/NAME');
  return { url, folder: written.folder && normalized(written.folder).replace(/^\.$/, '') };
}

export function readCourseFile(folder: string): CourseFile {
  const source = realPath(join(folder, COURSE_FILE));
  if (pathInside(folder, source) === undefined) throw new CourseError(`${COURSE_FILE} is a link out of the course's folder.`);
  // Refuse a misnamed file, such as course.yml. Otherwise it would be ignored, and the files that it excludes would be published.
  const misnamed = !existsSync(source) && readdirSync(folder).find((name) => name !== COURSE_FILE && /^course\.ya?ml$/i.test(name));
  if (misnamed)
    throw new CourseError(`Rename ${misnamed} to ${COURSE_FILE}. If it belongs to another program, add an empty ${COURSE_FILE}.`);
  const text = optionalText(source);
  const removed = new Map([...REMOVED_FIELDS].map(([name, advice]) => [`cluster.${name}`, advice]));
  const { value, problems, places } = readBySchema(text, COURSE_FILE, schema, removed);
  const written = value as WrittenFields;
  const report = (field: string, message: string): undefined =>
    void problems.push({ file: COURSE_FILE, line: places.find(({ name }) => name === field)?.line ?? 1, message: `${field}: ${message}` });
  const cluster = clusterOf(written.cluster);
  for (const reason of whySpecInvalid({ ...DEFAULT_SPEC, ...cluster })) report('cluster', reason);
  for (const port of Object.keys(written.servicesOnLocalhost ?? {}))
    if (!/^[1-9]\d*$/.test(port) || Number(port) > 65_535) report(`servicesOnLocalhost.${port}`, 'must be a port from 1 to 65535');
  return {
    ...written,
    repository: repositoryIn(written.repository, (message) => report('repository', message)),
    mappedUrls: readMappedUrls(
      written,
      normalized,
      (field) => places.find(({ name }) => name === field)?.line ?? 1,
      (line, message) => problems.push({ file: COURSE_FILE, line, message }),
    ),
    cluster,
    values: written.values && Object.fromEntries(Object.entries(written.values).map(([name, value]) => [name, String(value)])),
    files: filesOf(written.files),
    publish: new Map(Object.entries(written.publish ?? {}).map(([path, answer]) => [normalized(path).normalize(), answer])),
    images: imagesOf(written.images, report),
    content: written.content?.map(normalized),
    pages: written.pages?.map(normalized),
    texts: written.texts && normalized(written.texts),
    namesFilesFolder: typeof written.files === 'string' || 'folder' in (written.files ?? {}),
    problems,
    warnings: text === '' ? [] : encodingWarnings(COURSE_FILE, readFileSync(source)),
    problemAt: (path, message) => ({
      file: COURSE_FILE,
      line:
        places.findLast(({ name, value }) => normalized(typeof value === 'string' ? value : name.replace(/^publish\./, '')) === path)
          ?.line ?? 1,
      message,
    }),
  };
}
