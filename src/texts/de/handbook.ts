/** The German translation of ../en/handbook.ts. */
import type { english } from '../en/handbook.ts';

export const translation: typeof english = {
  contents: 'Inhalt',
  glossary: 'Glossar',
  all: 'Alles auf einer Seite',
  print: 'Drucken',
  course: 'In Kursen heißt es oft',
  exact: 'Genauer gesagt',
  lessons: 'Probier es aus:',
  docs: 'Offizielle Doku (englisch):',
  more: 'Mehr dazu',
  next: 'Weiter:',
  results: (count, query) => `${count === 0 ? 'Keine' : count} Treffer für „${query}“`,
  fillers: 'das der die ein eine einen ich im in ist kann macht sind und von wann warum was wer wie wo zu',
  searching: 'Die Suche läuft …',
  kinds: { lesson: 'Lektion', task: 'Übungsaufgabe' },
  noResults: 'Prüfe die Schreibweise oder versuche ein kürzeres Wort.',
  unknown: 'Diese Seite gibt es im Handbuch nicht. Du siehst stattdessen die erste.',
  made: 'Dieses Handbuch hat ein Sprachmodell geschrieben. Es beschreibt Kubernetes 1.37.',
  liveFigure: 'Live-Abbildung ausprobieren',
  labels: {
    write: '1. Schreiben',
    replicate: '2. Replizieren',
    acknowledge: '3. Bestätigen',
    commit: 'Leader: 4. Committen',
    respond: '5. Antworten',
  },
  figures: {
    components:
      'kubectl und ein Worker-Node verbinden sich mit dem API-Server auf einem Control-Plane-Node. Dort laufen auch der Scheduler, die Controller-Manager und etcd. Auf beiden Nodes laufen Kubelet, containerd und kube-proxy.',
    stacked:
      'kubectl und drei Worker-Nodes verbinden sich über einen Load Balancer mit drei Control-Plane-Nodes. Auf jedem davon laufen ein API-Server, ein Scheduler, ein Controller-Manager und ein etcd-Member.',
    external:
      'kubectl und drei Worker-Nodes verbinden sich über einen Load Balancer mit drei Control-Plane-Nodes. Deren API-Server nutzen einen etcd-Cluster auf drei weiteren Hosts.',
    raft: 'Der API-Server sendet einen Schreibvorgang an den etcd-Leader, der ihn an zwei Follower repliziert. Einer bestätigt ihn, also committet der Leader ihn und antwortet.',
  },
};
