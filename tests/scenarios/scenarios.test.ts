/**
 * Runs every transcript in this folder and compares the output. A `# recorded:` transcript comes from the real programs (tests/real).
 * The others are regression tests that hold the lab's own output, and `SCENARIOS=write` rewrites them. `ONLY=course-` selects files by name.
 * A transcript runs on the current release, unless a `# release:` line names another.
 */
// @covers src/addons/metrics-server
// @covers src/images/catalog/entries/conformance.ts
// @covers src/tools/etcdctl
// @covers src/tools/etcdctl/commands/index.ts
// @covers src/tools/etcdctl/commands/txn.ts
// @covers src/tools/etcdctl/etcdctl.ts
// @covers src/tools/kubectl
// @covers src/tools/kubectl/commands/create/index.ts
// @covers src/tools/kubectl/commands/debug/index.ts
// @covers src/tools/kubectl/commands/describe.ts
// @covers src/tools/kubectl/commands/set/index.ts
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { CURRENT, MINORS } from '#releases';
import { clusterTerminals } from './cluster-terminals.ts';
import { etcdTerminals } from './etcd-terminals.ts';
import type { Terminals } from './terminals.ts';
import { parseTranscript, writeTranscript, type Transcript } from './transcript.ts';

const folder = fileURLToPath(new URL('.', import.meta.url));
const wanted = process.env['ONLY'] ?? '';
const files = readdirSync(folder, { recursive: true, encoding: 'utf8' })
  .filter((name) => name.endsWith('.txt') && name.includes(wanted))
  .sort();

function terminalsFor(name: string, { settings }: Transcript, text: string): Promise<Terminals> {
  const cluster = settings['cluster'] ?? '';
  const release = MINORS.find((minor) => minor === (settings['release'] ?? CURRENT));
  if (!release) throw new Error(`${name} names a release that the lab doesn't have`);
  const [, members] = /^(\d) etcd members?$/.exec(cluster) ?? [];
  const [, workers] = /^(\d) workers?$/.exec(cluster) ?? [];
  if (members !== undefined) return etcdTerminals(name, Number(members), settings['flags']?.split(' ') ?? [], release);
  if (workers !== undefined) return clusterTerminals(name, Number(workers), release, text);
  throw new Error(`${name} does not say what it runs on`);
}

describe('the transcript', () => {
  it.each(files)('%s reads as before', async (name) => {
    const path = `${folder}${name}`;
    const text = readFileSync(path, 'utf8');
    const transcript = parseTranscript(text);
    const isRecorded = transcript.settings['recorded'] !== undefined;
    expect(isRecorded || text.includes('\n# regression: '), 'a `# recorded:` or `# regression:` line').toBe(true);
    const terminals = await terminalsFor(name, transcript, text);
    const printed: string[] = [];
    for (const step of transcript.steps) printed.push(await terminals.take(step));
    const outputs = printed.map((output) => terminals.plain(output));
    terminals.close();
    const written = writeTranscript(transcript, outputs);
    if (process.env['SCENARIOS'] === 'write' && !isRecorded) writeFileSync(path, written);
    else
      expect(written).toBe(
        writeTranscript(
          transcript,
          transcript.steps.map(({ output }) => output),
        ),
      );
  });

  it('is there at all', () => expect(files.length).toBeGreaterThan(0));
});
