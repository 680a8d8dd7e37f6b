/** What the lab reports about a cluster, as plain data: its machines, faults, notices and a drill's findings. */
export { CHANCE_SUCCESS_MS } from './availability.ts';
export type { DrillCause, DrillFinding, DrillRemedy, WhyEvidence } from './drill-finding.ts';
export { addonNotices, factEvent, LabError, topologyNotices, type LabFact } from './facts.ts';
export type { DiskFault, LabFault } from './lab-fault.ts';
export type { ComponentInfo, MachineInfo } from './machine-info.ts';
export { quorumOf, survives, type TopologyFacts } from './topology.ts';
