/** Temporary course folders, and a stand-in for the built lab. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { onTestFinished } from 'vitest';
import { zipEntries } from '#stdlib/zip';

export type Files = Readonly<Record<string, string | Uint8Array>>;

/** Windows lets only administrators make links. */
export const hasLinks = process.platform !== 'win32';

export const LESSON = '---\nid: pods\ntitle: Pods\nminutes: 5\n---\n\n## Look\n\nRead this.\n';
export const TASK = readFileSync('tests/page/broken-web.task.md', 'utf8');
export const FIGURE = `---
id: note
title: A note
cluster: { controlPlanes: 1, workers: 0 }
---

Where does a note go?

\`\`\`act
says: Save a note
do:
  - kubectl create configmap note
\`\`\`

\`\`\`checks
saved:
  says: kubectl is saving the note
  when: configmaps.exists(c, c.metadata.name == "note")
\`\`\`

### Why

Into etcd, which has {{ etcd.running }} member.
`;
export const KUBECONFIG = 'apiVersion: v1\nkind: Config\nclusters: []\nusers:\n- name: me\n  user: { token: abc }\n';

export function writeFiles(folder: string, files: Files): void {
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content);
  }
}

/** Its parent is temporary too, so a path may start with `../../`. */
export function folderWith(files: Files): string {
  const parent = realpathSync.native(mkdtempSync(join(tmpdir(), 'tabernetes-course-')));
  onTestFinished(() => rmSync(parent, { recursive: true }));
  const folder = join(parent, 'my course');
  mkdirSync(folder);
  writeFiles(folder, files);
  return folder;
}

export const PUBLISH_ALL = 'publish: { .: true }';

/** A folder whose course.yaml chooses every file, so that only the other rules leave any out. */
export const allChosen = (files: Files): string =>
  folderWith({ ...files, 'course.yaml': `${String(files['course.yaml'] ?? '')}\n${PUBLISH_ALL}` });

/** Returns the numbers of the markers in a file, in its base64, and in the archives that it holds, with their files' names. */
export function markersIn(bytes: Buffer, marker = /marker(\d+)x/g): number[] {
  const text = bytes.toString('latin1');
  const inside = (content: Uint8Array | string): number[] => markersIn(Buffer.from(content), marker);
  if (text.startsWith('PK\x03\x04')) return [...zipEntries(bytes)].flatMap((entry) => [...inside(entry.path), ...inside(entry.read())]);
  if (text.startsWith('\x1f\x8b')) return inside(gunzipSync(bytes));
  const encoded = Array.from(text.matchAll(/base64(?:,|":")([\w+/=]+)/g), ([, run]) => inside(Buffer.from(run!, 'base64')));
  return [...Array.from(text.matchAll(marker), ([, number]) => Number(number)), ...encoded.flat()];
}

export const git = (cwd: string, ...args: string[]): string =>
  String(execFileSync('git', ['-c', 'user.name=Ada', '-c', 'user.email=ada@example.org', ...args], { cwd, stdio: 'pipe' }));

/** Git tracks the files `tracked` even if it ignores them. */
export function checkout(tracked: Files, untracked: Files = {}): string {
  const folder = folderWith(tracked);
  git(folder, 'init');
  git(folder, 'add', '--force', '.');
  writeFiles(folder, untracked);
  return folder;
}

export const smallSite = (): string =>
  folderWith({
    'index.html': `<head><meta content="connect-src 'self' https://example.org;"><link rel="manifest"><script src="page/a.js"></script></head>`,
    'page/a.js': 'page',
    'live.js': 'report(\n{"texts":{"de":{"run":"Los","stop":"Halt"}}});',
    'tabernetes-lab.js': 'element',
    'scenario.js': 'scenario',
    'embed.json': '{}',
    'service-worker.js': 'const BUILD={};\nBUILD',
    'scorm-kit.json': '{"texts":{"scorm.js":"launch"}}',
  });
