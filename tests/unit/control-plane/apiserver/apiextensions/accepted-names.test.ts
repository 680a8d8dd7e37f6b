import { expect, it } from 'vitest';
import { withAcceptedNames, withEstablished } from '../../../../../src/control-plane/apiserver/apiextensions/accepted-names.ts';
import { definitionOf } from './fixtures.ts';

const NOW = '2026-01-01T00:00:00Z';
const cats = definitionOf('cats', { shortNames: ['c', 'ca'], categories: ['pets'] });
const established = { ...cats, status: withEstablished(withAcceptedNames(cats, [], NOW), NOW) };
const reasonsOf = ({ conditions = [] }: typeof established.status) => conditions.map(({ reason }) => reason);

it.each([
  [{ plural: 'cat' }, 'PluralConflict', '"cat" is already in use'],
  [{ singular: 'ca' }, 'SingularConflict', '"ca" is already in use'],
  [{ shortNames: ['d', 'cats'] }, 'ShortNamesConflict', '"cats" is already in use'],
  [{ shortNames: ['c', 'ca'] }, 'ShortNamesConflict', '["c" is already in use, "ca" is already in use]'],
  [{ kind: 'Cat' }, 'KindConflict', '"Cat" is already in use'],
  [{ singular: 'cat', kind: 'Cat', listKind: 'CatList' }, 'ListKindConflict', '"CatList" is already in use'],
])("doesn't accept %j, and reports the last conflict", (names, reason, message) => {
  const status = withEstablished(withAcceptedNames(definitionOf('dogs', names), [established, cats], NOW), NOW);
  expect(status.conditions).toMatchObject([
    { status: 'False', reason, message },
    { status: 'False', reason: 'NotAccepted' },
  ]);
  expect(status.acceptedNames).not.toMatchObject(names);
});

it('accepts free names before it establishes the definition', () => {
  const status = withAcceptedNames(cats, [], NOW);
  expect([status.acceptedNames, reasonsOf(status)]).toEqual([cats.spec.names, ['NoConflicts', 'Installing']]);
});

it("doesn't check accepted names again, and drops removed ones", () => {
  expect(reasonsOf(withAcceptedNames(established, [established], NOW))).toEqual(['NoConflicts', 'InitialNamesAccepted']);
  const { spec } = definitionOf('cats');
  expect(withAcceptedNames({ ...established, spec }, [], NOW).acceptedNames).toEqual(spec.names);
});
