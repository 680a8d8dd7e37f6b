/**
 * The management channel between lab and machine (comlink): power, process control, dial brokering, time, telemetry. No fault and no
 * pause touches it. Types only; MessagePort is opaque here because only the browser's bodies handle it.
 */

import type { WorkstationManagement } from './workstation.ts';

/** A certificate authority's certificate and private key, as PEM. */
export interface AuthorityFiles {
  readonly certificate: string;
  readonly key: string;
}

/** `renew` reissues what is due. `expire` begins the fault and `heal` ends it; both also renew whatever else is due. */
export type CertificateAction = 'renew' | 'expire' | 'heal';

/** What a machine has to do to the cluster's certificates on its disk. It doesn't keep the keys of the authorities. */
export interface CertificateOrder {
  readonly action: CertificateAction;
  readonly authorities: readonly AuthorityFiles[];
}

/** What a machine is told when it is switched on. */
export interface BootMessage {
  readonly cluster: string;
  readonly machine: string;
  /** The name of its disk. */
  readonly disk: string;
  readonly role: 'control-plane' | 'worker' | 'etcd' | 'load-balancer' | 'workstation' | 'host';
  readonly address: string;
  readonly zone: string;
  readonly seed: string;
  /** How many times this machine was powered on; raised by the lab at each power-on. */
  readonly incarnation: number;
  /** Wall clock at power-on, lab milliseconds. */
  readonly wallMs: number;
  /** `memory` where storage is denied or the lab is ephemeral. */
  readonly storage: 'indexeddb' | 'memory';
  /** What the machine's first boot (cloud-init) must do: role settings, kubeadm configuration … Plain data, read by `cluster/`. */
  readonly provisioning: Readonly<Record<string, unknown>>;
  /** Carried out before any program starts. */
  readonly certificates?: CertificateOrder;
  /** The machine continues from a snapshot, whose disk it has. It runs nothing until it's released. */
  readonly resume?: MachineMemory | undefined;
  /**
   * What a machine of a stored cluster does about its memory. With `save` it keeps a copy on its disk, with `resume` it also starts from
   * that copy, and with `discard` it deletes it.
   */
  readonly memory?: 'resume' | 'save' | 'discard' | undefined;
  /** In a resume, these components start at once, and the others and all containers this much later. */
  readonly startFirst?: { readonly components: readonly string[]; readonly aheadMs: number } | undefined;
  /** Where lazy data of the built lab can be fetched: asset name → absolute URL. */
  readonly assets: Readonly<Record<string, string>>;
}

/** Why a machine of a stored cluster can't resume. */
export type BootReason = 'missing' | 'damaged' | 'too-large' | 'not-saved';

/** How a machine has started, and the faults that it had when its memory was saved. */
export interface MachineOrigin {
  readonly isResumed: boolean;
  readonly bootReason: BootReason | undefined;
  readonly isFrozen: boolean;
  readonly skewMs: number;
}

/** A component of a machine as the lab shows it. */
export interface ComponentStatus {
  readonly name: string;
  readonly state: string;
  readonly leader?: boolean;
  readonly raft?: {
    readonly role: 'follower' | 'pre-candidate' | 'candidate' | 'leader' | 'learner';
    readonly term: number;
    readonly commit: number;
    readonly applied: number;
  };
  readonly facts?: Readonly<Record<string, unknown>>;
}

/** A batch of what a machine says of itself; at most some twenty a second. */
export interface TelemetryBatch {
  readonly machine: string;
  readonly incarnation: number;
  /** On the machine's own clock, which stood at 0 when it was switched on. */
  readonly atMs: number;
  /** Lab time at which the machine's clock stood at 0: adds what machines tell to one time. */
  readonly bootedMs: number;
  readonly components: readonly ComponentStatus[];
  readonly spans: readonly SpanRecord[];
  readonly logs: readonly LogRecord[];
  /** Frames over each link since the last batch; links without any are left out. */
  readonly traffic: readonly LinkTraffic[];
  /** Counted so that the lab can say what was left out when a buffer was full. */
  readonly dropped: number;
  /** How many changes users have made on the machine since it was switched on. */
  readonly changeCount: number;
  /** The machine has shut down, and asks the lab to cut its power or to boot it again. */
  readonly powerRequest?: PowerRequest;
}

/** A component's counters since the start of its process. */
export interface LoadReading {
  readonly pid: number;
  readonly cpuMs: number;
  readonly cpuWaitMs: number;
  /** This is an `ApiLoad` or an `EtcdLoad`. */
  readonly load: unknown;
}

/** The counters of a machine's running components at one time on its monotonic clock. `inspect('load', sinceMs)` lists these. */
export interface LoadSample {
  readonly atMs: number;
  readonly components: Readonly<Record<string, LoadReading>>;
}

export type PowerRequest = 'poweroff' | 'reboot';

