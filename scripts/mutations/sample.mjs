// @ts-check
/** Draws random mutations, and plants them all in one copy of the compiled sources, each behind its own switch. */
import { createHash } from 'node:crypto';
import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { SourceMap } from 'node:module';
import { join } from 'node:path';
import { sitesIn, withSwitches } from './sites.mjs';

/** @import { Site } from './sites.mjs' */
/** @typedef {Site & { id: number, module: string, source: string, line: number, original: string }} Mutation */

/** @type {(compiled: string, module: string, offset: number) => number} */
function sourceLine(compiled, module, offset) {
  const before = readFileSync(join(compiled, module), 'utf8').slice(0, offset).split('\n');
  const map = new SourceMap(JSON.parse(readFileSync(join(compiled, `${module}.map`), 'utf8')));
  const entry = map.findEntry(before.length - 1, before.at(-1)?.length ?? 0);
  return 'originalLine' in entry ? entry.originalLine + 1 : 0;
}

/**
 * Every site under `folders` has the same chance. A site's rank depends only on the seed, its module and its text, so a change elsewhere
 * in the sources leaves most of a sample as it was.
 *
 * @type {(compiled: string, folders: string[], seed: string, count: number) => Mutation[]}
 */
export function drawMutations(compiled, folders, seed, count) {
  const modules = readdirSync(compiled, { recursive: true, encoding: 'utf8' }).filter(
    (name) => name.endsWith('.ts.mjs') && folders.some((folder) => `src/${name}`.startsWith(`${folder}/`)),
  );
  const candidates = modules.flatMap((module) => {
    const code = readFileSync(join(compiled, module), 'utf8');
    /** @type {Map<string, number>} */
    const seen = new Map();
    return sitesIn(code).map((site) => {
      const original = code.slice(site.start, site.end);
      seen.set(original, (seen.get(original) ?? 0) + 1);
      const rank = createHash('sha256').update(JSON.stringify([seed, module, original, seen.get(original)]));
      return { site: { ...site, module, original }, rank: rank.digest().readUIntBE(0, 6) };
    });
  });
  /** @type {Mutation[]} */
  const drawn = [];
  for (const { site } of candidates.sort((a, b) => a.rank - b.rank)) {
    if (drawn.length === count) break;
    const { module, start, end } = site;
    if (drawn.some((other) => other.module === module && other.start < end && start < other.end)) continue;
    drawn.push({ ...site, id: drawn.length + 1, source: `src/${module.replace(/\.mjs$/, '')}`, line: sourceLine(compiled, module, start) });
  }
  return drawn;
}

/** @type {(compiled: string, copy: string, mutations: Mutation[]) => void} */
export function plantMutations(compiled, copy, mutations) {
  cpSync(compiled, copy, { recursive: true });
  cpSync(new URL('switch.mjs', import.meta.url), join(copy, 'switch.mjs'));
  for (const module of new Set(mutations.map((mutation) => mutation.module))) {
    const path = join(copy, module);
    const sites = mutations.filter((mutation) => mutation.module === module);
    const header = `import { isMutated } from ${JSON.stringify(join(copy, 'switch.mjs'))};`;
    writeFileSync(path, header + withSwitches(readFileSync(path, 'utf8'), sites));
  }
}
