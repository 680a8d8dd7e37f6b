/** The views of the page, for the rail and for the tabs of a phone: name, icon, and which panels of the address bring them. */
import type { PageParameters } from '../../state/parameters.ts';
import type { frameTexts } from '../../i18n/en/frame.ts';
import type { Stage } from '../../state/router/route.ts';

/** A view one can go to. */
export interface ViewLink {
  readonly stage: Stage & keyof ReturnType<typeof frameTexts>['views'];
  /** An outline in a square of 24. */
  readonly icon: string;
}

const VIEWS: readonly ViewLink[] = [
  { stage: 'learn', icon: 'M12 6.5C10 5 7 4.5 4 5v13c3-.5 6 0 8 1.5 2-1.5 5-2 8-1.5V5c-3-.5-6 0-8 1.5zv13' },
  { stage: 'practice', icon: 'M12 21a9 9 0 100-18 9 9 0 000 18zM12 16a4 4 0 100-8 4 4 0 000 8z' },
  { stage: 'map', icon: 'M9 4L3 6.5v13.5l6-2.5 6 2.5 6-2.5V4l-6 2.5zM9 4v13.5M15 6.5V20' },
  { stage: 'dashboard', icon: 'M4 4h7v9H4zM13 4h7v5h-7zM13 11h7v9h-7zM4 15h7v5H4z' },
  { stage: 'etcd', icon: 'M5 6c0-3 14-3 14 0v12c0 3-14 3-14 0zM5 6c0 3 14 3 14 0M5 12c0 3 14 3 14 0' },
  { stage: 'files', icon: 'M6 3h8l5 5v13H6zM14 3v5h5M9 13h7M9 17h7' },
];

/** What one needs to know to work here. */
export const HELP: ViewLink = {
  stage: 'help',

  icon: 'M12 21a9 9 0 100-18 9 9 0 000 18zM9.5 9.5c0-3.4 5-3.2 5 0 0 2-2.5 2-2.5 4M12 16.6v.1',
};

/** The terminal, which on a phone is a view of its own. */
export const TERMINAL_ICON = 'M4 5h16v14H4zM7 9l3 3-3 3M12 15h5';

/** The views that the address did not leave out; etcd's comes with the map. */
export const viewsOf = ({ panels }: PageParameters, isExam = false): readonly ViewLink[] =>
  VIEWS.filter(({ stage }) => !isExam || stage === 'practice' || stage === 'files').filter(
    ({ stage }) =>
      panels.some((each) => each === (stage === 'learn' || stage === 'practice' ? 'lesson' : stage)) ||
      (stage === 'etcd' && panels.includes('map')),
  );
