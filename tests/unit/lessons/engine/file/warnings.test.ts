import { expect, it } from 'vitest';
import { VIEWS } from '../../../../../src/lessons/engine/file/warnings.ts';
import { PANELS } from '../../../../../src/ui/app/shell/panels.ts';
import { STAGES } from '../../../../../src/ui/state/router/route.ts';

it('knows the views and panels that the page has', () => {
  expect(VIEWS.toSorted()).toEqual([...STAGES, ...PANELS.map(({ name }) => name)].sort());
});
