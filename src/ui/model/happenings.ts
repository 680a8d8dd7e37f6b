/** Derives the events for the activity log and the timeline. They're stored as data, and translated when they're shown. */
import type { ComponentInfo, MachineInfo } from '#lab';
import { happeningTexts } from '#texts/en/happenings.ts';
import { formatMessage, type MessageRef } from '#texts/message-ref.ts';
import { componentOf, displacedBy, outerState, stateStyle } from '#diagnoses';
import { faultText, type FaultGroup } from './fault-groups.ts';

/**
 * An event's category.
 * - `election`: the etcd leader or a Lease holder changed.
 * - `fault`: something failed or recovered.
 * - `cluster`: for example, the boot ended or a node was cordoned.
 * - `component`: any other state change. These are too frequent to mark on the timeline.
 */
type Lane = 'election' | 'fault' | 'rollout' | 'cluster' | 'component';

/** An event and its category. `isOver` marks the end of a fault. */
export type Fact =
  | { readonly lane: Lane; readonly message: MessageRef<ReturnType<typeof happeningTexts>>; readonly isOver?: boolean }
  | { readonly lane: 'fault'; readonly fault: FaultGroup; readonly isOver: boolean };

/** An event with the lab's wall clock time at which it was observed. */
export type Happening = Fact & {
  readonly id: number;
  readonly wallMs: number;
  /** Whether it happened before the cluster was ready. */
  readonly isBoot: boolean;
};

/** Whether an event gets a mark on the timeline. */
export const isMarked = ({ lane }: Fact): boolean => lane !== 'component';

export function factText(fact: Fact): string {
  if ('message' in fact) return formatMessage(happeningTexts(), fact.message);
  return fact.isOver ? happeningTexts().noLonger(faultText(fact.fault)) : faultText(fact.fault);
}

/** The short label for a mark on the timeline. */
export function factLabel(fact: Fact): string {
  const message = 'message' in fact ? fact.message : undefined;
  if (message?.[0] === 'elected') return happeningTexts().leads(message[1]);
  return message?.[0] === 'holdsLease' ? happeningTexts().active(message[1], message[2]) : factText(fact);
}

const isOut = (state: string): boolean => ['failed', 'frozen', 'off'].includes(stateStyle(state).tone);

/** The exit codes of a graceful shutdown. */
const ORDERLY_EXITS: readonly unknown[] = [0, 143];

/** Whether a component is down. A graceful exit of kube-proxy doesn't count, because that happens in every rollout of its DaemonSet. */
const hasFault = ({ name, state, facts }: ComponentInfo): boolean =>
  isOut(state) && !(name === 'kube-proxy' && state === 'exited' && ORDERLY_EXITS.includes(facts?.exitCode));

/** Returns the events between two reports from a machine. */
export function happenings(before: MachineInfo | undefined, after: MachineInfo): Fact[] {
  if (!before) return [];
  const facts: Fact[] = [];
  const isFault = isOut(before.state) || isOut(after.state);
  if (before.state !== after.state)
    facts.push({ lane: isFault ? 'fault' : 'component', message: ['machine', after.name, after.state], isOver: !isOut(after.state) });
  // Skip the workstation's only component. It just waits for the cluster to boot, which has its own event.
  if (after.power === 'off' || after.roles.includes('workstation')) return facts;
  for (const component of after.components) {
    const { name, raft } = component;
    const old = componentOf(before, name);
    const state = outerState(component.state);
    if (outerState(old?.state ?? 'absent') !== state) {
      // A component that goes down with its machine isn't a separate fault.
      const lane = !isFault && old && hasFault(old) !== hasFault(component) ? 'fault' : 'component';
      if (old || stateStyle(state).tone !== 'serving')
        facts.push({ lane, message: ['component', name, after.name, state], isOver: !isOut(state) });
    } else if (raft && raft.role !== old?.raft?.role && raft.role === 'leader')
      facts.push({ lane: 'election', message: ['elected', after.name, raft.term] });
    else if (raft === undefined && old && component.leader === true && old.leader !== true)
      facts.push({ lane: 'election', message: ['holdsLease', name, after.name] });
    if (displacedBy(component) && !displacedBy(old)) facts.push({ lane: 'election', message: ['displaced', name, after.name] });
  }
  return facts;
}

/** Returns an event for each fault that has begun or ended. */
export function faultChanges(before: readonly FaultGroup[], after: readonly FaultGroup[]): readonly Fact[] {
  // Expired certificates remain one fault while they're renewed machine by machine.
  const keyOf = ({ key, fact }: FaultGroup): string => ('expired' in fact ? key : JSON.stringify(fact));
  const missingIn = (others: readonly FaultGroup[]) => {
    const keys = new Set(others.map(keyOf));
    return (fault: FaultGroup): boolean => !keys.has(keyOf(fault));
  };
  return [
    ...after.filter(missingIn(before)).map((fault) => ({ lane: 'fault', fault, isOver: false }) as const),
    ...before.filter(missingIn(after)).map((fault) => ({ lane: 'fault', fault, isOver: true }) as const),
  ];
}
