/** The gate for wording: no text uses a banned phrase, the core lessons use the official terms, and planted mistakes are caught. */
// @covers src/ui/i18n
import { describe, expect, test } from 'vitest';
import { listFiles, readText } from './source.ts';
import { BANS, CORE_TERMS, LESSON_TERMS } from './voice-rules.ts';
import { missingTerms, proseOf, wordingProblems } from './voice.ts';

const textFiles = (...paths: readonly string[]): string[] => paths.flatMap(listFiles).filter((path) => /\.(ts|md)$/.test(path));
const problemsIn = (paths: readonly string[]): string[] => paths.flatMap((path) => wordingProblems(path, readText(path)));

describe('the wording', () => {
  const catalogs = textFiles('src/ui/i18n');
  const isHandbook = (path: string): boolean => /handbook|glossary|quiz/.test(path);

  test.each([
    ['the page', [...catalogs.filter((path) => !isHandbook(path)), ...textFiles('src/lab/faults', 'src/lab/facts/facts.ts')]],
    ['the lessons', textFiles('src/lessons/content')],
    ['the handbook and the quizzes', catalogs.filter(isHandbook)],
  ])('of %s has no banned phrase', (_, paths) => {
    expect(paths).not.toEqual([]);
    expect(problemsIn(paths)).toEqual([]);
  });
});

describe('the core lessons', () => {
  const core = listFiles('src/lessons/content').filter((path) => path.endsWith('/lesson.md') && /^core: /m.test(readText(path)));
  const idOf = (path: string): string => path.split('/').at(-2)!;
  const proseIn = (paths: readonly string[]) => paths.flatMap((path) => proseOf(path, readText(path)));

  test('each have a list of terms', () => {
    expect(core.map(idOf).sort()).toEqual(Object.keys(LESSON_TERMS).sort());
  });

  test.each(Object.entries(LESSON_TERMS))('%s uses the official terms of its topic', (id, terms) => {
    expect(missingTerms(proseIn([`src/lessons/content/${id}/lesson.md`]), terms)).toEqual([]);
  });

  test('together use the terms that fit several of them', () => {
    expect(missingTerms(proseIn(core), CORE_TERMS)).toEqual([]);
  });
});

describe('the gate', () => {
  const MISTAKES = {
    en: [
      'The taint shall stay.',
      'What runs goes on running.',
      'Pods run on.',
      'Writes your wish into etcd',
      'It compares the spec with what there is.',
      'Your order is called a Deployment.',
      'The cluster has three control planes.',
      'You can lose the second control plane.',
      'Two members of etcd',
      'Open the view of etcd.',
      'Your workstation is no node.',
      'Has it started there',
      'After `"password"` stands the same base64.',
      'Nobody has pulled it.',
      'It fetches the image.',
      'Its Job makes a new one.',
      'The taint drives the pod away.',
      'The pod puts up with the taint.',
      'The node counts as lost.',
      'It collects the newest figures.',
      'It has two processors.',
      'It has more free room.',
      'The invented pass',
      'You lack the rights.',
      'The one door to the cluster',
      'A folder for objects',
      'An ordinary read fails.',
      'etcd is the memory of the cluster.',
      'Type in the dark field.',
      'Put it in',
      'The data centre',
      'It doesn’t recognise the host.',
    ],
    de: [
      'Der Herzschlag bleibt aus.',
      'Eine neue Amtszeit beginnt.',
      'Zeig deinen Ausweis.',
      'Dir fehlen die Rechte.',
      'Die Platte ist voll.',
      'Das Netz ist geteilt.',
      'Es fließt kein Verkehr.',
      'Drück den Knopf.',
      'Die Vorlage ändert sich.',
      'Sein Besitzer fehlt.',
      'Viele kleine Schleifen',
      'Zwei Exemplare laufen.',
      'Der Pod wird verdrängt.',
      'Drei Control Planes',
      'Ein Mitglied von etcd ist weg.',
      'Dein Wunsch ist gespeichert.',
      'Sie vergleichen, was sein soll.',
      'Verlange ein Programm.',
      'Leader abschießen',
      'Verbindungen heilen',
      'Fortschritt vergessen',
    ],
  };

  test.each(['en', 'de'] as const)('has a mistake for each rule in %s, and reports it', (language) => {
    const reported = MISTAKES[language].map((text) => wordingProblems(`content/${language}/one.md`, text));
    expect(reported).toEqual(BANS[language].map(([, instead]) => [expect.stringContaining(`: write ${instead}`)]));
  });

  test.each([
    ['en', 'Labels go on the node, and then you go on to the next step.'],
    ['en', 'Which node does it run on? There is no quorum, for good reason.'],
    ['en', 'Each control plane node runs etcd. The checks pass. That makes the pod ready.'],
    ['en', 'Has it started? Put the stages in order. Nothing stands in the way.'],
    ['en', 'The error says `context cancelled`, as in [the docs](https://example.com/behaviour).'],
    ['de', 'Die Festplatte und das Netzwerk der Control Plane. Rechte Maustaste. Die Schleife in der Shell läuft.'],
  ])('accepts ordinary %s: %s', (language, text) => {
    expect(wordingProblems(`content/${language}/one.md`, text)).toEqual([]);
  });

  const fenced = (kind: string, text: string): string => `\`\`\`${kind}\n${text}\n\`\`\`\n`;

  test.each([
    ['a headline in the head', 'one.md', '---\nremember:\n  It starts anew.: Yes.\n---\n', 1],
    ['a choice', 'one.md', fenced('guess', 'choices:\n  one: It starts anew'), 1],
    ['a check', 'one.md', fenced('checks', 'one:\n  says: It starts anew'), 1],
    ['a line break', 'one.md', 'Two control\nplanes', 1],
    ['a template', 'en/one.ts', 'const text = (name) => `${name} starts anew`;', 1],
    ['German in a file with both languages', 'one.ts', "const texts = { en: 'Disk', de: 'Platte' };", 1],
    ['a command', 'one.md', fenced('sh', 'echo anew'), 0],
    ['a condition and an id', 'one.md', fenced('checks', 'anew:\n  when: name == "anew"'), 0],
    ['a key and a comment', 'en/one.ts', "/** Anew. */ const texts = { 'start-anew': 'Restart' };", 0],
  ])('tells prose from code: %s', (_, path, source, count) => {
    expect(wordingProblems(path, source)).toHaveLength(count);
  });

  test('counts a term in prose, but not in a command, a link target or another word', () => {
    const lesson = `The **Desired** state, \`nodeName\`, a [client](#kubelet), and the CLIENT_ID.\n\n${fenced('sh', 'echo quorum')}`;
    const terms = ['desired state', 'nodeName', 'kubelet', 'quorum', 'lient', 'Client'];
    expect(missingTerms(proseOf('one.md', lesson), terms)).toEqual(['kubelet', 'quorum', 'lient', 'Client']);
  });
});
