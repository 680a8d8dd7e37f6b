/** Adds scorm-kit.json to a build. It has what the page needs to make a SCORM package of its own site (src/ui/features/course/teach/make-package.ts). */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { plainScript } from '../plain-script.mjs';
import { filesOf, mayBeMissing, SCORM_KIT } from '../site-files.mjs';
import { launchPage, manifest, versions } from './documents.mjs';

/**
 * The files of a package, without its two documents. Platforms serve each upload from a new folder, behind a login, so a service worker
 * would leave a copy for each.
 */
export async function packageFiles({ 'service-worker.js': _worker, 'manifest.webmanifest': _manifest, [SCORM_KIT]: _kit, ...site }) {
  const page = String(site['index.html']).replace(/<link rel="manifest"[^>]*>/, '');
  return { ...site, 'index.html': page, 'scorm.js': await plainScript('scripts/scorm/launch.mjs') };
}

export async function writeScormKit(folder) {
  // The teacher may change or delete embed.json, so the kit has its own.
  const { 'index.html': page, 'scorm.js': script, 'embed.json': embedding, ...others } = await packageFiles(filesOf(folder));
  const texts = { 'index.html': page, 'scorm.js': script, 'embed.json': String(embedding), 'scorm.html': launchPage('Tabernetes', null) };
  const copied = Object.keys(others).filter((name) => !mayBeMissing(name));
  const manifests = versions.map((version) => [
    version,
    manifest(version, 'tabernetes-assignment', 'Tabernetes', [...copied, ...Object.keys(texts)]),
  ]);
  writeFileSync(join(folder, SCORM_KIT), JSON.stringify({ copied, texts, manifests: Object.fromEntries(manifests) }));
}
