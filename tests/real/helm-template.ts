/** Renders charts with the real Helm and with the lab's, and compares the objects. */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseAllDocuments, type Range } from 'yaml';
import { CHART_REPOSITORY_URL } from '#kubectl';
import type { RunOutput } from '#lab';
import { quoteForShell } from '#shell';
import { bootedCluster, type Student } from '../simulation/student.ts';
import type { Report } from './report.ts';

const HELM_VERSION = 'v4.2.';
/** The release of the simulated cluster that the recordings were made with. */
export const RECORDED_RELEASE = '1.33';
const OUTPUT_BYTES_MAX = 256 * 1024 * 1024;
const COMMAND_LIMIT_MS = 600_000;
/** The two runs of the real Helm are further apart than this, so that a rendered time of day differs between them. */
const RUNS_APART_MS = 1_050;

/** A chart directory or archive on this computer, with the values files and further arguments to render it with. */
export interface TemplateCase {
  readonly chart: string;
  readonly valuesFiles: readonly string[];
  readonly args: readonly string[];
}

/** What a command printed, and how it ended. */
export type Output = Pick<RunOutput, 'stdout' | 'stderr' | 'exitCode'>;

/** Runs a program on this computer. A Helm that it starts sees neither the user's settings nor a cluster. */
export function runWithRealHelm(program: string, args: readonly string[], cwd = '.'): Output {
  const home = mkdtempSync(join(tmpdir(), 'helm-template-'));
  try {
    const env = { PATH: process.env['PATH'], HOME: home, KUBECONFIG: join(home, 'none') };
    const { stdout, stderr, status, error } = spawnSync(program, args, { cwd, env, encoding: 'utf8', maxBuffer: OUTPUT_BYTES_MAX });
    if (error) throw new Error(`This test needs helm on the PATH: ${error.message}`);
    return { stdout, stderr, exitCode: status ?? 1 };
  } finally {
    rmSync(home, { recursive: true });
  }
}

const runRealHelm = (args: readonly string[]): Output => runWithRealHelm('helm', args);

/** Runs a line on the workstation. */
export async function runInLab(student: Student, line: string): Promise<Output> {
  const { stdout, stderr, exitCode } = await student.settle(student.lab.run(line), COMMAND_LIMIT_MS, line);
  return { stdout, stderr, exitCode };
}

/** Copies a file or a directory of this computer to the workstation. */
async function upload(student: Student, from: string, to: string): Promise<void> {
  // The real Helm reports a dangling link, and that ends the comparison of its chart.
  if (!existsSync(from)) return;
  if (statSync(from).isFile()) return student.settle(student.lab.files.write(to, readFileSync(from)), COMMAND_LIMIT_MS, `write ${to}`);
  await student.sh(`mkdir -p ${quoteForShell(to)}`);
  for (const name of readdirSync(from)) if (name !== '.git') await upload(student, join(from, name), `${to}/${name}`);
}

/** Returns every scalar and empty collection of a YAML stream by its path. It doesn't use the lab's own reader. */
function fieldsOf(text: string): { count: number; fields: Map<string, string> } {
  const linesOf = ([start, , end]: Range): string[] => text.slice(start, end).split('\n');
  const objects = parseAllDocuments(text, { version: '1.1', uniqueKeys: false, intAsBigInt: true })
    // Go accepts some YAML that this parser can't read, and then the lines themselves are compared.
    .map(
      (document) =>
        (document.errors.length > 0 ? linesOf(document.range) : document.toJS({ maxAliasCount: -1 })) as { kind?: string } | null,
    )
    .filter((object) => object !== null);
  const fields = new Map<string, string>();
  const collect = (value: unknown, path: string): void => {
    const entries = typeof value === 'object' && value !== null ? Object.entries(value) : [];
    if (entries.length === 0) fields.set(path, typeof value === 'bigint' ? String(value) : JSON.stringify(value));
    for (const [key, item] of entries) collect(item, `${path}.${key}`);
  };
  objects.forEach((object, index) => collect(object, `object ${index + 1} (${object.kind}) `));
  return { count: objects.length, fields };
}

/** Shows two texts from just before the place where they differ. */
function excerpts(real = '(missing)', lab = '(missing)'): string {
  let at = 0;
  while (at < real.length && real[at] === lab[at]) at++;
  const start = Math.max(0, at - 40);
  return `\n    real: ${real.slice(start, at + 120)}\n    lab:  ${lab.slice(start, at + 120)}`;
}

