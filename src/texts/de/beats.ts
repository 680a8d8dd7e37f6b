/** The German translation of ../en/beats.ts. */
import type { Catalogue } from '../catalogue.ts';
import { counted } from '../counted.ts';

const said = (text: string, note: string): { text: string; note: string } => ({ text, note });

const KUBECTL = '[kubectl](#kubectl)';
const API = '[API-Server](#kube-apiserver)';
const ETCD = '[etcd](#etcd)';
const MANAGER = '[Controller-Manager](#kube-controller-manager)';
const SCHEDULER = '[Scheduler](#kube-scheduler)';
const KUBELET = '[Kubelet](#kubelet)';
const KUBELETS = '[Kubelets](#kubelet)';
const pods = (count: number): string => counted(count, 'Pod', 'Pods');
const podChips = (count: number): string => (count === 1 ? 'einen [Pod](#pod)' : `${count} [Pods](#pod)`);

export const beats: Catalogue['beats'] = {
  player: {
    title: 'Der Weg deines Befehls',
    exit: 'Beenden',
    hops: 'Alle Stationen',
    position: (number, all) => `${number} von ${all}`,
    back: 'Zurück',
    next: 'Weiter',
    offer: 'Abspielen',
    offerOf: (command) => `Abspielen: ${command}`,
    mainSteps: 'Hauptschritte',
    detail: 'Mehr Details oder ein anderer Befehl',
    replaying: (command) => `Replay von ${command}`,
    again: 'Weg deines Befehls ansehen',
    lost: 'Das Replay ist beendet, weil neuere Anfragen den Befehl aus der Aufzeichnung verdrängt haben.',
    onMap: 'Auf der Karte abspielen',
  },
  actors: {
    kubectl: 'kubectl',
    'kube-apiserver': 'API-Server',
    'kube-controller-manager': 'Controller-Manager',
    'kube-scheduler': 'Scheduler',
    kubelet: 'Kubelet',
  },
  arrows: {
    watch: (kind) => `Watch: ${kind}`,
    newPod: 'Watch: neuer Pod',
    bind: (node) => `an ${node} binden`,
    noFit: 'Unschedulable',
    assigned: 'Watch: Pod zugewiesen',
    deleted: 'Watch: Pod gelöscht',
    stopped: 'gestoppt',
  },
  request: {
    throughBalancer: ' über den [Load Balancer](#load-balancer)',
    sendsChange: (machine, through) =>
      said(`${KUBECTL} schickt deine Änderung${through} an den ${API} auf **${machine}**.`, 'schickt die Änderung'),
    sendsRequest: (machine, through) =>
      said(`${KUBECTL} schickt eine Anfrage${through} an den ${API} auf **${machine}**.`, 'schickt eine Anfrage'),
    unreachable: (server) => said(`${KUBECTL} wendet sich an \`${server}\`, aber kein ${API} antwortet.`, 'bekommt keine Antwort'),
    local: said(`${KUBECTL} schickt keine Anfrage, der Cluster ist also nicht beteiligt.`, 'schickt nichts'),
    unrecorded: said(`${KUBECTL} hat den ${API} erreicht, dessen Aufzeichnung noch fehlt.`, 'schickt eine Anfrage'),
    sendsNothing: said(`${KUBECTL} findet nichts zu ändern und schickt deshalb keinen Schreibvorgang.`, 'ändert nichts'),
    givesUp: said(`${KUBECTL} bricht mit einem Fehler ab, bevor es etwas schreibt.`, 'bricht ab'),
  },
  stored: {
    create: (kind, name) =>
      said(`Der ${API} prüft die Anfrage und speichert ${kind} **${name}** als neues Objekt in ${ETCD}.`, 'speichert in etcd'),
    update: (kind, name) =>
      said(`Der ${API} liest ${kind} **${name}**, führt die Änderung aus und speichert das Ergebnis in ${ETCD}.`, 'speichert in etcd'),
    mark: (kind, name) =>
      said(
        `Der ${API} merkt ${kind} **${name}** in ${ETCD} zum Löschen vor, entfernt das Objekt aber noch nicht.`,
        'merkt zum Löschen vor',
      ),
    remove: (kind, name) => said(`Der ${API} prüft die Anfrage und löscht ${kind} **${name}** aus ${ETCD}.`, 'löscht aus etcd'),
    several: (kinds) => said(`Der ${API} prüft jede Anfrage und speichert die Änderungen in ${ETCD}: ${kinds}.`, 'speichert in etcd'),
    severalDeleted: (kinds) =>
      said(`Der ${API} prüft jede Anfrage und speichert die Löschungen in ${ETCD}: ${kinds}.`, 'speichert in etcd'),
  },
  etcd: {
    write: 'schreiben',
    read: 'lesen',
    create: (kind) => `neu: ${kind}`,
    update: (kind) => `${kind} geändert`,
    mark: (kind) => `${kind}: Terminating`,
    remove: (kind) => `${kind} gelöscht`,
    deletions: (count) => `${count} Löschungen`,
    fromEtcd: 'liefert die Daten',
    fromCheckedCache: 'nennt die Revision',
    noQuorum: 'kein Quorum',
    writeUnconfirmed: 'bestätigt nicht',
    readUnanswered: 'antwortet nicht',
    storedLate: 'committet trotzdem',
  },
  answered: {
    fromEtcd: said(`Der ${API} liest die Daten aus ${ETCD} und antwortet.`, 'liest aus etcd'),
    fromCache: said(`Der ${API} antwortet aus seinem Watch-Cache, ohne die Daten aus ${ETCD} zu lesen.`, 'liest seinen Cache'),
    fromCheckedCache: said(
      `Der ${API} fragt ${ETCD} nur nach der neuesten Revision und antwortet aus seinem Watch-Cache.`,
      'liest seinen Cache',
    ),
    answers: said(`Der ${API} antwortet und speichert nichts.`, 'antwortet'),
    dryRun: said(`Der ${API} führt alle Prüfungen aus, speichert aber nichts, weil das ein Dry Run ist.`, 'speichert nichts'),
    unchanged: said(`Der ${API} stellt fest, dass die Anfrage nichts ändert, und schreibt nichts in ${ETCD}.`, 'speichert nichts'),
  },
  noEtcd: {
    noQuorum: said(
      `${ETCD} hat keinen Leader mit Quorum, also bekommt der ${API} keine Bestätigung, auch wenn der Schreibvorgang später noch committet werden kann.`,
      'wartet vergeblich',
    ),
    writeUnconfirmed: said(
      `Der ${API} bekommt von ${ETCD} keine Bestätigung und weiß deshalb nicht, ob die Änderung gespeichert ist.`,
      'wartet vergeblich',
    ),
    readUnanswered: said(`Der ${API} muss zuerst aus ${ETCD} lesen, und das schlägt fehl.`, 'kann nicht lesen'),
    storedLate: said(
      `Der ${API} bekommt von ${ETCD} nicht rechtzeitig eine Bestätigung, der Schreibvorgang wird aber trotzdem committet.`,
      'meldet einen Fehler',
    ),
  },
  refused: {
    unauthorized: (code) =>
      said(`Der ${API} weiß nicht, wer du bist, und lehnt die Anfrage bei der **Authentifizierung** ab.`, `${code} Unauthorized`),
    forbidden: (user) =>
      said(`Der ${API} lehnt die Anfrage bei der **Autorisierung** ab, weil \`${user}\` die Berechtigung fehlt.`, 'lehnt ab: Forbidden'),
    webhook: (code) => said(`Der ${API} fragt einen **Admission-Webhook**, und der lehnt die Anfrage ab.`, `${code}: Webhook lehnt ab`),
    webhookFailed: (code) =>
      said(`Der ${API} lehnt die Anfrage ab, weil der Aufruf eines **Admission-Webhooks** fehlschlägt.`, `${code}: Webhook-Fehler`),
    policy: (code) => said(`Der ${API} lehnt die Anfrage ab, weil eine **Admission-Policy** sie verbietet.`, `${code}: Policy lehnt ab`),
    quota: (code) => said(`Der ${API} lehnt die Anfrage ab, weil sie gegen eine **ResourceQuota** verstößt.`, `${code}: Quota`),
    admission: (plugin) =>
      said(`Der ${API} lehnt die Anfrage ab, weil der **Admission-Controller** \`${plugin}\` sie zurückweist.`, 'lehnt ab: Admission'),
    invalid: (code) => said(`Der ${API} lehnt die Anfrage ab, weil sie nicht **gültig** ist.`, `${code}: ungültig`),
    notFound: (code) => said(`Der ${API} findet nicht, was die Anfrage nennt.`, `${code} Not Found`),
    exists: (code) => said(`Der ${API} lehnt die Anfrage ab, weil es schon ein Objekt mit diesem Namen gibt.`, `${code}: existiert schon`),
    conflict: (code) => said(`Der ${API} lehnt die Anfrage ab, weil sie nicht zum gespeicherten Objekt passt.`, `${code} Conflict`),
    other: (code) => said(`Der ${API} antwortet mit dem Fehler ${code}.`, `Fehler ${code}`),
  },
  controllers: {
    createsSet: (count) =>
      said(`Der ${MANAGER} sieht den neuen Soll-Zustand und erstellt ein ReplicaSet und ${podChips(count)}.`, `erstellt ${pods(count)}`),
    createsPods: (count) =>
      said(`Der ${MANAGER} vergleicht Soll- und Ist-Zustand und erstellt ${podChips(count)}.`, `erstellt ${pods(count)}`),
    deletesPods: (count) => said(`Der ${MANAGER} vergleicht Soll- und Ist-Zustand und löscht ${podChips(count)}.`, `löscht ${pods(count)}`),
    retires: (count) => said(`Der ${MANAGER} löscht ${podChips(count)} der alten Version.`, `löscht ${count}`),
    retiresStopped: (count) =>
      said(
        `Der ${MANAGER} löscht ${podChips(count)} der alten Version, und das jeweilige ${KUBELET} stoppt die Container.`,
        `löscht ${count}`,
      ),
    collectsGarbage: (kinds) =>
      said(`Der Garbage Collector im ${MANAGER} löscht die Objekte, die ihren Owner verloren haben: ${kinds}.`, 'löscht Abhängige'),
    emptiesNamespace: said(`Der ${MANAGER} löscht alles, was im Namespace liegt.`, 'leert den Namespace'),
    writes: (kinds) => said(`Der ${MANAGER} sieht den neuen Soll-Zustand und schreibt ${kinds}.`, `schreibt ${kinds}`),
    listsEndpoints: (service, count) =>
      said(
        `Der ${MANAGER} trägt ${podChips(count)} in eine EndpointSlice für den [Service](#service) **${service}** ein.`,
        'trägt Endpoints ein',
      ),
    podRefused: said(`Der ${MANAGER} will einen [Pod](#pod) erstellen, aber der ${API} lehnt ihn ab.`, 'scheitert am Pod'),
    noManager: said(
      `Gerade ist kein ${MANAGER} aktiv, die Änderung ist also gespeichert, aber kein Controller setzt sie um.`,
      'ist nicht aktiv',
    ),
    awaitsManager: said(`Der ${MANAGER} hat auf die Änderung noch nicht reagiert.`, 'reagiert noch nicht'),
    overtaken: said(`Eine spätere Änderung trifft ein, bevor der ${MANAGER} auf diese reagiert hat.`, 'hatte nicht reagiert'),
  },
  scheduler: {
    picks: (node) => said(`Der ${SCHEDULER} sieht einen Pod ohne Node, wählt **${node}** und meldet das nur dem ${API}.`, `wählt ${node}`),
    picksLater: (node) =>
      said(`Der ${SCHEDULER} findet zunächst keinen Node für den Pod und wählt bei einem späteren Versuch **${node}**.`, `wählt ${node}`),
    picksSeveral: (count, nodes) =>
      said(
        `Der ${SCHEDULER} wählt für ${count} Pods je einen Node (**${nodes}**) und meldet das nur dem ${API}.`,
        `verteilt ${count} Pods`,
      ),
    boundByOther: (pod, node, client) =>
      said(`Der Client \`${client}\` sendet dem ${API} ein Binding, das **${pod}** dem Node **${node}** zuweist.`, 'speichert Binding'),
    noFit: (pod) => said(`Der ${SCHEDULER} findet keinen passenden Node, also bleibt **${pod}** \`Pending\`.`, 'findet keinen Node'),
    gated: (pod) => said(`**${pod}** hat ein Scheduling Gate, also überspringt ihn der ${SCHEDULER}.`, 'überspringt den Pod'),
    otherScheduler: (pod, name) =>
      said(`**${pod}** verlangt den ${SCHEDULER} \`${name}\`, und keiner mit diesem Namen hat einen Node gewählt.`, 'ist nicht zuständig'),
    noScheduler: (pod) =>
      said(`Gerade ist kein ${SCHEDULER} aktiv, also bekommt **${pod}** keinen Node und bleibt \`Pending\`.`, 'ist nicht aktiv'),
    neverScheduled: (pod) => said(`**${pod}** wird gelöscht oder geändert, bevor ein ${SCHEDULER} einen Node wählt.`, 'wählte keinen Node'),
    awaits: (pod) => said(`Der ${SCHEDULER} hat für **${pod}** noch keinen Node gewählt.`, 'wählt noch nicht'),
  },
  kubelet: {
    starts: (node, count) =>
      said(
        `Das ${KUBELET} auf **${node}** sieht ${podChips(count)} für seinen Node und startet ${count === 1 ? 'ihn' : 'sie'} über [containerd](#containerd).`,
        `startet ${pods(count)}`,
      ),
    startSeveral: (nodes) =>
      said(`Die ${KUBELETS} auf **${nodes}** sehen jeweils ihre Pods und starten sie über [containerd](#containerd).`, 'startet Pods'),
    crashes: (node, status) =>
      said(`Das ${KUBELET} auf **${node}** startet den Container, aber er scheitert mit \`${status}\`.`, 'startet ihn erfolglos'),
    cannotPull: (node) =>
      said(`Das ${KUBELET} auf **${node}** bekommt das Image nicht, also startet der Container nicht.`, 'bekommt kein Image'),
    cannotStart: (node) => said(`Das ${KUBELET} auf **${node}** kann den Pod nicht starten.`, 'kann nicht starten'),
    noKubelet: (node) => said(`Auf **${node}** läuft gerade kein ${KUBELET}, also startet der Pod nicht.`, 'läuft nicht'),
    frozen: (node) => said(`Das ${KUBELET} auf **${node}** ist eingefroren, also startet der Pod nicht.`, 'ist eingefroren'),
    neverStarted: (node) =>
      said(`Der Pod wird gelöscht oder geändert, bevor das ${KUBELET} auf **${node}** einen Start meldet.`, 'meldete keinen Start'),
    awaits: (node) => said(`Das ${KUBELET} auf **${node}** hat noch keinen gestarteten Container gemeldet.`, 'noch kein Start'),
    stops: (node, count) =>
      said(`Das ${KUBELET} auf **${node}** stoppt ${podChips(count)} und bestätigt das dem ${API}.`, `stoppt ${pods(count)}`),
    stopSeveral: (nodes) =>
      said(`Die ${KUBELETS} auf **${nodes}** stoppen die gelöschten Pods und bestätigen das dem ${API}.`, 'stoppt Pods'),
    cannotStop: (node) =>
      said(`Auf **${node}** läuft gerade kein ${KUBELET}, also bleibt der gelöschte Pod \`Terminating\`.`, 'läuft nicht'),
    frozenStop: (node) =>
      said(`Das ${KUBELET} auf **${node}** ist eingefroren, also bleibt der gelöschte Pod \`Terminating\`.`, 'ist eingefroren'),
    awaitsStop: (node) =>
      said(`Das ${KUBELET} auf **${node}** hat noch nicht bestätigt, dass der gelöschte Pod gestoppt ist.`, 'noch kein Stopp'),
    mirrors: (node) =>
      said(
        `Das war nur der Mirror-Pod eines statischen Pods, also erstellt ihn das ${KUBELET} auf **${node}** neu.`,
        'erstellt den Mirror-Pod',
      ),
  },
};
