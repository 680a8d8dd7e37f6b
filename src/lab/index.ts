/**
 * The lab controls a cluster from outside: it powers machines, injects faults, sets the time, and saves and restores state.
 * Start with api/lab.ts for the public API, then create-lab.ts for how the parts fit together.
 */
export type { decisions, etcdInside, load, management, nodeInside, page as pageRequests } from '#contracts';
export { createLab } from './create-lab.ts';
export { catchUpClock, internalsOf, type KeptTimeline, type LabInternals } from './api/internals.ts';
export { homeFilesIn, type HomeFile } from './storage/home-files.ts';
export type { Classroom, LessonOptions } from './api/classroom.ts';
export type { Downloads, MissingFile, RequestFile } from './api/downloads.ts';
export { drainCommand, DRILL_ACTIONS, drillError, machinesOf, TRIAL_SECONDS_MAX } from './api/drill.ts';
export type {
  DrillAction,
  DrillError,
  DrillNote,
  DrillOptions,
  DrillProgress,
  DrillReport,
  DrillResult,
  DrillRole,
  DrillStart,
  DrillTrial,
  DrillWarning,
  DrillWorkload,
  PlannedTrial,
  Unmeasured,
} from './api/drill.ts';
export { compareResults, hasBeenServed, OK, severityOf, worstOf } from './api/drill-results.ts';
export type { DrillCause, DrillFinding, DrillRemedy, WhyEvidence } from '#facts';
export type { NewClusterSpec } from './api/names.ts';
export type { Lessons } from './api/lessons.ts';
export type { Damage, TaskGrade, Tasks, TimelineEntry, Unchecked } from './api/tasks.ts';
export type {
  AvailabilityMark,
  AvailabilityPeriod,
  AvailabilityRecord,
  VisitedTarget,
  Visitors,
  VisitRecord,
  VisitTarget,
} from './api/visitors.ts';
export type { LabFact } from '#facts';
export { UPLOAD_LIMITS, type FileData, type FileEntry, type FilesError, type LabFiles, type UploadEntry } from './api/files.ts';
export { memoryStore, type LabStore, type StoredLab } from './storage/lab-store.ts';
export { migrateState, requireKnownFormat, STORED_FORMAT } from './storage/stored-format.ts';
export type {
  ComponentInfo,
  Lab,
  LabEvents,
  LabFault,
  Lifecycle,
  LifecycleTransition,
  MachineInfo,
  RunOutput,
  TerminalSession,
  TerminalTab,
} from './api/lab.ts';
export { quorumOf } from '#facts';
export type { LabCourse, LabOptions, PreparedClusterCache, PreparedClusters } from './api/lab-options.ts';
export type { ClusterSnapshot, SnapshotInfo } from './storage/cluster-snapshot.ts';
export { decodeSnapshot, encodeSnapshot } from './snapshots/encoding.ts';
export { restoreRepeats } from './snapshots/repeats.ts';
