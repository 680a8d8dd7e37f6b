/** Was nur ein eingebettetes Lab sagt: sein Standbild und seine eine Aufgabe. */
import type { Catalogue } from '../catalogue.ts';

export const embed: Catalogue['embed'] = {
  still: {
    picture: 'Ein ausgeschalteter Kubernetes-Cluster: seine Maschinen und der Load Balancer davor',
    start: 'Cluster starten',
    startLesson: 'Lektion starten',
    means: 'Ein simulierter Kubernetes-Cluster. Er läuft allein in diesem Browser.',
    parts: { balancer: 'Load Balancer', apiServer: 'API-Server', scheduler: 'Scheduler', controllers: 'Controller' },
  },
  task: {
    title: 'Schalte den etcd-Leader aus',
    step: (step, count) => `Schritt ${step} von ${count}`,
    ask: '**Vermute zuerst:** Wann gelingt das nächste Schreiben?',
    choices: { under: 'unter 1 s', seconds: '1 bis 3 s', over: 'über 10 s' },
    cut: 'Dem Leader den Strom abschalten',
    writing: '**Der Leader hat keinen Strom.** kubectl versucht fünfmal pro Sekunde zu schreiben …',
    took: (seconds) => `**Der nächste Schreibvorgang gelang nach ${seconds}.**`,
    none: '**In 10 s gelang kein Schreibvorgang.**',
    right: 'Wie du gesagt hast.',
    said: (choice) => `Du hast gesagt: ${choice}.`,
    off: (machine) => `**${machine} hat keinen Strom.**`,
    returning: '**Sieh zu, wie die Maschine aufholt.**',
    done: '**Geschafft.** Die Maschine ist zurück, und nichts ist verloren.',
    again: 'Noch einmal',
    failed: (reason) => `Das ging nicht: ${reason}`,
  },
};
