/** A test's path names its subject, so that a source file's tests can be found without a search. */
import { posix } from 'node:path';
import { MIRRORS, type Mirror } from '../../scripts/testing/tests-of.mjs';

/** Tests without one subject in the source: the whole product, outside tutorials, and a test helper. */
const WITHOUT_SUBJECT = ['tests/page/journey.test.ts', 'tests/simulation/tutorials/', 'tests/simulation/shared-clusters.test.ts'];

const SOURCE_ENDINGS = ['.ts', '.svelte.ts', '.svelte', '.mjs'];
const OUTSIDE_SRC = /^(bench|scripts|workers)\//;

function missingSubject(pathInMirror: string, mirror: Mirror, sources: readonly string[]): string | undefined {
  const folder = posix.dirname(OUTSIDE_SRC.test(pathInMirror) ? pathInMirror : `src/${pathInMirror}`);
  if (!sources.some((source) => source.startsWith(`${folder}/`))) return `there is no folder ${folder}`;
  if (mirror === 'folder') return folder === 'src' ? "it isn't in a component's folder" : undefined;
  const [name, ...aspects] = posix.basename(pathInMirror, '.test.ts').split('.');
  if (aspects.length > 1) return 'its name has more than one aspect';
  if (name === 'index' || SOURCE_ENDINGS.some((ending) => sources.includes(`${folder}/${name}${ending}`))) return undefined;
  return `there is no source file ${folder}/${name}`;
}

/** `paths` lists the sources and the tests. */
export function testLayoutProblems(paths: readonly string[], mirrors = MIRRORS): string[] {
  return Object.entries(mirrors).flatMap(([top, mirror]) =>
    paths
      .filter(
        (path) => path.startsWith(`${top}/`) && path.endsWith('.test.ts') && !WITHOUT_SUBJECT.some((exempt) => path.startsWith(exempt)),
      )
      .flatMap((path) => {
        const problem = missingSubject(posix.relative(top, path), mirror, paths);
        return problem ? [`${path} has no subject: ${problem}. See docs/contribute/TESTING.md.`] : [];
      }),
  );
}
