// @covers src/lessons/engine/file/lesson-error.ts
import { describe, expect, it } from 'vitest';
import { readLesson } from '#lessons';
import { LessonError } from '../../../../../src/lessons/engine/file/lesson-error.ts';
import { blocksOf, fence, plain, read, TASK } from './fixtures.ts';

describe('Markdown', () => {
  it('takes a title, an introduction and comments', () => {
    const lesson = read('# One\n\n<!-- a note\nto self -->\n\nHello.\n\n## A\n\nText<!-- hidden -->', 'author: Kim');
    expect(lesson).toMatchObject({
      author: 'Kim',
      introduction: [{ parts: plain('Hello.') }],
      steps: [{ text: [{ parts: plain('Text') }] }],
    });
  });

  it('takes quotes, rules and nested lists', () => {
    expect(blocksOf('> Note\n\n---\n\n- a\n  1. b\n- c')).toEqual([
      { kind: 'quote', blocks: [{ kind: 'paragraph', parts: plain('Note') }] },
      { kind: 'rule' },
      {
        kind: 'list',
        isOrdered: false,
        items: [plain('a'), plain('c')],
        nested: [[{ kind: 'list', isOrdered: true, items: [plain('b')] }], []],
      },
    ]);
  });

  it.each([
    ['pod.png', 'week1/pod.png'],
    ['/pictures/pod.png', '/pictures/pod.png'],
    [`data:image/png;base64,${'A'.repeat(600_000)}`, `data:image/png;base64,${'A'.repeat(600_000)}`],
  ])('takes image %#', (written, address) => {
    expect(blocksOf(`![A pod](${written})`, 'week1/one.md')).toEqual([
      { kind: 'paragraph', parts: [{ kind: 'image', address, parts: plain('A pod') }] },
    ]);
  });

  it.each(['https://example.com/a.png', '//example.com/a.png', '/\\example.com/a.png', 'javascript:alert', 'data:text/html,x'])(
    'never loads the image %s',
    (address) => {
      expect(JSON.stringify(blocksOf(`![x](${address})`))).not.toContain('"image"');
    },
  );

  it.each([
    [`kubectl get pods -o go-template='{{range .items}}{{.metadata.name}}{{"\\n"}}{{end}}'`, undefined],
    ['echo {{ .Values.name | quote }} {{- end }}', undefined],
    ['echo \\{{ pods }}', 'echo {{ pods }}'],
  ])('keeps the braces of %s', (written, shown) => {
    expect(blocksOf(fence('sh', written))).toEqual([{ kind: 'commands', text: [shown ?? written], line: 11 }]);
    expect(blocksOf(`\`${written}\``)).toEqual([{ kind: 'paragraph', parts: [{ kind: 'code', text: [shown ?? written] }] }]);
  });

  it('still refuses a misspelled value', () =>
    expect(() => blocksOf(`{{ etdc.leader }}\n${TASK}`)).toThrow("undeclared reference to 'etdc'"));

  it('refuses a solution inside a list, where the learner would read it', () => {
    expect(() => blocksOf('- a\n  ~~~solution\n  - ls\n  ~~~')).toThrow(`the block "solution" can't be inside a list`);
  });
});

describe('a file from before these blocks existed', () => {
  it('keeps a sample that is called "output"', () =>
    expect(blocksOf(fence('output', 'NAME READY'))).toEqual([{ kind: 'sample', text: 'NAME READY' }]));

  it('keeps a step that is called "Your turn"', () => {
    const lesson = read('## A\n\n## Your turn');
    expect([lesson.steps.length, lesson.yourTurn]).toEqual([2, undefined]);
  });
});

const HEAD = `---
id: one
title: One
minutes: 5
---
`;
const CHECKS = `\`\`\`checks
there:
  says: It is there
  when: pods.size() > 0
\`\`\`
\`\`\`solution
- kubectl run web --image=nginx
\`\`\``;

const withHead = (lines: string): string => `---\nid: one\ntitle: One\nminutes: 5\n${lines}\n---\n## A\n`;
const withText = (text: string): string => `${HEAD}\n## A\n\n${text}\n`;
const withBody = (body: string): string => withHead(`setup: { request: POST /api, body: ${body} }`);
const LAUGHS = Array.from({ length: 12 }, (_, at) => `&a${at + 1} [${`*a${at}, `.repeat(9)}]`).join(', ');

const refusal = (text: string): string => {
  try {
    readLesson(text, 'one.md');
  } catch (error) {
    if (error instanceof LessonError) return error.message;
    throw error;
  }
  return 'taken';
};

