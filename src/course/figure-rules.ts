/** What a figure's frame enforces, and what `tabernetes build` and `check` therefore report. */
import { SPEC_PARAMETERS } from '#spec';

/** The parameters that would have no effect on a figure. */
export const UNUSED_BY_FIGURES: readonly string[] = [
  ...['lesson', 'step', 'task', 'lessons', 'tasks', 'exam', 'panels', 'dock', 'run', 'bridge'],
  ...['cluster', 'readonly', 'paused', 'speed', 'untainted', 'start', 'resume'],
  ...Object.keys(SPEC_PARAMETERS),
];

/** In lab time, how long a figure's checks may take after its button's last action. */
export const FIGURE_CHECKS_WITHIN_MS = 60_000;
