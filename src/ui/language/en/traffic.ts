/** The applications' traffic: on the map, in a pod's panel, and as the hops of a request. */
import { wordsOf } from '../spoken.svelte.ts';

export const english = {
  graph: 'Who calls whom',
  calls: 'calls',
  fail: (count: number): string => `${count} failing`,
  failed: 'failed',
  failing: 'Calls that fail',
  noAnswer: 'no answer',
  refusedBy: 'refused by NetworkPolicy',
  callsOut: 'Whom it calls',
  callsIn: (part: string): string => `Who calls ${part}`,
  pods: (ready: number, all: number): string => (all === 0 ? 'no pod' : `${ready}/${all} ready`),
  more: (count: number): string => `and ${count} more`,
  notDrawn: (count: number): string => `Arrows left out: ${count}. Select a pod to see its own.`,
  hops: {
    /** `code` is empty where no answer came. */
    fetched: (url: string, code: string): string => `Asks for ${url} and gets ${code ? `the answer ${code}` : 'no answer'}.`,
    taken: 'Takes the request, and calls others to answer it.',
    untold: 'No application has told of a further call for this request.',
    called: (caller: string, asked: string, answer: string): string => `Called by ${caller} as ${asked}. Answers: ${answer}`,
    failed: (caller: string, asked: string, answer: string): string => `✕ The call from ${caller} to ${asked} fails: ${answer}`,
  },
};

/** In the language of the moment. */
export const trafficWords = wordsOf('traffic', english);
