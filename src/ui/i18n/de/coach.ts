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
    text: (object) => `Falls du \`${object}\` nicht löschen wolltest: Beim Zurücksetzen wird das Objekt wiederhergestellt.`,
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
    title: 'Die Prüfung erwartet etwas anderes',
    pod: 'Das Kubelet kann dieses Image nicht laden',
    delete: 'Korrigiere das Objekt, oder lösche es und erstelle es neu.',
    reset: 'Korrigiere den Wert, oder setze den Schritt zurück.',
  },
  elsewhere: {
    title: 'Du bist nicht auf der Workstation',
    text: (login) => `Du bist mit \`${login}\` angemeldet, und kubectl hat dort keine Kubeconfig gefunden. Melde dich ab, und führe deinen Befehl dann noch einmal aus.`,
  },
  noMatch: {
    title: 'Der Befehl hat nichts geändert',
    text: (selector, namespace) =>
      namespace
        ? `Im Namespace \`${namespace}\` passt kein Objekt zu \`${selector}\`.`
        : `Kein Objekt passt zu \`${selector}\`.`,
  },
  spoiled: { title: 'Eine Prüfung kann nicht mehr bestehen', text: 'Es ist etwas passiert, das diese Prüfung nicht erlaubt:' },
  slip: {
    typed: 'Deine Eingabe',
    expected: 'Erwartet',
    gap: 'Hier fehlt etwas',
    missing: (wanted) => `In deinem Befehl fehlt \`${wanted}\``,
    extra: (found) => `In deinem Befehl ist \`${found}\` zu viel`,
    changed: (found, wanted) => `Du hast \`${found}\` statt \`${wanted}\` eingegeben`,
    machine: (found, wanted) => `Du hast das auf \`${found}\` statt auf \`${wanted}\` ausgeführt`,
    order: 'Deine Argumente haben eine andere Reihenfolge',
    backslash: 'In deinem Befehl ist ein Backslash zu viel',
    backslashWhy: 'Ein Backslash setzt einen Befehl nur am Zeilenende fort. Lass ihn weg, wenn du alles in eine Zeile schreibst.',
    spare: 'Du kannst dieses Objekt löschen.',
    staysChanged: 'Die Korrektur macht diese Änderung nicht rückgängig.',
    deletesFirst: 'Die Korrektur löscht zuerst dein Objekt und erstellt es dann neu.',
  },
  effect: {
    inNamespace: (object, namespace) => `${object} im Namespace \`${namespace}\``,
    created: (object) => `Dadurch wurde ${object} erstellt.`,
    changed: (object) => `Dadurch wurde ${object} aktualisiert.`,
    deleted: (object) => `Dadurch wurde ${object} gelöscht.`,
  },
  doubt: {
    spelling: (found) => `Prüfe die Schreibweise von \`${found}\`, auch die Groß- und Kleinschreibung`,
    value: (found, wanted) => `Du hast \`${found}\` eingegeben, aber die Aufgabe nennt \`${wanted}\``,
    namespace: (found, wanted) => `Dein Befehl hat den Namespace \`${found}\` verwendet, aber die Aufgabe nennt \`${wanted}\``,
    machine: (found, wanted) => `Dein Befehl ging an \`${found}\`, aber die Aufgabe nennt \`${wanted}\``,
  },
  misspelled: (found, wanted) => `Du hast \`${found}\` eingegeben. Meintest du \`${wanted}\`?`,
  skipped: {
    title: (command) => `\`${command}\` kommt zuerst`,
    text: 'Dieser Befehl ist in diesem Schritt noch nicht erfolgreich gelaufen.',
  },
  leftover: {
    title: 'Dein früherer Versuch ist im Weg',
    text: 'Dieser Befehl ist richtig. Die Korrektur ersetzt, was der frühere hinterlassen hat.',
  },
  user: {
    title: '`--user` nennt einen Benutzer, keinen ServiceAccount',
    text: (name) => `Dein Binding gilt für einen Benutzer namens \`${name}\`. Ein ServiceAccount ist eine andere Art von Subject.`,
  },
  blocked: {
    title: 'Ein PodDisruptionBudget hält das Leeren des Nodes auf',
    text: (pod) =>
      `Der API-Server hat es abgelehnt, \`${pod}\` zu räumen. kubectl versucht es weiter, bis das Budget es erlaubt oder du Strg+C drückst.`,
  },
  notRestarted: {
    title: (machine) => `Du hast das Kubelet auf \`${machine}\` nicht neu gestartet`,
    text: 'Du hast sein Paket installiert, aber ein laufendes Kubelet behält seine Version bis zum Neustart.',
  },
  failed: {
    title: 'Der Befehl ist fehlgeschlagen',
    reasons: {
      'no-command': (name) => `Die Shell kennt keinen Befehl \`${name}\`. Prüfe die Schreibweise und auf welcher Maschine du bist.`,
      usage: (name) => `Dieser Befehl kennt keinen Unterbefehl, kein Flag und keinen Ressourcentyp namens \`${name}\`.`,
      'not-found': (name) => `\`${name}\` wurde nicht gefunden.`,
      exists: (name) => `\`${name}\` existiert schon, und dieser Befehl ändert kein vorhandenes Objekt.`,
      'closed-port': (port) =>
        `Am lokalen Port ${port} lauscht nichts. Prüfe, ob der Server oder Proxy noch läuft und welchen Port er nutzt.`,
      unreachable: () => 'Die Verbindung ist fehlgeschlagen, oder die Zeit ist abgelaufen.',
      forbidden: () => 'Der API-Server hat die Anfrage abgelehnt.',
      invalid: () => 'Das Objekt ist ungültig.',
      held: () => 'Das Paket ist auf „hold“ gesetzt. apt ändert seine Version erst, wenn du es freigibst.',
    },
    notInNamespace: (name, namespace) => `kubectl hat \`${name}\` im Namespace \`${namespace}\` gesucht und nicht gefunden.`,
  },
  idle: {
    title: 'Brauchst du Hilfe?',
    resume: 'Der Cluster ist angehalten, deshalb ändert sich nichts.',
    predict: 'Dieser Schritt beginnt mit deiner Vorhersage. Sie darf falsch sein: Gleich siehst du, warum.',
    run: 'Führe als Nächstes diesen Befehl aus:',
    act: 'Du hast den Button dieses Schritts noch nicht geklickt.',
    'fast-forward': 'Dieser Schritt kann eine Weile dauern. Du musst nicht in Echtzeit warten.',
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
    paste: 'Korrektur ins Terminal einfügen',
    logOut: 'Zuerst exit zum Abmelden einfügen',
    resume: 'Cluster fortsetzen',
    predict: 'Zur Frage',
  },
};
