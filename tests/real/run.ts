/** `npm run test:real`: compares the lab with a real control plane. docs/contribute/TESTING.md explains the report. */
import { parseArgs } from 'node:util';
import { errorMessage } from '#stdlib';
import { MINORS, releaseNamed, type Minor } from '#releases';
import { baseNames } from './bases.ts';
import { BASH_PROGRAMS, recordBash, reportBash } from './bash.ts';
import { recordBootstrap, reportBootstrap } from './bootstrap.ts';
import { BROKEN_PROGRAMS, recordBroken, replayBroken, reportBroken, statesMatching, updateBroken } from './broken/compare.ts';
import { describeCase } from './cases.ts';
import { reportScenarios, runScenarios, writeEndings, type Ending } from './controllers.ts';
import { reportCosts } from './costs.ts';
import { describeOnReal, reportDescriptions, writeDescriptions } from './describe.ts';
import { DESIGN_FLAGS, designsOnReal, reportDesigns, writeDesignEndings } from './designs.ts';
import { discover, discoveryDifferences } from './discovery.ts';
import { playDisks, playDisksInLab, reportDisks, writeDisks, type Results } from './disks/compare.ts';
import { ETCDCTL_PROGRAMS, recordEtcdctl, reportEtcdctl } from './etcdctl.ts';
import { recordMembership, reportMembership } from './etcd-membership/compare.ts';
import { FAILOVER_PROGRAMS, recordFailover, replayFailover, reportFailover, updateFailover } from './failover/compare.ts';
import type { Fault } from './failover/fault.ts';
import { FAULTS } from './failover/faults.ts';
import { PARTITION_PROGRAMS, partitionsMatching, recordPartitions, reportPartitions } from './partitions/compare.ts';
import { runFakeKubelets } from './fake-kubelets.ts';
import { compareFlags } from './flags.ts';
import { flowControlOnReal, reportFlowControl, writeFlowControl } from './flow-control.ts';
import type { Observations } from './flow-control-probe.ts';
import { recordHelmCases } from './helm-cases.ts';
import { comparePackages } from './helm-packages.ts';
import { recordReleases, reportReleases } from './helm-releases.ts';
import { recordKubectl, reportKubectl } from './kubectl.ts';
import { recordKustomize, reportKustomize } from './kustomize/compare.ts';
import { recordHelmServer, reportHelmServer } from './helm-server.ts';
import { compareOwnCharts, withBothHelms } from './helm-template.ts';
import { RECORDED_VERSION, startLab } from './lab-server.ts';
import { generateOptionsCases } from './options-cases.ts';
import { recordOptions, reportOptions } from './options.ts';
import { reportRealControllers } from './real-controllers.ts';
import { printOnReal, reportPrinters, writePrinters } from './printers/compare.ts';
import { API_SERVER_PROGRAMS, CONTROLLER_PROGRAMS, startRealServer, type RealOptions, type RealServer } from './real-server.ts';
import { formatDifference, reportRequests, type Report } from './report.ts';
import { compareLive, isAnswered, record, type Selection } from './requests.ts';
import { listDifferences, replaySample, writeDifferences, writeSample } from './sample.ts';
import { findProgram } from './sandbox.ts';
import { RECORDED_SCENARIOS, SCENARIOS } from './scenarios.ts';
import { fetchBody, type Server } from './server.ts';
import { generateCases } from './shell/case.ts';
import { recordComparison, reportCases } from './shell/compare.ts';
import { SHELL_COMPARISONS } from './shell/comparisons.ts';
import { recordShellErrors, reportShellErrors } from './shell-errors.ts';
import { recordVim, reportVim } from './vim.ts';
import { recordYq, reportYq } from './yq.ts';

