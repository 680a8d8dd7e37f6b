/** Was die Seite zum Arbeiten ohne Netz sagt. */
import type { Catalogue } from '../catalogue.ts';

export const offline: Catalogue['offline'] = {
  fetching: 'Das Lab wird für die Arbeit ohne Netz gespeichert …',
  kept: 'Das Lab ist in diesem Browser gespeichert und funktioniert ohne Netz, mit allen Lektionen.',
  notKept: (reason) => `Hier braucht das Lab zum Laden ein Netz. ${reason}`,
  denied: 'Der Browser erlaubt an dieser Adresse keinen Service Worker.',
  incomplete: 'Nicht alle seine Dateien ließen sich laden und speichern.',
  update: 'Es gibt eine neue Version des Labs. Lade die Seite neu, wann es dir passt.',
};
