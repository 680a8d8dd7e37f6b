// @covers src/lessons/engine/course/results.ts
import { describe, expect, test } from 'vitest';
import { columnsOf } from '../../../../../../../src/ui/features/course/teach/class/columns.ts';
import { csvOf } from '../../../../../../../src/ui/features/course/teach/class/csv.ts';
import { changed, classOf, old, OLD, withPractice } from './fixtures.ts';

describe('the CSV file', () => {
  async function csv(files: Record<string, string>, locale = 'en-US'): Promise<string> {
    const students = await classOf(files);
    const columns = columnsOf(students, [{ id: 'what-is-in-the-store', title: 'Store' }], []);
    return csvOf(students, Object.values(columns).flat(), locale);
  }

  test('has a header and a row for every student, with or without lessons', async () => {
    const text = await csv({
      z: OLD,
      a: withPractice('Ada "A" L', 4),
      b: changed({ name: 'Bo', lessons: [], studentId: '007', assignment: 'Week 1' }),
    });
    const lesson = (title: string): string => `"${title} (finished)","${title} (steps)","${title} (skipped steps)"`;
    expect(text.split('\r\n')).toEqual([
      '\uFEFF"Name","Lessons finished","Tasks solved","Faults found","Correct predictions","Correct predictions (out of)","Minutes in lessons",' +
        `"Quiz: Nodes and networking (%)","Short exam (%)",${lesson('Store')},${lesson('Who is who')},"probe (%)","probe (attempts)","Student ID","Assignment","Files"`,
      '"Ada ""A"" L",0,0,1,0,0,0,75,75,,,,,,,66,2,"","","a"',
      '"Bo",0,0,0,0,0,0,,,,,,,,,,,"007","Week 1","b"',
      '"Zoë Müller",1,0,0,2,6,6,,,1,4,0,0,2,0,,,"","","z"',
      '',
    ]);
  });

  test('counts a task as solved only with full points', async () => {
    expect(await csv({ a: withPractice('Ada', 6), b: withPractice('Bo', 5) })).toMatch(
      /"Ada",0,1,.*,100,2,"","","a"\r\n"Bo",0,0,.*,83,2,"","","b"/,
    );
  });

  test('has semicolons where decimals have a comma', async () => {
    expect(await csv({ z: OLD }, 'de-AT')).toContain('"Zoë Müller";1;0;');
  });

  test.for(['=1+1', '+1', '-1', '@SUM(A1)', '\t=1', '＝1', 'a;=1+1', 'a,"=1+1', 'a\r\n;=1'])(
    'keeps %j from becoming a formula',
    async (text) => {
      const written = await csv({ [text]: changed({ name: text, lessons: [{ ...old.lessons[0], id: 'mine.md', title: text }] }) });
      // These are the cells for a spreadsheet that splits at either separator and ignores quotes.
      const cells = written.replaceAll('"', '').split(/[,;\r\n]/);
      expect(cells.filter((cell) => /^\s*[=+\-@＝]/.test(cell))).toEqual([]);
      expect(cells.filter((cell) => cell.startsWith("'"))).toHaveLength(5);
    },
  );
});
