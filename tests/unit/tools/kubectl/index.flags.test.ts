/** A flag that kubectl takes does something, or says that it does nothing. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { Command } from '../../../../src/tools/kubectl/command.ts';
import { commands } from '../../../../src/tools/kubectl/commands/index.ts';
import { globalFlags } from '../../../../src/tools/kubectl/common-flags.ts';
import type { FlagSpec } from '../../../../src/tools/kubectl/flags.ts';

const folder = 'src/tools/kubectl';
const source = readdirSync(folder, { recursive: true, encoding: 'utf8' })
  .filter((name) => name.endsWith('.ts'))
  .map((name) => readFileSync(join(folder, name), 'utf8'))
  .join('\n')
  // Where flags are defined they are not read.
  .replace(/(?:defineFlag|\bflag)\(\s*'[\w-]+'/g, '');

const flagsOf = ({ flags = [], commands: below = [] }: Command): FlagSpec[] => [...flags, ...below.flatMap(flagsOf)];

/** The lab always does what these flags ask for, and their help says so. `plugin list` has no names to shorten. */
const ALWAYS_MET = ['log-flush-frequency', 'append-server-path', 'concurrency', 'openapi-patch', 'name-only'];

it('no flag is taken in silence', () => {
  const supported = [...globalFlags, ...commands.flatMap(flagsOf)].filter(({ unsupported, ineffective }) => !unsupported && !ineffective);
  const names = new Set(supported.map(({ name }) => name).filter((name) => !ALWAYS_MET.includes(name)));
  expect(names.size).toBeGreaterThan(100);
  expect([...names].filter((name) => !source.includes(`'${name}'`) && !source.includes(`  ${name}: '`))).toEqual([]);
});
