import { expect, it } from 'vitest';
import { problemText, readLesson, translateLesson } from '#lessons';
import { fingerprintOf } from '../../../../../src/lessons/engine/attempts/fingerprint.ts';
import { outlineOf } from '../../../../../src/lessons/engine/file/targets.ts';
import { lacksValues, passedStepOf } from '../../../../../src/lessons/engine/passed-step.ts';
import { textOf } from '../../../../../src/lessons/engine/values.ts';
import { fence, read } from './fixtures.ts';

const withFocus = (focus: string) => read(`## A${fence('scene', `focus: ${focus}`)}`);
const focusOf = (lesson: ReturnType<typeof read>) =>
  lesson.steps[0]!.scene!.focus!.map(({ target, note }) => [target, ...(note ? [note] : [])].map(outlineOf).join(': '));
const guessWith = (more: string) => read(`## A${fence('guess', `choices: { worker-1: A, worker-2: B }\n${more}`)}`);

it.each([
  ['etcd', ['etcd']],
  ['[kube-scheduler, worker-1/kubelet]', ['kube-scheduler', 'worker-1/kubelet']],
  ["{ '{{ etcd.leader }}/etcd': 'term {{ etcd.term }}', kubelet: '', kubectl: }", ['*/etcd: term *', 'kubelet', 'kubectl']],
])('reads the focus %s', (focus, found) => {
  expect(focusOf(withFocus(focus))).toEqual(found);
  expect(withFocus(focus).warnings).toEqual([]);
});

it('finds the active instance, which is neither frozen nor on a dead machine', () => {
  const machine = (name: string, state: string, partState: string, facts: object) => ({
    name,
    state,
    components: ['kube-scheduler', 'keepalived'].map((part) => ({ name: part, state: partState, ...facts })),
  });
  const leads = { leader: true, facts: { virtualIps: ['10.0.0.200'] } };
  const machines = [
    machine('off', 'off', 'running', leads),
    machine('frozen', 'running', 'frozen.running', leads),
    machine('new', 'running', 'running', {}),
    machine('standby', 'running', 'running', { leader: false, facts: { virtualIps: [] } }),
    machine('holder', 'running', 'running', leads),
  ];
  const { focus } = withFocus('[active/kube-scheduler, active/keepalived]').steps[0]!.scene!;
  expect(focus!.map(({ target }) => textOf(target, () => machines))).toEqual(['holder/kube-scheduler', 'holder/keepalived']);
});

it('keeps the values of targets and notes with the passed step', () => {
  const [step] = withFocus("{ active/etcd: 'term {{ etcd.term }}' }").steps;
  const fill = (template: Parameters<typeof textOf>[0]) => textOf(template, () => ({ leader: 'etcd-2', term: 'two' }));
  expect(passedStepOf(step!, { answer: undefined, tries: 1 }, 0, fill, false).shown).toEqual({
    'etcd.leader': 'etcd-2',
    'etcd.term': 'two',
  });
});

it('makes a step wait for a missing value in its text, but not for one in its picture', () => {
  const lacks = ({ steps }: ReturnType<typeof read>) => lacksValues(steps[0]!, (template) => textOf(template, () => ({})));
  expect(lacks(withFocus("{ active/etcd: 'term {{ etcd.term }}' }"))).toBe(false);
  expect(lacks(guessWith('truth: worker-1\nmap: { worker-1: active/etcd }'))).toBe(false);
  expect(lacks(read(`## A${fence('scene', 'focus: active/etcd')}\n{{ etcd.leader }} leads.`))).toBe(true);
});

it.each([
  ['[kubectl , scheduler]', 'line 9: the map has nothing named "scheduler"'],
  ['\n  - etcd\n  - kubelet/worker-1', 'line 11: the map has nothing named "kubelet/worker-1"'],
  [`{ etcd: ${'long '.repeat(10)}}`, 'line 9: a note should have at most 48 characters'],
])('warns about the focus %s', (focus, warning) => {
  expect(withFocus(focus).warnings.map(problemText)).toEqual([expect.stringContaining(warning)]);
});

