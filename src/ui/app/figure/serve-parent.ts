/** Connects a figure to its host page. It follows the theme and language, and reports only its height. */
import { fetchAllowedOrigins, FIGURE_HEIGHT_PX, ParentLink, PROTOCOL, type FramedPage } from '#embedding';
import type { PageParameters } from '../../state/parameters.ts';

function refuse(): never {
  throw new Error('a figure has only its map');
}

export function serveFigureParent({ compat }: PageParameters, calls: Pick<FramedPage, 'lab' | 'setTheme' | 'setLanguage'>): void {
  const page: FramedPage = {
    ...calls,
    progress: () => undefined,
    openLesson: refuse,
    resume: refuse,
    focus: refuse,
    runInTerminal: refuse,
    interruptTerminal: refuse,
    fillPlaceholder: refuse,
    reportNotRun: refuse,
    openFile: refuse,
    setDock: refuse,
    scenario: { open: refuse, verify: refuse, startOver: refuse, handIn: refuse, edit: refuse, sendKeys: refuse },
  };
  const link = new ParentLink({
    page,
    parent,
    parentOrigin: location.ancestorOrigins?.[0],
    ownOrigin: window.origin,
    // The answer would be wrong for a cluster that a script has changed.
    isReadonly: true,
    speaksToPlatforms: compat,
    allowedOrigins: fetchAllowedOrigins,
  });
  addEventListener('message', (message) => void link.handleMessage(message));
  link.emit('hello', { protocol: PROTOCOL });
  link.emit('resize', { height: FIGURE_HEIGHT_PX });
}
