import { expect, it } from 'vitest';
import { problemText } from '#lessons';
import { VIEWS } from '../../../../../src/lessons/engine/file/warnings.ts';
import { PANELS } from '../../../../../src/ui/app/shell/panels.ts';
import { STAGES } from '../../../../../src/ui/state/router/route.ts';
import { fence, read } from './fixtures.ts';

it('knows the views and panels that the page has', () => {
  expect(VIEWS.toSorted()).toEqual([...STAGES, 'help', ...PANELS.map(({ name }) => name)].sort());
});

it('warns about names that the map lacks', () => {
  const lesson = read(
    `## A\n\n[a](#nosuch) [b](#worker-1/kubelet) [c](#web) [e](#volume)\n\n[d](#view/nosuch)${fence('sh', 'kubectl run web')}`,
    'about: [deployment]',
  );
  expect(lesson.warnings.map((each) => /^one\.md, (line \d+).*?"(.*?)"/.exec(problemText(each))!.slice(1).join(' '))).toEqual([
    'line 5 deployment',
    'line 9 nosuch',
    'line 11 view/nosuch',
  ]);
});

it("doesn't call the fields that mark a draft unused", () => {
  const { warnings } = read('## A\n\nText.', 'draft: true\npublished: false\nweight: 3');
  expect(warnings.map(({ message }) => message)).toEqual([`the lab doesn't use the field "weight"`]);
});
