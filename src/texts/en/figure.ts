/** The texts around a figure. Its question and answer are in its own file. */
import { defineTexts } from '../active-language.svelte.ts';

export const english = {
  starting: 'Starting a simulated cluster in your browser…',
  reset: 'Reset',
  answer: 'Show the answer',
  openLab: 'Open the full lab',
  allOn: 'All machines are on.',
  leader: (machine: string) => `etcd’s leader is on **${machine}**.`,
  noChanges: 'Nothing can be changed.',
  working: (what: string) => `${what}…`,
  unexpected: 'The experiment didn’t end as expected.',
  failed: (reason: string) => `That didn’t work: ${reason}`,
  notShown: 'This figure can’t be shown.',
  unknown: (name: string, names: string) => `There is no figure “${name}”. Name one of ${names}, or a Markdown file.`,
  unused: (names: string) => `A figure’s file describes its cluster and what it shows. Remove ${names}.`,
  picture: {
    path: 'kubectl sends its requests through a load balancer to the API servers.',
    machine: (name: string, parts: string) => `${name} runs ${parts}.`,
    on: (name: string) => `${name} is on.`,
    off: (name: string) => `${name} is off.`,
    etcd: (role: string) => `etcd (${role})`,
  },
};

export const figureTexts = defineTexts('figure', english);
