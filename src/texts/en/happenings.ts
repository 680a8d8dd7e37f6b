/** The messages of the activity log and the timeline. Their arguments are plain data, so stored events can be shown in any language. */
import { defineTexts } from '../active-language.svelte.ts';
import { english as states } from './states.ts';

const word = (state: string): string => (states.words as Readonly<Record<string, string>>)[state] ?? state;
const VERBS: Readonly<Record<string, string>> = { exited: 'has', failed: 'has', 'no-space': 'has a', 'back-off': 'is in' };
const verb = (state: string): string => VERBS[state] ?? 'is';

export const english = {
  machine: (machine: string, state: string) => `${machine} ${verb(state)} ${word(state)}`,
  component: (component: string, machine: string, state: string) => `${component} on ${machine} ${verb(state)} ${word(state)}`,
  elected: (machine: string, term: number) => `etcd on ${machine} was elected leader in term ${term}`,
  displaced: (component: string, machine: string) => `${component} on ${machine} has lost its Lease, but is still active`,
  holdsLease: (component: string, machine: string) => `${component} on ${machine} acquired the Lease and is active`,
  leads: (machine: string) => `${machine} is the etcd leader`,
  active: (component: string, machine: string) => `${component} active on ${machine}`,
  ready: () => 'lab started',
  before: (step: string) => `before “${step}”`,
  rollsOut: (name: string) => `${name} is rolling out`,
  rolloutStuck: (name: string) => `rollout of ${name} is stuck`,
  rolledOut: (name: string) => `${name} rolled out`,
  nodeReady: (node: string, isReady: boolean) => `${node} became ${isReady ? 'Ready' : 'NotReady'}`,
  cordoned: (node: string, isCordoned: boolean) => `${node} ${isCordoned ? 'cordoned' : 'uncordoned'}`,
  /** `status` is kubectl's STATUS, or empty for a deleted pod. */
  pods: (name: string, more: number, status: string) => `pod ${name}${more > 0 ? ` and ${more} more` : ''}: ${status || 'deleted'}`,
  silent: (part: string, caller: string, policies: string) =>
    `${part} stopped responding to ${caller}${policies && `: NetworkPolicy ${policies}`}`,
  answers: (part: string) => `${part} is responding again`,
  noLonger: (fault: string) => `resolved: ${fault}`,
};

export const happeningTexts = defineTexts('happenings', english);
