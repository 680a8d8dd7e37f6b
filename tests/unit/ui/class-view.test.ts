/** What the class view makes of the files that students hand in. */
import { readFileSync } from 'node:fs';
import { strToU8, zipSync } from 'fflate';
import { describe, expect, test } from 'vitest';
import { lessonHeads, lessonOf, resultsText } from '#lessons';
import { english } from '../../../src/ui/i18n/en/quiz-questions.ts';
import { columnsOf } from '../../../src/ui/features/course/teach/class/columns.ts';
import { csvOf } from '../../../src/ui/features/course/teach/class/csv.ts';
import { missedQuestions } from '../../../src/ui/features/course/teach/class/missed-questions.ts';
import { readResultFiles, type Results } from '../../../src/ui/features/course/teach/class/result-files.ts';
import { studentsOf } from '../../../src/ui/features/course/teach/class/students.ts';
import { FakeDevice } from '../../lessons/fake-device.ts';

/** The code of commit bad3f7c wrote this file, after two lessons were played on its simulated cluster. */
const OLD = readFileSync('tests/fixtures/old-results.json', 'utf8');
const old = JSON.parse(OLD) as Results;
const changed = (change: object): string => JSON.stringify({ ...old, ...change });

const read = (files: Record<string, string | Uint8Array>) =>
  readResultFiles(Object.entries(files).map(([name, content]) => new File([Buffer.from(content)], name)));
const classOf = async (files: Record<string, string>, combinesNames = true) =>
  studentsOf(
    (await read(files)).filter((each) => 'results' in each),
    combinesNames,
  );

function withPractice(name: string, points: number): string {
  const task = { seed: 1, attempts: 2, first: { points: 1, of: 6 }, best: { points, of: 6 }, hints: 0, atMs: 5 };
  const items = [{ id: 'probe', group: 'workloads', weight: 100, of: 4, points: 3, seed: 1 }];
  const quiz = { first: { raft: { choice: 'consensus', isRight: true }, clients: { choice: 'etcd', isRight: false } } };
  return resultsText(
    name,
    {
      ...new FakeDevice().progress().all,
      quizzes: new Map([['nodes', { ...quiz, best: { right: 6, questions: 8 } }]]),
      tasks: new Map([['probe', task]]),
      faults: new Map(Object.entries({ a: { isSolved: true }, b: { isSolved: false } })),
      exams: new Map([['1', { kind: 'short', startedMs: 1, at: 0, items }]]),
    },
    [],
  );
}

describe('a results file', () => {
  const utf16 = (text: string): Buffer => Buffer.from(text, 'utf16le');

  test.for(
    Object.entries({
      'as the first version saved it': OLD,
      'with a byte order mark and CRLF': `\uFEFF${OLD.replaceAll('\n', '\r\n')}`,
      'in UTF-16': utf16(`\uFEFF${OLD}`),
      'in big-endian UTF-16': utf16(`\uFEFF${OLD}`).swap16(),
      'in UTF-16 without a byte order mark': utf16(OLD),
      'in Windows-1252': Buffer.from(OLD, 'latin1'),
    }),
  )('is read %s', async ([, content]) => {
    expect(await read({ 'a.json': content })).toEqual([{ file: 'a.json', results: old }]);
  });

  test.for([
    [OLD.slice(0, 700), 'damaged or incomplete'],
    [changed({ lessons: [{ ...old.lessons[0], steps: [null] }] }), 'damaged or incomplete'],
    [changed({ tasks: [{ id: 'a', attempts: 1, best: { points: '=1+1', of: 2 } }] }), 'damaged or incomplete'],
    ['', 'empty'],
    ['%PDF-1.7', 'isn’t a results file'],
    ['{"name":"tabernetes","version":"1"}', 'isn’t a results file'],
    ['null', 'isn’t a results file'],
    ['{"kind":"tabernetes-progress","format":1}', 'It’s a progress file'],
    [changed({ format: 2 }), 'newer version'],
  ] as const)('that can’t be used is named, and the next one is read (%#)', async ([content, problem]) => {
    expect(await read({ 'bad.json': content, 'good.json': OLD })).toEqual([
      { file: 'bad.json', problem: expect.stringContaining(problem) },
      { file: 'good.json', results: old },
    ]);
  });

  test('is read from a zip file', async () => {
    const zip = zipSync({ zoe: { 'r.json': strToU8(OLD) }, 'cut.json': strToU8('{"for'), '__MACOSX/._r.json': strToU8('x') });
    expect(await read({ 'all.zip': zip, 'cut.zip': zip.slice(0, 200) })).toEqual([
      { file: 'all.zip/zoe/r.json', results: old },
      { file: 'all.zip/cut.json', problem: expect.stringContaining('damaged') },
      { file: 'cut.zip', problem: expect.stringContaining('damaged') },
    ]);
  });
});

