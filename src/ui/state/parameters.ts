/**
 * Parses and validates the page's URL parameters. A bad value falls back to its default and adds a notice. Unknown parameters are ignored,
 * so that links made for a later version still open.
 */
import {
  oldShareLinkVersion,
  pageSpec,
  SPEC_PARAMETERS,
  urlSpec,
  whyNameInvalid,
  type ClusterSpec,
  type SpecParameter,
  type UrlSpec,
} from '#spec';
import { MINORS } from '#releases';
import { decodeBase64Url } from '#stdlib';
import { addressTexts } from '#texts/en/address.ts';
import { languagesOf, nearestLanguage } from '#texts/languages.ts';
import { cleanTitle, TITLE_LENGTH_MAX, type Assignment } from '#course';
import { hasBuiltInContent } from './offered.ts';
import { defaultCluster, pageCourse } from './page-course.ts';

const PANELS = ['map', 'terminal', 'dashboard', 'etcd', 'timeline', 'lesson', 'faults', 'api', 'browser', 'files'] as const;
export type NamedPanel = (typeof PANELS)[number];

const EMBEDDED_PANELS: readonly NamedPanel[] = ['map', 'lesson', 'terminal'];

const DOCK_PANELS: readonly NamedPanel[] = ['terminal', 'map', 'files', 'browser', 'dashboard'];
const DOCK_CLUSTER: Partial<ClusterSpec> = { controlPlanes: 1, workers: 2 };

const STARTS = ['auto', 'click', 'visible'] as const;

/** `auto` uses the user's saved choice, or else the system's setting. */
export const THEMES = ['auto', 'light', 'dark'] as const;
export type Theme = (typeof THEMES)[number];

/** Presets for contrast and size. `projector` is readable from the back of a room. */
export const DISPLAY_MODES = ['normal', 'contrast', 'projector'] as const;
export type DisplayMode = (typeof DISPLAY_MODES)[number];

/** The range of `speed`, in lab milliseconds per real millisecond. */
const SPEED_RANGE = { least: 0.05, most: 60 } as const;

export interface PageParameters extends UrlSpec {
  /** The figure to show in place of the page: a built-in one's name, or a file. */
  readonly figure: string | undefined;
  /** The lesson to open. `step` counts from 1. Without it, the lesson resumes where the learner left off. */
  readonly lesson: string | undefined;
  readonly step: number | undefined;
  /** Continues the running exam. The page sets it while one is open, so that a reload returns to it. */
  readonly exam: boolean;
  /** The task to open, with `seed` for its variant. It takes priority over `lesson`. */
  readonly task: { readonly id: string; readonly seed: number | undefined } | undefined;
  readonly assignment: Assignment | undefined;
  /** Stop time once the cluster is ready. */
  readonly paused: boolean;
  /** Remove the control plane's taint once a new cluster is ready. */
  readonly untainted: boolean;
  /** The panels to offer. The list is never empty, and the first one is shown at the start. */
  readonly panels: readonly NamedPanel[];
  /** Whether this is an embed whose URL lists its panels. It then doesn't link to any other panel. */
  readonly isConfined: boolean;
  /** Whether the URL names the terminal among its panels, or has commands to run. */
  readonly opensTerminal: boolean;
  /** When the machines start: immediately, when the placeholder image is clicked, or when it scrolls into view. */
  readonly start: (typeof STARTS)[number];
  readonly theme: Theme;
  /** The display mode. If it's undefined, the user's saved choice or the system's setting applies. */
  readonly looks: DisplayMode | undefined;
  /** If undefined, `loadFirstLanguage` chooses the language. */
  readonly language: string | undefined;
  /** Uses the embedded layout, without the full page's header and navigation. */
  readonly embed: boolean;
  /** The lab is a bar with tabs at the bottom of a course page. It implies `embed`. */
  readonly dock: boolean;
  /** Whether the URL opens the same cluster as the dock. If an embed starts first, it then creates that cluster with the dock's spec. */
  readonly isDockCluster: boolean;
  /** The user can view the cluster, but not change it. */
  readonly readonly: boolean;
  /** Nothing is kept after the tab closes. */
  readonly ephemeral: boolean;
  /** Whether lesson and task attempts are stored even with `ephemeral`. */
  readonly keepAttempts: boolean;
  /** Whether a stored cluster resumes where it stopped. If false, it boots as after a power cut. */
  readonly resume: boolean;
  /** Name of the stored cluster. */
  readonly cluster: string;
  /** Selects which saved shells to resume when several frames share a cluster. It counts from 1. */
  readonly shell: number;
  /** In a frame, also posts height and completion messages in the formats of learning platforms. */
  readonly compat: boolean;
  /** Lets real clients, such as kubectl, connect through the page's server. */
  readonly bridge: boolean;
  /** The clock's rate once the cluster is ready, in lab milliseconds per real millisecond. */
  readonly speed: number;
  /** Shell lines to type once the cluster is ready. */
  readonly run: readonly string[];
  /** A message for each invalid value, in the current language. */
  readonly notices: readonly string[];
}

