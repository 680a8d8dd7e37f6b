/** Chooses what a tile shows of its icon, its name and its state, so that no text is ever cut off. Pure. */

interface TileContent {
  /** The room inside the tile's padding. */
  readonly roomPx: number;
  /** The width of the icon with the gap after it. */
  readonly iconPx: number;
  readonly hasTwoLines: boolean;
  /** The ways to write the name and the state, from the longest to the shortest. */
  readonly names: readonly string[];
  readonly states: readonly string[];
  readonly hasMark: boolean;
  /** The width of the states that it usually has. They decide about the icon and the name, which thus stay when the state changes. */
  readonly usualPx: number;
  nameWidth(name: string): number;
  stateWidth(state: string): number;
}

export interface TileFit {
  readonly hasIcon: boolean;
  /** Both are empty if they don't fit. */
  readonly name: string;
  readonly state: string;
  readonly hasMark: boolean;
  /** The room that is left on the name's line. */
  readonly sparePx: number;
}

/** The width of a state's mark with the gap after it, and the distance between a name and a state on the same line. */
export const MARK_PX = 15;
const BETWEEN_PX = 4;

export function fitTile({ roomPx, iconPx, hasTwoLines, names, states, hasMark, usualPx, nameWidth, stateWidth }: TileContent): TileFit {
  const forms = [...names.map((name) => ({ hasIcon: true, name })), { hasIcon: false, name: names.at(-1)! }].map((form) => {
    const textPx = roomPx - (form.hasIcon ? iconPx : 0);
    const besidePx = textPx - nameWidth(form.name);
    return { ...form, besidePx, statePx: hasTwoLines ? textPx : besidePx - BETWEEN_PX };
  });
  const form = [Math.max(usualPx, MARK_PX), MARK_PX, -BETWEEN_PX]
    .map((neededPx) => forms.find(({ besidePx, statePx }) => besidePx >= 0 && statePx >= neededPx))
    .find((each) => each !== undefined);
  if (!form) return { hasIcon: true, name: '', state: '', hasMark: false, sparePx: 0 };

  const fitting = (px: number): string | undefined => states.find((state) => stateWidth(state) <= px);
  const marked = hasMark ? fitting(form.statePx - MARK_PX) : undefined;
  const state = marked ?? fitting(form.statePx) ?? '';
  const showsMark = marked !== undefined || (hasMark && state === '' && form.statePx >= MARK_PX - BETWEEN_PX);
  const usedPx = hasTwoLines ? 0 : BETWEEN_PX + stateWidth(state) + (showsMark ? MARK_PX : 0);
  return { hasIcon: form.hasIcon, name: form.name, state, hasMark: showsMark, sparePx: form.besidePx - usedPx };
}
