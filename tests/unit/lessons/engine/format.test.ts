/** What authors can write besides steps: frames, scenes, outputs, a task, and the rest of everyday Markdown. */
import { commandsIn, findMark, marksOf, problemText, readLesson, type Template } from '#lessons';
import { describe, expect, it } from 'vitest';
import { translateLesson } from '../../../../src/lessons/engine/file/translate.ts';
import { VIEWS } from '../../../../src/lessons/engine/file/warnings.ts';
import { PANELS } from '../../../../src/ui/app/shell/panels.ts';
import { STAGES } from '../../../../src/ui/state/router/route.ts';

const file = (body: string, head = ''): string => `---\nid: one\ntitle: One\nminutes: 5\n${head}\n---\n${body}\n`;
const read = (body: string, head = '', name = 'one.md') => readLesson(file(body, head), name);
const blocksOf = (text: string, name?: string) => read(`## A\n\n${text}`, '', name).steps[0]!.text;
const fence = (name: string, text: string): string => `\n~~~${name}\n${text}\n~~~\n`;
const plain = (text: string) => [{ kind: 'text', text: [text] }];
const linesOf = (script: string) => commandsIn(blocksOf(fence('sh', script))).map(({ text }) => text[0]);
const TASK = `## Your turn\n\nDo it.${fence('task', 'setup: [ls]')}${fence('checks', 'a: { says: A, when: "true" }')}${fence('solution', '- ls')}`;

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

  it('warns about names that the map lacks', () => {
    const lesson = read(
      `## A\n\n[a](#nosuch) [b](#worker-1/kubelet) [c](#web)\n\n[d](#view/nosuch)${fence('sh', 'kubectl run web')}`,
      'about: [deployment]',
    );
    expect(lesson.warnings.map((each) => /^one\.md, (line \d+).*?"(.*?)"/.exec(problemText(each))!.slice(1).join(' '))).toEqual([
      'line 5 deployment',
      'line 9 nosuch',
      'line 11 view/nosuch',
    ]);
  });
});

describe('commands', () => {
  it('are split where the shell would begin a new one', () => {
    const commands = ['a; b', '# why\nc |\n  d \\\n  e', "cat <<'END'\nx\n\ny\nEND", 'for i in 1 2; do\n  f\ndone', 'g "1\n2" &'];
    expect(linesOf(commands.join('\n'))).toEqual(commands);
  });

  it('stay whole if the script has a syntax error', () => expect(linesOf('a\nif b')).toEqual(['a\nif b']));

  it.each([
    ['mark: "{{ etcd.leader }} ("', [0]],
    ['pattern: "^{{ etcd.leader }} .[0-9]"', [0, 2]],
    ['mark: "{{ etcd.term }}"', []],
  ])('mark their proof by %s', (mark, lines) => {
    const [command] = commandsIn(blocksOf(fence('sh', 'ls') + fence('output', `${mark}\nsays: this`)));
    const textOf = ([part]: Template) => (typeof part === 'string' ? part : part!.text === 'etcd.leader' ? 'a.b' : undefined);
    expect(findMark(marksOf(command!.output)[0]!, ['a.b (1)', 'axb (1)', 'a.b [2]'], textOf).map(({ line }) => line)).toEqual(lines);
  });

  it.each([
    ['mark: x', 'output has no field "says"'],
    ['ready: "true"', 'output has no field "waiting"'],
    ['fails: maybe', 'fails has to be true or false'],
    ['pattern: "("\nsays: x', "this isn't a valid pattern"],
  ])('refuse the output %s', (output, reason) => expect(() => blocksOf(fence('sh', 'ls') + fence('output', output))).toThrow(reason));
});

describe('a file from before these blocks existed', () => {
  it('keeps a sample that is called "output"', () =>
    expect(blocksOf(fence('output', 'NAME READY'))).toEqual([{ kind: 'sample', text: 'NAME READY' }]));

  it('keeps a step that is called "Your turn"', () => {
    const lesson = read('## A\n\n## Your turn');
    expect([lesson.steps.length, lesson.yourTurn]).toEqual([2, undefined]);
  });
});

describe('the frame', () => {
  const HEAD =
    'objectives: [Learn]\nremember: { Point: Detail }\nterms: { Idea: Term }\ndomain: storage\ndocs: { Pods: "https://kubernetes.io/" }';
  const BODY = `## A${fence('sh', 'ls')}${fence('output', 'mark: x\nsays: here\nfails: true')}\n${TASK}`;

  it('keeps the task apart from the steps', () => {
    expect(read(BODY, HEAD)).toMatchObject({
      steps: [{ title: 'A' }],
      yourTurn: { title: 'Your turn', setup: [{ do: 'run' }] },
      remember: [{ point: plain('Point'), detail: plain('Detail') }],
      docs: [{ title: 'Pods', address: 'https://kubernetes.io/' }],
    });
    expect(() => read(`${TASK}\n## B`)).toThrow('must come last');
  });

  it("adds a step's scene to the lesson's", () => {
    const { steps } = read(
      `## A\n## B${fence('scene', 'pod: web')}## C${fence('scene', 'show: cluster')}`,
      'scene: { show: node, node: worker-1 }',
    );
    expect(steps.map(({ scene }) => scene)).toEqual([
      { show: 'node', node: ['worker-1'] },
      { show: 'node', node: ['worker-1'], pod: ['web'] },
      { show: 'cluster' },
    ]);
  });

  it('is translated with the labels of outputs', () => {
    const german = `---\ntitle: Eins\nobjectives: [Lernen]\nremember: { Punkt: Mehr }\nterms: { Idee: Begriff }\n---\n## A${fence('sh', 'ls')}${fence('output', 'says: hier')}\n## Jetzt du${fence('checks', 'a: Eins')}`;
    const translate = (text: string) => translateLesson(read(BODY, HEAD), text, 'de.md');
    expect(translate(german)).toMatchObject({
      objectives: [plain('Lernen')],
      steps: [{ text: [{ output: { fails: true, mark: { text: ['x'], says: 'hier' } } }] }],
      yourTurn: { title: 'Jetzt du', setup: [{ do: 'run' }] },
    });
    expect(() => translate(german.replace(fence('output', 'says: hier'), ''))).toThrow('a command lacks its "output" block');
    expect(() => translate(german.replace('objectives: [Lernen]\n', ''))).toThrow('1 entries in "objectives"');
  });
});

it('knows the views and panels that the page has', () => {
  expect(VIEWS.toSorted()).toEqual([...STAGES, ...PANELS.map(({ name }) => name)].sort());
});