const USAGE = `Usage: npm run test:real -- [options]
  --version X.Y  the Kubernetes release of the lab and of the real programs (default ${RECORDED_VERSION})
  --seed TEXT    the seed of the generated requests and keys (default 1)
  --cases N      how many requests or shell lines to generate (default 4000), and how many edits (default 300)
  --only REGEXP  the parts, bases or scenarios to run
  --show N       how many groups of differences, and differences per scenario, to print (default 20)
  --port N       the first of three ports for the real servers (default: any free ones)
  --replay       compare with the recorded sample, which needs no binaries
  --update       like --replay, and rewrite the list of the sample's differences
  --record       record the sample again, and rewrite that list
                 (with --only and any part but requests, costs, packages and flags: record that part instead)
                 (these three also take --only failover, or --only failover/REGEXP for some of its faults,
                 and likewise --only broken or --only broken/REGEXP)

The parts allow no difference, unless they name a target:
  requests       creates, updates, patches, subresources, tables and field selectors, made from bases.yaml (targets in the report)
  controllers    scenarios on the real controller manager and scheduler, with fake kubelets (three minutes; Events are only reported)
  bootstrap      the objects that a new API server creates
  options        selectors, and list, watch and delete options (99%)
  flow-control   classification, seats, borrowing and bursts (90 seconds; shares of rejections within 10 points)
  takeover       the real scheduler and controller manager run the lab, and must log no error
  designs        what a lost or drained node does to the pods of the drill's worker node designs (three minutes)
  disks          attaching, detaching and the out-of-service taint, with fake kubelets and a fake attacher (ten minutes)
  failover       faults of a highly available control plane, only if --only names it
                 (the listed differences; about 75 minutes; needs Linux, 1.33, and 18 ports per cluster from --port or 22000)
  partitions     partitions and recoveries, only if --only names it or partitions/REGEXP (15 minutes; needs Linux and 1.33)
  broken         components that lack something they depend on, only if --only names it
                 (the listed differences; about 30 seconds per state; needs Linux and 1.33)
  costs          CPU time and memory of the API server and etcd (within a factor of 4; needs Linux and 1.33)
  describe       kubectl describe, for every kind with its own describer
  printers       output formats, pods' columns and ApplySets (99%)
  kubectl        KYAML, kuberc files and generated manifests (needs kubectl 1.34)
  kustomize      the objects of generated kustomizations, 1000 by default (99%; needs kubectl 1.33)
  flags          the commands and flags of kubectl and kubeadm
  etcdctl        the transcripts marked "# recorded:"
  membership     sequences of etcd's membership changes, restarts and restores, 12 by default (two minutes; 180 ports from --port or 21000)
  charts         helm template of the lab's charts
  packages       helm create, show, package, dependency, repo and search
  helm-server    Helm's install, upgrade and rollback on a real control plane (five minutes)
  releases       the real Helm over the bridge, alone and in turns with the lab's (five minutes)
  yq             the command lines in yq-cases.yaml
  bash           the screen and cursor after fixed dialogues, and after generated editing keys (98%)
  vim            the saved file after generated edits (98%)
  shell-errors   output and status after an error in bash, dash and ash, apart from the listed differences
  ${SHELL_COMPARISONS.map(({ name }) => name).join(', ')}
                 output, errors, status and files of generated command lines (99%)`;

const SAMPLE = { seed: 'sample', count: 800 };
const PORT_MAX = 65533;

interface Options extends Pick<RealOptions, 'flags' | 'controllerFlags'> {
  readonly version: Minor;
  readonly show: number;
  readonly port: number | undefined;
}

interface Part {
  readonly name: string;
  readonly programs: readonly string[];
  run(): Promise<Report>;
}

function parseInteger(flag: string, text: string, min: number, max = 1_000_000): number {
  if (/^\d+$/.test(text) && Number(text) >= min && Number(text) <= max) return Number(text);
  throw new Error(`--${flag} must be a whole number from ${min} to ${max}, not "${text}".`);
}

function requirePrograms(programs: readonly string[]): void {
  const missing = [...new Set(programs)].filter((program) => !findProgram(program));
  if (missing.length > 0)
    throw new Error(`This test needs ${missing.join(', ')} on the PATH; docs/contribute/TESTING.md explains how to install them.`);
}

