/** Plays each built-in figure on the default release. The page's tests cover how it's drawn. */
// @covers src/lessons/content/figures
import { describe, expect, onTestFinished, test } from 'vitest';
import { playThrough } from '../../src/authoring/check/lessons/lesson-trials.ts';
import { builtInFigure, FIGURE_NAMES } from '../../src/lessons/content/figures/library.ts';
import { beginLesson, closeLearner, failOnFinding } from './player.ts';

describe.each(FIGURE_NAMES)('the figure %s', (name) => {
  test.each(['en', 'de'])('passes its checks after its button, in %s', async (language) => {
    const learner = await beginLesson(builtInFigure(name, language)!);
    onTestFinished(() => closeLearner(learner));
    await playThrough(learner, failOnFinding);
    expect(learner.session.state.phase).toBe('finished');
  });
});
