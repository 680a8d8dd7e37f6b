/**
 * A page for each lesson and language that chats and editors can read without running the lab: Open Graph for a preview, oEmbed for a
 * frame. Both want whole addresses, so they are written only for a build that knows its site. A visitor is led on into the lesson.
 */
import { copyFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { translatedLanguages } from './languages.mjs';
import { loadModule } from './load.mjs';
import { root } from './paths.mjs';
import { PAGE_COPY } from '../src/command/site/site-files.mjs';

const FRAME = { width: 800, height: 560 };
const PICTURE = { width: 1440, height: 900 };
/** Of docs/pictures, by the part of the path. */
const pictureOf = ({ part }) => ({ 'control-plane': 'request.png', availability: 'failover.png' })[part] ?? 'first-screen.png';

const escaped = (text) => text.replace(/[&<>"]/g, (sign) => `&${{ '&': 'amp', '<': 'lt', '>': 'gt', '"': 'quot' }[sign]};`);

/** The address of the lab's folder, with its last slash. Throws a sentence for anything else. */
export function readSite(text) {
  const url = URL.canParse(text) ? new URL(text) : undefined;
  if (!url || !/^https?:$/.test(url.protocol) || url.href !== url.origin + url.pathname)
    throw new Error(`--site is the address at which the lab will stand, such as https://example.org/lab/, not "${text}"`);
  return url.href.replace(/(\/index\.html|\/)?$/, '/');
}

const oEmbedOf = ({ head, site, query, picture, kubernetesVersion }) => ({
  version: '1.0',
  type: 'rich',
  title: head.title,
  provider_name: 'Tabernetes',
  provider_url: site,
  thumbnail_url: picture,
  thumbnail_width: PICTURE.width,
  thumbnail_height: PICTURE.height,
  ...FRAME,
  html: `<iframe src="${escaped(`${site}${query}&embed&start=click&kubernetesVersion=${kubernetesVersion}`)}" title="${escaped(head.title)}" width="${FRAME.width}" height="${FRAME.height}" allow="clipboard-write; fullscreen"></iframe>`,
});

function pageOf({ head, site, query, picture, language, path }) {
  const up = path.replace(/[^/]+/g, '..');
  // Served without its trailing slash, the page is one folder higher, and misses its script.
  const withoutSlash = `location.pathname.endsWith('/') || location.replace('${up.slice('../'.length)}${PAGE_COPY}${query}')`;
  const graph = {
    type: 'website',
    site_name: 'Tabernetes',
    title: head.title,
    description: head.question,
    url: site + path,
    image: picture,
  };
  const tags = Object.entries(graph).map(([name, value]) => `<meta property="og:${name}" content="${escaped(value)}">`);
  return `<!doctype html>
<html lang="${language}">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escaped(head.title)} · Tabernetes</title>
${tags.join('\n')}
<meta name="twitter:card" content="summary_large_image">
<link rel="alternate" type="application/json+oembed" href="${escaped(site + path)}oembed.json" title="${escaped(head.title)}">
<link rel="icon" href="${up}favicon.svg">
<script defer src="${up}lessons/lead-on.js" onerror="${escaped(withoutSlash)}"></script>
</head>
<body>
<h1><a href="${escaped(up + query)}">${escaped(head.title)}</a></h1>
<p>${escaped(head.question)}</p>
</body>
</html>
`;
}

/** Writes `lessons/ID/` and `lessons/ID/LANGUAGE/` into a build that will stand at `site`. Gives the number of pages. */
export async function writeLessonPages(folder, site) {
  const { lessonHeads, lessonOf } = await loadModule('src/lessons/content/library.ts');
  const { CURRENT } = await loadModule('src/kubernetes/releases/table.ts');
  let pages = 0;
  for (const language of ['en', ...translatedLanguages()])
    for (const head of await lessonHeads(language)) {
      const path = `lessons/${head.id}/${language === 'en' ? '' : `${language}/`}`;
      const lesson = {
        head,
        site,
        language,
        path,
        kubernetesVersion: (await lessonOf(head.id)).cluster.kubernetesVersion ?? CURRENT,
        query: `?lesson=${head.id}&lang=${language}`,
        picture: `${site}lessons/${pictureOf(head)}`,
      };
      mkdirSync(join(folder, path), { recursive: true });
      writeFileSync(join(folder, path, 'index.html'), pageOf(lesson));
      writeFileSync(join(folder, path, 'oembed.json'), JSON.stringify(oEmbedOf(lesson)));
      copyFileSync(join(root, 'docs/pictures', pictureOf(head)), join(folder, 'lessons', pictureOf(head)));
      pages++;
    }
  // By script, for those who fetch previews would follow a redirect, and miss the page.
  writeFileSync(join(folder, 'lessons/lead-on.js'), 'location.replace(document.links[0].href);\n');
  return pages;
}
