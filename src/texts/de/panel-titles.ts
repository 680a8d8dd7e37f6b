/** The German translation of ../en/panel-titles.ts. */
import type { Catalogue } from '../catalogue.ts';

export const panelTitles: Catalogue['panelTitles'] = {
  selected: 'Details',
  faults: 'Störungen',
  requests: 'Anfragen',
  browser: 'Browser',
  cluster: 'Einstellungen',
};
