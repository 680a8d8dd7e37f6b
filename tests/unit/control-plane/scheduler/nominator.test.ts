import { expect, it } from 'vitest';
import { createNominator } from '../../../../src/control-plane/scheduler/nominator.ts';
import { pod } from './world.ts';

it('tracks a nomination until it is cleared, forgotten or bound', () => {
  const nominator = createNominator();
  const nominated = (name: string, spec: object = {}) => pod(spec, { name }, { nominatedNodeName: 'a' });
  for (const name of ['kept', 'moved', 'cleared', 'forgotten', 'bound']) nominator.note(nominated(name));
  nominator.note(nominated('moved'), 'b');
  nominator.note(pod({}, { name: 'cleared' }));
  nominator.forget(nominated('forgotten'));
  nominator.note(nominated('bound', { nodeName: 'a' }));
  expect(['a', 'b'].map((node) => nominator.podsFor(node).map(({ metadata }) => metadata.name))).toEqual([['kept'], ['moved']]);
});
