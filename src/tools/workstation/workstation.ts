/** The learner's workstation runs shell sessions, terminals and the page's HTTP requests as processes on its own machine. */
import type { downloads, workstation } from '#contracts';
import { createPipe, createRpcClient, type Importer, type Machine, type Process, type SpawnOptions, type Stop } from '#host';
import { renewObjectCertificates, type PlannedCluster } from '#provisioning';
import { createShellSession, keepShell, RESTARTABLE, type Completer, type Programs } from '#shell';
import { errorMessage, sendNumbered } from '#stdlib';
import { ACCOUNTS, type Account } from './accounts.ts';
import type { provideAddonFiles } from './addon-files.ts';
import { WorkstationCourse } from './course/course.ts';
import { reportLocalhost } from './course/localhost-status.ts';
import { serveFiles } from './files/operations.ts';
import { NEWEST_ADDON, startAddons, withStorageClass } from './install-addons.ts';
import { awaitClusterReady, awaitAnswer } from './readiness.ts';
import { createFetches, createRequestClients } from './requests.ts';
import type { provideSamples, untouchedSampleFolders } from './samples.ts';
import { createScripts } from './scripts.ts';
import { OutputBuffer } from './output-buffer.ts';
import { createTerminals, textWriter, type HeldShell } from './terminals.ts';
import { serveVisits } from './visitors/serve-visits.ts';

/** The workstation's interface to the lab. */
export type Workstation = workstation.WorkstationManagement;

/** The software that the cluster installs on the workstation. */
export interface WorkstationSoftware {
  /** Returns the programs for a new shell session. */
  readonly programs: () => Programs;
  /** The account that the shells run as. */
  readonly user: keyof typeof ACCOUNTS;
  /** Completes the arguments of these programs. */
  readonly completer: Completer;
  /** Imports the files of the home directory, all in one download. */
  readonly homeFiles: Importer<{
    /** The text of each file in ~/addons, by the add-on's name. */
    readonly addonManifests: Readonly<Record<string, string>>;
    readonly provideAddonFiles: typeof provideAddonFiles;
    readonly provideSamples: typeof provideSamples;
    readonly untouchedSampleFolders: typeof untouchedSampleFolders;
  }>;
}

/**
 * Returns the processes that a user can list and signal. Each shell session runs in a "holder" process. The holder's commands are included
 * unless `isHidden`, but the holder itself isn't, because killing it would leave its terminal hanging.
 */
function commandsUnder(init: Process, isHidden: (holderPid: number) => boolean): NonNullable<Process['userProcesses']> {
  const kernel = init.kernel!;
  const processes = () => {
    const commands = kernel.processes().filter(({ parentPid }) => parentPid > init.pid);
    const parents = new Map(commands.map(({ pid, parentPid }) => [pid, parentPid]));
    const holderOf = (pid: number): number => (parents.has(pid) ? holderOf(parents.get(pid)!) : pid);
    return commands.filter(({ pid }) => !isHidden(holderOf(pid)));
  };
  return { processes, signal: (pid, signal) => processes().some((info) => info.pid === pid) && kernel.signal(pid, signal) };
}

/** Starts a shell in its own "holder" process. A `private` shell's commands aren't visible to other shells. */
type StartShell = (checkpointKey: string, kind: 'terminal' | 'shared' | 'private') => Promise<HeldShell>;

function createShells(
  init: Process,
  account: Account,
  outside: Pick<SpawnOptions, 'uplink' | 'loopbackFallback'>,
  programs: () => Programs,
): StartShell {
  const privatePids = new Set<number>();
  return async (checkpointKey, kind) => {
    const holder = await new Promise<{ process: Process; end: HeldShell['end'] }>((resolve) => {
      const hold = (process: Process) => new Promise<number>((end) => resolve({ process, end }));
      const userProcesses = commandsUnder(init, (other): boolean => other !== pid && privatePids.has(other));
      const options = { name: 'bash', argv: ['bash'], isUser: true, checkpointKey, env: account.environment, cwd: account.home };
      const { pid } = init.spawn(hold, { ...options, ...(account.isPrivileged ? { privileged: true } : { userProcesses }), ...outside });
      if (kind === 'private') privatePids.add(pid);
    });
    const shell = createShellSession(holder.process, { programs: programs() });
    shell.state.isInteractive = kind === 'terminal';
    return { shell, kept: await keepShell(shell), end: holder.end };
  };
}

