import { expect, test } from 'vitest';
import { firstMentions } from '../../../../../../src/ui/features/course/handbook/first-mentions.ts';
import { translation as german } from '../../../../../../src/texts/de/glossary.ts';
import { english } from '../../../../../../src/texts/en/glossary.ts';

const written = (...args: Parameters<typeof firstMentions>): string[] =>
  [...firstMentions(...args).values()].map((pieces) => pieces.map(({ text, kind }) => (kind ? `[${text}](${kind})` : text)).join(''));

test('only the first mention of a component is a chip, and not one in code, a bold sentence or a caption', () => {
  const blocks = [
    { figure: 'raft', caption: 'etcd' },
    '`etcd` **Only etcd stores it.** The API server saves a pod in etcd.',
    'The API server again.',
    { list: ['The **kubelet** and the kubelet'] },
  ] as const;
  expect(written(blocks, english)).toEqual([
    '`etcd` **Only etcd stores it.** The [API server](kube-apiserver) saves a pod in [etcd](etcd).',
    'The [kubelet](kubelet) and the kubelet',
  ]);
});

test('German forms are found', () => {
  expect(written(['Mit den API-Servern.'], german)).toEqual(['Mit den [API-Servern](kube-apiserver).']);
});
