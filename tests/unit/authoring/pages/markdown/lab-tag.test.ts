/** The forms of `<tabernetes-lab>` in a Markdown page. */
// @covers src/authoring/pages/markdown/find-tags.ts
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { labTagsIn } from '../../../../../src/authoring/pages/markdown/find-tags.ts';
import { isLabAttribute } from '../../../../../src/authoring/pages/markdown/lab-tag.ts';
import { renderMarkdown } from '../../../../../src/authoring/pages/markdown/render.ts';

const LAB = '<tabernetes-lab figure="raft"></tabernetes-lab>';
const htmlOf = (page: string): string => renderMarkdown(page).html.replaceAll('\n', '');

test.each([
  LAB,
  '<tabernetes-lab figure="raft" />',
  '<tabernetes-lab figure=raft/>',
  "<Tabernetes-Lab FIGURE='raft'>",
  '<tabernetes-lab\n  figure="raft"\n></tabernetes-lab>',
  '<tabernetes-lab\n  figure="raft"\n/>',
  '<tabernetes-lab figure="raft">\n</tabernetes-lab>',
  '<tabernetes-lab figure="raft" src="https://lab.example" onclick="alert(1)" style="color:red">',
])('%j is a block, with or without blank lines around it', (tag) => {
  for (const gap of ['\n', '\n\n']) {
    const page = ['Before', tag, '*After*', LAB].join(gap);
    expect(htmlOf(page)).toBe(`<p>Before</p>${LAB}<p><em>After</em></p>${LAB}`);
    expect(labTagsIn(page).map(({ line }) => line)).toEqual([1 + gap.length, page.split('\n').length]);
  }
});

test.each([
  ['See <tabernetes-lab figure="raft"> *here*', `<p>See ${LAB} <em>here</em></p>`],
  ['See <tabernetes-lab\nfigure="raft"/> here', `<p>See ${LAB} here</p>`],
  ['> <tabernetes-lab figure="raft">\n\nText', `<blockquote>${LAB}</blockquote><p>Text</p>`],
  ['- One\n  <tabernetes-lab figure="raft">\n- Two', `<ul><li>One${LAB}</li><li>Two</li></ul>`],
  ['<figure><tabernetes-lab figure="raft"/><figcaption>A</figcaption></figure>', `<figure>${LAB}<figcaption>A</figcaption></figure>`],
  ['<tabernetes-lab figure="raft">\n  <b onclick="x">No script</b>\n</tabernetes-lab>', LAB.replace('><', '>  <b>No script</b><')],
  ['<tabernetes-lab figure="raft">\nA\n</tabernetes-lab>\n\nB', `${LAB.replace('><', '>A<')}<p>B</p>`],
  ['<tabernetes-lab figure="raft">\n\nA\n\n</tabernetes-lab>\n\nB', `${LAB.replace('><', '><p>A</p><')}<p>B</p>`],
  ['<tabernetes-lab figure="raft">\n\nA</tabernetes-lab>\n\nB', `${LAB}<p>A</p><p>B</p>`],
])('%j keeps the text around it', (page, html) => {
  expect(htmlOf(page)).toBe(html);
  expect(labTagsIn(page).map(({ attributes }) => attributes.get('figure'))).toEqual(['raft']);
});

test.each([`\`${LAB}\``, `\`\`\`html\n${LAB}\n\`\`\``, `    ${LAB}`, `<pre>${LAB}</pre>`, `A <code>${LAB}</code>`, `<!--\n${LAB}\n-->`])(
  '%j is no figure',
  (page) => {
    expect(htmlOf(page)).not.toContain('<tabernetes-lab');
    expect(labTagsIn(page)).toEqual([]);
  },
);

test('a value stays text', () => {
  const html = htmlOf(`<tabernetes-lab title='"><img onerror=x>' run="echo a > b">`);
  expect(html).toMatch(/^<tabernetes-lab title="&quot;[^"]*" run="echo a (>|&gt;) b"><\/tabernetes-lab>$/);
});

test('every documented attribute is kept, except src', () => {
  const [table] = /(?<=## Attributes)[^]*?(?=\n## )/.exec(readFileSync('docs/reference/EMBEDDING-API.md', 'utf8'))!;
  const names = table.match(/^\|[^|]+/gm)!.flatMap((cell) => cell.match(/(?<=`)[a-z][a-z-]*/g) ?? []);
  expect(names).toContain('control-planes');
  expect(names.filter((name) => !isLabAttribute(name))).toEqual(['src']);
});
