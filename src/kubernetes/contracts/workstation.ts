/**
 * The types of the protocol between page and workstation: command lines, terminals and HTTP requests. It runs over comlink, which proxies
 * the callbacks.
 */
import type { downloads, page } from '#host/contracts';
import type * as visits from './visits.ts';
import type { FileOperations, FileResponse } from './workstation-files.ts';

export type * from './workstation-files.ts';

export interface RunResult {
  readonly exitCode: number;
}

export interface FetchHead {
  readonly status: number;
  readonly headers: readonly (readonly [string, string])[];
}

/** A request from a workstation program to the lab. */
export type LabRequest =
  | { readonly do: 'list' | 'reset' | 'locate-dashboard' }
  /** Announces that nodes are about to be added or deleted. It rejects if the learner cancels. */
  | { readonly do: 'prepare-undo' }
  | { readonly do: 'read-course'; readonly mapping?: CourseMapping | undefined }
  | { readonly do: 'announce-images'; readonly images: BuiltImages }
  | { readonly do: 'add'; readonly role: 'control-plane' | 'worker' }
  | { readonly do: 'power-on' | 'power-off' | 'thaw' | 'remove'; readonly machine: string }
  | { readonly do: 'show'; readonly view: 'dashboard' | 'browser'; readonly url?: string };

export interface LabMachine {
  readonly name: string;
  readonly role: string;
  readonly state: string;
  readonly address: string;
  /** The state of each component, by its name. */
  readonly components: Readonly<Record<string, string>>;
}

/** The home directory's files, or those of a mapping. */
export type CoursePart = 'files' | `url${string}`;

/** A further repository or URL that a course has the files for. */
export interface CourseMapping {
  readonly kind: 'git' | 'charts' | 'folder' | 'file';
  readonly url: string;
  readonly part: CoursePart;
  readonly executables: readonly string[];
}

/** Describes an author's course. The workstation receives it as the `course` field of its boot message's `provisioning`. */
export interface Course {
  readonly id: string;
  /** A value that changes whenever the course's files do. */
  readonly version: string;
  readonly repository: { readonly url: string; readonly folder: string } | undefined;
  readonly mappings?: readonly CourseMapping[] | undefined;
  /** The lab's samples that stay in the home directory although the course has a folder of the same name. */
  readonly namedSamples?: readonly string[] | undefined;
  /** A map also leads each of its local ports to a Service's port, as k3d and kind do. */
  readonly servicesOnLocalhost: boolean | Readonly<Record<string, number>>;
  /** The settings of the course's images, by their full names with or without a tag. */
  readonly images?: Readonly<Record<string, Readonly<Record<string, string>>>> | undefined;
}

/** The IDs of the images that docker has built and pushed, by their full names. Machines get it as `builtImages` of `provisioning`. */
export interface BuiltImages {
  /** The address of the machine that has the registry. */
  readonly address: string;
  readonly local: Readonly<Record<string, string>>;
  readonly pushed: Readonly<Record<string, string>>;
}

export interface CourseFiles {
  /** A zip archive, or the contents by relative path. */
  readonly files: Uint8Array | Readonly<Record<string, Uint8Array>>;
  readonly executables: readonly string[];
}

/** The files that a course update didn't overwrite, because the learner had changed them. The course's new versions are in `folder`. */
export interface KeptFiles {
  readonly paths: readonly string[];
  readonly folder: string;
}

export interface LabAnswer {
  readonly course?: CourseFiles | undefined;
  /** The machines that were listed or added. */
  readonly machines?: readonly LabMachine[];
  /** The dashboard's URL, if it has one. */
  readonly url?: string | undefined;
}

export type AskLab = (request: LabRequest) => Promise<LabAnswer>;

/** A tab of the page's terminal panel. Its number identifies its shell in the cluster. */
export interface TerminalTab {
  readonly number: number;
  readonly title: string;
}

export interface TabChoice {
  readonly tab: TerminalTab;
  /** Whether to replay the tab's output from before the resume, because the terminal's screen is empty. */
  readonly showsEarlierOutput: boolean;
  /** A new shell starts with the directory and variables of the tab with this number. */
  readonly copyOf?: number | undefined;
}