/** Compares the lab's output with the first real run. A field that differs in the second real run only has to exist. */
function compareOutputs(first: Output, second: Output, lab: Output): { isEqual: boolean; summary: string; differences: string[] } {
  if (first.exitCode !== 0) {
    const verdict = lab.stderr === first.stderr ? 'and the lab fails in the same words' : 'and the lab says something else';
    const differences = lab.stderr === first.stderr ? [first.stderr.trim()] : [excerpts(first.stderr, lab.stderr)];
    return { isEqual: false, summary: `the real Helm fails, ${verdict}`, differences };
  }
  if (lab.exitCode !== 0) return { isEqual: false, summary: 'only the lab fails', differences: [lab.stderr.trim()] };
  const [real, again, ours] = [fieldsOf(first.stdout), fieldsOf(second.stdout).fields, fieldsOf(lab.stdout).fields];
  const changing = new Set([...real.fields].filter(([path, value]) => again.get(path) !== value).map(([path]) => path));
  const differences = [...new Set([...real.fields.keys(), ...ours.keys()])]
    .filter((path) => (changing.has(path) ? again.has(path) && !ours.has(path) : real.fields.get(path) !== ours.get(path)))
    .map((path) => path + excerpts(real.fields.get(path), ours.get(path)));
  const details = [
    `${real.count} objects`,
    changing.size > 0 && `${changing.size} fields ignored because they change between real runs`,
    differences.length > 0 && `${differences.length} fields differ`,
    first.stdout === lab.stdout && 'the same text',
  ];
  return { isEqual: differences.length === 0, summary: details.filter(Boolean).join(', '), differences };
}

/** Checks the real Helm's version, and runs a task with a small simulated cluster. */
export async function withBothHelms<Result>(task: (student: Student) => Promise<Result>): Promise<Result> {
  const version = runRealHelm(['version', '--short']).stdout.trim();
  if (!version.startsWith(HELM_VERSION)) throw new Error(`helm is ${version}, but the lab follows ${HELM_VERSION}x.`);
  const student = await bootedCluster('helm-template', { kubernetesVersion: RECORDED_RELEASE, controlPlanes: 1, workers: 0 });
  return task(student).finally(() => student.lab.close());
}

/** Renders each case with both programs. `show` limits the differences that are listed for a case. */
export async function compareTemplates(student: Student, cases: readonly TemplateCase[], show: number): Promise<Report> {
  const lines: string[] = [];
  let [equal, uploaded] = [0, ''];
  for (const { chart, valuesFiles, args } of cases) {
    const commandLine = (path: string, files: readonly string[]): string[] => [
      'template',
      path,
      ...files.flatMap((file) => ['-f', file]),
      ...args,
    ];
    const realArgs = commandLine(resolve(chart), valuesFiles);
    const first = runRealHelm(realArgs);
    const apart = sleep(RUNS_APART_MS);
    if (uploaded !== chart) {
      await student.sh('rm -rf chart');
      await upload(student, chart, 'chart');
      uploaded = chart;
    }
    const copies = valuesFiles.map((_, index) => `values-${index}.yaml`);
    for (const [index, file] of valuesFiles.entries()) await upload(student, file, copies[index]!);
    const lab = await runInLab(student, `helm ${commandLine('./chart', copies).map(quoteForShell).join(' ')}`);
    const second = lab.stdout === first.stdout ? first : await apart.then(() => runRealHelm(realArgs));
    const { isEqual, summary, differences } = compareOutputs(first, second, lab);
    if (isEqual) equal++;
    const name = [resolve(chart), ...valuesFiles].map((path) => basename(path)).join(' + ');
    lines.push(`${isEqual ? 'equal    ' : 'DIFFERENT'} ${name}: ${summary}`, ...differences.slice(0, show).map((text) => `  ${text}`));
  }
  return { isPassed: equal === cases.length, lines: [...lines, `${equal} of ${cases.length} renderings have the same objects.`] };
}

/** Compares every version of every chart in the lab's repository, and the chart that `helm create` makes. */
export async function compareOwnCharts(student: Student, show: number): Promise<Report> {
  await student.sh(`mkdir -p ~/own; cd ~/own; helm create starter && helm package starter && rm -r starter`);
  await student.sh(`helm repo add lab ${CHART_REPOSITORY_URL}`);
  const published = JSON.parse(await student.sh('helm search repo --versions --devel -o json')) as { name: string; version: string }[];
  for (const { name, version } of published) await student.sh(`helm pull ${name} --version ${version}`);
  const names = (await student.sh('ls; cd')).trim().split('\n');
  const directory = mkdtempSync(join(tmpdir(), 'helm-charts-'));
  try {
    for (const name of names)
      writeFileSync(join(directory, name), await student.settle(student.lab.files.read(`own/${name}`), COMMAND_LIMIT_MS, name));
    const cases = names.map((name) => ({ chart: join(directory, name), valuesFiles: [], args: ['--include-crds'] }));
    return await compareTemplates(student, cases, show);
  } finally {
    rmSync(directory, { recursive: true });
  }
}
