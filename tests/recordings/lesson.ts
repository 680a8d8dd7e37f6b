/** Follows a lesson's text in the simulator, and records what the page needs to show each step. */
import { expect } from 'vitest';
import { allSteps, commandsIn, findMark, lessonOf, lineText, marksOf, stepAt, type SessionState } from '#lessons';
import { followText } from '../../src/authoring/check/lessons/run-buttons.ts';
import { shownIn } from '../../src/lessons/engine/values.ts';
import { stepScene } from '../../src/ui/features/course/steps/step-scene.ts';
import { beginLesson, closeLearner, failOnFinding } from '../lessons/player.ts';
import { stateRecorder, type ClusterState } from './cluster-state.ts';

/** The texts of `{{ }}` expressions. The keys have no white space, because translations wrap their lines elsewhere. */
type Values = Record<string, string | undefined>;

export interface RecordedRun {
  readonly line: string;
  readonly output: string;
  readonly exitCode: number;
  readonly values: Values;
  readonly marks: readonly { readonly note: string; readonly words: readonly string[] }[];
}

export interface LessonRecording {
  readonly id: string;
  readonly passed: SessionState['passed'];
  /** Each step has the cluster and the values from its end. The last one is "Your turn" or the summary. */
  readonly steps: { readonly runs: readonly RecordedRun[]; readonly values: Values; readonly cluster: ClusterState }[];
}

/** Fails if a Run button fails or is left out, if a mark's words aren't printed, or if the buttons don't pass their step. */
export async function recordLesson(id: string): Promise<LessonRecording> {
  const lesson = (await lessonOf(id))!;
  const learner = await beginLesson(lesson);
  const { session, cluster } = learner;
  const recordState = stateRecorder(cluster.lab);
  const blocks = allSteps(lesson).flatMap(({ text, hints, why }) => [...text, ...hints.flatMap((hint) => hint.text), ...why]);
  const unplayed = new Set(commandsIn([...lesson.introduction, ...blocks]));
  const steps: LessonRecording['steps'] = [];
  const runs: RecordedRun[] = [];
  const valuesIn = (piece: unknown): Values =>
    Object.fromEntries(shownIn(piece).map((value) => [value.text.replace(/\s/g, ''), session.textOf([value], steps.length)]));

  async function onStepEnd(): Promise<void> {
    expect(session.state.step, 'the next step has passed by itself').toBeLessThanOrEqual(steps.length + 1);
    const step = stepAt(lesson, steps.length);
    const { file, node, pod, service, workload } = step?.scene ?? {};
    const names = [file, node, pod, service, workload].map((text) => ({ kind: 'text', text }));
    const state = await recordState([stepScene(lesson, steps.length).show ?? 'cluster'], file && session.textOf(file));
    steps.push({ runs: runs.splice(0), values: valuesIn([step, names]), cluster: state });
  }

  try {
    await followText(learner, {
      onFinding: failOnFinding,
      followsHints: true,
      onStepEnd,
      onRan({ command, line, output, exitCode }) {
        unplayed.delete(command);
        const lines = output.split(/\r?\n/);
        const marks = marksOf(command.output).map((mark) => ({
          note: lineText(mark.says),
          words: findMark(mark, lines, (text) => session.textOf(text, steps.length)).map((at) => lines[at.line]!.slice(at.start, at.end)),
        }));
        runs.push({ line, output, exitCode, values: valuesIn(command), marks });
      },
    });
    await onStepEnd();
    await cluster.simulation.run(1_000);
    expect([...unplayed], 'Run buttons that were not played').toEqual([]);
    return { id, passed: session.state.passed, steps };
  } finally {
    closeLearner(learner);
  }
}