/** The highest valid `step`, which is more than any lesson has. */
const STEPS_MAX = 99;
const DOCK_NAME = '@dock';
const SHELLS_MAX = 999;
const TRUE_VALUES = ['', '1', 'true', 'yes'];
const FALSE_VALUES = ['0', 'false', 'no'];
export const CLUSTER_NAME = /^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/;
/** Long enough for any lesson's opening commands, and within browsers' URL limits. */
const RUN_BYTES_MAX = 16_384;

/** Decodes base64url text. Returns undefined if it's invalid or too long. */
function decodeCommands(text: string): string | undefined {
  if (!/^[A-Za-z0-9_-]*={0,2}$/.test(text) || text.length > RUN_BYTES_MAX) return undefined;
  const bytes = decodeBase64Url(text);
  try {
    return bytes && new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch (error) {
    if (error instanceof TypeError) return undefined;
    throw error;
  }
}

type Texts = ReturnType<typeof addressTexts>;
/** Part of a notice: a literal, or a function that looks up a translated text when the notice is shown. */
type Part<Of extends keyof Texts> = string | ((texts: Texts[Of]) => string);

/** Reads single values and remembers what was wrong with them. */
function createReader(query: URLSearchParams) {
  const notices: (() => string)[] = [];
  const refuse = (name: string, text: string, wanted: Part<'wanted'>, instead: Part<'instead'>): void => {
    notices.push(() => {
      const texts = addressTexts();
      const part = <Of>(given: string | ((texts: Of) => string), of: Of): string => (typeof given === 'string' ? given : given(of));
      return texts.refused(name, text.slice(0, 60), part(wanted, texts.wanted), part(instead, texts.instead));
    });
  };
  return {
    notices,
    number(name: string, least: number, most: number, instead: Part<'instead'>, whole = true): number | undefined {
      const text = query.get(name);
      if (text === null) return undefined;
      const value = Number(text);
      if (text.trim() !== '' && Number.isFinite(value) && (!whole || Number.isSafeInteger(value)) && value >= least && value <= most)
        return value;
      refuse(name, text, (texts) => (whole ? texts.wholeNumber : texts.number)(least, most), instead);
      return undefined;
    },
    choice<T extends string>(name: string, choices: readonly T[], instead: Part<'instead'>): T | undefined {
      const text = query.get(name);
      if (text === null) return undefined;
      const found = choices.find((choice) => choice === text);
      if (found === undefined) refuse(name, text, ({ choice }) => choice(choices.join(', ')), instead);
      return found;
    },
    flag(name: string, fallback = false): boolean {
      const text = query.get(name);
      if (text === null) return fallback;
      if (FALSE_VALUES.includes(text)) return false;
      if (TRUE_VALUES.includes(text)) return true;
      refuse(name, text, ({ flag }) => flag, fallback ? '1' : '0');
      return fallback;
    },
    list(name: string): string[] | undefined {
      return query
        .get(name)
        ?.split(',')
        .map((each) => each.trim())
        .filter((each) => each !== '');
    },
    refuse,
    text: (name: string): string | null => query.get(name),
  };
}

type Reader = ReturnType<typeof createReader>;

const defaultShape = ({ shape }: Texts['instead']): string => shape;

function readHosts(read: Reader): string[] | undefined {
  const hosts = read.list('hosts');
  const taken = read.text('controlPlanes') === '0' ? ['workstation'] : ['workstation', 'load-balancer'];
  if (!hosts?.some((name, at) => whyNameInvalid(name, [...taken, ...hosts.slice(0, at)]))) return hosts;
  read.refuse('hosts', hosts.join(','), ({ hostNames }) => hostNames, defaultShape);
  return undefined;
}

function readAddons(read: Reader): string[] | undefined {
  const addons = read.list('addons');
  if (!addons || addons.every((name) => /^[a-z0-9-]+$/.test(name))) return addons;
  read.refuse('addons', addons.join(','), ({ names }) => names, defaultShape);
  return undefined;
}

/** Returns the spec fields that the URL sets, apart from the version. */
function readSpec(read: Reader): Partial<ClusterSpec> {
  const hosts = readHosts(read);
  const valueOf = (name: string, parameter: SpecParameter): unknown => {
    if (parameter.type === 'list') return name === 'hosts' ? hosts : readAddons(read);
    if (parameter.type === 'choice') return read.choice(name, parameter.choices, defaultShape);
    // Skip `seed` if the URL names a task, because it then chooses the task's variant.
    if (name === 'seed' && read.text('task') !== null) return undefined;
    return read.number(name, name === 'controlPlanes' && hosts?.length ? 0 : parameter.least, parameter.most, defaultShape);
  };
  const fields = Object.fromEntries(Object.entries(SPEC_PARAMETERS).map(([name, parameter]) => [name, valueOf(name, parameter)]));
  if (fields['controlPlanes'] === 0) fields['workers'] ??= 0;
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined));
}

