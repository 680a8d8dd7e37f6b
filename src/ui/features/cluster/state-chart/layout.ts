/**
 * Decides which arrows a chart draws, and lays them out.
 *
 * A process can exit or lose power in almost any state, and drawing all of those transitions at once would bury the main path. So a state
 * that many others lead to is marked with an asterisk, and keeps only the arrows from its neighbors. A hidden arrow is still drawn if it
 * leaves the current state, or was just taken.
 */
import { DELAY_EVENT, isWithin, parentOf, type Edge, type StateGraph } from './graph.ts';
import { areNeighbors, distance, placeStates, type Placement } from './placement.ts';
import { Router, type Point } from './router.ts';

export interface Arrow {
  readonly from: string;
  readonly to: string;
  readonly path: readonly Point[];
}

/** The part of a chart that doesn't depend on the current state. */
export interface Layout extends Placement {
  readonly edges: readonly Edge[];
  readonly arrows: readonly Arrow[];
  /** These states have transitions leading to them that aren't always drawn. */
  readonly marked: ReadonlySet<string>;
}

/**
 * How an arrow is highlighted. A `possible` arrow leaves the current state, `next` is taken when the delay ends, and `last` led to the
 * current state.
 */
export type Emphasis = 'plain' | 'possible' | 'next' | 'last';

/** A state with transitions from this many states is marked with an asterisk, and most of those arrows are hidden. */
const MANY_SOURCES = 4;
/** Transitions from one state to this many children of a parent are drawn as one arrow to the frame around those children. */
const MANY_CHILDREN = 3;

function bundle(edges: readonly Edge[]): Edge[] {
  return edges.flatMap((edge) => {
    const parent = parentOf(edge.to);
    const siblings = edges.filter(({ from, to }) => from === edge.from && parentOf(to) === parent);
    if (!parent || isWithin(edge.from, parent) || siblings.length < MANY_CHILDREN) return [edge];
    return edge === siblings[0] ? [{ from: edge.from, to: parent, events: siblings.flatMap(({ events }) => events) }] : [];
  });
}

/** Routes an arrow and adds it. Two opposite transitions share one line, with an arrowhead at each end. */
function addArrow(arrows: Arrow[], router: Router, from: string, to: string): void {
  const opposite = arrows.find((arrow) => arrow.from === to && arrow.to === from);
  arrows.push({ from, to, path: opposite ? [...opposite.path].reverse() : router.route(from, to) });
}

/** Lays out a graph with `columns` states per row. */
export function layOut(graph: StateGraph, columns: number): Layout {
  const placement = placeStates(graph, columns);
  const box = (name: string) => placement.boxes.get(name)!;
  const length = ({ from, to }: Edge): number => distance(box(from), box(to));
  const all = bundle(graph.edges).sort((a, b) => length(a) - length(b));
  // Skip transitions between a parent and its own child. They can start at any sibling, so no single arrow fits.
  const edges = all.filter(({ from, to }) => !isWithin(to, from) && !isWithin(from, to));
  const drawn = edges.filter((edge) => {
    const sources = edges.filter(({ to }) => to === edge.to);
    return (
      sources.length < MANY_SOURCES ||
      edge === sources[0] ||
      edge.events.includes(DELAY_EVENT) ||
      areNeighbors(box(edge.from), box(edge.to))
    );
  });
  const router = new Router(placement);
  const arrows: Arrow[] = [];
  for (const { from, to } of drawn) addArrow(arrows, router, from, to);
  return { ...placement, edges, arrows, marked: new Set(all.filter((edge) => !drawn.includes(edge)).map(({ to }) => to)) };
}

/** Returns the arrows for a current state, with the most important ones last. `previous` is the state before it, if there was one. */
export function arrowsAt(
  layout: Layout,
  state: string,
  previous: string | undefined,
  hasDelay: boolean,
): (Arrow & { emphasis: Emphasis })[] {
  const arrows = [...layout.arrows];
  const router = new Router(
    layout,
    arrows.map(({ path }) => path),
  );
  const outgoing = layout.edges.filter(({ from }) => isWithin(state, from));
  const taken = previous === undefined ? [] : layout.edges.filter(({ from, to }) => isWithin(previous, from) && isWithin(state, to));
  let last: Pick<Edge, 'from' | 'to'> | undefined = taken.find(({ from }) => from === previous) ?? taken[0];
  if (previous !== undefined && layout.boxes.has(previous) && layout.boxes.has(state)) last ??= { from: previous, to: state };
  const emphasized = new Map<Arrow, Emphasis>();
  const emphasize = ({ from, to }: Pick<Edge, 'from' | 'to'>, emphasis: Emphasis): void => {
    const find = (): Arrow | undefined => arrows.find((arrow) => arrow.from === from && arrow.to === to);
    if (!find()) addArrow(arrows, router, from, to);
    if (!emphasized.has(find()!)) emphasized.set(find()!, emphasis);
  };
  if (last) {
    const { from, to } = last;
    // A line with two arrowheads wouldn't show which way the last transition went, so that transition gets a line of its own.
    if (layout.edges.some((edge) => edge.from === to && edge.to === from)) {
      const index = arrows.findIndex((arrow) => arrow.from === from && arrow.to === to);
      if (!arrows.some((arrow) => arrow.from === to && arrow.to === from)) addArrow(arrows, router, to, from);
      arrows[index < 0 ? arrows.length : index] = { from, to, path: router.route(from, to) };
    }
    emphasize(last, 'last');
  }
  for (const edge of outgoing) emphasize(edge, hasDelay && edge.events.includes(DELAY_EVENT) ? 'next' : 'possible');
  const order: readonly Emphasis[] = ['plain', 'possible', 'next', 'last'];
  return arrows
    .map((arrow) => ({ ...arrow, emphasis: emphasized.get(arrow) ?? 'plain' }))
    .sort((a, b) => order.indexOf(a.emphasis) - order.indexOf(b.emphasis));
}
