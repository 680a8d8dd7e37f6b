/** The texts of the timeline and its recorded moments. */
import { defineTexts } from '../active-language.svelte.ts';

export const english = {
  title: 'Time',
  legend: 'Legend',
  pause: 'Pause',
  goOn: 'Resume',
  paused: 'Paused',
  pausedAt: (clock: string) => `Paused at ${clock}. Machines and timeouts are stopped. What you type runs when you resume.`,
  step: (length: string) => `Step ${length}`,
  seconds: (ms: number) => `${ms / 1_000} s`,
  speed: 'Speed',
  fastest: (rate: string) => `starting at ${rate}`,
  really: (rate: string) => `actual speed: ${rate}`,
  slowDevice: 'This device is busy, so lab time runs slower',
  waitsFor: (machines: string) => `waiting for ${machines}`,
  menu: 'Speed and history',
  lookBack: 'Look back',
  giveUp: 'Stop waiting',
  next: {
    election: {
      title: 'Until next election',
      means: 'Pauses when an etcd member starts a new term. To cause an election, kill, freeze or isolate the leader.',
      waiting: 'Until election',
      reached: 'A new term started',
    },
    fault: {
      title: 'Until next fault',
      means: 'Pauses when a machine, component, link or disk fails, or a node becomes NotReady.',
      waiting: 'Until fault',
      reached: 'A fault occurred',
    },
    event: {
      title: 'Until next event',
      means: 'Pauses when Kubernetes records an Event, for example when a pod is scheduled or a probe fails.',
      waiting: 'Until event',
      reached: 'An Event was recorded',
    },
  },
  marks: 'Timeline',
  onlyMarkKept: 'Only the mark was saved, so you can’t look back at this moment.',
  now: 'Now',
  earlier: 'Previous mark',
  later: 'Next mark',
  at: (clock: string) => `At ${clock}: `,
  asItWas: (clock: string, what: string) => `The cluster as it was at ${clock}: ${what}.`,
  kept: (marks: number, objects: string) =>
    `The terminal stays in the present. The lab keeps the last ${marks} marks, with up to ${objects} objects in total.`,
  terminalIsLive: 'The terminal stays in the present.',
  notRecorded: 'This isn’t recorded. Return to the present to see it.',
};

export const timeTexts = defineTexts('time', english);
