/** Der Editor: seine Statuszeile, seine Fehlermeldungen, der Diff und die Texte von CodeMirror. */
import type { Catalogue } from '../catalogue.ts';
import { counted } from '../counted.ts';

export const editor: Catalogue['editor'] = {
  loading: 'Der Editor wird geladen …',
  keys: 'Strg+Leertaste schlägt Felder vor, F8 springt zum nächsten Fehler. Du verlässt den Editor mit F6 oder mit Escape und dann Tab.',
  status: {
    errors: (count, line) => (count === 1 ? `1 Fehler, Zeile ${line}` : `${count} Fehler, der erste in Zeile ${line}`),
    next: 'Zum nächsten Fehler (F8)',
    position: (line, column) => `Zeile ${line}, Spalte ${column}`,
  },
  diff: {
    label: 'Änderungen',
    none: 'Es würde sich nichts ändern.',
    summary: (added, removed) => `${counted(added, 'Zeile', 'Zeilen')} hinzugefügt, ${removed} entfernt`,
    more: (count) => `Mehr anzeigen (noch ${counted(count, 'Zeile', 'Zeilen')})`,
  },
  phrases: {
    Completions: 'Vorschläge',
    'Control character': 'Steuerzeichen',
    'Selection deleted': 'Auswahl gelöscht',
    'Go to line': 'Gehe zu Zeile',
    go: 'Los',
    close: 'Schließen',
    Find: 'Suchen',
    Replace: 'Ersetzen durch',
    next: 'Weiter',
    previous: 'Zurück',
    all: 'Alle auswählen',
    'match case': 'Groß- und Kleinschreibung',
    regexp: 'Regulärer Ausdruck',
    'by word': 'Ganze Wörter',
    replace: 'Ersetzen',
    'replace all': 'Alle ersetzen',
    'current match': 'Aktueller Treffer',
    'on line': 'in Zeile',
    'replaced $ matches': '$ Treffer ersetzt',
    'replaced match on line $': 'Treffer in Zeile $ ersetzt',
  },
};
