/** What a lesson's step asks the map to draw. */
import type { SceneDetail } from '#lessons';

/** The details that appear on the tiles. A step has to ask for the quorum's seats, which could give its answer away. */
export const TILE_DETAILS: readonly SceneDetail[] = ['addresses', 'terms', 'leases', 'suffixes', 'logs'];

export interface StepPicture {
  /** The targets to draw, or undefined for everything. */
  readonly parts: readonly string[] | undefined;
  /** The targets of the step's focus and question, which need their tiles before they light up. */
  readonly pointedAt: readonly string[];
  readonly details: readonly SceneDetail[];
  /** Whether visitors appear during the step. */
  readonly hasVisitors: boolean;
}