async function withRealServer<T>(
  hasControllers: boolean,
  { port, version, flags, controllerFlags }: Options,
  task: (real: RealServer) => Promise<T>,
): Promise<T> {
  const real = await startRealServer({ hasControllers, port, flags, controllerFlags });
  try {
    const { gitVersion } = await fetchBody<{ gitVersion: string }>(real, { path: '/version' });
    if (!gitVersion.startsWith(`v${version}.`)) throw new Error(`kube-apiserver is ${gitVersion}, but --version is ${version}.`);
    console.log(`kube-apiserver ${gitVersion} is ready.`);
    return await task(real);
  } finally {
    await real.close();
  }
}

async function compareRequests(real: Server, selection: Selection, { show, version }: Options): Promise<Report> {
  const lab = await startLab({ hasControllers: false, version });
  const resources = await discover(real);
  const discovery = discoveryDifferences(resources, await discover(lab));
  const results = await compareLive(real, lab, selection).finally(lab.close);
  const unanswered = results.filter((result) => !isAnswered(result));
  const { lines, isPassed } = reportRequests(results.filter(isAnswered), show);
  return {
    isPassed,
    lines: [
      `Discovery lists ${resources.length} resources and subresources, with ${discovery.length} differences.`,
      ...discovery.slice(0, show).flatMap(formatDifference),
      ...unanswered.map(
        ({ testCase, real }) => `Left out, because the real server didn't respond (${real.message}): ${describeCase(testCase)}`,
      ),
      '',
      ...lines,
    ],
  };
}

async function runRealScenarios(names: readonly string[], options: Options): Promise<Ending[]> {
  const [fromReal] = await withRealServer(true, options, (real) => {
    const finished = new AbortController();
    return Promise.all([runScenarios(real, names).finally(() => finished.abort()), runFakeKubelets(real, finished.signal)]);
  });
  console.log('The real cluster has finished the scenarios.');
  return fromReal;
}

async function compareControllers(names: readonly string[], options: Options): Promise<Report> {
  const fromReal = await runRealScenarios(names, options);
  const lab = await startLab({ hasControllers: true, version: options.version });
  return reportScenarios(names, fromReal, await runScenarios(lab, names).finally(lab.close), options.show);
}

const realFlowControl = (options: Options): Promise<Observations> =>
  flowControlOnReal((flags, task) => withRealServer(false, { ...options, flags }, task));

const realDesigns = (options: Options): ReturnType<typeof designsOnReal> =>
  withRealServer(true, { ...options, ...DESIGN_FLAGS }, designsOnReal);

const realDisks = (options: Options): Promise<Results> => withRealServer(true, options, (real) => playDisks(real, Date.now));

async function reportFlags({ version }: Options): Promise<Report> {
  const differences = await compareFlags(releaseNamed(version));
  return { isPassed: differences.length === 0, lines: [...differences, `${differences.length} commands and flags differ.`] };
}

function apiServerParts(seed: string, count: number, options: Options): Part[] {
  const { version, show } = options;
  const part = (name: string, task: (real: RealServer) => Promise<Report>): Part => ({
    name,
    programs: API_SERVER_PROGRAMS,
    run: () => withRealServer(false, options, task),
  });
  return [
    part('bootstrap', (real) => reportBootstrap(real, version, show)),
    part('options', (real) => reportOptions(real, version, generateOptionsCases(seed, count), show)),
    { name: 'takeover', programs: CONTROLLER_PROGRAMS, run: () => reportRealControllers(version, show) },
    {
      name: 'designs',
      programs: [...API_SERVER_PROGRAMS, ...CONTROLLER_PROGRAMS, 'kubectl'],
      run: () => realDesigns(options).then(reportDesigns),
    },
    {
      name: 'disks',
      programs: [...API_SERVER_PROGRAMS, ...CONTROLLER_PROGRAMS],
      run: async () => reportDisks(await realDisks(options), await playDisksInLab(version)),
    },
  ];
}

/**
 * The part runs only if it's named, because it needs more programs and one release. A fault's ID counts only after "failover/", because it
 * may contain the name of another part.
 */
function faultsMatching(only: RegExp): readonly Fault[] {
  if (only.source.includes('failover') && only.test('failover')) return FAULTS;
  return only.source.startsWith('failover') ? FAULTS.filter(({ id }) => only.test(`failover/${id}`)) : [];
}

