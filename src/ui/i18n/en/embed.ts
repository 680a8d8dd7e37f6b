/** What only an embedded lab says: its still picture, and its one task. */
import { defineTexts } from '../active-language.svelte.ts';

export const english = {
  still: {
    picture: 'A Kubernetes cluster that isn’t running yet, with its nodes and load balancer',
    start: 'Start the cluster',
    startLesson: 'Start the lesson',
    startTask: 'Start the task',
    means: 'A simulated Kubernetes cluster that runs entirely in your browser.',
    parts: { balancer: 'load balancer', apiServer: 'API server', scheduler: 'scheduler', controllers: 'controllers' },
  },
  task: {
    title: 'Kill the etcd leader',
    step: (step: number, count: number) => `Step ${step} of ${count}`,
    ask: '**Predict first:** how long until the next write succeeds?',
    choices: { under: 'under 1 s', seconds: '1 to 3 s', over: 'over 10 s' },
    cut: 'Power off the leader',
    writing: '**The leader is off.** kubectl is trying to write five times a second…',
    took: (seconds: string) => `**The next write succeeded after ${seconds}.**`,
    none: '**No write succeeded in 10 s.**',
    right: 'Correct!',
    said: (choice: string) => `You predicted: ${choice}.`,
    off: (machine: string) => `**${machine} is off.**`,
    returning: '**Watch it catch up.**',
    done: '**Done.** The node is back, and no data was lost.',
    again: 'Try again',
    failed: (reason: string) => `That didn’t work: ${reason}`,
  },
};

export const embedTexts = defineTexts('embed', english);
