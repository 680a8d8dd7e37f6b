/** The player's data model: a recorded election or request as lanes and steps, in the page's language. */

/** A column of the sequence diagram. */
export interface Lane {
  readonly id: string;
  readonly name: string;
}

/** A component that takes part in a step, with its lane and its machine. */
export interface Place {
  readonly lane: string;
  readonly machine: string;
  /** The component's name. It's '' for a whole machine. */
  readonly part: string;
  /** Its place on the map, as `machine` or `machine/component`. */
  readonly target: string;
}

export interface Arrow {
  readonly from: Place;
  readonly to: Place;
  readonly isLost?: boolean;
}

/** Something that happens inside one component. */
export interface Mark {
  readonly at: Place;
  readonly text: string;
  readonly isFault?: boolean;
}

/** An etcd member's role in a step. One that takes no part, such as the old leader, is `lost`. */
export type MemberRole = 'leader' | 'follower' | 'candidate' | 'pre-candidate' | 'lost';

/** The role or condition of a lane's component. */
export interface LaneState {
  readonly role: MemberRole;
  readonly label: string;
  readonly tone?: 'leader' | 'down' | undefined;
}

/** One row of the diagram, with its caption. */
export interface Step {
  readonly phase: string;
  /** Lab milliseconds since the recording began. */
  readonly atMs: number;
  readonly label: string;
  readonly arrows: readonly Arrow[];
  readonly marks: readonly Mark[];
  /** A short note about the message's effect on its sender or receiver. */
  readonly note?: { readonly lane: string; readonly text: string } | undefined;
  readonly title: string;
  readonly caption: string;
  /** The recorded message or span behind this step. */
  readonly raw?: { readonly name: string; readonly fields: Readonly<Record<string, string | number | boolean>> } | undefined;
  /** The lanes' states after this step. */
  readonly states?: Readonly<Record<string, LaneState>>;
}

/** A whole recording. It has at least one step. */
export interface Recording {
  readonly title: string;
  /** When it began, on the lab's wall clock. */
  readonly wallMs: number;
  readonly lanes: readonly Lane[];
  readonly steps: readonly Step[];
  /** The index of the step that decides it, such as the vote that wins an election. */
  readonly outcome?: number;
  /** The term of the leader whose loss began an election. */
  readonly lostTerm?: number | undefined;
}

/** Consecutive steps of one phase. */
export interface PhaseRun {
  readonly phase: string;
  readonly indexes: readonly number[];
}

/** Splits steps into runs of the same phase. A phase repeats if an election needs several rounds. */
export function phaseRuns(steps: readonly Step[]): PhaseRun[] {
  const runs: { phase: string; indexes: number[] }[] = [];
  steps.forEach(({ phase }, index) => {
    const last = runs.at(-1);
    if (last?.phase === phase) last.indexes.push(index);
    else runs.push({ phase, indexes: [index] });
  });
  return runs;
}

/** The components that take part in a step. */
export const placesOf = ({ arrows, marks }: Pick<Step, 'arrows' | 'marks'>): Place[] => [
  ...arrows.flatMap(({ from, to }) => [from, to]),
  ...marks.map(({ at }) => at),
];