it("warns about a checklist's rows that aren't machines of the cluster", () => {
  const warningsAbout = (ids: readonly string[], isChecklist: boolean): string[] => {
    const rows = ids.map((id) => `\n  ${id}: { says: A row, truth: up }`).join('');
    const guess = fence('guess', `checklist: ${isChecklist}\nchoices: { down: Outage, up: Survived }\nrows:${rows}`);
    const text = `---\nid: a\ntitle: A\ncluster: { controlPlanes: 3, workers: 1, hosts: [spare] }\n---\n## A${guess}`;
    return readLesson(text, 'a.md').warnings.map(problemText);
  };
  expect(warningsAbout(['load-balancer', 'control-plane-3', 'worker-1', 'spare'], true)).toEqual([]);
  expect(warningsAbout(['etcd', 'worker-2'], false)).toEqual([]);
  expect(warningsAbout(['worker-1', 'etcd', 'worker-2'], true)).toEqual([
    expect.stringContaining('line 12: the cluster starts without a machine named "etcd"'),
    expect.stringContaining('line 13: the cluster starts without a machine named "worker-2"'),
  ]);
});

it('refuses what can never be drawn', () => {
  expect(() => withFocus('[API server]')).toThrow('line 9: "API server" has to be a component');
  expect(() => withFocus('active/kubelet')).toThrow('"kubelet" has no active instance');
  expect(() => read('## A', 'scene: { focus: { etcd: stores } }')).toThrow('only the focus of a step can have notes');
  expect(() => guessWith('truth: worker-1\nmap: { third: etcd }')).toThrow('there is no field "third"');
  expect(() => guessWith('order: [worker-1, worker-2]\nmap: true')).toThrow('can be answered on the map');
});

it('translates the notes, and notices a missing one or other values', () => {
  const lesson = withFocus("{ kubelet: '', etcd: 'term {{ etcd.term }}' }");
  const german = (block: string) => translateLesson(lesson, `---\ntitle: Eins\n---\n## A${block}`, 'de.md');
  expect(focusOf(german(fence('scene', "focus: ['Term {{ etcd.term }}']")))).toEqual(['kubelet', 'etcd: Term *']);
  expect(() => german('')).toThrow('lacks the words of the block "scene"');
  expect(() => german(fence('scene', 'focus: []'))).toThrow('the focus has 1 notes, its translation 0');
  expect(() => german(fence('scene', 'focus: [Term]'))).toThrow("doesn't have the same {{ }} values");
});

it('gives choices their targets, and keeps the fingerprint', () => {
  const targetsOf = (map: string) => {
    const guess = guessWith(`truth: worker-1\nmap: ${map}`).steps[0]!.guess!;
    return 'choices' in guess && guess.choices.map(({ targets }) => targets?.map(({ target }) => outlineOf(target)));
  };
  expect(targetsOf('true')).toEqual([['worker-1'], ['worker-2']]);
  expect(targetsOf('{ worker-2: [worker, etcd] }')).toEqual([undefined, ['worker', 'etcd']]);
  expect(fingerprintOf(guessWith('truth: worker-1\nmap: true'))).toBe(fingerprintOf(guessWith('truth: worker-1')));
  expect(fingerprintOf(withFocus('etcd'))).toBe(fingerprintOf(read('## A')));
});

it("reads a step's parts and details, which extend the lesson's and keep the fingerprint", () => {
  const scenes = ['parts: [etcd, worker/kubelet]', 'details: quorum', 'parts: all', 'show: output'];
  const steps = scenes.map((scene, at) => `## Step ${at}${fence('scene', scene)}`).join('\n');
  const lesson = read(steps, 'scene: { parts: kubelet, details: [terms] }');
  const drawn = lesson.steps.map(({ scene }) => [
    scene?.parts === 'all' ? 'all' : scene?.parts?.map(({ target }) => outlineOf(target)),
    scene?.details,
  ]);
  expect(drawn).toEqual([
    [['etcd', 'worker/kubelet'], ['terms']],
    [['kubelet'], ['quorum']],
    ['all', ['terms']],
    [undefined, ['terms']],
  ]);
  expect(lesson.warnings).toEqual([]);
  expect(fingerprintOf(lesson)).toBe(fingerprintOf(read(scenes.map((_, at) => `## Step ${at}\n`).join('\n'))));
});

it('reports mistakes in parts and details', () => {
  const withScene = (scene: string) => read(`## A${fence('scene', scene)}`);
  expect(withScene('parts: [scheduler]').warnings.map(problemText)).toEqual([expect.stringContaining('nothing named "scheduler"')]);
  expect(() => withScene('parts: [active/etcd]')).toThrow('`parts` are fixed for the step');
  expect(() => withScene('details: [seats]')).toThrow('quorum');
});