describe('a zip file', () => {
  const good = strToU8(OLD);
  /** Packs without compression, and then replaces bytes, which are written as Latin-1. */
  const patched = (files: Record<string, Uint8Array>, from: string, to: string): Buffer =>
    Buffer.from(
      Buffer.from(zipSync(files, { level: 0 }))
        .toString('latin1')
        .replaceAll(from, to),
      'latin1',
    );
  const named = (name: string): Uint8Array => strToU8(changed({ name }));
  /** Sets a field in the directory record of the first of two entries. */
  function withField(offset: number, value: number): Buffer {
    const zip = Buffer.from(zipSync({ a: good, b: named('Bo') }));
    zip.writeUInt16LE(value, zip.indexOf('PK\x01\x02') + offset);
    return zip;
  }
  const nested = (depth: number): Uint8Array => zipSync(depth === 0 ? { a: good } : { 'z.zip': nested(depth - 1) });

  test.for<[string, Uint8Array, string[]]>([
    ['entries that start with ./', zipSync({ './a': good, './.hidden': good }), ['a: Zoë']],
    [
      'two entries of one name',
      patched({ 'r1.json': good, 'r2.json': named('Bo') }, 'r2.json', 'r1.json'),
      ['r1.json: Zoë', 'r1.json: Bo'],
    ],
    ['a wrong checksum', patched({ a: named('Alice'), b: good }, 'Alice', 'Alina'), ['a: The file is damaged', 'b: Zoë']],
    ['a name from macOS', patched({ '@@@bung': good }, '@@@', 'U\xcc\x88'), ['Übung: Zoë']],
    ['a name from Windows', patched({ '@bung': good }, '@bung', '\x9abung'), ['Übung: Zoë']],
    ['backslashes', zipSync({ 'zoe\\': new Uint8Array(), 'zoe\\a': good }), ['zoe/a: Zoë']],
    [
      'students’ zips',
      zipSync({ 'cut.zip': nested(0).slice(0, 99), 'zoe.ZIP': nested(0) }),
      ['cut.zip: The file is damaged', 'zoe.ZIP/a: Zoë'],
    ],
    ['too many levels of zips', nested(3), ['z.zip/z.zip/z.zip: The lab can’t unpack']],
    ['an encrypted entry', withField(8, 1), ['a: The lab can’t unpack', 'b: Bo']],
    ['another compression method', withField(10, 12), ['a: The lab can’t unpack', 'b: Bo']],
    ['a wrong packed size', withField(22, 0x7000), ['a: The file is damaged', 'b: Bo']],
    ['a huge entry', withField(26, 0x7000), ['a: The file is too large', 'b: Bo']],
  ])('with %s loses no student silently', async ([, zip, expected]) => {
    const lines = (await read({ 'all.zip': zip })).map((each) => `${each.file}: ${'results' in each ? each.results.name : each.problem}`);
    expect(lines).toEqual(expected.map((line) => expect.stringContaining(`all.zip/${line}`)));
  });
});

