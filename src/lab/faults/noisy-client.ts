/** The fault that deploys an application which floods the API server with expensive requests. */
import type { Fault, FaultContext } from './fault.ts';

const isDeployed = ({ faults }: FaultContext): boolean => faults.some(({ kind }) => kind === 'client');

export const noisyClient: Fault = {
  name: 'noisy-client',
  of: 'cluster',
  isPossible: (context) => !isDeployed(context),
  act: (lab) => lab.faults.setNoisyClient(true),
  remedy: {
    name: 'remove-noisy-client',
    isPossible: isDeployed,
    act: (lab) => lab.faults.setNoisyClient(false),
  },
};
