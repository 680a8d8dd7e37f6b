import { describe, expect, it } from 'vitest';
import type { Mark, Template } from '#lessons';
import { MarkSearch } from '../../../../../../src/ui/features/course/steps/mark-search.ts';

const searchFor = (text: string, more: Partial<Mark> = {}) =>
  new MarkSearch({ by: 'pattern', text: [text], isOnEveryLine: false, says: [], ...more });
const fill = (template: Template): string => template.join('');
const printed = (written: string) => ({ written, writtenLength: written.length });

describe('the search for a mark', () => {
  const OUTPUT = 'cpu: 1\r\nRequests:\r\n\x1b[1mcpu\x1b[0m: 250m\r\ncpu: 3';

  it.each([1, 7, 100])('finds the same words in chunks of %i characters', (size) => {
    const search = searchFor('cpu: (\\S+)', { below: 'Requests:', isOnEveryLine: true });
    for (let end = 0; end < OUTPUT.length; end += size) search.update(printed(OUTPUT.slice(0, end)), fill);
    expect(search.update(printed(OUTPUT), fill)).toEqual([
      { line: 2, start: 5, end: 9, text: 'cpu: 250m' },
      { line: 3, start: 5, end: 6, text: 'cpu: 3' },
    ]);
  });

  it('starts over when a value arrives, and when the screen is cleared', () => {
    const search = searchFor('250m');
    expect(search.update(printed(OUTPUT), () => undefined)).toEqual([]);
    expect(search.update(printed(OUTPUT), fill)).toMatchObject([{ line: 2 }]);
    expect(search.update(printed(`${OUTPUT}\x1b[2J250m`), fill)).toMatchObject([{ line: 0 }]);
  });

  it('keeps what it found in output that has been dropped since', () => {
    const search = searchFor('a', { isOnEveryLine: true });
    search.update(printed('a\nb\n'), fill);
    expect(search.update({ written: 'b\na\n', writtenLength: 6 }, fill)).toMatchObject([{ line: 0 }, { line: 2 }]);
  });
});