function selectParts(only: RegExp, seed: string, count: number | undefined, options: Options): Part[] {
  const select = (part: string, names: string[]): string[] => names.filter((name) => only.test(part) || only.test(name));
  const bases = select('requests', baseNames(options.version));
  const scenarios = select('controllers', Object.keys(SCENARIOS));
  const parts: Part[] = [];
  if (bases.length > 0) {
    parts.push({
      name: 'requests',
      programs: API_SERVER_PROGRAMS,
      run: () =>
        withRealServer(false, options, (real) => compareRequests(real, { seed, count: count ?? 4_000, baseNames: bases }, options)),
    });
  }
  if (scenarios.length > 0) {
    const programs = [...API_SERVER_PROGRAMS, ...CONTROLLER_PROGRAMS];
    parts.push({ name: 'controllers', programs, run: () => compareControllers(scenarios, options) });
  }
  parts.push(...apiServerParts(seed, count ?? 2_000, options).filter(({ name }) => only.test(name)));
  if (only.test('describe')) {
    const run = async (): Promise<Report> => reportDescriptions(await withRealServer(false, options, describeOnReal), options.show);
    parts.push({ name: 'describe', programs: [...API_SERVER_PROGRAMS, 'kubectl'], run });
  }
  if (only.test('printers')) {
    const run = async (): Promise<Report> =>
      reportPrinters(await withRealServer(false, options, (real) => printOnReal(real, seed, count ?? 1_000)), options.show);
    parts.push({ name: 'printers', programs: [...API_SERVER_PROGRAMS, 'kubectl', 'bash', 'timeout'], run });
  }
  if (only.test('flow-control')) {
    const run = async (): Promise<Report> => reportFlowControl(options.version, await realFlowControl(options));
    parts.push({ name: 'flow-control', programs: API_SERVER_PROGRAMS, run });
  }
  const faults = faultsMatching(only);
  if (faults.length > 0)
    parts.push({ name: 'failover', programs: FAILOVER_PROGRAMS, run: () => reportFailover(faults, seed, options.port) });
  const partitions = partitionsMatching(only);
  if (partitions.length > 0) parts.push({ name: 'partitions', programs: PARTITION_PROGRAMS, run: () => reportPartitions(partitions) });
  const states = statesMatching(only);
  if (states.length > 0) parts.push({ name: 'broken', programs: BROKEN_PROGRAMS, run: () => reportBroken(states) });
  if (only.test('costs'))
    parts.push({ name: 'costs', programs: API_SERVER_PROGRAMS, run: () => withRealServer(false, options, reportCosts) });
  if (only.test('etcdctl')) parts.push({ name: 'etcdctl', programs: ETCDCTL_PROGRAMS, run: () => reportEtcdctl(options.show) });
  if (only.test('membership'))
    parts.push({ name: 'membership', programs: ['etcd', 'etcdctl'], run: () => reportMembership(seed, count ?? 12, options) });
  if (only.test('packages')) parts.push({ name: 'packages', programs: ['helm'], run: () => withBothHelms(comparePackages) });
  if (only.test('kubectl')) parts.push({ name: 'kubectl', programs: ['kubectl', 'bash'], run: reportKubectl });
  if (only.test('kustomize'))
    parts.push({ name: 'kustomize', programs: ['kubectl'], run: () => reportKustomize(seed, count ?? 1_000, options.show) });
  if (only.test('releases')) parts.push({ name: 'releases', programs: ['helm'], run: () => reportReleases(options.show) });
  if (only.test('helm-server')) {
    const run = (): Promise<Report> => withRealServer(true, options, (real) => reportHelmServer(real, options.show));
    parts.push({ name: 'helm-server', programs: ['helm', 'kubectl', ...API_SERVER_PROGRAMS, ...CONTROLLER_PROGRAMS], run });
  }
  if (only.test('flags')) parts.push({ name: 'flags', programs: ['kubectl', 'kubeadm'], run: () => reportFlags(options) });
  if (only.test('charts'))
    parts.push({ name: 'charts', programs: ['helm'], run: () => withBothHelms((student) => compareOwnCharts(student, options.show)) });
  const keys = { seed, count: count ?? 300, show: options.show };
  if (only.test('bash')) parts.push({ name: 'bash', programs: BASH_PROGRAMS, run: () => reportBash(keys) });
  if (only.test('vim')) parts.push({ name: 'vim', programs: ['vim'], run: () => reportVim(keys) });
  if (only.test('yq')) parts.push({ name: 'yq', programs: ['yq'], run: () => reportYq(options.show) });
  if (only.test('shell-errors')) parts.push({ name: 'shell-errors', programs: ['bash', 'dash', 'busybox'], run: reportShellErrors });
  for (const comparison of SHELL_COMPARISONS.filter(({ name }) => only.test(name))) {
    const run = (): Promise<Report> => reportCases(comparison, generateCases(comparison, seed, count ?? 4_000), options.show);
    parts.push({ name: comparison.name, programs: ['bash', 'dash', 'busybox', 'timeout', ...comparison.programs], run });
  }
  if (parts.length === 0) throw new Error(`No part, base or scenario matches ${only}.`);
  return parts;
}

