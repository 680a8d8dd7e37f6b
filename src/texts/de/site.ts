/** The German translation of ../en/site.ts. */
import type { english } from '../en/site.ts';

export const translation: typeof english = {
  contents: 'Inhalt',
  allPages: 'Alle Seiten',
  onThisPage: 'Auf dieser Seite',
  skip: 'Zum Inhalt springen',
  start: 'Hier starten',
  previous: 'Zurück',
  next: 'Weiter',
  previousAndNext: 'Vorherige und nächste Seite',
  openLab: 'Lab öffnen',
  lessons: 'Lektionen und Aufgaben',
  picture: 'Bild',
  pictureOn: 'Bild auf {0}',
  done: 'Erledigt',
  notDone: 'Nicht erledigt',
  note: 'Hinweis',
  tip: 'Tipp',
  important: 'Wichtig',
  warning: 'Warnung',
  caution: 'Vorsicht',
  details: 'Details',
};
