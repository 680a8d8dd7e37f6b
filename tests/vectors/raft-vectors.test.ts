// @covers src/control-plane/raft
// Judges the consensus core and the checkers by the vectors in tests/vectors/raft, or by those of the folder that
// RAFT_VECTORS names; prints passed/total per file.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { readVectors, type VectorCase } from './judge.ts';
import type { Json } from './strict.ts';

const folder = process.env['RAFT_VECTORS'] ?? join(import.meta.dirname, 'raft');
const files = readdirSync(folder)
  .filter((name) => name.endsWith('.json'))
  .sort();

it('finds vectors to be judged by', () => {
  expect(files.length).toBeGreaterThan(0);
});

it.each(['raft-quorum/1', 'raft-confchange/1', 'raft-tables/1', 'raft-script/1'])('refuses the format %s by name', (format) => {
  expect(() => readVectors({ format })).toThrow(`The format "${format}" isn't supported`);
});

const report: string[] = [];
afterAll(() => {
  for (const line of report) console.log(line);
});

for (const name of files) describe(name, () => judgeFile(name));

function judgeFile(name: string): void {
  let cases: VectorCase[];
  try {
    cases = readVectors(JSON.parse(readFileSync(join(folder, name), 'utf8')) as Json);
  } catch (error) {
    it('can be read', () => {
      throw error;
    });
    report.push(`${name}: unreadable, ${String(error)}`);
    return;
  }
  let passed = 0;
  for (const { id, run } of cases) {
    it(id, () => {
      run();
      passed++;
    });
  }
  afterAll(() => {
    report.push(`${name}: ${passed}/${cases.length} passed`);
  });
}
