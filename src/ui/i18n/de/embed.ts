/** Was nur ein eingebettetes Lab sagt: sein Standbild und seine eine Aufgabe. */
import type { Catalogue } from '../catalogue.ts';

export const embed: Catalogue['embed'] = {
  still: {
    picture: 'Ein Kubernetes-Cluster, der noch nicht läuft, mit seinen Nodes und dem Load Balancer',
    start: 'Cluster starten',
    startLesson: 'Lektion starten',
    startTask: 'Aufgabe starten',
    means: 'Ein simulierter Kubernetes-Cluster, der vollständig in deinem Browser läuft.',
    parts: { balancer: 'Load Balancer', apiServer: 'API-Server', scheduler: 'Scheduler', controllers: 'Controller' },
  },
  task: {
    title: 'Schalte den etcd-Leader aus',
    step: (step, count) => `Schritt ${step} von ${count}`,
    ask: '**Schätze zuerst:** Wann gelingt der nächste Schreibvorgang?',
    choices: { under: 'unter 1 s', seconds: '1 bis 3 s', over: 'über 10 s' },
    cut: 'Leader ausschalten',
    writing: '**Der Leader ist aus.** kubectl versucht fünfmal pro Sekunde zu schreiben …',
    took: (seconds) => `**Der nächste Schreibvorgang gelang nach ${seconds}.**`,
    none: '**In 10 s gelang kein Schreibvorgang.**',
    right: 'Richtig!',
    said: (choice) => `Deine Schätzung: ${choice}.`,
    off: (machine) => `**${machine} ist aus.**`,
    returning: '**Sieh zu, wie die Maschine aufholt.**',
    done: '**Geschafft.** Der Node ist zurück, und es gingen keine Daten verloren.',
    again: 'Noch einmal',
    failed: (reason) => `Das ging nicht: ${reason}`,
  },
};