describe('a lesson file', () => {
  it('becomes steps with text, marks and values of the cluster', () => {
    const { steps } = readLesson(`${HEAD}\n## First\n\nSee [etcd](#etcd), led by {{ etcd.leader }}, and \`a < b\`.\n\n${CHECKS}`, 'one.md');
    const [paragraph] = steps[0]!.text;
    expect(paragraph).toMatchObject({
      kind: 'paragraph',
      parts: [
        { kind: 'text', text: ['See '] },
        { kind: 'see', target: 'etcd', parts: [{ kind: 'text', text: ['etcd'] }] },
        { kind: 'text', text: [', led by ', { text: 'etcd.leader' }, ', and '] },
        { kind: 'code', text: ['a < b'] },
        { kind: 'text', text: ['.'] },
      ],
    });
    expect(steps[0]!.checks.map(({ id }) => id)).toEqual(['there']);
  });

  it.each(['1. First', '- 1', '---', '> 5'])('lets a check say "%s"', (says) => {
    const { steps } = readLesson(withText(CHECKS.replace('It is there', `"${says}"`)), 'one.md');
    expect(steps[0]!.checks[0]!.says).toEqual([{ kind: 'text', text: [says] }]);
  });

  it.each<[string, (text: string) => string]>([
    ['a byte order mark and CRLF', (text) => `\uFEFF${text.replaceAll('\n', '\r\n')}`],
    ['no-break spaces', (text) => text.replaceAll(' ', '\u00A0')],
    ['CR alone', (text) => text.replaceAll('\n', '\r')],
    ['blanks behind the dashes', (text) => text.replaceAll('---', '--- ')],
  ])('is the same with %s, and so are the lines of its mistakes', (_what, saved) => {
    const read = (text: string): string => JSON.stringify(readLesson(text, 'one.md'));
    expect(read(saved(withText(CHECKS)))).toBe(read(withText(CHECKS)));
    expect(refusal(saved(withText(CHECKS.replace('pods', 'podz'))))).toContain('one.md, line 12: ');
  });

  it.each([
    ['nothing', '', 'one.md, line 1: this file has no text'],
    ['5 MB', 'a'.repeat(5_000_000), 'one.md, line 1: a lesson has at most 200000 characters, not 5000000'],
    ['front matter without an end', '---\nid: one\n## A', 'one.md, line 1: the front matter has no end'],
    [
      'an unknown field',
      `---\nid: one\ntitle: A\nminuts: 5\n---\n## A\n`,
      'one.md, line 4: there is no field "minuts" here; did you mean "minutes"?',
    ],
    ['a wrong type', `---\nid: one\ntitle: A\nminutes: long\n---\n## A\n`, 'one.md, line 4: minutes has to be a number of at least 1'],
    [
      'an unknown check',
      withText(CHECKS.replace('pods', 'podz')),
      `one.md, line 12: "podz.size() > 0" isn't a valid expression: undeclared reference to 'podz'`,
    ],
    ['broken YAML', `${HEAD}\n## A\n\n\`\`\`act\nsays: [x\n\`\`\`\n`, "one.md, line 10: this isn't valid YAML"],
    [
      'a check that nothing solves',
      `${HEAD}\n## A\n\n\`\`\`checks\na: { says: A, when: "true" }\n\`\`\`\n`,
      'one.md, line 7: a step with checks and without',
    ],
    [
      'a truth that is no choice',
      `${HEAD}\n## A\n\n\`\`\`guess\nchoices: { a: A, b: B }\ntruth: c\n\`\`\`\n`,
      `one.md, line 11: "c" isn't one of the choices (a, b)`,
    ],
    ['an unknown fault', withHead('setup: { fault: fire, machine: a }'), 'one.md, line 5: there is no fault "fire"; there are power-off'],
    ['a fault without its component', withHead('setup: { fault: stop, machine: a }'), 'one.md, line 5: stop affects a component'],
    [
      'an impossible cluster',
      withHead('cluster:\n  workers: 1\n  controlPlanes: 0'),
      'one.md, line 7: there can be no such cluster: controlPlanes: 0',
    ],
    [
      'too many machines later on',
      withHead('setup: { cluster: { workers: 60 } }'),
      'one.md, line 5: there can be no such cluster: a lab of 63',
    ],
    ['a heartbeat of no time', withHead('cluster: { etcd: { heartbeatMs: 0 } }'), 'one.md, line 5: heartbeatMs has to be a number'],
    ['one name for two checks', withText(`${CHECKS}\n## B\n${CHECKS}`), 'one.md, line 20: there is a check "there" already, in line 11'],
    ['a field twice', withHead('title: Two'), 'one.md, line 5: "title" appears twice'],
    ['a value without quotes', withHead('setup: {{ etcd.leader }}'), 'one.md, line 5: put a text that starts with {{ in quotes'],
    ['a misspelt block', withText(CHECKS.replace('checks', 'check')), 'one.md, line 9: this block is called "checks", not "check"'],
    ['a block without end', withText(`~~~sh\nls\n\n${CHECKS}`), 'one.md, line 9: this block has no end'],
    ['another encoding', withText('Gr\uFFFDn'), "one.md, line 9: this isn't UTF-8 text"],
    ['aliases that multiply', withBody(`[&a0 ha, ${LAUGHS}]`), 'one.md, line 5: a lesson has no aliases (*a0)'],
    ['an alias of itself', withBody('&a [*a]'), 'one.md, line 5: a lesson has no aliases (*a)'],
    ['lists in lists', withBody('['.repeat(20_000) + ']'.repeat(20_000)), 'one.md, line 5: '],
    ['dashes after dashes', withHead(`setup:\n${'- '.repeat(20_000)}a\nnumber: 1`), 'one.md, line '],
    ['quotes in quotes', withText('>'.repeat(4_000)), 'one.md, line 9: these quotes or lists are nested too deeply'],
    ['stars without end', withText('*a '.repeat(60_000)), 'one.md, line 9: a paragraph has at most'],
    ['an expression without end', withText(CHECKS.replace('> 0', '+ 1'.repeat(50_000))), 'one.md, line 12: an expression has at most'],
  ])('is refused for %s', (_what, text, sentence) => {
    expect(refusal(text).slice(0, sentence.length)).toBe(sentence);
  });
});
