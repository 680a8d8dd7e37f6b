/** Replays what the real shells and their tools answered to generated command lines. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { generateCases } from '../../../../real/shell/case.ts';
import { findUnusedOptions, replayComparison } from '../../../../real/shell/compare.ts';
import { SHELL_COMPARISONS } from '../../../../real/shell/comparisons.ts';
import { scriptTools } from '../../../../real/shell/script-tools.ts';

describe.each(SHELL_COMPARISONS)('$name', { timeout: 60_000 }, (comparison) => {
  it('gives the recorded answers', async () => {
    expect(await replayComparison(comparison)).toEqual([]);
  });

  it('accepts no option that the generator leaves out', async () => {
    expect(await findUnusedOptions(comparison)).toEqual([]);
  });
});

// find declares no options, so its words are taken from its parser.
it('generates every test, action and operator of find', () => {
  const source = ['find', 'find-tests'].map((name) => readFileSync(`src/os/shell/programs/files/${name}.ts`, 'utf8')).join('');
  const accepted = source.match(/(?<=')-[a-z]\w*(?=')/g)!;
  const used = new Set(generateCases(scriptTools, 'options', 10_000).flatMap(({ line }) => line.split('{ find ')[1]?.split(/[ ;]/) ?? []));
  expect(accepted).toEqual(expect.arrayContaining(['-name', '-size', '-exec', '-maxdepth', '-or']));
  expect(accepted.filter((word) => !used.has(word))).toEqual([]);
});
