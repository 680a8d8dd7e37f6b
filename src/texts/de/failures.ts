/** The German translation of ../en/failures.ts. */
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
    unsplit: (name, command) =>
      `Der Container \`${name}\` konnte nicht starten, weil die Runtime \`${command}\` als Namen eines einzigen Programms versteht. Schreibe jedes Wort als eigenes Element in \`command\`, oder führe die Zeile mit \`sh -c\` aus.`,
    nulByte: (name, variable) =>
      `Der Container \`${name}\` konnte nicht starten, weil die Variable \`${variable}\` ein NUL-Byte enthält. Stammt sie aus einem Secret, kodiere den Wert in \`data\` als Base64, oder verwende \`stringData\`.`,
    mountMismatch: (name, path) =>
      `Der Container \`${name}\` konnte nicht starten, weil sein Mount unter \`${path}\` ein Verzeichnis über eine Datei legt oder umgekehrt. Um eine einzelne Datei zu mounten, gib ihren ganzen Pfad in \`mountPath\` und ihren Schlüssel in \`subPath\` an.`,
    logged: (name, code, line) =>
      `Der Container \`${name}\` ist mit Exit-Code ${code} fehlgeschlagen, und in seinem Log steht \`${line}\`.`,
    cures: {
      shell: 'Wurde das Skript für bash geschrieben, führe es mit `bash` aus, oder verwende nur, was die `sh` des Images kann.',
      option: 'Prüfe die Optionen des Programms in diesem Image. In BusyBox und Alpine fehlen viele GNU-Optionen.',
      removedSetting: 'Diese Version kennt die Einstellung nicht. Entferne sie aus `args`, oder verwende einen Image-Tag, der sie kennt.',
      switchUser: 'Setze `runAsUser` auf die ID dieses Benutzers, oder behalte die Capabilities `SETUID` und `SETGID`.',
      rootUser: 'Verwende `args` statt `command`, damit der Entrypoint des Images den Benutzer wechselt.',
      postgresMount:
        'Mounte das Volume ab PostgreSQL 18 unter `/var/lib/postgresql`. Um vorhandene Daten zu behalten, setze `PGDATA` auf ihr Verzeichnis.',
      keyFile: 'Mounte eine Schlüsseldatei und nenne sie mit `--keyFile`, oder entferne `--replSet`.',
      discovery: 'Setze für eine einzelne Instanz die Variable `discovery.type` auf `single-node`.',
      database: 'Prüfe, ob die Datenbank läuft und ob der Container den richtigen Service-Namen und die richtigen Zugangsdaten hat.',
    },
    notStarted: (name) => `Die Runtime konnte den Container \`${name}\` nicht starten. Prüfe sein \`command\` und seine Volume-Mounts.`,
    hook: (name) =>
      `Das Kubelet hat den Container \`${name}\` gestoppt, weil sein \`postStart\`-Hook fehlschlug. Prüfe den Befehl des Hooks.`,
    backOff: 'Das Kubelet wartet vor jedem Neustart länger (CrashLoopBackOff).',
  },
  probe: {
    killed: (name, probe) => `Das Kubelet hat den Container \`${name}\` gestoppt, weil seine \`${probe}\` fehlschlug.`,
    failing: (name, probe, because) => `Die \`${probe}\` des Containers \`${name}\` schlägt fehl, weil ${because}`,
    pending: (name, probe) => `Der Container \`${name}\` hat seine \`${probe}\` noch nicht bestanden.`,
    because: {
      noProgram: (program) => `das Image kein Programm \`${program}\` enthält. Verwende eines, das diese Version des Images hat.`,
      unknownPort: (port) =>
        `der Container keinen Port namens \`${port}\` hat. Ergänze den Namen unter \`ports\` oder verwende die Nummer.`,
      refused: (port) => `auf Port ${port} nichts lauscht. Prüfe den Port oder gib der Anwendung mehr Zeit zum Starten.`,
      status: (path, code) => `\`${path}\` den HTTP-Status ${code} liefert. Prüfe den Pfad und die Logs der Anwendung.`,
      timeout: (port) => `Port ${port} nicht rechtzeitig antwortet. Prüfe, ob die Anwendung hängt, oder erhöhe \`timeoutSeconds\`.`,
      command: (command) => `\`${command}\` nicht erfolgreich ist. Probiere den Befehl mit \`kubectl exec\` aus.`,
      other: (port) => `die Anfrage an Port ${port} mit einem Fehler endet. Die Details stehen in den Events.`,
    },
  },
  config: {
    missing: (kind, name) =>
      `Der Pod braucht ${kind} \`${name}\`, aber dieses Objekt fehlte beim letzten Versuch im Namespace. Erstelle es und warte auf den nächsten Versuch, oder korrigiere den Namen.`,
    missingKey: (key) =>
      `Der Pod braucht den Schlüssel \`${key}\`, der beim letzten Versuch in seiner ConfigMap oder seinem Secret fehlte. Ergänze ihn und warte auf den nächsten Versuch, oder korrigiere den Namen.`,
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
    evicted:
      'Das Kubelet hat diesen Pod geräumt, weil dem Node Ressourcen ausgingen oder der Pod ein Storage-Limit überschritt. Prüfe seine Requests und Limits.',
    deadline: 'Die Laufzeit hat `activeDeadlineSeconds` überschritten. Erhöhe den Wert, wenn mehr Zeit nötig ist.',
    rejected: (reason) =>
      `Das Kubelet hat diesen Pod abgelehnt, weil er nicht auf den Node passt (${reason}). Entferne \`nodeName\`, damit der Scheduler einen Node wählt.`,
    labLimit: 'Vielleicht liegt es an einer Grenze dieses Labs. Die Details stehen im Event `LabLimitation`.',
    noSuchNode: (pod, node) =>
      `\`${pod}\` ist dem Node \`${node}\` zugewiesen, den es nicht gibt. Vergleiche \`nodeName\` mit \`kubectl get nodes\`.`,
  },
  scheduling: {
    unhandled: (scheduler) =>
      `Der Scheduler \`${scheduler}\` hat diesen Pod noch nicht bearbeitet. Bleibt der Pod Pending, prüfe, ob dieser Scheduler läuft.`,
    gated: 'Der Scheduler ignoriert diesen Pod, bis du seine `schedulingGates` entfernst.',
    noNodes: 'Der Cluster hat keine Nodes. Füge einen Worker-Node hinzu.',
    devices: 'Der Pod fordert ein Gerät an, aber dieses Lab teilt keine Geräte zu.',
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
    schedulerDown: (pod) => `\`${pod}\` hat keinen Node, weil der kube-scheduler nicht läuft. Prüfe seinen statischen Pod und sein Log.`,
    noScheduler: (pod, scheduler) =>
      `\`${pod}\` nennt den Scheduler \`${scheduler}\`, aber kein Scheduler dieses Namens hat den Pod bearbeitet. Starte diesen Scheduler oder entferne \`schedulerName\`.`,
    noLabel: (pod, labels) =>
      `\`${pod}\` braucht einen Node mit \`${labels}\`, aber kein Node passt dazu. Vergleiche mit \`kubectl get nodes --show-labels\`.`,
    untolerated: (pod, taint, names) =>
      `\`${pod}\` toleriert den Taint \`${taint}\` auf ${names} nicht. Ergänze eine Toleration oder stelle einen Node ohne diesen Taint bereit.`,
    amounts: {
      cpu: (amount) => `${amount} CPU`,
      memory: (amount) => `${amount} Arbeitsspeicher`,
      other: (amount, resource) => `${amount} \`${resource}\``,
    },
    shortOnNode: (pod, request, node, left) => `\`${pod}\` fordert ${request} an, aber auf ${node} sind nur ${left} frei.`,
    shortOnEach: (pod, request, left) => `\`${pod}\` fordert ${request} an, aber auf jedem Worker sind nur ${left} frei.`,
    shortOnWorkers: (pod, request, left) => `\`${pod}\` fordert ${request} an, aber auf keinem Worker sind mehr als ${left} frei.`,
    shortOnSuitable: (pod, request, left) =>
      `\`${pod}\` fordert ${request} an, aber auf keinem geeigneten Node sind mehr als ${left} frei.`,
    makeRoom: 'Senke die Requests, schaffe Platz oder füge einen Node hinzu.',
    noFit: (pod, clauses) => `\`${pod}\` kann nicht eingeplant werden, denn ${clauses}.`,
    clauses: {
      and: ', und ',
      cordoned: (names, count) => `${names} ${count === 1 ? 'ist' : 'sind'} gesperrt`,
      notReady: (names, count) => `${names} ${count === 1 ? 'ist' : 'sind'} NotReady`,
      taint: (taint, names) => `der Pod toleriert \`${taint}\` auf ${names} nicht`,
      short: (request, left, names) => `der Pod fordert ${request} an, bei höchstens ${left} freier Kapazität auf ${names}`,
      full: (names) => `auf ${names} ist die Höchstzahl an Pods erreicht`,
      rule: (fields, names) => `der Pod darf wegen ${fields} nicht auf ${names}`,
    },
    uncordon: '`kubectl uncordon` hebt die Sperre auf.',
  },
  admission: {
    quotaNeeds: (name) =>
      `Die ResourceQuota \`${name}\` verlangt für jeden Container Requests oder Limits. Ergänze sie im Pod-Template, auch für Init-Container.`,
    limitRange: 'Requests oder Limits des Pods verletzen die LimitRange des Namespace. Vergleiche sie mit `kubectl describe limitrange`.',
    podSecurity: (level) =>
      `Der Pod verletzt das Pod-Security-Level \`${level}\` des Namespace. Ändere die Felder, die die Fehlermeldung nennt.`,
    policy: (name) => `Die Admission-Policy oder der Webhook \`${name}\` lehnt die Pods ab. Die Fehlermeldung sagt, was zu ändern ist.`,
    privileged:
      'Der API-Server erlaubt keine privilegierten Container. Entferne `privileged: true` aus dem Pod-Template, oder starte den kube-apiserver mit `--allow-privileged=true`.',
    invalid: (field) => `Der API-Server lehnt die Pods ab, weil \`${field}\` ungültig ist. Korrigiere das Feld im Pod-Template.`,
    webhookDown: (name) => `Der API-Server erreicht den Admission-Webhook \`${name}\` nicht. Prüfe dessen Service und Pods.`,
    other: 'Der API-Server lehnt die Pods ab. Die Details stehen in seiner Fehlermeldung.',
    overQuota: (name, requested, used, limit) =>
      `Ein neuer Pod braucht \`${requested}\`, aber die ResourceQuota \`${name}\` erlaubte beim letzten Versuch \`${limit}\`, und \`${used}\` war belegt. Erhöhe die Quota und warte auf den nächsten Versuch, oder senke Replikas oder Requests.`,
  },
  object: {
    noClass: (name) => `Die StorageClass \`${name}\` existiert nicht. Vergleiche den Namen mit \`kubectl get storageclass\`.`,
    noVolume: 'Kein PersistentVolume passt zu diesem Claim, und er hat keine StorageClass. Erstelle ein Volume oder verwende eine Klasse.',
    noConsumer: 'Seine StorageClass stellt erst ein Volume bereit, wenn ein Pod den Claim nutzt. Erstelle diesen Pod.',
    backoffLimit: 'Die Pods des Jobs sind öfter fehlgeschlagen, als `backoffLimit` erlaubt. Behebe die Ursache und erstelle den Job neu.',
    stalled: 'Der Rollout ist innerhalb seiner Frist nicht vorangekommen. Repariere die neuen Pods oder führe `kubectl rollout undo` aus.',
    noHeartbeat:
      'Das Kubelet meldet sich nicht mehr. Prüfe, ob die Maschine an und erreichbar ist, und führe dort `systemctl status kubelet` aus.',
    noMetrics: 'Der Autoscaler bekommt keine Metriken. Prüfe, ob metrics-server läuft und ob die Pods Requests setzen.',
    condition: (type, status) => `Die Condition \`${type}\` ist ${status}. Die Details stehen in den Conditions.`,
    finalizers: (name, finalizers) => `\`${name}\` wird gelöscht und wartet auf diese Finalizer: ${finalizers}.`,
  },
  node: {
    off: (name) => `\`${name}\` ist ausgeschaltet.`,
    down: (name) => `Der Browser-Thread von \`${name}\` ist abgestürzt. Schalte die Maschine wieder ein.`,
    frozen: (name) => `Alle Prozesse auf \`${name}\` sind eingefroren (SIGSTOP).`,
    agentFrozen: (agent, name) => `\`${agent}\` auf \`${name}\` ist eingefroren (SIGSTOP).`,
    agentNotStarted: (agent, name) =>
      `\`${agent}\` wurde auf \`${name}\` nicht gestartet. Wenn es installiert ist, führe dort \`systemctl enable --now ${agent}\` aus.`,
    agentDown: (agent, name) => `\`${agent}\` läuft auf \`${name}\` nicht. \`journalctl -u ${agent}\` zeigt dort den Grund.`,
    notReady: (name, message) => `\`${name}\` ist NotReady, denn sein Kubelet meldet \`${message}\`.`,
    unsupportedNetwork: (plugin) =>
      `Das Lab simuliert ${plugin} nicht, deshalb hat dieser Node kein Pod-Netzwerk. Lösche das DaemonSet und installiere Calico, Cilium oder flannel.`,
    calicoNotInstalled:
      'Der Tigera-Operator hat Calico nicht installiert, deshalb hat dieser Node kein Pod-Netzwerk. Erstelle eine Installation oder sieh mit `kubectl describe tigerastatus` nach, warum sie abgelehnt wurde.',
    pressure: (name, condition) => `\`${name}\` meldet \`${condition}\`. \`kubectl describe node ${name}\` zeigt die Details.`,
    cordoned: (name) => `\`${name}\` ist gesperrt, deshalb werden dort keine neuen Pods eingeplant. Seine Pods laufen weiter.`,
  },
  unit: {
    'not-started': (name, unit) =>
      `\`${unit}\` auf \`${name}\` ist aktiviert, aber nicht gestartet. Führe dort \`systemctl start ${unit}\` aus.`,
    'not-retried': (name, unit, path) =>
      `\`${unit}\` auf \`${name}\` konnte nicht starten, und \`${path}\` wurde seitdem geändert. Führe dort \`systemctl start ${unit}\` aus.`,
    'not-reloaded': (name, _unit, path) =>
      `\`${path}\` auf \`${name}\` wurde geändert, nachdem systemd die Datei gelesen hat. Führe dort \`systemctl daemon-reload\` aus.`,
    changed: (name, unit, path) =>
      `\`${path}\` auf \`${name}\` wurde nach dem Start von \`${unit}\` geändert. Führe dort \`systemctl restart ${unit}\` aus.`,
    'cgroup-driver': (name, _unit, path) =>
      `Kubelet und containerd auf \`${name}\` verwenden verschiedene cgroup-Treiber, daher scheitern neue Pods oder starten immer wieder neu. Führe dort \`systemctl restart kubelet\` aus, dann übernimmt das Kubelet den Treiber von \`SystemdCgroup\` in \`${path}\`. Falls du \`KubeletCgroupDriverFromCRI\` abgeschaltet hast, passe vorher seinen \`cgroupDriver\` an.`,
    'refused-manifest': (name, _unit, path) =>
      `Das Kubelet auf \`${name}\` startet den statischen Pod in \`${path}\` nicht, weil er auf ein API-Objekt wie ein Secret, eine ConfigMap oder einen ServiceAccount verweist. Verwende feste Werte und \`hostPath\`-Volumes, oder betreibe ihn als DaemonSet.`,
    copied: (name, unit, path, program) =>
      `Die Unit \`${unit}\` auf \`${name}\` startet \`${program}\` ein zweites Mal. Prüfe \`ExecStart\` in \`${path}\`.`,
  },
  disk: {
    inUse: (claim, node, pod) =>
      `Die Festplatte des Claims \`${claim}\` hängt für den Pod \`${pod}\` an \`${node}\`, und sie kann immer nur an einem Node hängen. Gib jeder Replika mit einem StatefulSet einen eigenen Claim, oder nutze eine Replika mit der Strategie \`Recreate\`.`,
    onLostNode: (claim, node) =>
      `Die Festplatte des Claims \`${claim}\` hängt noch an \`${node}\`, und dieser Node ist nicht bereit. Sie wird sechs Minuten nach dem Ende ihrer Pods dort abgehängt, und ein Pod im Zustand Terminating zählt noch. Wenn der Node sicher ausgeschaltet ist, gib ihm den Taint \`node.kubernetes.io/out-of-service=nodeshutdown:NoExecute\`.`,
    onDeletedNode: (claim, node) =>
      `Die Festplatte des Claims \`${claim}\` hängt noch am gelöschten Node \`${node}\`. Sie wird sechs Minuten nach dem Ende ihrer Pods dort abgehängt.`,
    stillMounted: (claim, node) =>
      `Die Festplatte des Claims \`${claim}\` wird auf \`${node}\` noch benutzt. Sie zieht um, sobald das Kubelet dort sie ausgehängt hat.`,
    detaching: (claim, node, driver) =>
      `Der Treiber \`${driver}\` hat die Festplatte des Claims \`${claim}\` noch nicht von \`${node}\` abgehängt. Dauert das lange, prüfe, ob der Treiber läuft.`,
    noAttacher: (claim, driver) =>
      `Der Treiber \`${driver}\` hat die Festplatte des Claims \`${claim}\` noch nicht angehängt. Dauert das lange, prüfe, ob der Treiber installiert ist und läuft.`,
    refused: (claim, message) => `Der Treiber kann die Festplatte des Claims \`${claim}\` nicht anhängen: \`${message}\`.`,
    zone: (claim, zones) =>
      `Die Festplatte des Claims \`${claim}\` ist an die Zone ${zones} gebunden, und dort kann kein Node den Pod aufnehmen. Stelle einen Node in dieser Zone bereit, oder repliziere die Daten über mehrere Zonen.`,
  },
  claim: {
    mismatch: (name, wanted, volume, found) =>
      `Der Claim \`${name}\` fordert \`${wanted}\` an, aber das Volume \`${volume}\` hat \`${found}\`.`,
    released: (name, volume) =>
      `Der Claim \`${name}\` bekommt das Volume \`${volume}\` nicht, weil es noch auf einen gelöschten Claim verweist. Entferne dessen \`claimRef\`, um die Daten wieder zu nutzen.`,
    taken: (name, pod) =>
      `Der Claim \`${name}\` hat den Zugriffsmodus \`ReadWriteOncePod\`, und der Pod \`${pod}\` verwendet ihn bereits. Gib jedem Pod einen eigenen Claim, oder betreibe eine Replika mit der Strategie \`Recreate\`.`,
    cures: {
      accessMode: 'Erstelle den Claim mit `ReadWriteOnce` neu, oder verwende eine Klasse, die sich mehrere Nodes teilen können.',
      selector: 'Erstelle den Claim ohne seinen `selector` neu.',
      block: 'Erstelle den Claim mit `volumeMode: Filesystem` neu.',
    },
    noSuchVolume: (name, volume) => `Der Claim \`${name}\` nennt das Volume \`${volume}\`, das es nicht gibt.`,
    refused: (name, message) => `Der Provisioner kann für den Claim \`${name}\` kein Volume erstellen: \`${message}\`.`,
    provisioner: (name, provisioner) =>
      `Der Claim \`${name}\` wartet auf den Provisioner \`${provisioner}\`. Bleibt er Pending, prüfe, ob dieser Provisioner läuft.`,
  },
  workload: {
    noController: (name) =>
      `\`${name}\` wird nicht abgeglichen, weil der kube-controller-manager nicht läuft. Prüfe seinen statischen Pod und sein Log.`,
    paused: (name) => `Der Rollout von \`${name}\` ist angehalten. \`kubectl rollout resume\` setzt ihn fort.`,
    noTarget: (name, kind, target) => `Der Autoscaler \`${name}\` findet ${kind} \`${target}\` nicht. Prüfe seine \`scaleTargetRef\`.`,
    noRequest: (name, resource, container) =>
      `Der Autoscaler \`${name}\` kann die Auslastung nicht berechnen, weil der Container \`${container}\` keinen Request für \`${resource}\` hat. Ergänze ihn im Pod-Template.`,
    noMetricsApi: (name) =>
      `Der Autoscaler \`${name}\` bekommt keine Metriken, weil die Metrics-API nicht verfügbar ist. Prüfe, ob metrics-server installiert und bereit ist.`,
    uncounted: (name, pod) =>
      `Das PodDisruptionBudget \`${name}\` erlaubt keine Eviction, weil es den Pod \`${pod}\` auswählt, dessen Owner keine Replika-Zahl hat. Schränke den Selector des Budgets ein.`,
    noEviction: (name, desired, healthy) =>
      `Das PodDisruptionBudget \`${name}\` erlaubt keine Eviction, weil es ${desired} ${desired === 1 ? 'bereiten Pod' : 'bereite Pods'} braucht und ${healthy} hat. Für eine Eviction müssen mehr Pods bereit sein, als das Budget vorschreibt.`,
  },
  service: {
    noMatch: (name, selector, namespace) =>
      `Der Service \`${name}\` wählt \`${selector}\` aus, aber kein laufender Pod in \`${namespace}\` passt dazu. Vergleiche mit \`kubectl get pods --show-labels\`.`,
    otherLabel: (name, label, found) =>
      `Der Service \`${name}\` wählt \`${label}\` aus, aber die Pods in seinem Namespace haben ${found}. Vergleiche mit \`kubectl get pods --show-labels\`.`,
    otherNamespace: (name, selector, namespace, other) =>
      `Der Service \`${name}\` wählt \`${selector}\` in \`${namespace}\` aus, aber die passenden Pods sind in \`${other}\`. Ein Service wählt nur Pods im eigenen Namespace aus.`,
    scaledToZero: (name, kind, workload) =>
      `Der Service \`${name}\` hat keine Endpoints, weil das ${kind} \`${workload}\` auf null skaliert ist.`,
    noPortName: (name, port, pod) =>
      `Der Service \`${name}\` leitet an einen Port namens \`${port}\`, aber \`${pod}\` hat keinen Port dieses Namens. Vergleiche \`targetPort\` mit den \`ports\` des Containers.`,
    protocol: (name, protocol, port, other) =>
      `Der Service \`${name}\` verwendet ${protocol}, aber Port ${port} des Pods verwendet ${other}. Ändere \`protocol\` im Service.`,
    otherPort: (name, port, pod, listening) =>
      `Der Service \`${name}\` leitet an Port ${port}, aber \`${pod}\` lauscht auf ${listening}. Prüfe \`targetPort\` im Service.`,
    loopback: (name, port, pod) =>
      `Der Service \`${name}\` leitet an Port ${port}, aber \`${pod}\` lauscht dort nur auf localhost. Lass den Server auf \`0.0.0.0\` lauschen, mongod etwa mit \`--bind_ip_all\`.`,
    closed: (name, port, pod) =>
      `Der Service \`${name}\` leitet an Port ${port}, aber \`${pod}\` lauscht dort nicht. Prüfe, ob die Anwendung gestartet ist und auf der IP-Adresse des Pods lauscht.`,
    blocked: (name, port, policies) =>
      `Eine NetworkPolicy (${policies}) isoliert die Pods hinter \`${name}\`, und keine Regel erlaubt Port ${port}.`,
  },
  ingress: {
    noService: (name, service, namespace) =>
      `Der Ingress \`${name}\` leitet an den Service \`${service}\`, den es in \`${namespace}\` nicht gibt. Erstelle ihn oder korrigiere den Namen.`,
    noPort: (name, port, service) =>
      `Der Ingress \`${name}\` leitet an Port \`${port}\`, den der Service \`${service}\` nicht hat. Verwende einen Port des Service.`,
    noClass: (name, wanted) =>
      `Der Ingress \`${name}\` nennt die IngressClass \`${wanted}\`, die es nicht gibt. Installiere ihren Controller oder korrigiere den Namen.`,
    unclaimed: (name) =>
      `Der Ingress \`${name}\` hat keinen \`ingressClassName\`, und kein Controller hat ihm eine IP-Adresse gegeben. Trage eine der Klassen ein, die \`kubectl get ingressclass\` zeigt.`,
  },
  binding: {
    noRole: (name, kind, role) =>
      `Das Binding \`${name}\` verweist auf die ${kind} \`${role}\`, die es nicht gibt. Erstelle sie oder erstelle das Binding mit dem richtigen Namen neu.`,
    otherKind: (name, kind, role, other) =>
      `Das Binding \`${name}\` verweist auf eine ${kind} namens \`${role}\`, aber \`${role}\` ist eine ${other}. Erstelle das Binding neu, denn \`roleRef\` lässt sich nicht ändern.`,
    otherNamespace: (name, namespace, role, other) =>
      `Das Binding \`${name}\` ist in \`${namespace}\`, aber die Role \`${role}\` ist in \`${other}\`. Erstelle beide in dem Namespace, in dem die Berechtigungen gelten sollen.`,
    noAccount: (name, account, namespace) =>
      `Das Binding \`${name}\` nennt den ServiceAccount \`${account}\`, den es in \`${namespace}\` nicht gibt.`,
  },
  open: (name) => `${name} öffnen`,
  showContainers: 'Container zeigen',
  withheld: 'Ursachen sind ausgeblendet, solange du sie vorhersagen oder finden sollst.',
};
