/**
 * How the states of machines, components and pods look: a word, a mark and a tone, never a tone alone. The states themselves are
 * those of the lifecycle machines.
 */
import type { ComponentInfo } from '#lab';
import { stateWords } from '../language/en/states.ts';

/** serving: does its work; waiting: on its way; frozen: stopped by a signal; failed: ended badly; off: not running on purpose. */
export type Tone = 'serving' | 'waiting' | 'frozen' | 'failed' | 'off';

/** A state as it is shown. */
interface StateLook {
  readonly word: string;
  readonly mark: string;
  readonly tone: Tone;
}

const LOOKS: Readonly<Record<keyof ReturnType<typeof stateWords>['words'], Omit<StateLook, 'word'>>> = {
  running: { mark: '', tone: 'serving' },
  ready: { mark: '', tone: 'serving' },
  unready: { mark: '◌', tone: 'waiting' },
  serving: { mark: '', tone: 'serving' },
  recovering: { mark: '◌', tone: 'waiting' },
  joining: { mark: '◌', tone: 'waiting' },
  'no-space': { mark: '✕', tone: 'failed' },
  corrupt: { mark: '✕', tone: 'failed' },
  removed: { mark: '✕', tone: 'off' },
  starting: { mark: '◌', tone: 'waiting' },
  booting: { mark: '◌', tone: 'waiting' },
  stopping: { mark: '◌', tone: 'waiting' },
  'shutting-down': { mark: '◌', tone: 'waiting' },
  frozen: { mark: '‖', tone: 'frozen' },
  stuck: { mark: '‖', tone: 'failed' },
  failed: { mark: '✕', tone: 'failed' },
  exited: { mark: '✕', tone: 'failed' },
  down: { mark: '✕', tone: 'failed' },
  'back-off': { mark: '↻', tone: 'failed' },
  stopped: { mark: '✕', tone: 'off' },
  off: { mark: '✕', tone: 'off' },
  absent: { mark: '◌', tone: 'waiting' },
};

const isKnown = (state: string): state is keyof typeof LOOKS => Object.hasOwn(LOOKS, state);

/** The outermost of nested states: `frozen` of `frozen.running`. What stays the same by it looks the same. */
export const outerState = (state: string): string => state.split('.')[0] ?? state;

/** How a lifecycle state looks; an unknown one is shown by its own name. Nested states (`frozen.running`) look as their parent. */
export function lookOf(state: string): StateLook {
  const outer = outerState(state);
  if (!isKnown(outer)) return { word: state, mark: '◌', tone: 'waiting' };
  return { ...LOOKS[outer], word: stateWords().words[outer] };
}

/** Roles in Raft: leader a crown, follower a ring, candidate an hourglass, learner a half ring. */
export const RAFT_MARKS: Readonly<Record<string, string>> = {
  leader: '♛',
  follower: '○',
  candidate: '⋈',
  'pre-candidate': '⋈',
  learner: '◐',
};

/** The word for a role in Raft. */
export const roleWord = (role: string): string => (stateWords().roles as Readonly<Record<string, string>>)[role] ?? role;

/** What a component says of itself in a word or two below its name; its mark is shown beside it. */
export function componentWords(component: ComponentInfo): string {
  const look = lookOf(component.state);
  if (look.tone !== 'serving') return look.word;
  if (component.raft) return roleWord(component.raft.role);
  if (component.name === 'kube-scheduler' || component.name.endsWith('-controller-manager')) {
    if (component.leader !== undefined) return component.leader ? stateWords().active : stateWords().standby;
  }
  return look.word;
}

/** The short names that fit the map's small cards. */
export function shortName(component: string): string {
  return (stateWords().shortNames as Readonly<Record<string, string>>)[component] ?? component;
}

/** Whether it acts now where only one may: Raft leader, lease holder. */
export function actsNow(component: ComponentInfo): boolean {
  return lookOf(component.state).tone === 'serving' && (component.raft?.role === 'leader' || component.leader === true);
}
