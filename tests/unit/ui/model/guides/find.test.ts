import { expect, test } from 'vitest';
import { sectionsWith } from '../../../../../src/ui/model/guides/find.ts';

const SECTIONS = [
  { address: 'passage', guide: 'Guide', title: 'Upgrade', passages: ['Back up etcd first.', 'Restore it if needed.'] },
  { address: 'title', guide: 'Guide', title: 'Restore etcd', passages: [] },
  { address: 'guide', guide: 'etcd', title: 'Members', passages: [] },
];

test.each([
  ['etcd', ['title', 'passage', 'guide']],
  ['etcd restore', ['title', 'passage']],
  ['etcd helm', []],
])('a search for "%s" needs every word, and puts matching titles first', (words, addresses) => {
  expect(sectionsWith(SECTIONS, words.split(' ')).map(({ address }) => address)).toEqual(addresses);
});
