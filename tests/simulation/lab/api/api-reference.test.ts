/** docs/reference/API.md describes every member, event and fault of a real lab, and its examples print what their comments say. */
// @covers src/lab/create-lab.ts
// @covers src/lab/index.ts
import { runInThisContext } from 'node:vm';
import { afterAll, expect, test } from 'vitest';
import type { Lab, LabEvents } from '#lab';
import { faults } from '#lab/faults';
import { createLab } from '../../../../src/lab/library/simulated.ts';
import { readText } from '../../../gates/source.ts';
import { step } from '../../step.ts';

const page = readText('docs/reference/API.md');
const lab = await createLab();
afterAll(() => lab.close());

/** The compiler keeps this list equal to the lab's events. */
const EVENTS: Record<keyof LabEvents, 0> = {
  machine: 0,
  change: 0,
  snapshots: 0,
  restore: 0,
  visitors: 0,
  show: 0,
  raft: 0,
  span: 0,
  log: 0,
  traffic: 0,
  time: 0,
  faults: 0,
  cluster: 0,
  lesson: 0,
  notice: 0,
  error: 0,
};
const GROUPS = ['files', 'machines', 'network', 'disk', 'faults', 'time', 'lessons', 'practice', 'snapshots', 'visitors'] as const;

const firstCells = (text: string): string[] => [...text.matchAll(/^\| `([\w.-]+)/gm)].map(([, name]) => name!).sort();
const tableAfter = (start: string): string => /^(\|.*\n)+/m.exec(page.slice(page.indexOf(start)))![0];

test('the reference lists exactly the members of a lab', () => {
  const members = Object.keys(lab).flatMap((name) => {
    const group = GROUPS.find((each) => each === name);
    return group ? Object.keys(lab[group]).map((member) => `lab.${group}.${member}`) : [`lab.${name}`];
  });
  expect(firstCells(page).filter((name) => name.startsWith('lab.'))).toEqual(members.sort());
});

test('the reference lists exactly the events, the faults and the fields of the spec', () => {
  expect(firstCells(tableAfter('| Event |'))).toEqual(Object.keys(EVENTS).sort());
  expect(firstCells(tableAfter('| Fault |'))).toEqual(faults.map(({ name }) => name).sort());
  const optional = ['hosts', 'podStartMs', 'profile', 'untainted', 'workerSize'];
  expect(firstCells(tableAfter('### The spec'))).toEqual([...Object.keys(lab.spec), ...optional].sort());
});

test('the examples, run one after the other, print what their comments say', async () => {
  const examples = [...page.matchAll(/```js\n([^`]+)```/g)].map(([, code]) => code!);
  expect(examples).not.toEqual([]);
  for (const [at, code] of examples.entries())
    await step(`example ${at + 1}`, async () => {
      const printed: string[] = [];
      const example = runInThisContext(`async (lab, console) => {${code}}`) as (lab: Lab, console: object) => Promise<void>;
      await example(lab, { log: (value: unknown) => printed.push(String(value)) });
      expect(printed).toEqual([...code.matchAll(/; \/\/ (.+)/g)].map(([, output]) => output));
    });
});
