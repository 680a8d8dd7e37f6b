/**
 * The behaviours of Kubernetes' official conformance list that the lab is held against: each with the test here that would fail without it, or
 * the reason why there is none. The names and their order are those of the list.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** A behaviour by its official name. `test`: `path: name of the test`. */
export type Behaviour = { readonly name: string } & ({ readonly test: string } | { readonly reason: string });

/** The behaviours of one part of the list: `apps`, `common-node`. */
export interface Part {
  readonly name: string;
  readonly behaviours: readonly Behaviour[];
}

const folder = join(process.cwd(), 'tests/conformance/behaviours');

/** All parts, by name. */
export function loadBehaviours(): Part[] {
  return readdirSync(folder)
    .filter((file) => file.endsWith('.json'))
    .sort()
    .map((file) => ({
      name: file.replace(/\.json$/, ''),
      behaviours: JSON.parse(readFileSync(join(folder, file), 'utf8')) as Behaviour[],
    }));
}

/** Path and name of the test that proves a behaviour. */
export function testOf(behaviour: Behaviour): { readonly path: string; readonly title: string } | undefined {
  if (!('test' in behaviour)) return undefined;
  const at = behaviour.test.indexOf(': ');
  return { path: behaviour.test.slice(0, at), title: behaviour.test.slice(at + 2) };
}

/** The chapter of docs/reference/CONFORMANCE.md: how many have a test, and why the others have none. */
export function behavioursChapter(parts: readonly Part[]): string {
  const rows = parts.map(({ name, behaviours }) => `| ${name} | ${behaviours.filter(testOf).length} of ${behaviours.length} |`);
  const reasons = parts.flatMap(({ name, behaviours }) => {
    const without = behaviours.flatMap((each) => ('reason' in each ? [`- ${each.name}: ${each.reason}`] : []));
    return without.length === 0 ? [] : [`### ${name}\n\n${without.join('\n')}\n`];
  });
  return `## The official conformance list

Kubernetes' own conformance tests don't run in the lab. Instead, tests/conformance/behaviours maps each behavior in these parts of the 1.33 list to one of the lab's tests, or says why there is none. A check confirms that each named test exists. Some of them are transcripts of the lab's own output: those are regression tests, not comparisons with a real cluster.

| Part | Behaviors with a test |
| --- | --- |
${rows.join('\n')}

${reasons.join('\n')}`;
}
