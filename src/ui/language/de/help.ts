/** Die Hilfe. Die Liste der Unterschiede ist ein eigenes, englisches Dokument. */
import type { Catalogue } from '../catalogue.ts';

export const help: Catalogue['help'] = {
  title: 'Ein Kubernetes-Cluster in diesem Tab',
  what: 'Jede Maschine, die du siehst, läuft für sich, in diesem Browser: Nichts wird irgendwohin gesendet. Tippe kubectl wie überall sonst. Klicke auf eine Maschine oder einen Teil von ihr: Du erfährst, was das ist und mit wem es spricht, und kannst es kaputt machen. Was du kaputt machst, lässt sich wieder beheben.',
  begin:
    'Probiere `kubectl create deployment web --image=nginx --replicas=3`, schalte dann einen Worker aus und sieh nach, wohin seine Pods gehen. Dateien und Übungen liegen im Home-Verzeichnis: `ls`.',
  madeBy: 'Die Texte des Labs und ihre deutsche Übersetzung stammen von einem Sprachmodell.',
  keysTitle: 'Tasten',
  keys: {
    regions: { key: 'F6, Umschalt F6', does: 'von Bereich zu Bereich, auch aus dem Terminal heraus' },
    arrows: { key: 'Pfeiltasten', does: 'auf der Karte von Teil zu Teil, entlang der Reihen und Verbindungen' },
    enter: { key: 'Enter', does: 'erklärt das Teil in der Seitenleiste' },
    escape: { key: 'Escape', does: 'hebt die Auswahl auf' },
    zoom: { key: '+ und −, 0', does: 'näher an die Karte und zurück, bis sie ganz zu sehen ist' },
    tab: { key: 'Tab im Terminal', does: 'vervollständigt; Escape und dann Tab führt hinaus' },
    copy: { key: 'Strg C im Terminal', does: 'kopiert, was markiert ist, und bricht sonst ab' },
    height: { key: '↑ und ↓ auf seiner Kante', does: 'machen das Terminal höher und niedriger' },
  },
  differences: {
    title: 'Unterschiede',
    loading: 'Die Liste wird geladen …',
    notLoaded: (reason) => `Die Liste ließ sich nicht laden: ${reason}`,
    inEnglish: 'Die folgende Liste der Unterschiede zu einem echten Cluster ist ein englisches Dokument.',
  },
};
