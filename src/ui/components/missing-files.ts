/** Recognizes a script or style sheet that couldn't be downloaded. Such errors cross workers as text, so this reads their messages. */

/** The messages of Chromium and Firefox, of Vite for styles, of the lab's own loaders, and of WebKit, which names no file. */
const MESSAGES =
  /(?:dynamically imported module:|preload CSS for) (\S+)|the file (\S+) could not be loaded|Importing a module script failed\.?(?: (\S+\.js))?/;

/** What a message says about a missing file. */
interface MissingFile {
  /** Without its folder; undefined where the browser doesn't name it. */
  readonly name: string | undefined;
  /** The whole sentences that come before the error. */
  readonly introduction: string;
}

/** Undefined where the text is about something else. */
export function missingFileIn(text: string): MissingFile | undefined {
  const found = MESSAGES.exec(text);
  if (!found) return undefined;
  return {
    name: (found[1] ?? found[2] ?? found[3])?.split('/').at(-1),
    introduction: /^.*\.\**(?= )/s.exec(text.slice(0, found.index))?.[0] ?? '',
  };
}

/**
 * Makes a failed `import()` name the file that is missing. Browsers name the module that was asked for, or nothing; the preload link
 * of the missing file fails just before. Gives what ends it.
 */
export function nameMissingFiles(): () => void {
  const ended = new AbortController();
  const { signal } = ended;
  let missing: string | undefined;
  const noteLink = ({ target }: Event): void => {
    if (target instanceof HTMLLinkElement && target.rel === 'modulepreload') missing = target.href;
  };
  const rename = (event: Event): void => {
    const { payload } = event as Event & { readonly payload: unknown };
    if (missing && payload instanceof TypeError) payload.message = `${payload.message.replace(/ \S+:\/\/\S+$/, '')} ${missing}`;
    missing = undefined;
  };
  addEventListener('error', noteLink, { capture: true, signal });
  addEventListener('vite:preloadError', rename, { signal });
  return () => ended.abort();
}
