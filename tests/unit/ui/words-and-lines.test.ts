import { describe, expect, test } from 'vitest';
import { ageText, clockText, dateText, groupedNumber, rateText } from '../../../src/ui/model/lab-clock.ts';
import { pointsAlong } from '../../../src/ui/features/cluster/map/path-points.ts';
import { readMarkdown } from '../../../src/ui/app/help/markdown-blocks.ts';

describe('lab time', () => {
  test('is told in UTC, in figures of one width', () => {
    expect(clockText(Date.UTC(2026, 0, 5, 3, 4, 9, 999))).toBe('03:04:09');
    expect(dateText(Date.UTC(2026, 0, 5, 23, 0, 0))).toBe('2026-01-05 23:00:00 UTC');
  });

  test.each([
    [-5, '0s'],
    [45_900, '45s'],
    [119_000, '119s'],
    [134_000, '2m14s'],
    [180_000, '3m'],
    [12 * 60_000, '12m'],
    [185 * 60_000, '3h5m'],
    [9 * 3_600_000 + 60_000, '9h'],
    [50 * 3_600_000, '2d2h'],
  ])('an age of %d ms reads %s', (ms, text) => {
    expect(ageText(ms)).toBe(text);
  });

  test('rates and large numbers are short', () => {
    expect([rateText(1), rateText(0.05), rateText(57.6), rateText(4.256)]).toEqual(['1×', '0.05×', '58×', '4.26×']);
    expect([groupedNumber(7), groupedNumber(1_207), groupedNumber(1_234_567)]).toEqual(['7', '1\u202f207', '1\u202f234\u202f567']);
  });
});

test('a page of Markdown becomes blocks of plain text', () => {
  expect(readMarkdown('# Title\n\nSome `code` that\ngoes on.\n\n## Part\n\n- one **two**\n  three\n- [four](five.md)\n')).toEqual([
    { kind: 'title', text: 'Title' },
    { kind: 'paragraph', text: 'Some code that goes on.' },
    { kind: 'heading', text: 'Part' },
    { kind: 'item', text: 'one two three' },
    { kind: 'item', text: 'four' },
  ]);
});

describe('points along a path', () => {
  test('are equally far apart on straight pieces and end where the path ends', () => {
    expect(pointsAlong('M0 0H30V10', 4)).toEqual([
      { x: 0, y: 0 },
      { x: 10, y: 0 },
      { x: 20, y: 0 },
      { x: 30, y: 0 },
      { x: 30, y: 10 },
    ]);
  });

  test('follow bends: a curve passes through its middle, a corner does not', () => {
    const curve = pointsAlong('M0 0C0 30 40 -30 40 0', 2);
    expect(curve[1]!.x).toBeCloseTo(20, 5);
    expect(curve[1]!.y).toBeCloseTo(0, 5);
    const corner = pointsAlong('M0 20Q0 0 20 0', 2)[1]!;
    expect(corner.x).toBeCloseTo(5, 0);
    expect(corner.y).toBeCloseTo(5, 0);
  });

  test('stay where they are on a path of no length', () => {
    expect(pointsAlong('M5 5V5', 2)).toEqual([
      { x: 5, y: 5 },
      { x: 5, y: 5 },
      { x: 5, y: 5 },
    ]);
  });
});