/** The output limit for one `lab.run` call, which collects all output in memory. */
const RUN_OUTPUT_MEBIBYTES_MAX = 64;

type OnOutput = (fd: 1 | 2, text: string) => Promise<void>;

/** Forwards output up to the limit. Then it prints one notice and calls `interrupt`. */
function limitedOutput(onOutput: OnOutput, interrupt: () => void): OnOutput {
  let left = RUN_OUTPUT_MEBIBYTES_MAX * 1024 ** 2;
  return (fd, text) => {
    if (left < 0) return Promise.resolve();
    left -= text.length;
    if (left >= 0) return onOutput(fd, text);
    interrupt();
    return onOutput(2, `bash: interrupted: the output exceeds the lab's limit of ${RUN_OUTPUT_MEBIBYTES_MAX} MiB\n`);
  };
}

const SESSION = 'session/';

function createRuns(init: Process, startShell: StartShell, course: WorkstationCourse | undefined): Pick<Workstation, 'run' | 'interrupt'> {
  const sessions = new Map<string, Promise<HeldShell>>();
  const runs = new Map<string, AbortController>();
  const sessionOf = (name: string): Promise<HeldShell> => {
    // Make named sessions private. Lessons, add-ons and views use them, and a learner's `pkill kubectl` must not end their commands.
    const known = sessions.get(name) ?? startShell(SESSION + name, name === 'default' ? 'shared' : 'private');
    sessions.set(name, known);
    return known;
  };
  for (const key of init.kernel!.resumable(SESSION, RESTARTABLE)) void sessionOf(key.slice(SESSION.length));
  return {
    async run(id, line, { stdin, session = 'default' }, onOutput) {
      const aborter = new AbortController();
      runs.set(id, aborter);
      if (course?.copying) {
        await Promise.race([course.copying, new Promise<void>((resolve) => aborter.signal.addEventListener('abort', () => resolve()))]);
        if (aborter.signal.aborted && runs.delete(id)) return { exitCode: 130 };
      }
      const { shell, end } = await sessionOf(session);
      const input = createPipe();
      const buffer = new OutputBuffer(onOutput);
      // Drop output that arrives after the run has ended, as a background job's can, because the caller no longer listens.
      const output = limitedOutput(
        (fd, text) => (runs.has(id) ? buffer.write(fd, text) : Promise.resolve()),
        () => aborter.abort(),
      );
      try {
        const given = stdin === undefined ? undefined : input.reader;
        if (stdin !== undefined) {
          // Ignore a failed write, because the command may exit without reading all of its input.
          input.writer.write(stdin).catch(() => undefined);
          input.writer.close();
        }
        const exitCode = await shell.run(line, {
          ...(given && { stdin: given }),
          stdout: textWriter((text) => output(1, text)),
          stderr: textWriter((text) => output(2, text)),
          signal: aborter.signal,
        });
        if (shell.hasExited && sessions.delete(session)) end(exitCode);
        return { exitCode };
      } finally {
        runs.delete(id);
        await buffer.flush();
      }
    },
    interrupt(id) {
      runs.get(id)?.abort();
      return Promise.resolve();
    },
  };
}

/** The delay before a saved file is synced to disk, so that a burst of writes shares one sync. */
const SAVE_MS = 20;
/**
 * The sync delay grows by 1 ms per this many bytes of the file. Each sync stores the whole file, so a large growing file is stored less
 * often.
 */
const SAVED_BYTES_PER_MS = 1_024;

