/** The fault that deploys an application which floods the API server with expensive requests. */
import type { Fault, FaultContext } from './fault.ts';

const isDeployed = ({ faults }: FaultContext): boolean => faults.some(({ kind }) => kind === 'client');

export const noisyClient: Fault = {
  name: 'noisy-client',
  of: 'cluster',
  texts: {
    en: {
      title: 'Start a noisy client',
      does: 'Deploys an application that lists large ConfigMaps faster than an API server can respond.',
    },
    de: {
      title: 'API mit Anfragen überfluten',
      does: 'Startet eine Anwendung, die große ConfigMaps schneller abfragt, als ein API-Server antworten kann.',
    },
  },
  isPossible: (context) => !isDeployed(context),
  act: (lab) => lab.faults.setNoisyClient(true),
  describe: ({ kind }) => (kind === 'client' ? { en: 'noisy client', de: 'Anfrageflut' } : undefined),
  remedy: {
    texts: {
      en: { title: 'Remove the noisy client', does: 'Deletes the namespace noisy-client with everything in it.' },
      de: { title: 'Anfrageflut beenden', does: 'Löscht den Namespace noisy-client mit seinem gesamten Inhalt.' },
    },
    isPossible: isDeployed,
    act: (lab) => lab.faults.setNoisyClient(false),
  },
};
