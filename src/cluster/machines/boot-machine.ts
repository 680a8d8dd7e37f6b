/** Starts a machine's services and implements the lab's management calls. It's used both in Web Workers and in the simulation. */
import type { management } from '#contracts';
import { type Machine, type Process, type Program, resumeNfsMounts } from '#host';
import {
  certificateControl,
  linkVarRun,
  migrateDisk,
  provideMachineFiles,
  provision,
  writeHostsAndBackends,
  type PlannedCluster,
  type Provisioning,
} from '#provisioning';
import { isKillercoda } from '#releases';
import { createShutdown, Systemd } from '#systemd';
import type { Workstation } from '#workstation';
import { rootShell, TOOL_NAMES } from '../shells/root-shell.ts';
import { componentJournalOf, LAB_COMPONENTS } from '../units/component-journal.ts';
import { joinUnit } from '../units/join-unit.ts';
import { installUnits, programsOf, type LabUnit } from '../units/lab-unit.ts';
import { syslogUnit } from '../units/syslog-unit.ts';
import { systemUnits } from '../units/system-units.ts';
import { resumeComponents } from './as-component.ts';
import { writeInstances } from './cloud-machines.ts';
import { componentLog } from './component-log.ts';
import { followComponents, signalComponent, unitsRunning } from './components.ts';
import { machineDaemons, type RuntimeFactory } from './machine-daemons.ts';
import { setOutsideRoutes } from './outside-routes.ts';
import { followRetiredRole } from './retired-role.ts';
import { installationOn } from './installation.ts';
import { addUnitInspectors } from './unit-inspectors.ts';

/** The platform-independent management calls. Each platform adds its own calls for network links, disk faults and time. */
export type MachineControl = Pick<
  management.MachineManagement,
  | 'signal'
  | 'components'
  | 'counts'
  | 'lifecycles'
  | 'inspect'
  | 'logs'
  | 'clockSkew'
  | 'stepClock'
  | 'planChanged'
  | 'pageCache'
  | 'hold'
  | 'release'
  | 'collect'
  | 'origin'
  | 'startSaving'
  | 'changeCount'
  | 'changeCertificates'
  | 'awaitCertificateCure'
> &
  Partial<Workstation>;

function statusOf(components: ReturnType<Machine['recorder']['components']>): management.ComponentStatus[] {
  return components.map(({ name, state, facts }) => ({
    name,
    state,
    facts,
    ...(facts.leader !== undefined && { leader: facts.leader }),
    ...(facts.raft && { raft: facts.raft }),
  }));
}

/** Everything that changed on a machine since the last call, as one telemetry batch; undefined when nothing did. */
export function takeBatch(machine: Machine, incarnation: number, startedLabMs: number): management.TelemetryBatch | undefined {
  const { components, spans, logs, dropped, changeCount, hasChanged, powerRequest } = machine.takeTelemetry();
  if (components.length + spans.length + logs.length === 0 && !hasChanged && !powerRequest) return undefined;
  return {
    machine: machine.name,
    incarnation,
    atMs: machine.timers.nowMs,
    bootedMs: startedLabMs - machine.startUptimeMs,
    components: statusOf(components),
    spans,
    logs,
    traffic: machine.card.takeTraffic(),
    dropped,
    changeCount,
    ...(powerRequest && { powerRequest }),
  };
}

/** Starts init (PID 1) and resolves to its `Process`. */
function startInit(machine: Machine): Promise<Process> {
  return new Promise((resolve) => {
    machine.spawn(
      (process) => {
        resolve(process);
        return new Promise(() => undefined);
      },
      { name: 'systemd', privileged: true, checkpointKey: 'init' },
    );
  });
}

/** The role-specific parts of a machine: its units, container runtime, tools and extra management calls. */
export interface MachineKind {
  units(boot: management.BootMessage, cluster: PlannedCluster): readonly LabUnit[];
  /** The container runtime, for a node that has it loaded at boot. Other machines load it on first use. */
  readonly runtime?: RuntimeFactory;
  /** The names of the machine's preinstalled tools. The default is `TOOL_NAMES`. */
  readonly tools?: readonly string[];
  /** The programs that logins and services can run, in addition to a node's. */
  readonly extraPrograms?: ReadonlyMap<string, Program>;
  extraCalls?(init: Process, cluster: PlannedCluster): Promise<Partial<Workstation>>;
}

/** The processes that can be restarted without losing any work. */
const IDLE_PROCESSES: readonly string[] = ['pause', 'bash', 'ssh'];

/**
 * Returns a function that applies changes to the cluster's list of machines. It also runs once now, in case the page closed before this
 * machine got the last change.
 */
function planFollower({ files }: Machine, init: Process, boot: management.BootMessage): (provisioning: object) => void {
  const machinesOf = (provisioning: object): Provisioning['machines'] => (provisioning as Provisioning).machines;
  const textOf = (provisioning: object): string =>
    machinesOf(provisioning)
      .map(({ name, address }) => `${name}=${address}`)
      .join();
  let planned: string = init.checkpoint.keep('plan', () => planned) ?? textOf(boot.provisioning);
  const follow = (provisioning: object): void => {
    // Rewrite the files only if a name or address changed, so that powering a machine on or off doesn't undo a user's edits to /etc/hosts.
    if (textOf(provisioning) !== planned) writeHostsAndBackends(files, boot.role, machinesOf(provisioning));
    planned = textOf(provisioning);
  };
  follow(boot.provisioning);
  return follow;
}