/** Frames that a machine sent to and received from the machine at an address. */
export interface LinkTraffic {
  readonly address: string;
  readonly sent: number;
  readonly received: number;
}

/** A piece of work that has ended, in the words of OpenTelemetry; times in lab milliseconds of the machine's own clock. */
export interface SpanRecord {
  readonly traceId: string;
  readonly spanId: string;
  readonly parentSpanId: string | undefined;
  readonly name: string;
  readonly component: string;
  readonly startMs: number;
  readonly endMs: number;
  readonly attributes: Readonly<Record<string, string | number | boolean>>;
}

/** One line a component said; its time in lab milliseconds. */
export interface LogRecord {
  readonly component: string;
  readonly level: 'info' | 'warning' | 'error';
  readonly atMs: number;
  readonly message: string;
  readonly attributes?: Readonly<Record<string, string | number | boolean>>;
}

/** What was counted on a machine: nothing may be left over by a dead process. */
export interface MachineCounts {
  readonly processes: number;
  readonly timers: number;
  readonly listeners: number;
  readonly connections: number;
  readonly pendingPromises: number;
  readonly openFiles: number;
}

/** A fault of one direction of a link. */
export interface LinkFault {
  readonly down?: boolean;
  readonly latencyMs?: number;
  readonly jitterMs?: number;
  /** 0…1. */
  readonly loss?: number;
}

/** What a disk holds: the batches of its logs in the order they were written, and its records. */
export interface DiskImage {
  readonly batches: readonly {
    readonly log: string;
    readonly firstIndex: number;
    readonly entries: readonly string[];
    readonly meta: string;
  }[];
  readonly records: readonly { readonly set: string; readonly key: string; readonly value: string }[];
}

/** A piece of a machine's memory or files in a snapshot. Only the machine knows what it means. */
export type ImageEntry = readonly [key: string, text: string];

/** What a machine needs besides its disk to continue where it was. */
export interface MachineMemory {
  readonly uptimeMs: number;
  readonly entries: readonly ImageEntry[];
}

/** What belongs on a machine's disk. Its files are either among the records of `disk`, or in `files`. */
export interface DiskContents {
  readonly disk: DiskImage;
  readonly files: readonly ImageEntry[];
}

/** One operation that changed a log or a record set. */
export type DiskWrite = { readonly name: string } & (
  | { readonly type: 'append'; readonly batch: Omit<DiskImage['batches'][number], 'log'> }
  | { readonly type: 'compact'; readonly index: number }
  | { readonly type: 'put'; readonly entries: Readonly<Record<string, string | undefined>> }
  | { readonly type: 'remove' }
);

/** What has changed on a machine since its last snapshot. An entry without a text is gone. */
export interface MachineChanges {
  readonly uptimeMs: number;
  readonly memory: readonly (readonly [key: string, text?: string])[];
  readonly files: readonly (readonly [key: string, text?: string])[];
  /** If it's there, it replaces all logs and records, and `writes` follow it. */
  readonly disk: DiskImage | undefined;
  readonly writes: readonly DiskWrite[];
}

/** What a machine reports when it's held. */
export interface HeldMachine {
  /** The size of its files. */
  readonly usedBytes: number;
  readonly changeCount: number;
  /** Whether it runs a command or a container that would start over at a resume. The cluster's own components don't count. */
  readonly hasWork: boolean;
  /** Whether a user's command is part of that work. */
  readonly hasCommands: boolean;
}

/** What the lab asks of a machine. Every call is answered or ends by the lab's own deadline. */
export interface MachineManagement {
  /** Applies at this machine's network card, to frames that arrive from the machine at `peerAddress`. Resolves when in force. */
  linkFault(peerAddress: string, fault: LinkFault): Promise<void>;
  diskFault(fault: 'full' | 'read-only' | 'corrupt-tail' | 'none', latencyMs: number): Promise<void>;
  clockSkew(skewMs: number): Promise<void>;
  /** Rewrites the certificates, and restarts the components that have to load them. Resolves when the files are durable. */
  changeCertificates(order: CertificateOrder): Promise<void>;
  /** Resolves when no certificate that the fault expires is expired anymore, on the disk or in a running component. Has no deadline. */
  awaitCertificateCure(): Promise<void>;
  /** Machines were added or taken away: the machine writes anew what it knows of the others (names, the load balancer's backends). Takes a boot message's `provisioning`. */
  planChanged(provisioning: Readonly<Record<string, unknown>>): Promise<void>;
  signal(component: string | undefined, signal: 'KILL' | 'STOP' | 'CONT' | 'TERM' | 'START'): Promise<boolean>;
  components(): Promise<readonly ComponentStatus[]>;
  counts(): Promise<MachineCounts>;
  /** The lifecycles that run on the machine. They are sent only on request, never with telemetry. */
  lifecycles(): Promise<readonly Lifecycle[]>;
  /** All its files as they are now, and the batches that wait to be written back. */
  pageCache(): Promise<DiskImage>;
  /** Notes the machine's state for a snapshot, and stops it until `release`. With `isWhole`, everything counts as changed. */
  hold(isWhole: boolean): Promise<HeldMachine>;
  release(): Promise<void>;
  origin(): Promise<MachineOrigin>;
  /** From now on, the machine keeps its memory on its disk. Resolves when it could resume from there. */
  startSaving(): Promise<void>;
  /** Returns what had changed at the last `hold`. */
  collect(): Promise<MachineChanges>;
  /** What a running component answers about its inside; undefined where it tells nothing. */
  inspect(component: string, question?: unknown): Promise<unknown>;
  /** Asks for a log of a component (journalctl, crictl logs) as recorded on this machine. */
  logs(component: string, tailLines: number): Promise<readonly string[]>;
}

