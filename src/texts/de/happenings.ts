/** The German translation of ../en/happenings.ts. */
import type { Catalogue } from '../catalogue.ts';

/** The German phrase for each component state. */
const does: Readonly<Record<keyof Catalogue['states']['words'], string>> = {
  running: 'läuft',
  ready: 'ist bereit',
  unready: 'ist nicht bereit',
  serving: 'ist in Betrieb',
  recovering: 'wird wiederhergestellt',
  joining: 'tritt dem Cluster bei',
  'no-space': 'schlägt NOSPACE-Alarm',
  corrupt: 'hat beschädigte Daten',
  removed: 'ist entfernt',
  starting: 'startet',
  booting: 'fährt hoch',
  stopping: 'wird beendet',
  frozen: 'ist eingefroren',
  stuck: 'reagiert nicht',
  failed: 'ist ausgefallen',
  exited: 'hat sich beendet',
  down: 'ist abgestürzt',
  'back-off': 'wartet auf den nächsten Startversuch',
  stopped: 'ist gestoppt',
  off: 'ist aus',
  absent: 'ist nicht gestartet',
};
const predicateOf = (state: string): string => (does as Readonly<Record<string, string>>)[state] ?? `ist ${state}`;

export const happenings: Catalogue['happenings'] = {
  machine: (machine, state) => `${machine} ${predicateOf(state)}`,
  component: (component, machine, state) => `${component} auf ${machine} ${predicateOf(state)}`,
  elected: (machine, term) => `etcd auf ${machine} wurde in Term ${term} zum Leader gewählt`,
  displaced: (component, machine) => `${component} auf ${machine} hat die Lease verloren, ist aber noch aktiv`,
  holdsLease: (component, machine) => `${component} auf ${machine} hat die Lease übernommen und ist aktiv`,
  leads: (machine) => `${machine} ist etcd-Leader`,
  active: (component, machine) => `${component} aktiv auf ${machine}`,
  ready: () => 'Lab gestartet',
  before: (step) => `vor „${step}“`,
  rollsOut: (name) => `Rollout von ${name} läuft`,
  rolloutStuck: (name) => `Rollout von ${name} hängt`,
  rolledOut: (name) => `Rollout von ${name} fertig`,
  nodeReady: (node, isReady) => `${node} ist jetzt ${isReady ? 'Ready' : 'NotReady'}`,
  cordoned: (node, isCordoned) => `${node} ${isCordoned ? 'gesperrt' : 'entsperrt'}`,
  pods: (name, more, status) => `Pod ${name}${more > 0 ? ` und ${more} mehr` : ''}: ${status || 'gelöscht'}`,
  silent: (part, caller, policies) => `${part} antwortet ${caller} nicht mehr${policies && `: NetworkPolicy ${policies}`}`,
  answers: (part) => `${part} antwortet wieder`,
  noLonger: (fault) => `behoben: ${fault}`,
};
