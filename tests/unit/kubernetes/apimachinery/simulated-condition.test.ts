import { expect, test } from 'vitest';
import { SIMULATED_CONDITION, simulatedContainers, simulationMessage, type Simulation } from '#apimachinery';

test.each<Record<string, Simulation>>([{}, { web: 'checked' }, { web: 'checked', db: 'checked', app: 'unchecked' }])(
  'the containers %j are read back from the condition',
  (given) => {
    const containers = new Map(Object.entries(given));
    const conditions = [{ type: 'Ready' }, { type: SIMULATED_CONDITION, message: simulationMessage(containers) }];
    expect(simulatedContainers(conditions)).toEqual(containers);
  },
);
