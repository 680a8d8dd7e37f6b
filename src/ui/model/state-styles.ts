/**
 * How the states of machines, components and pods look: a word, a mark and a tone, never a tone alone. The states themselves are
 * those of the lifecycle machines.
 */
import type { ComponentInfo } from '#lab';
import { stateTexts } from '../i18n/en/states.ts';
import type { IconName } from '../components/icons.ts';

/** serving: does its work; waiting: on its way; frozen: stopped by a signal; failed: ended badly; off: not running on purpose. */
export type Tone = 'serving' | 'waiting' | 'frozen' | 'failed' | 'off';

/** A state as it is shown. */
interface StateStyle {
  readonly label: string;
  readonly mark: IconName | '';
  readonly tone: Tone;
}

const STYLES: Readonly<Record<keyof ReturnType<typeof stateTexts>['words'], Omit<StateStyle, 'label'>>> = {
  running: { mark: '', tone: 'serving' },
  ready: { mark: '', tone: 'serving' },
  unready: { mark: 'CircleDashed', tone: 'waiting' },
  serving: { mark: '', tone: 'serving' },
  recovering: { mark: 'CircleDashed', tone: 'waiting' },
  joining: { mark: 'CircleDashed', tone: 'waiting' },
  'no-space': { mark: 'X', tone: 'failed' },
  corrupt: { mark: 'X', tone: 'failed' },
  removed: { mark: 'X', tone: 'off' },
  starting: { mark: 'CircleDashed', tone: 'waiting' },
  booting: { mark: 'CircleDashed', tone: 'waiting' },
  stopping: { mark: 'CircleDashed', tone: 'waiting' },
  frozen: { mark: 'Pause', tone: 'frozen' },
  stuck: { mark: 'Pause', tone: 'failed' },
  failed: { mark: 'X', tone: 'failed' },
  exited: { mark: 'X', tone: 'failed' },
  down: { mark: 'X', tone: 'failed' },
  'back-off': { mark: 'RotateCw', tone: 'failed' },
  stopped: { mark: 'X', tone: 'off' },
  off: { mark: 'X', tone: 'off' },
  absent: { mark: 'CircleDashed', tone: 'waiting' },
};

const isKnown = (state: string): state is keyof typeof STYLES => Object.hasOwn(STYLES, state);

/** The outermost of nested states: `frozen` of `frozen.running`. What stays the same by it looks the same. */
export const outerState = (state: string): string => state.split('.')[0] ?? state;

/** How a lifecycle state looks; an unknown one is shown by its own name. Nested states (`frozen.running`) look as their parent. */
export function stateStyle(state: string): StateStyle {
  const outer = outerState(state);
  if (!isKnown(outer)) return { label: state, mark: 'CircleDashed', tone: 'waiting' };
  return { ...STYLES[outer], label: stateTexts().words[outer] };
}

/** Roles in Raft: leader a crown, follower a ring, candidate a raised hand, learner a half ring. */
export const RAFT_MARKS: Readonly<Record<string, IconName>> = {
  leader: 'Crown',
  follower: 'Circle',
  candidate: 'Hand',
  'pre-candidate': 'Hand',
  learner: 'Contrast',
};

/** The word for a role in Raft. */
export const roleLabel = (role: string): string => (stateTexts().roles as Readonly<Record<string, string>>)[role] ?? role;

/** What a component says of itself in a word or two below its name; its mark is shown beside it. */
export function componentLabel(component: ComponentInfo): string {
  const style = stateStyle(component.state);
  if (style.tone !== 'serving') return style.label;
  if (component.raft) return roleLabel(component.raft.role);
  if (component.name === 'kube-scheduler' || component.name.endsWith('-controller-manager')) {
    if (component.leader !== undefined) return component.leader ? stateTexts().active : stateTexts().standby;
  }
  return style.label;
}

/** The short names that fit the map's small cards. */
export function shortName(component: string): string {
  return (stateTexts().shortNames as Readonly<Record<string, string>>)[component] ?? component;
}

/** Whether it acts now where only one may: Raft leader, lease holder. */
export function actsNow(component: ComponentInfo): boolean {
  return stateStyle(component.state).tone === 'serving' && (component.raft?.role === 'leader' || component.leader === true);
}
