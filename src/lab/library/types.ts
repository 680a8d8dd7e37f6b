/** The types that both entries of the package give to their users. */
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
