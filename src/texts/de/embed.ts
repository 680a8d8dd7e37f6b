/** The German translation of ../en/embed.ts. */
import type { Catalogue } from '../catalogue.ts';

export const embed: Catalogue['embed'] = {
  still: {
    nodes: (planes, workers) =>
      `Ein Kubernetes-Cluster. Control-Plane-Nodes: ${planes}. Worker-Nodes: ${workers}. Anfragen erreichen die API-Server über einen Load Balancer.`,
    stacked: 'Jeder API-Server nutzt das etcd-Member auf seinem eigenen Node.',
    external: 'etcd läuft auf eigenen Hosts, und jeder API-Server verbindet sich mit allen.',
    quorum: (members, quorum) =>
      `Der gewählte etcd-Leader repliziert jeden Schreibvorgang. Dieser ist committed, sobald ihn ${quorum} der ${members} Member gespeichert haben.`,
    blank: 'Leere Maschinen, auf denen du einen Cluster baust.',
    onlyMember: 'etcd hat ein Member. Es ist der Leader und bestätigt jeden Schreibvorgang allein.',
    more: (count) => (count === 1 ? 'Ein weiterer Worker-Node ist ausgeblendet.' : `${count} weitere Worker-Nodes sind ausgeblendet.`),
    start: 'Cluster starten',
    startLesson: 'Lektion starten',
    startTask: 'Aufgabe starten',
    means: 'Ein simulierter Kubernetes-Cluster, der vollständig in deinem Browser läuft.',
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
