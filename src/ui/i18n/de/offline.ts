/** Was die Seite zum Arbeiten ohne Netz sagt. */
import type { Catalogue } from '../catalogue.ts';

export const offline: Catalogue['offline'] = {
  fetching: 'Das Lab wird für die Offline-Nutzung gespeichert …',
  kept: 'Das Lab und alle Lektionen sind offline verfügbar.',
  notKept: (reason) => `Das Lab ist offline nicht verfügbar. ${reason}`,
  denied: 'Der Browser erlaubt an dieser Adresse keinen Service Worker.',
  incomplete: 'Nicht alle seine Dateien ließen sich laden und speichern.',
  update: 'Es gibt eine neue Version des Labs. Lade die Seite neu, wann es dir passt.',
};