async function runParts(parts: readonly Part[]): Promise<boolean> {
  requirePrograms(parts.flatMap(({ programs }) => programs));
  const failed: string[] = [];
  for (const { name, run } of parts) {
    console.log(`== ${name}`);
    const { lines, isPassed } = await run();
    console.log(`${lines.join('\n')}\n`);
    if (!isPassed) failed.push(name);
  }
  console.log(`${parts.length - failed.length} passed, ${failed.length} failed${failed.length > 0 ? ` (${failed.join(', ')})` : ''}`);
  return failed.length === 0;
}

async function recordSample(options: Options): Promise<void> {
  requirePrograms(API_SERVER_PROGRAMS);
  const observations = await withRealServer(false, options, (real) => record(real, { ...SAMPLE, baseNames: baseNames(options.version) }));
  writeSample(options.version, observations);
}

async function recordPart(name: string, options: Options): Promise<boolean> {
  const recorders: Record<string, () => unknown> = {
    controllers: async () => writeEndings(RECORDED_SCENARIOS, await runRealScenarios(RECORDED_SCENARIOS, options)),
    designs: async () => writeDesignEndings(await realDesigns(options)),
    disks: async () => writeDisks(await realDisks(options)),
    describe: async () => writeDescriptions(await withRealServer(false, options, describeOnReal)),
    'flow-control': async () => writeFlowControl(options.version, await realFlowControl(options)),
    bootstrap: () => withRealServer(false, options, (real) => recordBootstrap(real, options.version)),
    options: () => withRealServer(false, options, (real) => recordOptions(real, options.version)),
    printers: async () => writePrinters(await withRealServer(false, options, printOnReal)),
    etcdctl: recordEtcdctl,
    membership: () => recordMembership(options.port),
    charts: recordHelmCases,
    releases: recordReleases,
    'helm-server': () => withRealServer(true, options, recordHelmServer),
    kubectl: recordKubectl,
    kustomize: recordKustomize,
    bash: recordBash,
    vim: recordVim,
    yq: recordYq,
    'shell-errors': recordShellErrors,
    ...Object.fromEntries(SHELL_COMPARISONS.map((comparison) => [comparison.name, () => recordComparison(comparison)])),
  };
  if (!Object.hasOwn(recorders, name)) throw new Error(`With --record, --only takes one of ${Object.keys(recorders).join(', ')}.`);
  if (name === 'controllers' && options.version !== RECORDED_VERSION)
    throw new Error(
      `The controllers' recording is replayed on ${RECORDED_VERSION}, so it can't be made with --version ${options.version}.`,
    );
  requirePrograms(selectParts(new RegExp(`^${name}$`), '', 0, options).flatMap(({ programs }) => programs));
  await recorders[name]!();
  console.log('The recording is written. Read its diff before you commit it.');
  return true;
}

