/** The texts of the Learn home and of the quizzes' frame. */
import { defineTexts } from '../active-language.svelte.ts';

export const english = {
  path: {
    title: 'Kubernetes architecture',
    standing: (done: number, count: number, minutes: number) =>
      `${done} of ${count} core lessons done${minutes > 0 ? ` · about ${minutes} min left` : ''}`,
    loading: 'Loading the lessons…',
    allDone: 'You’ve finished every lesson.',
    minutes: (minutes: number) => `${minutes} min`,
    done: 'Done',
    atStep: (step: number) => `At step ${step}`,
    made: 'The lessons were written by a language model and are tested on this simulated cluster.',
    spent: (minutes: number) => `You’ve studied for ${minutes} min.`,
    saved: 'Progress is saved on this device.',
    reset: 'Reset progress…',
    resetMeans: 'This deletes your lesson progress, predictions, and quiz results on this device.',
    inCourse: {
      saved: 'Progress is saved in your course.',
      resetMeans: 'This deletes your lesson progress, predictions, and quiz results. You keep your points.',
    },
    confirmReset: 'Reset progress',
    cancel: 'Cancel',
  },
  resume: {
    place: (part: string, place: number, count: number) => `${part} · Lesson ${place} of ${count}`,
    advanced: (part: string) => `${part} · Advanced lesson`,
    step: (step: number, count: number, title: string) => `Step ${step} of ${count}: ${title}`,
    left: (minutes: number) => `about ${minutes} min left`,
    start: (place: number) => (place > 0 ? `Start lesson ${place}` : 'Start lesson'),
    continue: 'Continue',
  },
  parts: {
    'control-plane': { title: 'The control plane', lead: 'The components that manage a cluster.' },
    availability: { title: 'High availability', lead: 'Which failures a cluster survives, and why.' },
    nodes: { title: 'Nodes and networking', lead: 'How pods run and reach each other.' },
  },
  part: {
    done: (done: number, count: number) => `**${done} of ${count}** core lessons done`,
    core: (count: number) => `All ${count} core lessons`,
    advanced: (count: number) => `${count} advanced lessons`,
  },
  extras: {
    title: 'Practice and reference',
    fault: {
      title: 'Find the fault',
      lead: 'A shop is down. Find out why and repair it. Each attempt has one of 24 faults.',
      start: 'Start troubleshooting',
      resume: 'Continue troubleshooting',
      again: 'Try another fault',
    },
    compare: {
      title: 'Compare',
      lead: 'Run two clusters side by side, inject the same fault into both, and see which one survives.',
      open: 'Compare two clusters',
    },
  },
  handbook: {
    title: 'Handbook',
    lead: 'Look up a term, a component, or a command.',
    links: { cluster: 'Chapter', glossary: 'Glossary', kubectl: 'kubectl', map: 'Reading the map' },
    docs: (project: string) => `${project} docs`,
    search: 'Search the handbook',
    example: 'Search, for example “quorum”',
  },
  quiz: {
    name: 'Quiz',
    title: (part: string) => `Quiz: ${part}`,
    questions: (count: number) => `${count} questions`,
    best: (right: number, count: number) => `Best: ${right} of ${count}`,
    take: 'Take the quiz',
    place: (place: number, count: number) => `Question ${place} of ${count}`,
    check: 'Check answer',
    right: 'Correct!',
    wrong: 'Not quite.',
    rightAnswer: 'Correct answer',
    yourAnswer: 'Your answer',
    revisit: 'Lesson:',
    next: 'Next question',
    finish: 'Show result',
    score: (right: number, count: number) => `You got ${right} of ${count} right`,
    missed: 'Questions to review',
    again: 'Try again',
    back: 'Back to Learn',
  },
};

export const homeTexts = defineTexts('home', english);