test('copies count once, a student’s files are combined unless the teacher says no, and nameless students stay apart', async () => {
  const earlier = changed({ name: ' zoë  müller'.normalize('NFD'), lessons: [{ ...old.lessons[1], reachedEnd: false, stepsPassed: 1 }] });
  const nameless = changed({ name: '', lessons: [] });
  const files = {
    a: OLD,
    'a (1)': OLD,
    b: earlier,
    c: withPractice('Zoë Müller', 6),
    d: withPractice('Zoë Müller', 2),
    e: nameless,
    f: nameless,
  };
  const students = await classOf(files);
  expect(students.map(({ name }) => name)).toEqual(['e', 'f', 'Zoë Müller']);
  expect(students[2]!.lessons.get('what-is-in-the-store')).toEqual(old.lessons[1]);
  expect(students[2]!.tasks.get('probe')?.best.points).toBe(6);
  expect((await classOf(files, false)).map((each) => each.files.join()).sort()).toEqual(['a,a (1)', 'b', 'c', 'd', 'e', 'f']);
});

describe('the CSV file', () => {
  async function csv(files: Record<string, string>, locale = 'en-US'): Promise<string> {
    const students = await classOf(files);
    const columns = columnsOf(students, [{ id: 'what-is-in-the-store', title: 'Store' }], []);
    return csvOf(students, Object.values(columns).flat(), locale);
  }

  test('has a header and a row for every student, with or without lessons', async () => {
    const text = await csv({ z: OLD, a: withPractice('Ada "A" L', 4), b: changed({ name: 'Bo', lessons: [] }) });
    const lesson = (title: string): string => `"${title} (finished)","${title} (steps)","${title} (skipped steps)"`;
    expect(text.split('\r\n')).toEqual([
      '\uFEFF"Name","Lessons finished","Tasks solved","Faults found","Correct predictions","Correct predictions (out of)","Minutes in lessons",' +
        `"Quiz: Nodes and networking (%)","Short exam (%)",${lesson('Store')},${lesson('Who is who')},"probe (%)","probe (attempts)","Files"`,
      '"Ada ""A"" L",0,0,1,0,0,0,75,75,,,,,,,66,2,"a"',
      '"Bo",0,0,0,0,0,0,,,,,,,,,,,"b"',
      '"Zoë Müller",1,0,0,2,6,6,,,1,4,0,0,2,0,,,"z"',
      '',
    ]);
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

describe('the missed questions', async () => {
  const ids = (await lessonHeads()).map(({ id }) => id);
  const sources = {
    lesson: (id: string, seed: number) => (ids.includes(id) ? lessonOf(id, 'en', seed) : Promise.resolve(undefined)),
    quiz: english,
  };
  const missedIn = async (files: Record<string, string>) => missedQuestions(await classOf(files), sources);
  const answered = (name: string, step: number, guess: object, more = {}): string =>
    changed({ name, lessons: [{ ...old.lessons[1], steps: [{ step, guesses: [guess], ...more }] }] });

  test('have their text, and the most missed comes first', async () => {
    const missed = await missedIn({
      old: OLD,
      a: answered('A', 4, { said: 'own', truth: 'not', right: false }),
      b: answered('B', 4, { said: 'own', truth: 'not', right: false }),
      right: answered('C', 4, { said: 'not', truth: 'not', right: true }),
      skipped: answered('D', 4, { said: '', truth: 'not', right: false }),
      disturbed: answered('E', 4, { said: 'pod', truth: 'not', right: false }, { disturbed: true }),
      quiz: withPractice('F', 1),
    });
    expect(missed[0]).toMatchObject({ ask: 'Does the order end up in etcd?', wrong: 3, answered: 4, chose: 'Yes, under its own key' });
    expect(missed.slice(1).map(({ chose }) => chose)).toEqual([
      english.clients.choices.etcd,
      'All five, including those that you use to reach the cluster',
      'On every node',
      'Under one key that holds all pods',
    ]);
  });

  test('follow a question to another step, and never show the text of a different one', async () => {
    const missed = await missedIn({
      moved: answered('A', 1, { said: 'own', truth: 'not', right: false }),
      gone: answered('B', 1, { said: 'red', truth: 'blue', right: false }),
    });
    expect(missed.map(({ ask }) => ask)).toEqual(['Does the order end up in etcd?', expect.stringContaining('question in step 1')]);
  });
});
