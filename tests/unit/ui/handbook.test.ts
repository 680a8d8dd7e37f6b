/** The handbook's contents, links and search, and which words of a lesson get a glossary card. */
import { describe, expect, test } from 'vitest';
import { FAULT_COUNT, lessonOf, readLesson, searchableCourse } from '#lessons';
import { PATH } from '../../../src/lessons/content/path.ts';
import { docsUrl } from '../../../src/ui/features/inspect/glossary/glossary.ts';
import { activePages, stringsOf, type Pages } from '../../../src/ui/features/course/handbook/pages.ts';
import { createSearch } from '../../../src/ui/features/course/handbook/search.ts';
import { markTerms } from '../../../src/ui/features/inspect/glossary/term-marks.ts';
import { TERMS } from '../../../src/ui/features/inspect/glossary/terms.ts';
import { german as germanGlossary } from '../../../src/ui/i18n/de/glossary.ts';
import { german as germanChapter } from '../../../src/ui/i18n/de/handbook-chapter.ts';
import { german as germanReference } from '../../../src/ui/i18n/de/handbook-reference.ts';
import { german as germanFrame } from '../../../src/ui/i18n/de/handbook.ts';
import { english as frame } from '../../../src/ui/i18n/en/handbook.ts';
import { english as glossary } from '../../../src/ui/i18n/en/glossary.ts';
import { english as home } from '../../../src/ui/i18n/en/home.ts';
import { READING } from '../../../src/ui/i18n/handbook-reading.ts';
import { STATEMENTS } from '../../lessons/chapter.ts';

const pages = activePages();
const germanPages: Pages = { ...germanChapter, ...germanReference };
const sectionsOf = (all: Pages) =>
  new Map(
    Object.entries(all).flatMap(([page, { sections }]) => Object.entries(sections).map(([id, [, ...blocks]]) => [`${page}/${id}`, blocks])),
  );
