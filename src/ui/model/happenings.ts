/** What happened to the cluster, as facts that are remembered, and in words once they are shown. Pure. */
import type { ComponentInfo, MachineInfo } from '#lab';
import { happeningTexts } from '../i18n/en/happenings.ts';
import { formatMessage, type MessageRef } from '../i18n/message-ref.ts';
import { componentOf } from './cluster-summary.ts';
import { faultText, type FaultGroup } from './fault-groups.ts';
import { stateStyle, outerState } from './state-styles.ts';

/**
 * election: a leader of etcd or a holder of a lease changed; fault: something failed, or does no longer; cluster: a boot ended, a node was
 * cordoned; component: any other change of state, of which there are too many for marks.
 */
type Lane = 'election' | 'fault' | 'rollout' | 'cluster' | 'component';

/** A fact and its sort. `isOver`: it is the end of a fault. */
export type Fact =
  | { readonly lane: Lane; readonly message: MessageRef<ReturnType<typeof happeningTexts>>; readonly isOver?: boolean }
  | { readonly lane: 'fault'; readonly fault: FaultGroup; readonly isOver: boolean };

/** Something that happened, with the lab wall clock when it was seen. */
export type Happening = Fact & {
  readonly id: number;
  readonly wallMs: number;
  /** Before the cluster was ready. */
  readonly isBoot: boolean;
};

/** Whether a fact gets a mark on the time bar. */
export const isMarked = ({ lane }: Fact): boolean => lane !== 'component';

/** The sentence for a fact. */
export function factText(fact: Fact): string {
  if ('message' in fact) return formatMessage(happeningTexts(), fact.message);
  return fact.isOver ? happeningTexts().noLonger(faultText(fact.fault)) : faultText(fact.fault);
}

/** A fact in the few words of a mark. */
export function factLabel(fact: Fact): string {
  const message = 'message' in fact ? fact.message : undefined;
  if (message?.[0] === 'elected') return happeningTexts().leads(message[1]);
  return message?.[0] === 'holdsLease' ? happeningTexts().active(message[1], message[2]) : factText(fact);
}

const isOut = (state: string): boolean => ['failed', 'frozen', 'off'].includes(stateStyle(state).tone);

/** Exit codes of a program that was asked to end. */
const ORDERLY_EXITS: readonly unknown[] = [0, 143];

/** kube-proxy ends in order with each rollout of its DaemonSet. */
const hasFault = ({ name, state, facts }: ComponentInfo): boolean =>
  isOut(state) && !(name === 'kube-proxy' && state === 'exited' && ORDERLY_EXITS.includes(facts?.exitCode));

/** What changed on a machine. */
export function happenings(before: MachineInfo | undefined, after: MachineInfo): Fact[] {
  if (!before) return [];
  const facts: Fact[] = [];
  const isFault = isOut(before.state) || isOut(after.state);
  if (before.state !== after.state)
    facts.push({ lane: isFault ? 'fault' : 'component', message: ['machine', after.name, after.state], isOver: !isOut(after.state) });
  // The workstation's one component only waits for the cluster, whose boot is told already.
  if (after.power === 'off' || after.roles.includes('workstation')) return facts;
  for (const component of after.components) {
    const { name, raft } = component;
    const old = componentOf(before, name);
    const state = outerState(component.state);
    if (outerState(old?.state ?? 'absent') !== state) {
      // What goes with its whole machine is no fault of its own.
      const lane = !isFault && old && hasFault(old) !== hasFault(component) ? 'fault' : 'component';
      if (old || stateStyle(state).tone !== 'serving')
        facts.push({ lane, message: ['component', name, after.name, state], isOver: !isOut(state) });
    } else if (raft && raft.role !== old?.raft?.role && raft.role === 'leader')
      facts.push({ lane: 'election', message: ['elected', after.name, raft.term] });
    else if (raft === undefined && old && component.leader === true && old.leader !== true)
      facts.push({ lane: 'election', message: ['holdsLease', name, after.name] });
  }
  return facts;
}

/** What faults came and went between two looks at them. */
export function faultChanges(before: readonly FaultGroup[], after: readonly FaultGroup[]): readonly Fact[] {
  // Expired certificates stay one fault while machine after machine is cured.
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
