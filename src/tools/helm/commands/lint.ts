/** `helm lint`: checks charts for mistakes without a cluster. */
import type { Process } from '#host';
import { joinPath, resolvePath } from '#shell';
import { assumedCapabilities, KUBE_VERSION_FLAG } from '../chart/capabilities.ts';
import { attempt } from '../chart/lint/findings.ts';
import { isArchivePath, lintChart } from '../chart/lint/lint.ts';
import { defineFlag, HelmError, type HelmCommand, type Invocation } from '../command.ts';
import { userValues, VALUE_FLAGS } from '../values/flags.ts';

/** Returns the charts and archives below a directory. It doesn't follow symbolic links. */
function chartsBelow(process: Process, directory: string): string[] {
  const absolute = resolvePath(process.cwd, directory);
  if (process.files.stat(absolute, { follow: false })?.kind !== 'directory') return [];
  return process.files.list(absolute).flatMap((name) => {
    const path = joinPath(directory, name);
    return name === 'Chart.yaml' ? [directory] : isArchivePath(name) ? [path] : chartsBelow(process, path);
  });
}

async function run({ process, flags, args, namespace, out }: Invocation): Promise<void> {
  const capabilities = assumedCapabilities(flags);
  const subchartsOf = (path: string): string[] => chartsBelow(process, joinPath(path, 'charts').replace(/^\.\//, ''));
  const paths = [...args, ...(flags.on('with-subcharts') ? args.flatMap(subchartsOf) : [])];
  const config = await userValues(process, flags);
  const options = { process, config, namespace, capabilities, skipSchema: flags.on('skip-schema-validation') };
  const isQuiet = flags.on('quiet');
  let [report, failed] = ['', 0];
  for (const path of paths) {
    const result = await attempt(() => lintChart(path, options));
    if (result instanceof HelmError) {
      report += `==> Linting ${path}\nError ${result.message}\n\n`;
      failed++;
      continue;
    }
    const shown = result.filter(({ severity }) => !isQuiet || severity !== 'INFO');
    const lines = shown.map(({ severity, path: file, message }) => `[${severity}] ${file}: ${message}\n`);
    if (!isQuiet || lines.length > 0) report += `==> Linting ${path}\n${lines.join('')}\n`;
    if (shown.some(({ severity }) => severity === 'ERROR' || (severity === 'WARNING' && flags.on('strict')))) failed++;
  }
  await out(report);
  const summary = `${paths.length} chart(s) linted, ${failed} chart(s) failed`;
  if (failed > 0) throw new HelmError(summary);
  if (report !== '') await out(`${summary}\n`);
}

export const lint: HelmCommand = {
  name: 'lint',
  short: 'check a chart for mistakes',
  long: `Checks that a chart is well formed. An [ERROR] is something that will make the installation fail.
A [WARNING] is something that breaks a convention.`,
  usage: 'PATH',
  argCount: [1, Infinity],
  completes: ['files'],
  flags: [
    ...VALUE_FLAGS,
    KUBE_VERSION_FLAG,
    defineFlag('quiet', 'bool', 'hide the charts and findings that need no attention'),
    defineFlag('skip-schema-validation', 'bool', "don't check the values against values.schema.json"),
    defineFlag('strict', 'bool', 'fail on warnings too'),
    defineFlag('with-subcharts', 'bool', 'also check the charts in charts/'),
  ],
  run,
};
