/** Was man im Dashboard mit Objekten tun kann: Knöpfe, Rückfragen, Antworten. */
import type { Catalogue } from '../catalogue.ts';

export const dashboardActions: Catalogue['dashboardActions'] = {
  label: 'Aktionen',
  keep: 'Behalten',
  mayNot: (access) => `Keine Rolle erlaubt „${access}“.`,
  greyed: (user, reasons) => `Ausgegraut für ${user}: ${reasons}`,
  selected: (count) => `${count} ausgewählt`,
  deselect: 'Auswahl aufheben',
  deleteSeveral: (count) => `${count} löschen, mit allem, was dazugehört`,
  deleted: (count, all) => `${count} von ${all} gelöscht.`,
  confirm: (action, name) => `${name}: ${action}`,
  scale: 'Skalieren',
  scalePods: 'Pods',
  restart: 'Neu starten',
  pause: 'Rollout anhalten',
  resume: 'Rollout fortsetzen',
  rollBack: 'Zurückrollen',
  rolledBack: (revision) => `Es geht zurück zu Revision ${revision}.`,
  nothingBefore: 'Vor dieser Revision gibt es keine.',
  suspend: 'Aussetzen',
  unsuspend: 'Fortsetzen',
  runNow: 'Jetzt ausführen',
  cordon: 'Sperren',
  uncordon: 'Entsperren',
  drain: 'Leeren',
  drainAsks: (node) => `Alle Pods von ${node} werden verdrängt, und es kommen keine neuen.`,
  drained: (evicted, all) =>
    `${evicted} von ${all === 1 ? 'einem Pod' : `${all} Pods`} ${evicted === 1 ? 'ist' : 'sind'} verdrängt; Pods von DaemonSets bleiben.`,
  refused: (refusals) => `Abgelehnt: ${refusals}`,
  logs: 'Logs',
  shell: 'Shell',
  delete: 'Löschen',
  deleteAsks: (name) => `${name} wird gelöscht, mit allem, was dazugehört.`,
  deletePodAsks: (name, owner) =>
    owner === '' ? `${name} wird gelöscht; niemand legt den Pod neu an.` : `${name} wird gelöscht; ${owner} legt einen neuen Pod an.`,
};
