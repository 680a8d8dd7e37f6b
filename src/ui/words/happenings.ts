/** What happened to the cluster, as facts that are remembered, and in words once they are shown. Pure. */
import type { ComponentInfo, MachineInfo } from '#lab';
import { happeningWords } from '../language/en/happenings.ts';
import { inWords, type Said } from '../language/said.ts';
import { componentOf, ownComponents } from './cluster-summary.ts';
import { faultText, type ToldFault } from './fault-words.ts';
import { lookOf, outerState } from './state-words.ts';

/**
 * election: a leader of etcd or a holder of a lease changed; fault: something failed, or does no longer; cluster: a boot ended, a node was
 * cordoned; component: any other change of state, of which there are too many for marks.
 */
type Lane = 'election' | 'fault' | 'rollout' | 'cluster' | 'component';

/** A fact and its sort. `isOver`: it is the end of a fault. */
export type Fact =
  | { readonly lane: Lane; readonly said: Said<ReturnType<typeof happeningWords>>; readonly isOver?: boolean }
  | { readonly lane: 'fault'; readonly fault: ToldFault; readonly isOver: boolean };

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
  if ('said' in fact) return inWords(happeningWords(), fact.said);
  return fact.isOver ? happeningWords().noLonger(faultText(fact.fault)) : faultText(fact.fault);
}

/** A fact in the few words of a mark. */
export function factLabel(fact: Fact): string {
  const said = 'said' in fact ? fact.said : undefined;
  if (said?.[0] === 'elected') return happeningWords().leads(said[1]);
  return said?.[0] === 'holdsLease' ? happeningWords().active(said[1], said[2]) : factText(fact);
}

const isOut = (state: string): boolean => ['failed', 'frozen', 'off'].includes(lookOf(state).tone);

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
    facts.push({ lane: isFault ? 'fault' : 'component', said: ['machine', after.name, after.state], isOver: !isOut(after.state) });
  // The workstation's one component only waits for the cluster, whose boot is told already.
  if (after.power === 'off' || after.roles.includes('workstation')) return facts;
  for (const component of ownComponents(after)) {
    const { name, raft } = component;
    const old = componentOf(before, name);
    const state = outerState(component.state);
    if (outerState(old?.state ?? 'absent') !== state) {
      // What goes with its whole machine is no fault of its own.
      const lane = !isFault && old && hasFault(old) !== hasFault(component) ? 'fault' : 'component';
      if (old || lookOf(state).tone !== 'serving')
        facts.push({ lane, said: ['component', name, after.name, state], isOver: !isOut(state) });
    } else if (raft && raft.role !== old?.raft?.role && raft.role === 'leader')
      facts.push({ lane: 'election', said: ['elected', after.name, raft.term] });
    else if (raft === undefined && old && component.leader === true && old.leader !== true)
      facts.push({ lane: 'election', said: ['holdsLease', name, after.name] });
  }
  return facts;
}

/** What faults came and went between two looks at them. */
export function faultChanges(before: readonly ToldFault[], after: readonly ToldFault[]): readonly Fact[] {
  // Expired certificates stay one fault while machine after machine is cured.
  const keyOf = ({ key, fact }: ToldFault): string => ('expired' in fact ? key : JSON.stringify(fact));
  const missingIn = (others: readonly ToldFault[]) => {
    const keys = new Set(others.map(keyOf));
    return (fault: ToldFault): boolean => !keys.has(keyOf(fault));
  };
  return [
    ...after.filter(missingIn(before)).map((fault) => ({ lane: 'fault', fault, isOver: false }) as const),
    ...before.filter(missingIn(after)).map((fault) => ({ lane: 'fault', fault, isOver: true }) as const),
  ];
}
