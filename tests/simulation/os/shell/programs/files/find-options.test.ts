/** The comparison with the real find covers all that the lab accepts. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { generateCases } from '../../../../../real/shell/case.ts';
import { scriptTools } from '../../../../../real/shell/script-tools.ts';

// find declares no options, so its words are taken from its parser.
it('generates every test, action and operator of find', () => {
  const source = ['find', 'find-tests'].map((name) => readFileSync(`src/os/shell/programs/files/${name}.ts`, 'utf8')).join('');
  const accepted = source.match(/(?<=')-[a-z]\w*(?=')/g)!;
  const used = new Set(generateCases(scriptTools, 'options', 10_000).flatMap(({ line }) => line.split('{ find ')[1]?.split(/[ ;]/) ?? []));
  expect(accepted).toEqual(expect.arrayContaining(['-name', '-size', '-exec', '-maxdepth', '-or']));
  expect(accepted.filter((word) => !used.has(word))).toEqual([]);
});
