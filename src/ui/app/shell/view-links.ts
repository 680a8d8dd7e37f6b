/** The views of the page, for the rail and for the tabs of a phone: name, icon, and which panels of the address bring them. */
import type { PageParameters } from '../../state/parameters.ts';
import type { frameTexts } from '../../i18n/en/frame.ts';
import type { Stage } from '../../state/router/route.ts';
import type { IconName } from '../../components/icons.ts';

/** A view one can go to. */
export interface ViewLink {
  readonly stage: Stage & keyof ReturnType<typeof frameTexts>['views'];
  readonly icon: IconName;
}

const VIEWS: readonly ViewLink[] = [
  { stage: 'learn', icon: 'BookOpen' },
  { stage: 'practice', icon: 'Target' },
  { stage: 'map', icon: 'Map' },
  { stage: 'dashboard', icon: 'LayoutDashboard' },
  { stage: 'files', icon: 'FileText' },
  { stage: 'etcd', icon: 'Database' },
];

/** What one needs to know to work here. */
export const HELP: ViewLink = { stage: 'help', icon: 'CircleQuestionMark' };

/** The views that the address did not leave out; etcd's comes with the map. */
export const viewsOf = ({ panels }: PageParameters, isExam = false): readonly ViewLink[] =>
  VIEWS.filter(({ stage }) => !isExam || stage === 'practice' || stage === 'files').filter(
    ({ stage }) =>
      panels.some((each) => each === (stage === 'learn' || stage === 'practice' ? 'lesson' : stage)) ||
      (stage === 'etcd' && panels.includes('map')),
  );
