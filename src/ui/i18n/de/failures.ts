/** Erklärungen häufiger Fehler. Jede sagt, was nicht stimmt und was als Nächstes zu prüfen ist. */
import type { Catalogue } from '../catalogue.ts';

const nodes = (count: number): string => (count === 1 ? '1 Node' : `${count} Nodes`);

export const failures: Catalogue['failures'] = {
  image: {
    noRepository: (image) =>
      `Das Image \`${image}\` existiert nicht oder ist privat. Prüfe die Schreibweise. Ein privates Image braucht \`imagePullSecrets\`.`,
    noTag: (image) => `Die Registry hat \`${image}\` nicht. Prüfe zuerst den Tag, dann den Namen des Images.`,
    noRegistry: (image) => `Der Node erreicht die Registry für \`${image}\` nicht. Prüfe den Hostnamen vor dem ersten Schrägstrich.`,
    invalid: (image) =>
      `\`${image}\` ist kein gültiger Image-Name. Verwende die Form \`name:tag\`, mit kleingeschriebenem Namen und ohne Leerzeichen.`,
    neverPull: (image) => `Der Node hat \`${image}\` nicht, und \`imagePullPolicy: Never\` verbietet den Pull. Ändere die Policy.`,
    other: (image) => `Das Kubelet kann \`${image}\` nicht herunterladen. Prüfe Name und Tag des Images.`,
  },
  exit: {
    finished: (name) =>
      `Der Container \`${name}\` hat sich ohne Fehler beendet, aber \`restartPolicy: Always\` startet ihn neu. Gib ihm einen Befehl, der weiterläuft, oder verwende einen Job.`,
    error: (name, code, logs) => `Der Container \`${name}\` ist mit Exit-Code ${code} fehlgeschlagen. \`${logs}\` zeigt den Grund.`,
    notExecutable: (name) =>
      `Der Container \`${name}\` konnte seinen Befehl nicht ausführen (Exit-Code 126). Prüfe den Pfad und die Dateiberechtigungen.`,
    notFound: (name) =>
      `Der Container \`${name}\` hat seinen Befehl nicht gefunden. Prüfe \`command\` und \`args\` auf Tippfehler und ob das Image den Befehl enthält.`,
    killed: (name) =>
      `Der Container \`${name}\` wurde mit SIGKILL beendet (Exit-Code 137). Die Events zeigen, ob das Kubelet ihn gestoppt hat.`,
    terminated: (name) =>
      `Der Container \`${name}\` wurde mit SIGTERM beendet (Exit-Code 143). Die Events zeigen, ob das Kubelet ihn gestoppt hat.`,
    outOfMemory: (name, limit) =>
      limit
        ? `Dem Container \`${name}\` ging der Arbeitsspeicher aus, und er wurde beendet (OOMKilled). Erhöhe sein Limit von ${limit} oder suche nach einem Speicherleck.`
        : `Der Container \`${name}\` wurde beendet, weil seinem Node der Arbeitsspeicher ausging (OOMKilled). Setze Request und Limit für den Speicher oder suche nach einem Speicherleck.`,
    podOutOfMemory: (name, limit) =>
      `Der Container \`${name}\` wurde beendet, weil seinem Pod der Arbeitsspeicher ausging (OOMKilled). Erhöhe das Pod-Limit von ${limit} oder suche nach einem Speicherleck.`,
    notStarted: (name) => `Die Runtime konnte den Container \`${name}\` nicht starten. Prüfe sein \`command\` und seine Volume-Mounts.`,
    hook: (name) =>
      `Das Kubelet hat den Container \`${name}\` gestoppt, weil sein \`postStart\`-Hook fehlschlug. Prüfe den Befehl des Hooks.`,
    backOff: 'Das Kubelet wartet vor jedem Neustart länger (CrashLoopBackOff).',
  },
  probe: {
    killed: (name, probe) => `Das Kubelet hat den Container \`${name}\` gestoppt, weil seine \`${probe}\` fehlschlug.`,
    unready: (name) =>
      `Der Container \`${name}\` besteht seine Readiness-Probe nicht, deshalb leiten Services keinen Traffic an diesen Pod.`,
    starting: (name) => `Der Container \`${name}\` hat seine Startup-Probe noch nicht bestanden.`,
    refused: 'Auf dem Port der Probe lauscht nichts. Prüfe den Port oder gib der Anwendung mehr Zeit zum Starten.',
    status: (code) => `Die Probe bekommt den HTTP-Status ${code}. Prüfe ihren Pfad und die Logs der Anwendung.`,
    timeout: 'Die Probe läuft in einen Timeout. Prüfe, ob die Anwendung hängt, oder erhöhe `timeoutSeconds`.',
    other: 'Prüfe die Einstellungen der Probe und die Logs der Anwendung.',
  },
  config: {
    missing: (kind, name) =>
      `Der Pod braucht ${kind} \`${name}\`, aber dieses Objekt gibt es im Namespace nicht. Erstelle es oder korrigiere den Namen.`,
    missingKey: (key) =>
      `Der Pod braucht den Schlüssel \`${key}\`, der in seiner ConfigMap oder seinem Secret fehlt. Ergänze den Schlüssel oder korrigiere den Namen.`,
    root: (name) =>
      `Der Container \`${name}\` würde als root laufen, was \`runAsNonRoot\` verbietet. Setze \`runAsUser\` oder verwende ein Image mit einem anderen Benutzer.`,
    hostPath: 'Ein `hostPath`-Volume fehlt auf dem Node oder hat den falschen Typ. Prüfe `path` und `type`.',
    mount: 'Das Kubelet kann ein Volume nicht einhängen. Prüfe die Claims des Pods und ob ihr Storage-Treiber läuft.',
    other: (name, reason) => `Das Kubelet kann den Container \`${name}\` nicht starten (${reason}). Die Details stehen in den Events.`,
  },
  pod: {
    noNetwork:
      'Das Pod-Netzwerk funktioniert auf diesem Node nicht, deshalb bekommen Pods keine IP-Adresse. Prüfe das Netzwerk-Add-on und `/etc/cni/net.d`.',
    sandbox: 'Die Runtime kann die Sandbox des Pods nicht erstellen. Prüfe containerd und das Netzwerk-Plugin auf dem Node.',
    initializing: (name, logs) =>
      `Die App-Container starten erst, wenn der Init-Container \`${name}\` fertig ist. Dauert das zu lange, führe \`${logs}\` aus.`,
    nodeLost: (node) => `Der Node \`${node}\` ist NotReady, deshalb kann dieser Status veraltet sein. Prüfe den Node und sein Kubelet.`,
    evicted:
      'Das Kubelet hat diesen Pod geräumt, weil dem Node Ressourcen ausgingen oder der Pod ein Storage-Limit überschritt. Prüfe seine Requests und Limits.',
    deadline: 'Die Laufzeit hat `activeDeadlineSeconds` überschritten. Erhöhe den Wert, wenn mehr Zeit nötig ist.',
    rejected: (reason) =>
      `Das Kubelet hat diesen Pod abgelehnt, weil er nicht auf den Node passt (${reason}). Entferne \`nodeName\`, damit der Scheduler einen Node wählt.`,
    labLimit: 'Vielleicht liegt es an einer Grenze dieses Labs. Die Details stehen im Event `LabLimitation`.',
  },
  scheduling: {
    unschedulable: 'Der Scheduler findet keinen Node für diesen Pod.',
    unhandled: (scheduler) =>
      `Der Scheduler \`${scheduler}\` hat diesen Pod noch nicht bearbeitet. Bleibt der Pod Pending, prüfe, ob dieser Scheduler läuft.`,
    gated: 'Der Scheduler ignoriert diesen Pod, bis du seine `schedulingGates` entfernst.',
    noNodes: 'Der Cluster hat keine Nodes. Füge einen Worker-Node hinzu.',
    resource: (count, resource) =>
      `Der Pod fordert mehr \`${resource}\` an, als auf ${nodes(count)} frei ist. Senke seine Requests, schaffe Platz oder füge einen Node hinzu.`,
    tooManyPods: (count) => `Auf ${nodes(count)} ist die Höchstzahl an Pods erreicht. Lösche Pods oder füge einen Node hinzu.`,
    selector: (count) =>
      `Der \`nodeSelector\` oder die Node-Affinity des Pods schließt ${nodes(count)} aus. Vergleiche mit \`kubectl get nodes --show-labels\`.`,
    taint: (count, key) =>
      `Der Pod toleriert den Taint \`${key}\` auf ${nodes(count)} nicht. Ergänze eine Toleration oder entferne den Taint.`,
    someTaint: (count) =>
      `Der Pod toleriert einen Taint auf ${nodes(count)} nicht. Bei Control-Plane-Nodes ist das normal. \`kubectl describe nodes\` zeigt die Taints.`,
    devices: 'Der Pod fordert ein Gerät an, aber dieses Lab teilt keine Geräte zu.',
    controlPlane:
      'Ein Taint hält gewöhnliche Pods von Control-Plane-Nodes fern. Füge einen Worker-Node hinzu oder ergänze eine Toleration.',
    unhealthy: (count) => `Der Pod kann ${nodes(count)} wegen eines Problems nicht nutzen. Prüfe \`kubectl describe nodes\`.`,
    cordoned: (count) => `${nodes(count)} ${count === 1 ? 'ist' : 'sind'} gesperrt. \`kubectl uncordon\` hebt die Sperre auf.`,
    hostPort: (count) =>
      `Der \`hostPort\` des Pods ist auf ${nodes(count)} schon belegt. Wähle einen anderen Port oder verwende einen Service.`,
    affinity: (count) => `Die Pod-Affinity schließt ${nodes(count)} aus. Prüfe, ob die gesuchten Pods existieren und eingeplant sind.`,
    antiAffinity: (count) =>
      `Eine Pod-Anti-Affinity schließt ${nodes(count)} aus. Füge einen Node hinzu oder mache die Regel preferred statt required.`,
    spread: (count) =>
      `Ein Topology-Spread-Constraint schließt ${nodes(count)} aus. Prüfe \`maxSkew\` und ob die Nodes das Label aus \`topologyKey\` haben.`,
    volumeNode: (count) =>
      `Das Volume des Pods ist von ${nodes(count)} aus nicht erreichbar. Prüfe die Node-Affinity des PersistentVolume.`,
    unbound: 'Einer seiner Claims ist an kein Volume gebunden. `kubectl describe pvc` zeigt den Grund.',
    claimGone: (name) => `Der Claim \`${name}\` wird gelöscht oder hat sein Volume verloren. Erstelle ihn neu.`,
  },
  admission: {
    quota: (name) => `Neue Pods würden die ResourceQuota \`${name}\` überschreiten. Erhöhe die Quota oder senke Replikas oder Requests.`,
    quotaNeeds: (name) => `Die ResourceQuota \`${name}\` verlangt für jeden Container Requests oder Limits. Ergänze sie im Pod-Template.`,
    limitRange: 'Requests oder Limits des Pods verletzen die LimitRange des Namespace. Vergleiche sie mit `kubectl describe limitrange`.',
    podSecurity: (level) =>
      `Der Pod verletzt das Pod-Security-Level \`${level}\` des Namespace. Ändere die Felder, die die Fehlermeldung nennt.`,
    policy: (name) => `Die Admission-Policy oder der Webhook \`${name}\` lehnt die Pods ab. Die Fehlermeldung sagt, was zu ändern ist.`,
    webhookDown: (name) => `Der API-Server erreicht den Admission-Webhook \`${name}\` nicht. Prüfe dessen Service und Pods.`,
    other: 'Der API-Server lehnt die Pods ab. Die Details stehen in seiner Fehlermeldung.',
  },
  object: {
    noClass: (name) => `Die StorageClass \`${name}\` existiert nicht. Vergleiche den Namen mit \`kubectl get storageclass\`.`,
    noVolume: 'Kein PersistentVolume passt zu diesem Claim, und er hat keine StorageClass. Erstelle ein Volume oder verwende eine Klasse.',
    noConsumer: 'Seine StorageClass stellt erst ein Volume bereit, wenn ein Pod den Claim nutzt. Erstelle diesen Pod.',
    noPods: 'Der Selector passt zu keinem Pod. Vergleiche ihn mit `kubectl get pods --show-labels`.',
    backoffLimit: 'Die Pods des Jobs sind öfter fehlgeschlagen, als `backoffLimit` erlaubt. Behebe die Ursache und erstelle den Job neu.',
    stalled: 'Der Rollout ist innerhalb seiner Frist nicht vorangekommen. Repariere die neuen Pods oder führe `kubectl rollout undo` aus.',
    noHeartbeat:
      'Das Kubelet meldet sich nicht mehr. Prüfe, ob die Maschine an und erreichbar ist, und führe dort `systemctl status kubelet` aus.',
    noMetrics: 'Der Autoscaler bekommt keine Metriken. Prüfe, ob metrics-server läuft und ob die Pods Requests setzen.',
    condition: (type, status) => `Die Condition \`${type}\` ist ${status}. Die Details stehen in den Conditions.`,
    warning: (reason) => `Die letzte Warnung ist \`${reason}\`. Die Details stehen in den Events.`,
  },
};