/** Returns the spec that the page creates its cluster with, unless it has a stored one. */
export function newClusterSpec(parameters: PageParameters): Partial<ClusterSpec> {
  return pageSpec(parameters, pageCourse()?.cluster ?? (parameters.isDockCluster ? DOCK_CLUSTER : undefined));
}

function readPanels(read: Reader): readonly NamedPanel[] {
  const requested = [...new Set(read.list('panels'))];
  const known = requested.flatMap((name) => PANELS.filter((panel) => panel === name));
  const unknown = requested.filter((name) => !known.some((panel) => panel === name));
  if (unknown.length > 0) read.notices.push(() => addressTexts().noPanel(unknown.join(',').slice(0, 60), PANELS.join(', ')));
  return known;
}

function readRun(read: Reader): readonly string[] {
  const text = read.text('run');
  if (text === null) return [];
  const lines = decodeCommands(text);
  if (lines === undefined) {
    read.refuse(
      'run',
      text,
      (texts) => texts.lines(RUN_BYTES_MAX),
      ({ nothing }) => nothing,
    );
    return [];
  }
  return lines.split(/\r?\n/).filter((line) => line.trim() !== '');
}

function readCluster(read: Reader): string {
  const name = read.text('cluster');
  if (name === DOCK_NAME) return defaultCluster();
  if (name === null || CLUSTER_NAME.test(name)) return name ?? defaultCluster();
  read.refuse('cluster', name, ({ clusterName }) => clusterName, defaultCluster());
  return defaultCluster();
}

/** A figure gets the language of its page, which may be any. */
function readLanguage(read: Reader): string | undefined {
  const tag = read.text('lang');
  if (tag !== null && read.text('figure') !== null) return nearestLanguage(tag, pageCourse());
  return read.choice('lang', languagesOf(pageCourse()), ({ language }) => language);
}

function readAssignment(read: Reader): Assignment | undefined {
  const lessons = [...new Set(read.list('lessons'))];
  const tasks = [...new Set(read.list('tasks'))];
  if (lessons.length + tasks.length === 0) return undefined;
  const text = read.text('title') ?? '';
  if (text.length <= TITLE_LENGTH_MAX) return { lessons, tasks, title: cleanTitle(text) };
  read.refuse(
    'title',
    text,
    ({ title }) => title(TITLE_LENGTH_MAX),
    ({ nothing }) => nothing,
  );
  return { lessons, tasks };
}

