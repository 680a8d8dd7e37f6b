// @covers src/texts/de/glossary.ts
// @covers src/texts/en/glossary.ts
import { describe, expect, test } from 'vitest';
import { readLesson } from '#lessons';
import { markTerms } from '../../../../../../src/ui/features/inspect/glossary/term-marks.ts';
import { translation as germanGlossary } from '../../../../../../src/texts/de/glossary.ts';
import { english as glossary } from '../../../../../../src/texts/en/glossary.ts';

describe('a step', () => {
  function marked(text: string, terms: Parameters<typeof markTerms>[1] = glossary): string[] {
    const head = '---\nid: mine\nnumber: 1\ntitle: Mine\nquestion: Why?\nminutes: 1\npart: nodes\n---\n\n## Step\n\n';
    const [step] = readLesson(head + text, 'mine.md').steps;
    const marks = [...markTerms([step!.text, step!.why], terms)];
    const written = (pieces: readonly unknown[]): string => pieces.map((piece) => (typeof piece === 'string' ? piece : '{}')).join('');
    for (const [part, pieces] of marks) expect(written(pieces.flatMap((piece) => piece.text))).toBe('text' in part && written(part.text));
    return marks.flatMap(([, pieces]) => pieces.filter(({ term }) => term).map((piece) => written(piece.text)));
  }

  test.for<[string, string, string[]]>([
    [
      'only the first use',
      'A Service has a name.\n\n- The Service and its EndpointSlices\n\n### Why\n\nA Service needs Raft.',
      ['Service', 'EndpointSlices', 'Raft'],
    ],
    [
      'nothing in code, links or tables',
      '`kubelet`, [Raft](https://raft.github.io/), [scheduler](#kube-scheduler)\n\n| quorum |\n| --- |\n| taint |',
      [],
    ],
    ['no term whose chip has its card', 'A [Service](#service) needs Raft.\n\nThe Service', ['Raft']],
    ['the longest phrase, across a line break', 'The cloud controller\nmanager waits.', ['cloud controller manager']],
    ['no everyday word and no part of a name', 'A secret service in the long term, my-kubelet and /etc/kubelet.', []],
    ['a common word only in bold', 'A node runs a pod. That **pod** is new.', ['pod']],
    ['two terms in a paragraph, and bold ones', 'Raft, quorum, taint and **kubelet**.\n\nAnother taint.', ['Raft', 'quorum', 'kubelet']],
    ['four terms in its text', 'Raft, quorum.\n\nTaint, kubelet.\n\nIngress.', ['Raft', 'quorum', 'Taint', 'kubelet']],
    ['terms around a live value', 'The kubelet has {{ 1 + 1 }} taints.', ['kubelet', 'taints']],
  ])('underlines %s', ([, text, expected]) => {
    expect(marked(text).map((each) => each.replace('\n', ' '))).toEqual(expected);
  });

  test('underlines German forms', () => {
    expect(marked('Die statischen Pods und Annotationen, nicht die Service-IP.', germanGlossary)).toEqual([
      'statischen Pods',
      'Annotationen',
    ]);
  });
});
