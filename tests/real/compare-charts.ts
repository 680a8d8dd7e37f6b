/** Compares `helm template` with the real Helm for any charts on this computer. docs/contribute/TESTING.md explains the report. */
import { parseArgs } from 'node:util';
import { compareTemplates, withBothHelms } from './helm-template.ts';

const USAGE = `Usage: node scripts/run.mjs tests/real/compare-charts.ts [--show N] CHART[,VALUES...]... [-- HELM_FLAGS]
Each CHART is a directory or a .tgz archive, and may be followed by values files. The real helm must be on the PATH.`;

const argv = process.argv.slice(2);
const dashAt = argv.includes('--') ? argv.indexOf('--') : argv.length;
const { values, positionals } = parseArgs({
  args: argv.slice(0, dashAt),
  allowPositionals: true,
  options: { show: { type: 'string', default: '5' } },
});
if (positionals.length === 0 || !/^\d+$/.test(values.show)) {
  console.error(USAGE);
  process.exit(2);
}
const cases = positionals.map((entry) => {
  const [chart = '', ...valuesFiles] = entry.split(',');
  return { chart, valuesFiles, args: ['--include-crds', ...argv.slice(dashAt + 1)] };
});
const { lines, isPassed } = await withBothHelms((student) => compareTemplates(student, cases, Number(values.show)));
process.stdout.write(`${lines.join('\n')}\n`, () => process.exit(isPassed ? 0 : 1));
