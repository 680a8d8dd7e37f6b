/** The German translation of ../en/scorm.ts. */
import type { english } from '../en/scorm.ts';

export const translation: typeof english = {
  reported: (score, isComplete) => `Im Kurs gespeichert: ${score} von 100 Punkten${isComplete ? ', abgeschlossen' : ''}.`,
  noPlatform:
    'Keine Lernplattform gefunden, deshalb wird nichts gemeldet. Das Lab funktioniert trotzdem. Für Punkte öffne es aus deinem Kurs.',
  notCounted:
    'Dein Kurs hat das Lab zur Vorschau oder Wiederholung geöffnet. Was du hier tust, zählt nicht und wird nicht im Kurs gespeichert.',
  notBegun: (reason) =>
    `Dein Fortschritt ließ sich nicht aus dem Kurs lesen (${reason}). Dort bleibt er, wie er ist. Das Lab funktioniert, meldet aber nichts: Öffne es noch einmal oder beginne einen neuen Versuch.`,
  notTaken: (reason) =>
    `Der Kurs hat deinen Fortschritt nicht angenommen (${reason}). Lass diese Seite offen: Das Lab versucht es bei jedem Schritt wieder.`,
};
