// @covers src/lessons/content/searchable.ts
import { describe, expect, test } from 'vitest';
import { searchableCourse } from '#lessons';
import { activePages, type Pages } from '../../../../../../src/ui/features/course/handbook/pages.ts';
import { createSearch } from '../../../../../../src/ui/features/course/handbook/search.ts';
import { translation as germanGlossary } from '../../../../../../src/texts/de/glossary.ts';
import { translation as germanChapter } from '../../../../../../src/texts/de/handbook-chapter.ts';
import { translation as germanReference } from '../../../../../../src/texts/de/handbook-reference.ts';
import { translation as germanFrame } from '../../../../../../src/texts/de/handbook.ts';
import { english as glossary } from '../../../../../../src/texts/en/glossary.ts';
import { english as frame } from '../../../../../../src/texts/en/handbook.ts';

const pages = activePages();
const germanPages: Pages = { ...germanChapter, ...germanReference };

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
