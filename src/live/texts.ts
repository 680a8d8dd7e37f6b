/** The texts of `live.js`. A course translates them under keys such as `live.run`. */

export const LIVE_TEXTS = {
  run: 'Run',
  runAgain: 'Run again',
  stop: 'Stop',
  cancel: 'Cancel',
  queued: 'Queued',
  running: 'Running',
  done: 'Done',
  failed: 'Failed',
  failedAsExpected: 'Failed as expected',
  stopped: 'Stopped',
  fillIn: 'Fill in {0}',
  openInEditor: 'Open in editor',
  goToLab: 'Go to the lab',
  lab: 'Kubernetes lab',
  loading: 'The lab is loading…',
  notLoaded: "The lab didn't load from {0}. Check your connection.",
  refused: "The lab doesn't accept commands from this page: {0}",
  retry: 'Retry',
  close: 'Close',
} as const;

type TextKey = keyof typeof LIVE_TEXTS;

const GERMAN: Readonly<Record<TextKey, string>> = {
  run: 'Ausführen',
  runAgain: 'Wiederholen',
  stop: 'Stoppen',
  cancel: 'Abbrechen',
  queued: 'Wartet',
  running: 'Läuft',
  done: 'Fertig',
  failed: 'Fehlgeschlagen',
  failedAsExpected: 'Wie erwartet fehlgeschlagen',
  stopped: 'Gestoppt',
  fillIn: '{0} ausfüllen',
  openInEditor: 'Im Editor öffnen',
  goToLab: 'Zum Lab',
  lab: 'Kubernetes-Lab',
  loading: 'Das Lab wird geladen …',
  notLoaded: 'Das Lab konnte nicht von {0} geladen werden. Prüfe deine Verbindung.',
  refused: 'Das Lab nimmt von dieser Seite keine Befehle an: {0}',
  retry: 'Erneut versuchen',
  close: 'Schließen',
};

/** What `tabernetes build` writes into the script. */
export interface CourseTexts {
  readonly language?: string;
  readonly texts?: Readonly<Record<string, string>>;
}

export interface Texts {
  language(): string;
  get(key: TextKey, value?: string): string;
}

const primaryTag = (language: string): string => language.toLowerCase().split(/[-_]/)[0]!;

/** The page's language decides. If there are no texts in it, the course's language does. */
export function createTexts(course: CourseTexts, pageLanguage: () => string): Texts {
  function language(): string {
    const own = course.language ?? 'en';
    const page = primaryTag(pageLanguage());
    return page !== primaryTag(own) && ['en', 'de'].includes(page) ? page : own;
  }
  return {
    language,
    get(key, value = '') {
      const translated = language() === (course.language ?? 'en') ? course.texts?.[`live.${key}`] : undefined;
      return (translated || (primaryTag(language()) === 'de' ? GERMAN : LIVE_TEXTS)[key]).replaceAll('{0}', () => value);
    },
  };
}
