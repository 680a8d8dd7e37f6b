/**
 * Adds a panel and a part of the dashboard as CONTRIBUTING.md describes: with one file and one line each. Only a page with `?additions`
 * lists them, so that all tests can share one build.
 */
import type { Plugin } from 'vite';

const ADDITIONS = [
  {
    file: 'zones.svelte',
    text: `<script>import { getViews } from '../../state/context.ts'; const { lab } = getViews();</script><h2>{lab.spec?.zones} zones</h2>`,
    list: 'app/shell/panels.ts',
    place: /(?=\];\s*$)/,
    line: `{ name: 'zones', title: () => 'Zones', load: () => import('./zones.svelte') }`,
  },
  {
    file: 'greeting.svelte',
    text: '<script lang="ts">const { shown } = $props();</script><p>Hello, {shown.name}</p>',
    list: 'dashboard/details/index.ts',
    place: /const PARTS.*= \[/,
    line: `{ title: () => 'Greeting', place: 'main', kinds: ['Pod'], load: () => import('./greeting.svelte') }`,
  },
];

export const additions: Plugin[] = ADDITIONS.map(({ file, text, list, place, line }) => ({
  name: file,
  enforce: 'pre',
  resolveId: { filter: { id: new RegExp(`^\\./${file}$`) }, handler: (_id, importer) => importer?.replace(/[^/]+$/, file) },
  load: { filter: { id: new RegExp(`/${file}$`) }, handler: () => text },
  transform: {
    filter: { id: new RegExp(`/${list}$`) },
    handler: (code) => code.replace(place, `$&...(new URLSearchParams(location.search).has('additions') ? [${line}] : []),`),
  },
}));
