/** An author's course, as `tabernetes build` hands it to the lab. */
import type { ClusterSpec } from '#spec';

/** File contents by relative path, with forward slashes. */
export type CourseFiles = Readonly<Record<string, Uint8Array>>;

/** An entry of `repositories` or `downloads` in course.yaml. */
export interface CourseMapping {
  /** A `file` answers only its own URL. A `folder` and `charts` answer the URLs below theirs, and `git` those of a Git host. */
  readonly kind: 'git' | 'charts' | 'folder' | 'file';
  readonly url: string;
  /** The part of the course that has the files. */
  readonly part: `url${string}`;
  readonly executables: readonly string[];
}

export interface CourseScenario {
  /** Its folder in the course. It names the learner's attempt and results. */
  readonly id: string;
  readonly title: string;
  readonly cluster: Partial<ClusterSpec>;
  /** The names of the pages that have a verify script, such as `step-1`, by the page's index. */
  readonly checks: Readonly<Record<number, string>>;
}

/** Where a page with commands is in the home directory, and what that means for Run. */
export interface PageFolder {
  /** The Markdown file's path in the course. */
  readonly path: string;
  /** Its folder, relative to the home directory. */
  readonly folder: string;
  /** The paths that its commands name and that exist in that folder. It's empty if a `cd` of the page may lead elsewhere. */
  readonly files: readonly string[];
  /** The operand of its first `cd` on the workstation. */
  readonly cd?: string;
  /** Whether an earlier page changes directory. */
  readonly followsCd?: boolean;
}

/** The settings from `course.yaml`, with the defaults filled in. */
export interface CourseSettings {
  /** The course's ID, which also names its stored cluster. It stays the same from build to build. */
  readonly id: string;
  readonly title?: string;
  /** The course's Git repository, such as `https://github.com/OWNER/NAME`. `folder` is the course's path in it, or empty for the root. */
  readonly repository?: { readonly url: string; readonly folder: string };
  readonly mappings?: readonly CourseMapping[];
  /** The spec of a new cluster. It has a version only if the author named one. */
  readonly cluster: Partial<ClusterSpec>;
  /** Whether the ports of NodePort and LoadBalancer Services answer on the workstation's `localhost`. A map adds local ports for them. */
  readonly servicesOnLocalhost: boolean | Readonly<Record<string, number>>;
  /** The author's values for placeholders such as `<namespace>`. `valuesFor` looks them up. */
  readonly values?: Readonly<Record<string, string>>;
  /** The settings of the course's images, by their full names with or without a tag. */
  readonly images?: Readonly<Record<string, Readonly<Record<string, string>>>> | undefined;
  /** The paths of the author's lessons and tasks, in their order. */
  readonly content: readonly { readonly kind: 'lesson' | 'task'; readonly path: string }[];
  readonly builtInContent: boolean;
  /** Set by `tabernetes dev`, to make the page show the author's tools. */
  readonly isPreview?: boolean;
  /** Whether the folder above the lab has the course's pages. */
  readonly hasPages?: boolean;
  /** The pages that tell Run where their commands belong. */
  readonly pageFolders?: readonly PageFolder[];
  /** The language tag of the author's interface texts. */
  readonly language?: string;
  /** The paths of the files that are executable. */
  readonly executables: readonly string[];
  /** The paths of the lab's samples that the course names, and that stay although it has a folder of the same name. */
  readonly namedSamples?: readonly string[];
  /** The scenarios by their keys. A key changes with the scenario's setup. */
  readonly scenarios?: Readonly<Record<string, CourseScenario>>;
}

/**
 * - `files` go into the home directory.
 * - `content` has the lessons, tasks and figures, with their translations and images.
 * - `texts` has `texts.json`, which maps the keys of interface texts to their translations.
 * - `scenarios` has the scripts and assets of each scenario, as `KEY.json`.
 * - Each mapping has a part of its own, which loads only when a command asks for one of its URLs.
 */
export type CoursePart = 'files' | 'content' | 'texts' | 'scenarios' | CourseMapping['part'];

/** The JSON in the element `#course` of a built `index.html`. */
export interface CourseManifest extends CourseSettings {
  /**
   * The course's files, as one zip archive per part, because site generators convert or drop loose files. `url` is relative or a `data:`
   * URL.
   */
  readonly archives: Partial<Record<CoursePart, { readonly url: string; readonly hash: string }>>;
}

export interface AuthorCourse extends CourseSettings {
  /** A hash of the files that go into the home directory. */
  readonly filesHash: string;
  /** Returns the files of one part of the course, or none if the course lacks that part. */
  read(part: CoursePart): Promise<CourseFiles>;
  /** Returns a part still zipped, so that the workstation's worker can unpack it instead of the page. The default part is `files`. */
  readonly zippedFiles?: (part?: CoursePart) => Promise<Uint8Array | undefined>;
}
