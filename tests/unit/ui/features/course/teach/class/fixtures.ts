/** The files that students hand in. */
import { readFileSync } from 'node:fs';
import { resultsText } from '#lessons';
import { namesakesOf } from '../../../../../../../src/ui/features/course/teach/class/namesakes.ts';
import { readResultFiles, type Results } from '../../../../../../../src/ui/features/course/teach/class/result-files.ts';
import { studentsOf } from '../../../../../../../src/ui/features/course/teach/class/students.ts';
import { FakeDevice } from '../../../../../../lessons/fake-device.ts';

/** Version 0.1.0 wrote this file, after two lessons were played on its simulated cluster. */
export const OLD = readFileSync('tests/fixtures/old-results.json', 'utf8');
export const old = JSON.parse(OLD) as Results;
export const changed = (change: object): string => JSON.stringify({ ...old, ...change });

export const read = (files: Record<string, string | Uint8Array>) =>
  readResultFiles(Object.entries(files).map(([name, content]) => new File([Buffer.from(content)], name)));
export const classOf = async (files: Record<string, string>, combined: string[] = []) =>
  studentsOf(namesakesOf((await read(files)).filter((each) => 'results' in each)), combined);

export function withPractice(name: string, points: number): string {
  const task = { seed: 1, attempts: 2, first: { points: 1, of: 6 }, best: { points, of: 6 }, hints: 0, atMs: 5 };
  const items = [{ id: 'probe', group: 'workloads', weight: 100, of: 4, points: 3, seed: 1 }];
  const quiz = { first: { raft: { choice: 'consensus', isRight: true }, clients: { choice: 'etcd', isRight: false } } };
  return resultsText(
    { name },
    {
      ...new FakeDevice().progress().all,
      quizzes: new Map([['nodes', { ...quiz, best: { right: 6, questions: 8 } }]]),
      tasks: new Map([['probe', task]]),
      faults: new Map(Object.entries({ a: { isSolved: true }, b: { isSolved: false } })),
      exams: new Map([['1', { kind: 'short', startedMs: 1, at: 0, items }]]),
    },
    [],
  );
}
