/** Reads the manual's table of releases, which is the one place that says which commit is which version. */
import { readFileSync } from 'node:fs';

// The path starts at the working directory, because older-builds.ts is bundled into another folder.
const manual = readFileSync('docs/reference/FORMATS.md', 'utf8');
const rows = [...manual.matchAll(/^\| (\d+\.\d+\.\d\S*) \| `(\S+)` \|/gm)].map(([, version, commit]) => [version!, commit!] as const);

/** Every version in the table, oldest first. */
export const VERSIONS: readonly string[] = rows.map(([version]) => version);

/** The commit of each version. A commit can't contain its own hash, so the newest release may have only its tag, and is then left out. */
export const EARLIER_COMMITS: ReadonlyMap<string, string> = new Map(rows.filter(([version, commit]) => commit !== `v${version}`));