/** Whether the machine runs sshd. The workstation does only if the lab has blank hosts, whose setup guides copy files back to it. */
const acceptsLogins = ({ role, provisioning }: management.BootMessage): boolean =>
  role !== 'workstation' || (provisioning as unknown as Provisioning).machines.some((machine) => machine.role === 'host');

/** Returns the state of each port in a list. Without a list, it returns kube-proxy's rules. */
const inspectKernel = ({ kernel, portState }: Machine, ports: unknown): unknown =>
  Array.isArray(ports) ? ports.map(portState) : { serviceRules: kernel.serviceRules('kube-proxy') };

/** Provisions the machine if needed, starts its units and returns its management calls. A resumed machine is paused until `release`. */
export async function bootMachine(kind: MachineKind, machine: Machine, boot: management.BootMessage): Promise<MachineControl> {
  const { isResumed } = machine.origin;
  const cluster = await provision(machine, boot, kind.tools ?? TOOL_NAMES);
  if (!isResumed) provideMachineFiles(machine.files, boot.role, machine.facts);
  migrateDisk(machine.files, machine.facts);
  linkVarRun(machine.files);
  const init = await startInit(machine);
  machine.setHeld(isResumed);
  resumeNfsMounts(init.kernel!);
  writeInstances(machine.files, boot);
  if (!isResumed) setOutsideRoutes(init.kernel!, boot);
  machine.recorder.inspectors.set('kernel', (ports) => inspectKernel(machine, ports));
  machine.recorder.inspectors.set('installation', (programs) => installationOn(machine.files, programs as string[]));
  const systemd = new Systemd(init, machine.recorder, LAB_COMPONENTS);
  followComponents(init, systemd);
  addUnitInspectors(machine, systemd);
  const followPlan = planFollower(machine, init, boot);
  // The runtime reads the latest description at each pull, because it lists the pushed images.
  const latest = { ...boot };
  const daemons = await machineDaemons(machine, init, (create) => create(latest, cluster.configuration.kubernetesVersion), kind.runtime);
  const joining = joinUnit(boot, cluster, systemd);
  const units = [...kind.units(boot, cluster), ...(joining ? [joining] : []), ...(acceptsLogins(boot) ? systemUnits() : [])];
  const services = { services: systemd, journal: componentJournalOf(machine), shutdown: createShutdown(machine, init, systemd) };
  if (isKillercoda((boot.provisioning as unknown as Provisioning).spec)) units.push(syslogUnit(services.journal));
  machine.setPrograms(rootShell(services, new Map([...(kind.extraPrograms ?? []), ...daemons, ...programsOf(units)])).ofFile!);
  systemd.boot(installUnits(machine, units));
  resumeComponents(init);
  followRetiredRole(machine, init, boot);
  return {
    ...(await kind.extraCalls?.(init, cluster)),
    ...certificateControl({ machine, init, systemd, signersWith: cluster.signersWith }),
    signal: (component, signal) => Promise.resolve(signalComponent(machine, systemd, component, signal)),
    async planChanged(provisioning) {
      latest.provisioning = provisioning;
      followPlan(provisioning);
      writeInstances(machine.files, { role: boot.role, provisioning });
      setOutsideRoutes(init.kernel!, { role: boot.role, provisioning });
      await machine.files.sync();
    },
    pageCache: () => Promise.resolve(machine.pageCache()),
    hold(isWhole) {
      machine.setHeld(true);
      machine.snapshots.cut(isWhole);
      const work = machine.sessionProcesses().filter(({ name }) => !IDLE_PROCESSES.includes(name));
      return Promise.resolve({
        usedBytes: machine.usedBytes(),
        changeCount: machine.recorder.changeCount,
        hasWork: work.length > 0,
        hasCommands: work.some(({ isUser }) => isUser),
      });
    },
    release: () => Promise.resolve(machine.setHeld(false)),
    origin: () => Promise.resolve(machine.origin),
    startSaving: async () => machine.autosave?.start(),
    changeCount: () => Promise.resolve(machine.recorder.changeCount),
    collect: () => machine.snapshots.collect(),
    components: () => Promise.resolve(statusOf(machine.recorder.components())),
    lifecycles: () => Promise.resolve([...machine.recorder.lifecycles].map((describe) => describe() as management.Lifecycle)),
    inspect: (component, question) => Promise.resolve(machine.recorder.inspectors.get(component)?.(question)),
    counts: () => Promise.resolve({ ...machine.counts(), openFiles: 0 }),
    logs: (component, tailLines) => Promise.resolve(componentLog(machine, component, unitsRunning(systemd, component)[0]?.name, tailLines)),
    stepClock: (ms) => Promise.resolve(machine.stepClock(ms)),
    clockSkew(skewMs) {
      machine.setClockSkew(skewMs);
      return Promise.resolve();
    },
  };
}