/** The kinds of things that have a state machine. */
export type LifecycleKind = 'machine' | 'component' | 'leader-election' | 'etcd-member' | 'pod' | 'container';

/** Facts about the event that caused a transition, such as `exitCode` or `reason`. */
export type TransitionDetail = Readonly<Record<string, string | number>>;

/** One change of state. */
export interface LifecycleTransition {
  readonly from: string;
  readonly to: string;
  /** The machine's event, or `DELAY_ELAPSED` for a delayed transition. */
  readonly event: string;
  /** When an etcd member changes its role, `event` names the new role, such as `LEADER`, and this is the machine's event. */
  readonly cause?: string;
  /** The time on the machine's own clock, in milliseconds since the epoch. */
  readonly wallMs: number;
  readonly detail?: TransitionDetail;
}

/** The state of one running state machine. */
export interface Lifecycle {
  readonly kind: LifecycleKind;
  /** A pod is named `namespace/pod`, and a container `namespace/pod/container`. */
  readonly name: string;
  /** Dots separate nested states, as in `serving.leader`. */
  readonly state: string;
  /** The last few transitions, oldest first. */
  readonly transitions: readonly LifecycleTransition[];
  /** The delay that the state is waiting for, such as a back-off. */
  readonly delay?: { readonly ms: number; readonly remainingMs: number };
}

/** What keeps a machine's worker from being what it was asked to be; shown on screen. */
export interface MachineFailure {
  readonly machine: string;
  readonly message: string;
  /** The browser's quota refused a write. A disk fault never sets this. */
  readonly isStorageFull?: boolean;
}

/** What the keeper of time tells. */
export interface TimeStatus {
  readonly labMs: number;
  readonly rate: number;
  readonly mode: 'free' | 'paused' | 'granted';
  readonly trueRate: number;
  readonly stuck: readonly string[];
}

/** How the lab starts machines, whatever they are made of: workers in a browser, objects in a simulation. */
export interface DataCentre {
  /** Switches a machine on. Resolves when its kernel runs and its first programs were started. */
  powerOn(boot: BootMessage): Promise<MachineManagement & Partial<WorkstationManagement>>;
  /** Cuts its power: nothing is flushed. */
  powerOff(name: string): void;
  /** Where machines have workers: ends a machine whose cluster is being replaced, and keeps its worker for the next machine. */
  retire?(name: string): void;
  /** Where machines have workers: starts to load the code of machines that will be switched on soon, and of what writes their disks. */
  warmUp?(machines: readonly Pick<BootMessage, 'machine' | 'role'>[], writesDisks: boolean): void;
  readonly time: {
    setRate(rate: number): Promise<void>;
    setFastForward(fastForward: boolean): Promise<void>;
    /** Stops time whatever the rate is. */
    setHeld(isHeld: boolean): Promise<void>;
    step(ms: number): Promise<void>;
    status(): TimeStatus;
    onStatus(listener: (status: TimeStatus) => void): void;
    /** Where labs can share a keeper of time: another one has set the rate. */
    onRate?(listener: (rate: number) => void): void;
  };
  onTelemetry(listener: (batch: TelemetryBatch) => void): void;
  onFailure(listener: (failure: MachineFailure) => void): void;
  /** A worker that ended by itself. */
  onDied(listener: (name: string, reason: string) => void): void;
  /** Where machines have threads of their own: one isn't responding, or responds again. Reports may repeat. */
  onSilence?(listener: (name: string, isSilent: boolean) => void): void;
  /** Deletes these disks of a cluster. */
  wipe(cluster: string, disks: readonly string[]): Promise<void>;
  /** Reads a disk, whether its machine is on or off. It's empty if it was never written. */
  readDisk(cluster: string, disk: string): Promise<DiskImage>;
  /** Replaces everything on a disk that no machine is using, or nothing of it. */
  writeDisk(cluster: string, disk: string, image: DiskImage, files?: DiskContents['files'], memory?: MachineMemory): Promise<void>;
  /** Ends all machines and the keeper of time. */
  close(): void;
}
