/** The progress of a cluster's boot. `ClusterBoot` writes it, and the machines, snapshots and reports read it. */
import type { management } from '#contracts';
import type { LabOptions } from '../api/lab-options.ts';

/**
 * The components that kubectl needs. They start `aheadMs` before the other components, so that they don't have to compete for CPU. Lab time
 * advances one slice at a time, whenever all machines are idle, and `aheadMs` covers the two slices that etcd needs to elect a leader.
 */
export const START_FIRST = { components: ['etcd', 'kube-apiserver', 'load-balancer'], aheadMs: 120 } as const;

export class BootStatus {
  /** When the current boot began, on the lab's wall clock. It's undefined when no boot is in progress. */
  sinceWallMs: number | undefined;
  /** Whether the machines are resuming from a snapshot, and the cluster hasn't answered yet. */
  isResuming = false;
  /** Increases with every boot that begins or is canceled, so that an outdated boot can notice and stop. */
  generation = 0;
  /** The memory that each machine is about to resume from. `stored` means that it's on the machine's own disk. */
  memories = new Map<string, management.MachineMemory | 'stored' | undefined>();

  constructor(private readonly options: LabOptions) {}

  /**
   * Returns `START_FIRST` for a lab's first boot on new workers. Later boots reuse workers, and are faster if everything starts together.
   */
  get startFirst(): typeof START_FIRST | undefined {
    const { from, mayStart } = this.options;
    return this.generation === 1 && !from && !mayStart ? START_FIRST : undefined;
  }

  /** Returns the boot message fields that tell a machine which saved memory to resume from. It removes that memory from `memories`. */
  takeMemory(name: string): Pick<management.BootMessage, 'resume' | 'memory' | 'startFirst'> {
    const { resume } = this.options;
    const { startFirst } = this;
    const memory = this.memories.get(name);
    this.memories.delete(name);
    if (memory === 'stored') return { startFirst, memory: 'resume' };
    return { startFirst, resume: memory, ...(resume !== undefined && { memory: resume ? 'save' : 'discard' }) };
  }
}
