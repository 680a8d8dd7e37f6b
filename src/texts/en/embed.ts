/** The texts of an embedded lab's placeholder and default exercise. */
import { defineTexts } from '../active-language.svelte.ts';

export const english = {
  still: {
    nodes: (planes: number, workers: number) =>
      `A Kubernetes cluster. Control plane nodes: ${planes}. Worker nodes: ${workers}. Requests reach the API servers through a load balancer.`,
    stacked: 'Each API server uses the etcd member on its own node.',
    external: 'etcd runs on separate hosts, and each API server connects to all of them.',
    quorum: (members: number, quorum: number) =>
      `The elected etcd leader replicates each write. It’s committed once ${quorum} of the ${members} members have stored it.`,
    blank: 'Blank machines for building a cluster.',
    onlyMember: 'etcd has one member, which is its leader and commits each write alone.',
    more: (count: number) => (count === 1 ? 'One more worker node isn’t shown.' : `${count} more worker nodes aren’t shown.`),
    start: 'Start the cluster',
    startLesson: 'Start the lesson',
    startTask: 'Start the task',
    means: 'A simulated Kubernetes cluster that runs entirely in your browser.',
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
