/** Changes the terminal's height for the learner. Beside a lesson, the tallest terminal leaves the strip in the scene's place. */
import type { Views } from '../../state/context.ts';

const STEP_PX = 48;
/** The header and the lowest scene that is still useful need this much. */
const ABOVE_TERMINAL_PX = 240;

/** The strip can't stand in for the editor, a replay, a comparison, or the panel that a frame has beside its view. */
export function allowsStrip({ layout, router, comparing, parameters }: Views): boolean {
  const isTaken = layout.isEditorInFront || router.isOnList || router.replay || comparing.pair || (parameters.embed && router.panel);
  return layout.large !== undefined && !layout.isCompact && !isTaken;
}

export const showsStrip = (views: Views): boolean => views.layout.large === 'terminal' && allowsStrip(views);

export function resizeTerminal(views: Views, heightPx: number, pagePx: number): void {
  const { layout, terminals } = views;
  const isLarge = allowsStrip(views) && heightPx > pagePx - ABOVE_TERMINAL_PX;
  layout.enlarge(isLarge ? 'terminal' : 'scene');
  if (isLarge) terminals.resetHeight();
  else terminals.resize(heightPx, pagePx);
}

/** A positive number of steps makes the terminal taller. One step down from the strip opens the scene. */
export function stepTerminal(views: Views, steps: number, heightPx: number, pagePx: number): void {
  if (showsStrip(views) && Number.isFinite(steps)) views.layout.enlarge(steps < 0 ? 'scene' : 'terminal');
  else resizeTerminal(views, heightPx + steps * STEP_PX, pagePx);
}