const sections = sectionsOf(pages);
const textOf = (topic: string): string =>
  (sections.get(topic) ?? [])
    .flatMap(stringsOf)
    .join(' ')
    .replace(/\*\*|`/g, '');

/** For each statement of the chapter, the section that makes it and its words there. */
const CHAPTER: Readonly<Record<string, readonly [topic: string, words: string]>> = {
  'control-plane-and-agents': ['cluster/parts', 'control plane manages the cluster. Each of its components has one role'],
  cli: ['cluster/access', 'command-line interface (CLI)'],
  'web-ui': ['cluster/access', 'web UI'],
  api: ['cluster/access', 'RESTful API'],
  'high-availability': ['availability/replicas', 'provide high availability'],
  'state-in-store': ['etcd/contents', 'distributed key-value store that holds the cluster’s state'],
  'no-workload-data': ['etcd/contents', 'no application data'],
  'stacked-topology': ['availability/stacked', 'fail with their nodes'],
  'external-topology': ['availability/external', 'lowers the risk'],
  'apiserver-reads-executes-saves': ['control-plane/api-server', 'executes the request, and saves the result'],
  'apiserver-alone-talks-to-store': ['control-plane/api-server', 'Only the API server talks to etcd'],
  scheduler: ['control-plane/scheduler', 'assigns pods to nodes'],
  'controller-manager': ['control-plane/controllers', 'current state toward the desired state'],
  'cloud-controller-manager': ['control-plane/cloud', 'Routes'],
  'container-runtime': ['nodes/runtime', 'starts the containers'],
  kubelet: ['nodes/kubelet', 'runs them, and reports their status'],
  'kube-proxy': ['nodes/kube-proxy', 'rules that route Service traffic to pods'],
  'dns-addon': ['add-ons/dns', 'DNS is an add-on'],
  'dashboard-addon': ['add-ons/dashboard', 'dashboard is an add-on'],
  'monitoring-addon': ['add-ons/monitoring', 'Monitoring is an add-on'],
  'logging-addon': ['add-ons/logging', 'logging is an add-on'],
  'raft-leader': ['etcd/raft', 'One member is the leader'],
  'raft-followers': ['etcd/raft', 'other members are followers'],
  'raft-election': ['etcd/election', 'the others elect a new one'],
  'subnets-in-etcd': ['etcd/contents', 'subnets'],
  'configmaps-in-etcd': ['etcd/contents', 'ConfigMaps'],
  'secrets-in-etcd': ['etcd/contents', 'Secrets'],
};

describe('the handbook', () => {
  test('makes every statement of the chapter', () => {
    expect(Object.keys(CHAPTER)).toEqual(Object.keys(STATEMENTS));
    const others = [
      ['cluster/nodes', 'Worker nodes are optional'],
      ['cluster/nodes', 'control plane nodes also run a container runtime, the kubelet, and kube-proxy'],
      ['etcd/raft', 'Raft, a consensus algorithm'],
      ['etcd/contents', 'written in Go'],
    ] as const;
    for (const [topic, words] of [...Object.values(CHAPTER), ...others]) expect(textOf(topic)).toContain(words);
  });

  test('links only to sections and lessons that exist, and to the official docs', () => {
    const topics = [
      ...Object.keys(READING),
      ...Object.values(TERMS).flatMap(({ topic }) => topic ?? []),
      ...Object.keys(home.handbook.links),
    ];
    expect(topics.filter((topic) => !sections.has(topic) && !(topic in pages) && topic !== 'glossary')).toEqual([]);
    const lessons = Object.values(READING).flatMap((reading) => reading.lessons ?? []);
    expect(lessons.filter((id) => !PATH.includes(id))).toEqual([]);
    const urls = [...Object.values(TERMS).map(({ docs }) => docs), ...Object.values(READING).map(({ docs }) => docs[1])].map(docsUrl);
    expect(urls.filter((url) => !/^https:\/\/(kubernetes|etcd)\.io\/docs\/[\w./-]+\/(#[\w-]+)?$/.test(url))).toEqual([]);
  });

  test('has the same blocks and the same code in German', () => {
    const shapeOf = (all: Pages) =>
      [...sectionsOf(all)].map(([topic, blocks]) => [
        topic,
        blocks.map((block) => stringsOf(block).map((text) => (text.replace(/`kubectl VERB.*?`/, '').match(/`.+?`/g) ?? []).sort())),
      ]);
    expect(shapeOf(germanPages)).toEqual(shapeOf(pages));
  });

  test('shares the Learn home with a card that has the right number of faults', async () => {
    expect(FAULT_COUNT).toBe((await lessonOf('find-the-fault'))?.variant?.ids.length);
  });
});

describe('the search', async () => {
  const search = {
    en: await createSearch(pages, glossary, frame, await searchableCourse('en')),
    de: await createSearch(germanPages, germanGlossary, germanFrame, await searchableCourse('de')),
  };

  test.for(['rollback', 'jsonpath', 'affinity', 'init container'])('finds a lesson or task about "%s"', (query) => {
    expect(search.en(query).filter(({ course }) => course)).not.toEqual([]);
  });

  test('shows the question of a lesson, and none of its answers', () => {
    const found = search.de('rollback').find(({ topic }) => topic === 'lesson:deployments-and-rollbacks');
    expect(found).toMatchObject({ page: 'Lektion', excerpt: expect.stringMatching(/\?$/) });
  });

  test.for([
    ['en', 'quorum', 'glossary/quorum'],
    ['en', 'qourum', 'etcd/quorum'],
    ['en', 'endpointsl', 'glossary/endpointslice'],
    ['en', 'kube-proxy', 'nodes/kube-proxy'],
    ['en', 'roll back', 'kubectl/change'],
    ['en', 'what does the scheduler do?', 'glossary/scheduler'],
    ['de', 'hochverfugbarkeit', 'glossary/high-availability'],
    ['de', 'desired state', 'glossary/desired-state'],
  ] as const)('in %s for "%s" has %s among its first three results', ([language, query, topic]) => {
    expect(
      search[language](query)
        .slice(0, 3)
        .map((found) => found.topic),
    ).toContain(topic);
  });

  test('shows the paragraph that matches', () => {
    expect(search.en('cri-dockerd')).toMatchObject([{ topic: 'nodes/runtime', excerpt: expect.stringContaining('cri-dockerd') }]);
  });

  test.for(['xylophone', '(*[\\', 'toString', 'x'.repeat(5_000)])('finds nothing for nonsense (%#)', (query) => {
    expect(search.en(query)).toEqual([]);
  });
});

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