async function recordPartitionsMatching(only: string): Promise<boolean> {
  const faults = partitionsMatching(new RegExp(only));
  if (faults.length === 0) throw new Error(`No fault matches ${only}.`);
  requirePrograms(PARTITION_PROGRAMS);
  await recordPartitions(faults);
  console.log('The recording is written. Read its diff before you commit it.');
  return true;
}

async function withFailoverRecording(
  only: string,
  { seed, cases, update, record }: { seed?: string; cases?: string; update?: boolean; record?: boolean },
  { port }: Options,
): Promise<boolean> {
  const faults = faultsMatching(new RegExp(only));
  if (faults.length === 0) throw new Error(`No fault matches ${only}.`);
  const isWriting = update ?? record ?? false;
  if (cases !== undefined || (isWriting && seed !== undefined))
    throw new Error('The faults take no --cases, and --seed only with --replay.');
  if (record) {
    requirePrograms(FAILOVER_PROGRAMS);
    await recordFailover(faults, port);
  }
  const { lines, isPassed } = await (isWriting ? updateFailover(faults) : replayFailover(faults, seed));
  console.log(lines.join('\n'));
  return isWriting || isPassed;
}

async function withBrokenRecording(
  only: string,
  { seed, cases, update, record }: { seed?: string; cases?: string; update?: boolean; record?: boolean },
): Promise<boolean> {
  const states = statesMatching(new RegExp(only));
  if (states.length === 0) throw new Error(`No state matches ${only}.`);
  if ((seed ?? cases) !== undefined) throw new Error('The states take no --cases or --seed.');
  if (record) {
    requirePrograms(BROKEN_PROGRAMS);
    await recordBroken(states);
  }
  const isWriting = update ?? record ?? false;
  const { lines, isPassed } = await (isWriting ? updateBroken(states) : replayBroken(states));
  console.log(lines.join('\n'));
  return isWriting || isPassed;
}

async function main(): Promise<boolean> {
  const [text, flag] = [{ type: 'string' }, { type: 'boolean' }] as const;
  const { values } = parseArgs({
    options: {
      version: text,
      seed: text,
      cases: text,
      only: text,
      show: text,
      port: text,
      replay: flag,
      update: flag,
      record: flag,
      help: flag,
    },
  });
  if (values.help) {
    console.log(USAGE);
    return true;
  }
  const { seed = '1', cases, only = '', show = '20', port } = values;
  const version = MINORS.find((minor) => minor === (values.version ?? RECORDED_VERSION));
  if (!version) throw new Error(`--version must be one of ${MINORS.join(', ')}, not "${values.version}".`);
  const options = {
    version,
    show: parseInteger('show', show, 0),
    port: port === undefined ? undefined : parseInteger('port', port, 1, PORT_MAX),
  };
  if (!values.replay && !values.update && !values.record)
    return runParts(selectParts(new RegExp(only), seed, cases === undefined ? undefined : parseInteger('cases', cases, 1), options));

  if (only.startsWith('failover')) return withFailoverRecording(only, values, options);
  if (values.record && only.startsWith('partitions') && (values.seed ?? values.cases) === undefined) return recordPartitionsMatching(only);
  if (only.startsWith('broken')) return withBrokenRecording(only, values);
  if (values.record && values.only !== undefined && (values.seed ?? values.cases) === undefined) return recordPart(only, options);
  if ((values.seed ?? values.cases ?? values.only) !== undefined)
    throw new Error("The sample is fixed, so --seed, --cases and --only don't apply.");
  if (values.record) await recordSample(options);
  const results = await replaySample(version);
  const { lines, isPassed } = reportRequests(results, options.show);
  console.log(lines.join('\n'));
  if (!values.update && !values.record) return isPassed;
  const list = listDifferences(results);
  writeDifferences(version, list);
  console.log(`The list now has ${Object.keys(list).length} of the sample's ${results.length} cases.`);
  return true;
}

const exitCode = await main().then(
  (isPassed) => (isPassed ? 0 : 1),
  (error: unknown) => {
    console.error(errorMessage(error));
    return 2;
  },
);
// Exiting also ends a control plane that failed halfway through its start. The callback waits until the report is written.
process.stdout.write('', () => process.exit(exitCode));
