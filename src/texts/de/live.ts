/** The German translation of ../en/live.ts. */
import type { english } from '../en/live.ts';

export const translation: typeof english = {
  run: 'Ausführen',
  runAgain: 'Wiederholen',
  stop: 'Stoppen',
  cancel: 'Abbrechen',
  queued: 'Wartet',
  running: 'Läuft',
  paused: 'Angehalten',
  proceed: 'Fortfahren',
  done: 'Fertig',
  failed: 'Fehlgeschlagen',
  failedAsExpected: 'Wie erwartet fehlgeschlagen',
  stopped: 'Gestoppt',
  fillIn: '{0} ausfüllen',
  openInEditor: 'Im Editor öffnen',
  openInBrowser: 'Im Browser des Labs öffnen',
  goToLab: 'Zum Lab',
  lab: 'Kubernetes-Lab',
  loading: 'Das Lab wird geladen …',
  notLoaded: 'Das Lab konnte nicht von {0} geladen werden. Prüfe deine Verbindung, oder öffne die URL, um den Grund zu sehen.',
  refused: 'Das Lab nimmt von dieser Seite keine Befehle an: {0}',
  retry: 'Erneut versuchen',
  close: 'Schließen',
};
