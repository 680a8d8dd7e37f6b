/** The texts of the Practice view, of an open task and of its grade. */
import { defineTexts } from '../active-language.svelte.ts';
import { isStorageBlocked } from '../storage-blocked.ts';

export const english = {
  list: {
    motto: 'You get the goal, not the commands.',
    lead: 'Each task has a fresh cluster, and your own cluster is kept as it is.',
    tasks: 'Tasks',
    loading: 'Loading the tasks…',
    solved: (solved: number, count: number) => `${solved} of ${count} solved`,
    weight: (percent: number) => `${percent}% of the CKA`,
    isSolved: 'Solved',
    best: (points: number, of: number) => `Best: ${points} of ${of}`,
    isOpen: 'Open now',
    next: 'Next task',
    start: 'Start task',
    resume: 'Continue',
    exam: 'Mock exam',
    allSolved: 'You’ve solved every task.',
    examSize: '16 tasks, 2 hours',
    made: 'The built-in tasks were written by a language model and are tested on this simulated cluster.',
    ownFile: 'Open your own task file…',
    notKept: (reason: string) =>
      `Your task results aren’t being saved: ${isStorageBlocked(reason) ? 'your browser blocks storage for this page.' : reason}`,
  },
  task: {
    label: 'Task',
    leave: 'Leave the task',
    preparing: 'Preparing the task’s cluster…',
    grading: 'Grading…',
    solving: 'Running the model solution…',
    rule: 'Only the state of the cluster counts, not how you got there. You lose points if you break something that was working.',
    hint: (place: number, count: number) => `Show hint ${place} of ${count}`,
    grade: 'Grade',
    gradeAgain: 'Grade again',
    again: 'New attempt',
    againMeans: 'Start over on a fresh cluster, with the next variant of this task',
    startOver: 'Start over',
    notOpened: (reason: string) => `Couldn’t open the task: ${reason}`,
    notGraded: (reason: string) => `Couldn’t grade the task. Your work is still there, so you can grade it again. ${reason}`,
    reveal: 'Show the solution',
    revealMeans: 'Once you’ve seen it, further grades of this attempt aren’t saved.',
    isRevealed: 'You’ve seen the solution, so further grades of this attempt aren’t saved.',
  },
  grade: {
    points: (points: number, of: number) => `${points} of ${of} points`,
    full: 'Solved',
    keepWorking: 'You can keep working and grade again.',
    checked: 'What was checked',
    passed: 'Passed:',
    failed: 'Failed:',
    collateral: 'Everything that was working still works',
    damage: {
      deleted: (name: string) => `\`${name}\` was deleted.`,
      unavailable: (name: string) => `\`${name}\` is no longer available.`,
      stopped: (name: string) => `\`${name}\` is no longer running.`,
    },
    solution: 'Model solution',
    marked: 'The marked lines belong to the checks that failed.',
    why: 'Why',
    revisit: 'Lesson to revisit:',
  },
};

export const practiceTexts = defineTexts('practice', english);
