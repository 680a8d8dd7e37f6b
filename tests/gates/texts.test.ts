/** The gate for texts outside the catalogue: planted ones are caught, names, code and styles are not. */
import { expect, test } from 'vitest';
import { translatedLanguages } from '../../scripts/languages.mjs';
import { isTranslated, LANGUAGES } from '../../src/texts/languages.ts';
import { parse, readText } from './source.ts';
import { inlineGermanProblems, textProblems } from './texts.ts';

const problems = (path: string, text: string) => textProblems([parse(path, text)]);

test.each([
  ['words between tags', '<p>Nothing yet.</p>'],
  ['words beside a name', '<h2>etcd members</h2>'],
  ['what is read aloud', '<button aria-label="Close">✕</button>'],
  ['what is shown on hover', '<b title="Zoom: {by}">+</b>'],
  ['one of two words', `<p>{isOpen ? 'open' : word}</p>`],
  ['words around a value', '<p>{`of ${all} members`}</p>'],
  ['words in a branch', '{#if isOpen}<i>…</i>{:else}closed{/if}'],
  ['a constant of the markup', `{#each all as one (one)}{const text = $derived('not there')}{text}{/each}`],
  ['a phrase of the script', `<script lang="ts">const title = 'What it stores';</script>{title}`],
])('%s are caught in a component', (_what, text) => {
  expect(problems('src/ui/a.svelte', text).join()).toContain('src/ui/a.svelte:1: "');
});

test('phrases of a module are caught', () => {
  expect(problems('src/ui/a.ts', 'export const told = (name: string) => `\n${name} has lost its power`;')).toEqual([
    'src/ui/a.ts:2: "has lost its power" belongs into src/texts',
  ]);
});

test.each([
  ['values and signs', '<p>{words().title} · {count} ✕</p>'],
  ['names of real things', '<p>kubectl</p><h2>etcd</h2><b>kube-proxy</b>'],
  ['code', '<code>kubectl get pods</code>'],
  ['classes, types and styles', '<p class="soft wide" style:width="{wide}px" role="status"></p>'],
  ['what is compared or handed on', `<p>{role === 'leader' ? mark : ''}{wordOf('leader')}</p>`],
])('%s are innocent', (_what, text) => {
  expect(problems('src/ui/a.svelte', text)).toEqual([]);
});

test('command lines, manifests and errors of the impossible are innocent', () => {
  const lines = ["run('kubectl get pods')", "query('(prefers-color-scheme: dark)')", "throw new Error('there is no place')"];
  expect(problems('src/ui/a.ts', lines.join(';\n'))).toEqual([]);
});

test.each([`language === 'de'`, `/^de\\b/.test(tag)`, `({ en: 'Cut', de: 'Trennen' })`, '`${name} ist gestört`'])(
  '%s is inline German',
  (code) => {
    expect(inlineGermanProblems([parse('src/lab/a.ts', code)])).toHaveLength(1);
    expect(inlineGermanProblems([parse('src/texts/de/a.ts', code)])).toEqual([]);
  },
);

test('single letters and other words are not German', () => {
  expect(inlineGermanProblems([parse('src/os/a.ts', `first === 'ß' || /^default/.test('node')`)])).toEqual([]);
});

test('the folders in src/texts are the built-in languages', () => {
  expect(translatedLanguages().sort()).toEqual(Object.keys(LANGUAGES).filter(isTranslated).sort());
});

// These messages appear when no module can load, so they can't come from src/texts.
test.each(Object.keys(LANGUAGES))('index.html and browser-check.js have their messages in %s', (language) => {
  const paragraphs = [...readText('index.html').matchAll(/<p ([\w-]+ )?lang="(\w+)"/g)];
  const kindsIn = (wanted: string) => paragraphs.filter(([, , lang]) => lang === wanted).map(([, kind]) => kind);
  expect.soft(kindsIn(language), 'index.html').toEqual(kindsIn('en'));
  expect.soft(readText('public/browser-check.js').includes(`    ${language}: {`), 'public/browser-check.js').toBe(true);
});
