/** The words of the site that `tabernetes build --pages` makes. A course translates them under keys such as `site.next`. */
import { withTranslations } from '../bundled.ts';

export const english = {
  contents: 'Contents',
  allPages: 'All pages',
  onThisPage: 'On this page',
  skip: 'Skip to content',
  start: 'Start here',
  previous: 'Previous',
  next: 'Next',
  previousAndNext: 'Previous and next page',
  openLab: 'Open the lab',
  lessons: 'Lessons and tasks',
  picture: 'Picture',
  pictureOn: 'Picture on {0}',
  done: 'Done',
  notDone: 'Not done',
  note: 'Note',
  tip: 'Tip',
  important: 'Important',
  warning: 'Warning',
  caution: 'Caution',
  details: 'Details',
};

export type SiteTexts = Readonly<typeof english>;

export const SITE_TEXTS = withTranslations(english, import.meta.glob('../*/site.ts', { import: 'translation', eager: true }));
