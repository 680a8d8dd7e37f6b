import { expect, test } from 'vitest';
import { bandOf } from '../../../../../../src/ui/features/cluster/map/band-shapes.ts';

const place = (name: string, x: number, y = 0, isMember = true) => ({
  name,
  card: { x, y, width: 100, height: 200 },
  tile: { x: x + 10, y: y + 100, width: 80, height: 30 },
  isMember,
});
const box = (x: number, y: number, width: number, height: number) => ({ x, y, width, height });
const cutting =
  (...links: string[]) =>
  (a: string, b: string) =>
    links.includes(`${a} ${b}`);
const ROW = {
  places: [place('a', 0), place('b', 120), place('c', 240)],
  holdsCards: false,
  isAtBottom: false,
  seats: undefined,
  paddingPx: 5,
  sidePx: 8,
  isCut: cutting(),
};
const WRAPPED = [place('a', 0), place('b', 120), place('c', 0, 220)];

test.each([
  ['runs through the tiles of stacked members', {}, [box(-8, 95, 356, 40)]],
  ['reaches below the cards if etcd is their lowest part', { isAtBottom: true }, [box(-8, 95, 356, 110)]],
  ['holds the whole hosts of an external cluster', { holdsCards: true }, [box(-8, -5, 356, 210)]],
  ['includes the seats', { seats: box(-150, 100, 120, 30) }, [box(-158, 95, 506, 40)]],
  ['has an area for each line of a wrapped row', { places: WRAPPED }, [box(-8, 95, 236, 40), box(-8, 315, 116, 40)]],
  ['adds the seats to the last line', { places: WRAPPED, seats: box(0, 360, 100, 20) }, [box(-8, 95, 236, 40), box(-8, 315, 116, 65)]],
  ['has one area for wrapped external hosts', { places: WRAPPED, holdsCards: true }, [box(-8, -5, 236, 430)]],
  ['is empty before anything is measured', { places: [], holdsCards: true }, []],
])('the band %s', (_, given, areas) => {
  expect(bandOf({ ...ROW, ...given })).toEqual({ areas, holes: [] });
});

const WITH_FORMER = [place('a', 0), place('b', 120, 0, false), place('c', 240)];

test.each([
  ['a break between neighbors that are cut off from each other', { isCut: cutting('b c') }, [box(212, 95, 36, 40)]],
  ['a break on both sides of an isolated member', { isCut: cutting('a b', 'b c') }, [box(92, 95, 36, 40), box(212, 95, 36, 40)]],
  ['no break for a cut that skips a member', { isCut: cutting('a c') }, []],
  ['a break only in the line of the cut', { places: WRAPPED, isCut: cutting('a b') }, [box(92, 95, 36, 40)]],
  ['a notch, and no break, at a former member', { places: WITH_FORMER, isCut: cutting('a b', 'b c') }, [box(112, 95, 116, 36)]],
  ['a notch that leaves a strip of a thin band', { places: WITH_FORMER, paddingPx: 2 }, [box(112, 98, 116, 32)]],
  ['a notch around a former external host', { places: WITH_FORMER, holdsCards: true }, [box(112, -5, 116, 206)]],
  ['a break across a former member', { places: WITH_FORMER, isCut: cutting('a c') }, [box(92, 95, 156, 40), box(112, 95, 116, 36)]],
])('the band has %s', (_, given, holes) => {
  expect(bandOf({ ...ROW, ...given }).holes).toEqual(holes);
});
