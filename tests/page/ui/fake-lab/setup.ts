/** Gives a run of page tests one folder for the page that it builds, and deletes it afterwards. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { TestProject } from 'vitest/node';

declare module 'vitest' {
  interface ProvidedContext {
    builds: string;
  }
}

export default function setup(project: TestProject): () => void {
  const folder = mkdtempSync(join(tmpdir(), 'tabernetes-ui-'));
  project.provide('builds', folder);
  return () => rmSync(folder, { recursive: true, force: true });
}
