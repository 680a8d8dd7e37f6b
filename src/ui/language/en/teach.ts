/** The texts for teachers and authors, and for printed lessons. */
import { defineTexts } from '../active-language.svelte.ts';

export const english = {
  results: {
    holds:
      'Save one file with your predictions, checks and times from all lessons. The lab doesn’t send it anywhere, so hand it in yourself.',
    name: 'Your name',
    save: 'Save results',
  },
  own: {
    title: 'Your own lesson',
    lead: 'A lesson is one Markdown file. To write one, see docs/LESSONS.md in the lab’s source code.',
    file: 'Open a file…',
    address: 'Or enter its URL on this site',
    open: 'Open',
    again: 'Reload the file',
    otherSite: (address: string) =>
      `${address} isn’t on this site, and the lab doesn’t contact other sites. Host the lesson next to the lab, or open it as a file.`,
    noMarkdown: (address: string) => `${address} isn’t a lesson. A lesson’s URL ends in .md.`,
    notFetched: (address: string, reason: string) => `${address} couldn’t be loaded: ${reason}`,
    tooLarge: (file: string) => `${file}, line 1: a lesson file can’t be larger than 1 MB.`,
    notHere: (id: string) => `This tab doesn’t have the file for the lesson "${id}". To open it, go to Learn and click “For teachers”.`,
  },
  author: {
    warnings: 'Warnings',
    title: 'What the checks see',
    none: 'This step has no open checks.',
    spoiled: 'its "never" condition was true',
    expression: 'Try an expression',
    solve: 'Play the solution',
    solveMeans: 'The results will show this step as skipped.',
  },
  paper: {
    title: 'Print a lesson',
    lesson: 'Lesson',
    sheet: 'Worksheet',
    key: 'Answer key',
    print: 'Print',
    close: 'Close',
    seed: 'Seed',
    name: 'Name',
    date: 'Date',
    blanks: 'A blank in the text stands for a value from the running cluster.',
    order: 'Number them in order.',
    press: 'Click:',
    seen: 'What happened, and why?',
    yourSolution: 'Your solution',
    answer: 'Answer:',
    live: 'depends on the learner’s cluster, so look it up in their results',
    solution: 'Solution',
    wait: (time: string) => `Wait ${time}.`,
    waitAtMost: (time: string) => `Wait up to ${time} for the result.`,
    remove: 'Remove the machine:',
    cluster: 'Start a new cluster:',
  },
};

export const teachTexts = defineTexts('teach', english);