/** Parses a query string, with or without its question mark. Never throws. */
export function readParameters(search: string): PageParameters {
  const query = new URLSearchParams(search);
  const read = createReader(query);
  const assignment = readAssignment(read);
  // Ignore `dock` and `embed` with an assignment, because their layouts have no Learn page to show it on.
  const dock = read.flag('dock') && !assignment;
  const embed = (read.flag('embed') && !assignment) || dock;
  const named = [...readPanels(read)];
  if (dock && named.length === 0) named.push(...DOCK_PANELS);
  // Add the map if only side panels are named, because in the full layout they need a main view.
  if (!embed && named.length > 0 && named.every((name) => ['timeline', 'faults', 'api', 'browser'].includes(name))) named.push('map');
  const task = read.text('task');
  const lesson = read.text('lesson');
  if (task !== null && lesson !== null) read.notices.push(() => addressTexts().taskAndLesson);
  if (query.has('keepsRemoved')) read.notices.push(() => addressTexts().keepsRemoved);
  return {
    ...urlSpec(readSpec(read), read.choice('kubernetesVersion', MINORS, defaultShape) ?? oldShareLinkVersion(query), {
      embed,
      opensLessonOrTask: (task ?? lesson) !== null,
    }),
    figure: read.text('figure') ?? undefined,
    lesson: (task === null ? lesson : null) ?? undefined,
    exam: read.flag('exam') && !embed && hasBuiltInContent(),
    task: task === null ? undefined : { id: task, seed: read.number('seed', 0, Number.MAX_SAFE_INTEGER, ({ variant }) => variant) },
    step: read.number('step', 1, STEPS_MAX, ({ nothing }) => nothing),
    assignment,
    paused: read.flag('paused'),
    untainted: read.flag('untainted'),
    panels: named.length > 0 ? named : embed ? EMBEDDED_PANELS : PANELS,
    isConfined: embed && named.length > 0,
    opensTerminal: named.includes('terminal') || read.text('run') !== null,
    start: read.choice('start', STARTS, 'auto') ?? 'auto',
    language: readLanguage(read),
    looks: read.choice('looks', DISPLAY_MODES, ({ looks }) => looks),
    theme: read.choice('theme', THEMES, 'auto') ?? 'auto',
    embed,
    dock,
    isDockCluster: dock || read.text('cluster') === DOCK_NAME,
    readonly: read.flag('readonly'),
    ephemeral: read.flag('ephemeral'),
    resume: read.flag('resume', true),
    keepAttempts: read.flag('keepAttempts'),
    cluster: readCluster(read),
    shell: read.number('shell', 1, SHELLS_MAX, '1') ?? 1,
    compat: !FALSE_VALUES.includes(read.text('compat') ?? ''),
    bridge: read.flag('bridge'),
    speed: read.number('speed', SPEED_RANGE.least, SPEED_RANGE.most, '1', false) ?? 1,
    run: readRun(read),
    get notices() {
      return read.notices.map((notice) => notice());
    },
  };
}

/** Writes a cluster spec into a query string and keeps the other parameters, so that the URL reproduces a cluster created with the form. */
export function specAddress(
  search: string,
  shape: Omit<Partial<ClusterSpec>, 'untainted'> & { readonly untainted?: boolean | 1 | undefined },
): string {
  const query = new URLSearchParams(search);
  for (const [name, value] of Object.entries(shape)) {
    const isUsual =
      (name === 'proxyMode' && value === 'iptables') ||
      (name === 'cloudProvider' && value === 'none') ||
      (name === 'hosts' && String(value) === '');
    if (value === undefined || isUsual || (name === 'etcdMembers' && shape.topology === 'stacked')) query.delete(name);
    else query.set(name, String(value));
  }
  return `?${query}`;
}

/** An undefined value removes the parameter. */
export type Query = Readonly<Record<string, string | number | undefined>>;

/** Returns the URL with these parameters set. If no value changes, the query keeps its original encoding. */
export function urlWith(href: string, query: Query = {}): URL {
  const url = new URL(href);
  for (const [name, value] of Object.entries(query)) {
    if (url.searchParams.get(name) === (value?.toString() ?? null)) continue;
    if (value === undefined) url.searchParams.delete(name);
    else url.searchParams.set(name, String(value));
  }
  return url;
}
