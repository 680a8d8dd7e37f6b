import { expect, test } from 'vitest';
import { fitTile, MARK_PX } from '../../../../../../src/ui/features/cluster/map/tile-fit.ts';

const widthOf = (text: string): number => 10 * text.length;
const TILE = {
  iconPx: 20,
  hasTwoLines: false,
  names: ['scheduler', 'sched'],
  states: ['leader'],
  hasMark: false,
  usualPx: 60,
  nameWidth: widthOf,
  stateWidth: widthOf,
};
const STATES = [
  { states: [], hasMark: false },
  { states: ['leader'], hasMark: false },
  { states: ['off'], hasMark: true },
  { states: ['crashed three times', 'crashed'], hasMark: true },
];
const ROOMS = [false, true].flatMap((hasTwoLines) => Array.from({ length: 300 }, (_, at) => ({ hasTwoLines, roomPx: 20 + at })));

test.each([
  [174, false, true, 'scheduler', 'leader'],
  [173, false, true, 'sched', 'leader'],
  [133, false, false, 'sched', 'leader'],
  [113, false, true, 'sched', ''],
  [50, false, false, 'sched', ''],
  [49, false, true, '', ''],
  [110, true, true, 'scheduler', 'leader'],
  [109, true, true, 'sched', 'leader'],
  [79, true, false, 'sched', 'leader'],
])(
  'a tile of %i px (two lines: %s) shortens its name, then drops its icon, then its state',
  (roomPx, hasTwoLines, hasIcon, name, state) => {
    expect(fitTile({ ...TILE, roomPx, hasTwoLines })).toMatchObject({ hasIcon, name, state });
  },
);

test.each([
  [319, 'crashed three times', true],
  [318, 'crashed', true],
  [199, 'crashed', true],
  [198, 'crashed', false],
  [183, '', true],
])('a tile of %i px shows a failure as "%s" (mark: %s)', (roomPx, state, hasMark) => {
  expect(fitTile({ ...TILE, ...STATES[3], roomPx })).toMatchObject({ state, hasMark });
});

test("the name and the icon don't change with the state", () => {
  for (const room of ROOMS) {
    const forms = STATES.map((own) => fitTile({ ...TILE, ...room, ...own })).map(({ name, hasIcon }) => `${name} ${hasIcon}`);
    expect(new Set(forms).size, `at ${room.roomPx} px`).toBe(1);
  }
});

test('nothing exceeds the room', () => {
  const GAP_PX = 4;
  for (const room of ROOMS)
    for (const own of STATES) {
      const { hasIcon, name, state, hasMark } = fitTile({ ...TILE, ...room, ...own });
      // A mark's width includes the gap to a state that follows it.
      const statePx = widthOf(state) + Number(hasMark) * (state ? MARK_PX : MARK_PX - GAP_PX);
      const textPx = room.hasTwoLines ? Math.max(widthOf(name), statePx) : widthOf(name) + statePx + GAP_PX * Math.sign(statePx);
      expect(Number(hasIcon) * TILE.iconPx + textPx).toBeLessThanOrEqual(room.roomPx);
    }
});