/** The page's calls to the workstation. */
export interface WorkstationManagement {
  /**
   * Gives the workstation the functions through which its programs call the lab. The lab calls this before the first shell of each boot.
   */
  connectLab(askLab: AskLab, uplink: downloads.NumberedUplink): Promise<void>;
  /** Updates the course's files in the home directory. Later commands, terminals and file operations wait until it's done. */
  copyCourse(): Promise<KeptFiles | undefined>;
  /** Returns the full paths of the folders that hold nothing but the lab's unedited samples. */
  sampleFolders(): Promise<string[]>;
  /** Runs a line in the session's shell, which is created on first use. Resolves after every `onOutput` call has been awaited, in order. */
  run(
    id: string,
    line: string,
    options: { readonly stdin?: string; readonly session?: string },
    onOutput: (fd: 1 | 2, text: string) => Promise<void>,
  ): Promise<RunResult>;
  /**
   * Starts a hidden script that continues after a resume, and resolves when it ends. A name runs once per boot, so a later call only waits
   * for that run.
   */
  runScript(name: string, line: string): Promise<RunResult>;
  /** Interrupts a `run`, as Ctrl-C would. */
  interrupt(id: string): Promise<void>;
  /** Lists the tabs that are open, or were open before a resume. The most recently used tab is last. */
  terminalTabs(): Promise<readonly TerminalTab[]>;
  /**
   * Opens an interactive shell. `onOutput` receives the terminal's output, and `onExit` is called once. `hasMarks` adds OSC 133 prompt
   * marks.
   */
  openTerminal(
    id: string,
    options: { readonly size: { readonly columns: number; readonly rows: number }; readonly hasMarks: boolean } & Partial<TabChoice>,
    onOutput: (data: string) => Promise<void>,
    onExit: (exitCode: number) => void,
    onRequest?: page.RequestHandler,
  ): Promise<void>;
  terminalInput(id: string, data: string, isTyped: boolean): Promise<void>;
  terminalResize(id: string, size: { readonly columns: number; readonly rows: number }): Promise<void>;
  terminalDirectory(id: string): Promise<string | undefined>;
  closeTerminal(id: string): Promise<void>;
  /**
   * Sends a request to the control plane endpoint, as kubernetes-admin unless it has an Authorization header. The path starts with `/`.
   * `onHead` is called once, and then each body chunk is delivered and awaited. Rejects with the network error's message. If a request with
   * an `upgrade` header gets a 101, it becomes a stream: each chunk is a message, and `sendMessage` sends to the server.
   */
  fetch(
    id: string,
    request: {
      readonly method: string;
      readonly path: string;
      readonly headers: readonly (readonly [string, string])[];
      readonly body?: string | Uint8Array;
    },
    onHead: (head: FetchHead) => void,
    onChunk: (chunk: string | Uint8Array) => Promise<void>,
  ): Promise<void>;
  /** Sends a message on an upgraded request. Resolves once the connection has accepted it. */
  sendMessage(id: string, message: Uint8Array): Promise<void>;
  /** Closes the sending side of an upgraded request. */
  endMessages(id: string): Promise<void>;
  cancelFetch(id: string): Promise<void>;
  /**
   * Resolves when every expected Node is Ready and every schedulable Deployment and DaemonSet in kube-system is available. Only leases
   * renewed and containers started since `sinceWallMs` count. A rejection names the cluster's state.
   */
  awaitReady(expected: ExpectedCluster): Promise<void>;
  /** Returns whether the API server responds within `withinMs` of lab time. The promise never resolves before `atLeastMs` have passed. */
  awaitAnswer(withinMs: number, atLeastMs: number): Promise<boolean>;
  /** Creates the add-ons that were never installed, and waits for their pods. Needs a ready cluster. Failures are reported, not thrown. */
  startAddons(names: readonly string[], expected: ExpectedCluster): Promise<AddonReport>;
  /** Waits for the API server, then renews the certificates in API objects that are due. Resolves to whether any object changed. */
  renewObjectCertificates(authorities: readonly { readonly certificate: string; readonly key: string }[]): Promise<boolean>;
  /** Reads from the API how visitors reach each target. */
  planVisits(targets: readonly visits.Target[]): Promise<visits.Plan>;
  /** Sends visits and writes, and reports once a second. Resolves when the next call replaces the plan, or after `stopVisits`. */
  sendVisits(plan: visits.Plan, onReport: (report: visits.Report) => void): Promise<void>;
  stopVisits(): Promise<void>;
  /** Runs an operation of `lab.files`. */
  fileOperation(name: keyof FileOperations, args: readonly unknown[]): Promise<FileResponse>;
  /** Makes one unary RPC from the workstation to a port in the cluster, without a client certificate. Rejects with the error's message. */
  dialCall(address: string, port: number, method: string, request: unknown): Promise<unknown>;
}

interface ExpectedCluster {
  readonly nodes: readonly string[];
  readonly sinceWallMs: number;
  readonly hasControlPlane: boolean;
}

export interface AddonReport {
  readonly known: readonly string[];
  readonly problem?: string;
}

export interface BridgeUser {
  readonly name: string;
  readonly groups: readonly string[];
}

/** A bridge client's identity, sent as percent-encoded JSON in the `x-bridge-identity` header. */
export interface BridgeIdentity {
  /** The user, if the client presented a credential that the bridge issued. */
  readonly user?: BridgeUser | undefined;
  /**
   * The client's certificate chain, as base64 DER with the leaf first. The client has proved that it holds the key, but the bridge hasn't
   * checked the issuer.
   */
  readonly chain?: readonly string[] | undefined;
  /** The client's Authorization header. It's used only if the certificate doesn't authenticate the client. */
  readonly authorization?: string | undefined;
  /** For a TokenReview of a token that the bridge issued: that token and its user. */
  readonly reviewed?: { readonly token: string; readonly user: BridgeUser } | undefined;
}

export type Fetcher = Pick<WorkstationManagement, 'fetch' | 'cancelFetch'>;
