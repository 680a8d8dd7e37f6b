/** The titles of the panels beside a view. */
import { defineLabels } from '../active-language.svelte.ts';

export const english = { selected: 'Details', faults: 'Faults', requests: 'Requests', browser: 'Browser', cluster: 'Settings' };

export const panelTitles = defineLabels('panelTitles', english);