/** Syncs the home directory soon after every change, so that the learner's files survive a crash of the browser tab. */
function syncHomeOnChange({ files, clock, telemetry }: Process, { watched }: Account): void {
  let scheduled: { readonly atMs: number; readonly stop: Stop } | undefined;
  files.watch(watched, (path) => {
    const waitMs = SAVE_MS + Math.floor((files.stat(path, { follow: false })?.sizeBytes ?? 0) / SAVED_BYTES_PER_MS);
    const atMs = clock.monotonicMs() + waitMs;
    if (scheduled && scheduled.atMs <= atMs) return;
    scheduled?.stop();
    const stop = clock.after(waitMs, () => {
      scheduled = undefined;
      files.sync().catch((error: unknown) => telemetry.log('error', `the home directory could not be saved: ${errorMessage(error)}`));
    });
    scheduled = { atMs, stop };
  });
}

export async function createWorkstation(
  machine: Machine,
  init: Process,
  { signersWith, isInCloud, storageClass }: PlannedCluster,
  { programs, completer, homeFiles, user }: WorkstationSoftware,
  settings?: workstation.Course,
): Promise<Workstation> {
  const { files, network, clock } = init;
  const account = ACCOUNTS[user];
  const { home } = account;
  if (!files.stat(home)) files.makeDirectory(home, { recursive: true });
  syncHomeOnChange(init, account);
  const { isResumed } = init.checkpoint;
  if (!isResumed || !files.stat(NEWEST_ADDON)) {
    const loaded = await machine.loadModule(homeFiles);
    if (account.hasSamples && !isResumed) loaded.provideSamples(files, home);
    loaded.provideAddonFiles(files, account.hasSamples ? home : undefined, withStorageClass(loaded.addonManifests, storageClass));
  }
  const clients = createRequestClients(init, `${home}/.kube/config`);
  let askLab: workstation.AskLab = () => Promise.reject(new Error('the workstation is not connected to the lab'));
  const ask: workstation.AskLab = (request) => askLab(request);
  const course = settings && new WorkstationCourse(settings, { machine, init, home, askLab: ask, client: clients.pageClient });
  if (settings?.servicesOnLocalhost && !isInCloud) void reportLocalhost(clients.pageClient, clock);
  const afterCopy = <T>(work: () => Promise<T>): Promise<T> => course?.copying?.then(work) ?? work();
  let askForFile: downloads.NumberedUplink = () => Promise.resolve(undefined);
  const uplink = sendNumbered((id, request?: downloads.Request) => askForFile(id, request));
  const outside = { uplink: course?.wrapUplink(uplink) ?? uplink, loopbackFallback: course?.loopbackFallback };
  const startShell = createShells(init, account, outside, programs);
  const runScript = createScripts(init, account, outside, programs);
  const runs = createRuns(init, startShell, course);
  const terminals = createTerminals(init, (key) => startShell(key, 'terminal'), completer);
  const fileOperation = serveFiles(machine, init, home);
  return {
    connectLab(...connected) {
      [askLab, askForFile] = connected;
      return Promise.resolve();
    },
    copyCourse: async () => course?.copy(),
    sampleFolders: async () => (await machine.loadModule(homeFiles)).untouchedSampleFolders(files, home),
    ...runs,
    runScript: (...args) => afterCopy(() => runScript(...args)),
    ...terminals,
    openTerminal: (...args) => afterCopy(() => terminals.openTerminal(...args)),
    ...createFetches(clients),
    ...serveVisits(init, clients.kubeconfig),
    fileOperation: (...args) => afterCopy(() => fileOperation(...args)),
    awaitReady: async (expected) => awaitClusterReady(init, clients.pageClient(), expected),
    awaitAnswer: async (withinMs, atLeastMs) =>
      (await Promise.all([awaitAnswer(init, clients.pageClient, withinMs), atLeastMs && clock.sleep(atLeastMs)]))[0],
    async startAddons(names, expected) {
      const { addonManifests } = await init.load(homeFiles);
      return startAddons(
        { init, client: clients.pageClient(), run: runs.run, addonManifests: withStorageClass(addonManifests, storageClass) },
        names,
        expected,
      );
    },
    renewObjectCertificates: (authorities) => renewObjectCertificates(init, clients.pageClient, signersWith(authorities)),
    async dialCall(address, port, method, request) {
      const rpc = createRpcClient(network, clock, address, port);
      try {
        return await rpc.call(method, request);
      } finally {
        rpc.close();
      }
    },
  };
}
