// @covers src/ui/features/inspect/glossary/glossary.ts
// @covers src/ui/features/inspect/glossary/terms.ts
// @covers src/texts/de/handbook-chapter.ts
// @covers src/texts/de/handbook-reference.ts
// @covers src/texts/en/handbook-chapter.ts
// @covers src/texts/en/handbook-reference.ts
// @covers src/texts/handbook-pages.ts
// @covers src/texts/handbook-reading.ts
import { describe, expect, test } from 'vitest';
import { FAULT_COUNT, lessonOf } from '#lessons';
import { PATH } from '../../../../../../src/lessons/content/path.ts';
import { activePages, stringsOf, type Pages } from '../../../../../../src/ui/features/course/handbook/pages.ts';
import { docsUrl } from '../../../../../../src/ui/features/inspect/glossary/glossary.ts';
import { TERMS } from '../../../../../../src/ui/features/inspect/glossary/terms.ts';
import { translation as germanChapter } from '../../../../../../src/texts/de/handbook-chapter.ts';
import { translation as germanReference } from '../../../../../../src/texts/de/handbook-reference.ts';
import { english as home } from '../../../../../../src/texts/en/home.ts';
import { READING } from '../../../../../../src/texts/handbook-reading.ts';
import { STATEMENTS } from '../../../../../lessons/chapter.ts';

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
