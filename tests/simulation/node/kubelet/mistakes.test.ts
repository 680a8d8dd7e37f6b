/** Makes all the mistakes of `mistakes.ts` at once on one cluster, and compares what a learner sees with what a real cluster shows. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { hereDocument, resumedCluster, type Student } from '../../student.ts';
import { MISTAKES } from './mistakes.ts';

let student: Student;
let watched: string;
let polled: string;
let events: string;

/** Returns a pod's different rows, each with the pod's age in seconds when it first appeared. */
function rowsOf(output: string, name: string): { text: string; age: number }[] {
  return output
    .split('\n')
    .map((line) => line.trim().split(/ +/))
    .filter(([pod, , status]) => pod === name && status !== 'Pending')
    .map((cells) => ({ text: cells.slice(1, 4).join(' '), age: parseInt(cells.at(-1)!) }))
    .filter(({ text }, at, all) => text !== all[at - 1]?.text);
}

beforeAll(async () => {
  student = await resumedCluster('mistakes', { controlPlanes: 1, workers: 1 });
  const items = MISTAKES.map(({ name, container, spec, isDeleted = false }) => ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, labels: { deleted: String(isDeleted) } },
    spec: { containers: [{ name: 'main', image: 'nginx:1.27', ...container }], ...spec },
  }));
  await student.sh(hereDocument('pods.json', JSON.stringify({ apiVersion: 'v1', kind: 'List', items })));
  await student.sh('kubectl get pod -w > watched & sleep 1; kubectl create -f pods.json');
  await student.sh('(sleep 20; kubectl delete pod -l deleted=true --wait=false) > /dev/null &');
  polled = await student.sh('for i in $(seq 35); do kubectl get pod crashes-after-a-while; sleep 0.8; done');
  await student.simulation.run(75_000);
  watched = await student.sh('cat watched');
  events = await student.sh(`kubectl get events -o jsonpath='{range .items[*]}{.involvedObject.name} {.reason} {.message}{"\\n"}{end}'`);
});
afterAll(() => student.lab.close());

test.each(MISTAKES)('a watch shows the real sequence for $name', ({ name, source, rows, event }) => {
  const seen = rowsOf(watched, name);
  const texts = seen.map(({ text }) => text);
  const expected = rows
    .split(/,\s+/)
    .filter((row) => row !== '…' && (!row.endsWith('?') || texts.includes(row.slice(0, -1))))
    .map((row) => row.replace('?', '').split(' for '));
  expect(rows.endsWith('…') ? texts.slice(0, expected.length) : texts, source).toEqual(expected.map(([text]) => text));
  for (const [at, [text, range]] of expected.entries()) {
    if (!range) continue;
    const [least, most] = range.split('-').map(Number) as [number, number];
    // AGE is rounded down to whole seconds.
    const seconds = seen[at + 1]!.age - seen[at]!.age;
    expect(seconds, text).toBeGreaterThanOrEqual(least - 1);
    expect(seconds, text).toBeLessThanOrEqual(most + 1);
  }
  if (event) expect(events).toMatch(new RegExp(`^${name} ${event.source}`, 'm'));
});

test('polling shows every row that a watch shows', () => {
  const sinceStart = (output: string): string[] =>
    rowsOf(output, 'crashes-after-a-while').flatMap(({ text }) => (text.includes('Creating') ? [] : text));
  expect(sinceStart(polled).slice(0, 7)).toEqual(sinceStart(watched).slice(0, 7));
});

test('the previous run and its log are still there while the status shows an exit', async () => {
  await student.sh('until kubectl get pod crashes-after-a-while | grep -q Error; do sleep 5; done', 180_000);
  expect(await student.sh('kubectl describe pod crashes-after-a-while')).toMatch(/ {4}State: +Terminated[^]*Last State: +Terminated/);
  expect(await student.sh('kubectl logs crashes-after-a-while --previous')).toBe('started\n');
});
