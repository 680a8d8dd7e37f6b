/** The texts of a SCORM package's launch page. */
import { withTranslations } from '../bundled.ts';

export const english = {
  reported: (score: number, isComplete: boolean) => `Saved in your course: ${score} of 100 points${isComplete ? ', completed' : ''}.`,
  noPlatform: 'The lab can’t find a learning platform, so it can’t report your progress. To earn points, open it from your course.',
  notCounted: 'Your course opened the lab for preview or review. Nothing you do here counts or is saved in the course.',
  notBegun: (reason: string) =>
    `Couldn’t read your progress from the course (${reason}). Your saved progress is safe, but new progress isn’t reported. Reopen the lab, or start a new attempt.`,
  notTaken: (reason: string) =>
    `Couldn’t save your progress in the course (${reason}). Keep this page open. The lab tries again after each step.`,
};

export const SCORM_TEXTS = withTranslations(english, import.meta.glob('../*/scorm.ts', { import: 'translation', eager: true }));
