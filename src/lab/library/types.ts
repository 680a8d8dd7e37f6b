/** The public types that both `tabernetes` and `tabernetes/simulated` export. */
export type {
  ComponentInfo,
  Downloads,
  FileData,
  FileEntry,
  FilesError,
  Lab,
  LabEvents,
  LabFault,
  LabFiles,
  Lifecycle,
  LifecycleTransition,
  MachineInfo,
  RunOutput,
  SnapshotInfo,
  TerminalSession,
  UploadEntry,
} from '#lab';
export type { ClusterSpec, MachineRole } from '#spec';
