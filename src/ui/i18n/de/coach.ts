/** Was der Coach in einer Lektion sagt. */
import type { Catalogue } from '../catalogue.ts';

export const coach: Catalogue['coach'] = {
  label: 'Coach',
  dismiss: 'Ausblenden',
  reset: 'Schritt zurücksetzen',
  notGraded: 'Deine Vorhersage wird in diesem Durchgang nicht bewertet.',
  machine: {
    off: (machine) => `${machine} ist ausgeschaltet`,
    frozen: (machine) => `${machine} ist eingefroren`,
    removed: (machine) => `${machine} wurde entfernt`,
    instead: (machines) => `In diesem Schritt soll nur ${machines} ausfallen.`,
    needed: 'Das gehört nicht zu diesem Schritt. Du siehst deshalb vielleicht nicht, was der Text beschreibt.',
    noQuorum: (running, members, quorum) =>
      `Von ${members} etcd-Membern ${running === 1 ? 'läuft' : 'laufen'} noch ${running}. Ein **Quorum** braucht ${quorum}, Warten hilft also nicht.`,
    back: (machine) => `${machine} läuft wieder`,
    backWhy: 'In diesem Schritt geht es darum, was passiert, solange diese Maschine ausgefallen ist.',
  },
  component: {
    frozen: (component, machine) => `${component} auf ${machine} ist eingefroren`,
    stopped: (component, machine) => `${component} auf ${machine} ist gestoppt`,
  },
  fault: {
    link: (machine) => `${machine} hat eine Netzwerkstörung`,
    disk: (machine) => `${machine} hat eine Festplattenstörung`,
    clock: (machine) => `Die Uhr auf ${machine} geht falsch`,
    certificates: (machine) => `Die Zertifikate auf ${machine} sind abgelaufen`,
  },
  deleted: {
    title: (name) => `${name} wurde gelöscht`,
    text: (object) => `Diese Lektion braucht \`${object}\` noch. Beim Zurücksetzen wird das Objekt wiederhergestellt.`,
  },
  misnamed: {
    title: (name, wanted) => `Du hast ${name} eingegeben. Die Lektion braucht ${wanted}.`,
    text: (object, wanted) => `Du hast \`${object}\` erstellt, aber diese Lektion erwartet den Namen \`${wanted}\`.`,
    again: 'Lösche das Objekt und erstelle es dann mit dem richtigen Namen.',
  },
  misplaced: {
    title: (name, namespace) => `Du hast ${name} im Namespace ${namespace} erstellt`,
    text: 'Diese Lektion verwendet den Namespace nicht. Ihre Befehle finden das Objekt dort also nicht.',
  },
  mismatch: {
    title: 'Dieser Schritt braucht etwas anderes',
    pod: 'Das Kubelet kann dieses Image nicht laden',
    delete: 'Korrigiere das Objekt, oder lösche es und erstelle es neu.',
    reset: 'Korrigiere den Wert, oder setze den Schritt zurück.',
  },
  elsewhere: {
    title: 'Du bist nicht auf der Workstation',
    text: (login) => `Du bist noch mit \`${login}\` angemeldet. Melde dich ab, und führe deinen Befehl dann noch einmal aus.`,
  },
  noMatch: {
    title: 'Der Befehl hat nichts geändert',
    text: (selector, namespace) =>
      namespace
        ? `Im Namespace \`${namespace}\` passt kein Objekt zu \`${selector}\`.`
        : `Kein Objekt passt zu \`${selector}\`. Ohne \`-n\` sucht kubectl nur in deinem aktuellen Namespace.`,
  },
  spoiled: { title: 'Eine Prüfung kann nicht mehr bestehen', text: 'Es ist etwas passiert, das diese Prüfung nicht erlaubt:' },
  failed: {
    title: 'Der Befehl ist fehlgeschlagen',
    reasons: {
      'no-command': (name) => `Die Shell kennt keinen Befehl \`${name}\`. Prüfe die Schreibweise und auf welcher Maschine du bist.`,
      usage: (name) =>
        name
          ? `Es gibt keinen Unterbefehl, kein Flag und keinen Ressourcentyp namens \`${name}\`. Prüfe die Schreibweise.`
          : 'Dem Befehl fehlt ein Argument oder ein Flag.',
      'not-found': (name) => `\`${name}\` existiert nicht. Entweder ist der Name falsch geschrieben, oder es wurde noch nicht erstellt.`,
      exists: (name) => `\`${name}\` existiert schon. Du musst es nicht noch einmal erstellen.`,
      'closed-port': (port) =>
        `Am lokalen Port ${port} lauscht nichts. Prüfe, ob der Server oder Proxy noch läuft und welchen Port er nutzt.`,
      unreachable: () => 'Der Server hat nicht geantwortet. Vielleicht ist er ausgefallen oder startet noch.',
      forbidden: () => 'Der API-Server hat die Anfrage abgelehnt. Die Fehlermeldung nennt den Grund.',
      invalid: () => 'Das Objekt ist ungültig. Die Fehlermeldung nennt das Feld.',
      silent: () => 'Er hat mit einem Fehler geendet und nichts ausgegeben. Bei `grep` heißt das, dass keine Zeile gepasst hat.',
      other: () => 'Der Grund steht meist in den letzten Zeilen der Ausgabe.',
    },
    similar: 'Meintest du diesen Befehl?',
    earlier: 'Dieser Befehl kommt zuerst und ist noch nicht gelaufen:',
    next: 'Der Schritt geht mit diesem Befehl weiter:',
  },
  idle: {
    title: 'Brauchst du Hilfe?',
    resume: 'Der Cluster ist angehalten, deshalb ändert sich nichts.',
    predict: 'Dieser Schritt beginnt mit deiner Vorhersage. Sie darf falsch sein: Gleich siehst du, warum.',
    run: 'Führe als Nächstes diesen Befehl aus:',
    act: 'Du hast den Button dieses Schritts noch nicht geklickt.',
    'fast-forward': 'Kubernetes wartet auf ein Timeout. Du musst nicht in Echtzeit warten.',
    open: 'Diese Prüfung ist noch offen:',
  },
  fixes: {
    resetEarlier: (step) => `Zurück zu Schritt ${step}`,
    'power-on': (name) => `${name} einschalten`,
    unfreeze: (name) => `${name} auftauen`,
    start: (name) => `${name} starten`,
    delete: (name) => `${name} löschen`,
    'fast-forward': 'Vorspulen',
    run: 'Ausführen',
    act: 'Für mich klicken',
    hint: 'Hinweis zeigen',
    resume: 'Cluster fortsetzen',
    predict: 'Zur Frage',
  },
};
