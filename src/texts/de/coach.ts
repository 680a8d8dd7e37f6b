/** The German translation of ../en/coach.ts. */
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
    other: 'Die Lösung dieses Schritts stört eine andere Maschine.',
    needed: 'Das gehört nicht zu diesem Schritt. Du siehst deshalb vielleicht nicht, was der Text beschreibt.',
    noQuorum: (running, members, quorum) =>
      `Von ${members} etcd-Membern ${running === 1 ? 'läuft' : 'laufen'} noch ${running}. Ein **Quorum** braucht ${quorum}.`,
    back: (machine) => `${machine} läuft wieder`,
    backWhy: 'Zu Beginn des Schritts war diese Maschine ausgefallen. Du siehst deshalb vielleicht nicht, was der Text beschreibt.',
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
    client: () => 'Ein Client überflutet den API-Server',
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
    delete: 'Ändere den Wert im Cluster. Wenn du lieber von vorn anfängst, lösche dein Objekt.',
    reset: 'Korrigiere den Wert, oder setze den Schritt zurück.',
  },
  elsewhere: {
    title: 'Du bist nicht auf der Workstation',
    text: (login) =>
      `Du bist mit \`${login}\` angemeldet, und kubectl hat dort keine Kubeconfig gefunden. Melde dich ab, und führe deinen Befehl dann noch einmal aus.`,
  },
  noMatch: {
    title: 'Der Befehl hat nichts geändert',
    text: (selector, namespace) =>
      namespace ? `Im Namespace \`${namespace}\` passt kein Objekt zu \`${selector}\`.` : `Kein Objekt passt zu \`${selector}\`.`,
  },
  spoiled: {
    noQuorum: 'etcd hat sein Quorum verloren, weil zu viele Member gleichzeitig ausgefallen sind',
    title: 'Eine Prüfung kann nicht mehr bestehen',
    text: 'Es ist etwas passiert, das diese Prüfung nicht erlaubt:',
  },
  slip: {
    typed: 'Deine Eingabe',
    expected: 'Erwartet',
    gap: 'Hier fehlt etwas',
    missing: (wanted) => `In deinem Befehl fehlt \`${wanted}\``,
    namespace: (flag) => `In deinem Befehl fehlt der Namespace: \`${flag}\``,
    shorter: (wanted) => `Das lief, aber der Befehl des Schritts enthält auch \`${wanted}\``,
    varied: (found, wanted) => `Das lief, aber der Befehl des Schritts enthält \`${wanted}\` statt \`${found}\``,
    extra: (found) => `In deinem Befehl ist \`${found}\` zu viel`,
    changed: (found, wanted) => `Du hast \`${found}\` statt \`${wanted}\` eingegeben`,
    machine: (found, wanted) => `Du hast das auf \`${found}\` statt auf \`${wanted}\` ausgeführt`,
    quotes: (found) => `In deinem Befehl fehlen die Anführungszeichen um \`${found}\``,
    order: 'Deine Argumente haben eine andere Reihenfolge',
    space: (rest) => `In deinem Befehl ist vor \`${rest}\` ein Leerzeichen zu viel`,
    backslash: 'In deinem Befehl ist ein Backslash zu viel',
    indentation: (key, parent) => `\`${key}\` muss direkt unter \`${parent}\` eingerückt sein`,
    backslashWhy: 'Ein Backslash setzt einen Befehl nur am Zeilenende fort. Lass ihn weg, wenn du alles in eine Zeile schreibst.',
    unquoted: 'Ohne Anführungszeichen um den ganzen Befehl sendet `ssh` nur seinen ersten Teil.',
    spare: 'Du kannst dieses Objekt löschen.',
    staysChanged: 'Falls er dort etwas geändert hat, macht die Korrektur das nicht rückgängig.',
    deletesFirst: 'Die Korrektur löscht zuerst dein Objekt und erstellt es dann neu.',
  },
  effect: {
    inNamespace: (object, namespace) => `${object} im Namespace \`${namespace}\``,
    inAll: (count) => `Insgesamt waren ${count} Objekte betroffen.`,
    created: (object) => `Dadurch wurde ${object} erstellt.`,
    changed: (object) => `Der Befehl betraf ${object}.`,
    deleted: (object) => `Dadurch wurde ${object} gelöscht.`,
  },
  manifest: (machine, file) => `Das Kubelet auf \`${machine}\` hat \`${file}\` als ungültiges Manifest abgelehnt`,
  note: {
    undo: () => 'Ohne `--to-revision` geht `rollout undo` nur eine Revision zurück',
    secondUndo: () => 'Ein zweites `rollout undo` nimmt das erste zurück. Mit `--to-revision` wählst du eine Revision.',
    key: (key) =>
      `etcd hat keinen Schlüssel \`${key}\`. Die meisten haben die Form \`/registry/PLURAL/NAMESPACE/NAME\`, bei clusterweiten Objekten ohne Namespace.`,
    revision: (key) =>
      `etcd hat für \`${key}\` in dieser Revision nichts geliefert. In der Revision des Löschens ist ein Schlüssel schon weg.`,
    repeated: (flag) =>
      `kubectl hat \`${flag}\` ignoriert, weil ein zweites solches Flag das erste ersetzt. Gib das Flag nur einmal an, eine Liste mit Kommas.`,
    quoted: (command) => `In Anführungszeichen ist \`${command}\` ein Wort, also hält der Container alles für den Namen eines Programms`,
    unquoted: (redirection) =>
      `Deine eigene Shell hat \`${redirection}\` ausgewertet. Setze den ganzen Befehl in Anführungszeichen, damit \`ssh\` es mitsendet.`,
    expanded: (name) =>
      `Deine eigene Shell hat \`$${name}\` ersetzt, bevor kubectl lief. \`printenv ${name}\` liest die Variable des Containers.`,
    annotation: (pair) => `Du hast \`${pair}\` als Annotation gesetzt, nicht als Label`,
    format: () => 'Ohne `-o yaml` landet in der Datei die normale Ausgabe von kubectl statt eines Manifests',
    lateFlag: (flag) => `\`${flag}\` steht hinter \`--\` und ging deshalb an den Container statt an kubectl`,
    splitFlag: (flag) => `\`${flag}\` hat ein Leerzeichen hinter den Strichen, deshalb hat kubectl es als Befehl des Containers gelesen`,
    subject: () => 'Dein Subject hat kein `O=`. Kubernetes liest den Benutzer aus `CN` und die Gruppen aus `O`.',
    folder: (path) => `Die Datei ging nach \`${path}\`, aber das Kubelet liest \`/etc/kubernetes/manifests\``,
    help: (verb) => `etcdctl kennt keinen Befehl \`${verb}\` und hat nur seine Hilfe ausgegeben`,
    server: () => 'Ohne `--server` verwendet kubectl die Adresse aus seiner Kubeconfig',
    unapplied: (file) => `Änderungen in \`${file}\` erreichen den Cluster erst, wenn du sie anwendest`,
    otherPath: (path) => `Dein Patch hat \`${path}\` gesetzt. Prüfe, ob die Aufgabe diesen Wert unter einem anderen Feld braucht.`,
    overwritten: (name) => `Das hat das bestehende Objekt \`${name}\` geändert. Ein zweites braucht einen anderen \`metadata.name\`.`,
    printed: () => 'Ohne `-i` gibt sed das Ergebnis nur aus und ändert die Datei nicht',
    token: () => 'Enthält deine Kubeconfig ein gültiges Client-Zertifikat, verwendet der API-Server dieses und ignoriert `--token`',
    mirror: (pod) => `Du hast \`${pod}\` gelöscht. Der Container eines statischen Pods läuft weiter, wenn du seinen Mirror-Pod löschst.`,
    unfinished: (name) => `Das wurde ausgeführt. Der Befehl des Schritts geht mit \`${name}\` weiter.`,
    replaced: () => 'Ein Controller ersetzt einen gelöschten Pod, solange sein Workload nicht herunterskaliert ist',
    anonymous: () => 'Der API-Server hat in deiner Anfrage keine Zugangsdaten gefunden und sie als anonym behandelt',
    field: (field) => `Der API-Server hat \`${field}\` ignoriert, weil das Objekt dort kein solches Feld hat`,
  },
  doubt: {
    differs: (found) => `Dein Befehl ähnelt einer Lösung, weicht aber bei \`${found}\` von ihr ab`,
    incomplete: () => 'Dein Befehl ähnelt einer Lösung, die an der markierten Lücke noch etwas enthält',
    place: (found) => `Du hast das auf \`${found}\` ausgeführt. Eine Lösung führt es auf einer anderen Maschine aus.`,
    kind: (found, wanted) => `Du hast \`${found}\` eingegeben, aber das Objekt der Aufgabe hat den Typ \`${wanted}\``,
    swapped: (one, other) => `Die Werte in \`${one}\` und \`${other}\` sind vertauscht`,
    file: (found, wanted) => `Du hast \`${found}\` verwendet. Meintest du deine Datei \`${wanted}\`?`,
    spelling: (found) => `Prüfe die Schreibweise von \`${found}\`, auch die Groß- und Kleinschreibung`,
    value: (found, wanted) => `Du hast \`${found}\` eingegeben, aber die Aufgabe nennt \`${wanted}\``,
    namespace: (found, wanted) => `Dein Befehl hat den Namespace \`${found}\` verwendet, aber die Aufgabe braucht \`${wanted}\``,
    machine: (found, wanted) => `Dein Befehl ging an \`${found}\`, aber die Aufgabe nennt \`${wanted}\``,
  },
  misspelled: (found, wanted) => `Du hast \`${found}\` eingegeben. Meintest du \`${wanted}\`?`,
  skipped: {
    title: (command) => `\`${command}\` kommt zuerst`,
    text: 'Im Schritt steht dieser Befehl vor deinem.',
  },
  early: {
    title: (command) => `Du hast \`${command}\` ausgeführt, bevor der Cluster dafür bereit war`,
    wait: (waiting) => `${waiting}. Führe den Befehl danach noch einmal aus.`,
    again: 'Jetzt ist der Cluster bereit. Führe den Befehl noch einmal aus.',
    reset: 'Falls die Prüfungen offen bleiben, setze den Schritt zurück. Der Button **Ausführen** wartet auf den richtigen Moment.',
  },
  tooEarly: {
    title: 'Der Button dieses Schritts kommt vor diesem Befehl',
    text: 'Klicke auf den Button, und führe den Befehl dann noch einmal aus. Besteht der Schritt so nicht, setze ihn zurück.',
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
  pending: {
    'not-started': {
      title: (unit, machine) => `\`${unit}\` auf \`${machine}\` ist aktiviert, aber nicht gestartet`,
      text: 'Eine aktivierte Unit startet systemd erst beim nächsten Booten.',
    },
    'not-retried': {
      title: (unit, machine) => `\`${unit}\` auf \`${machine}\` wurde seit deiner Änderung nicht gestartet`,
      text: (path) =>
        `\`${path}\` wurde geändert, nachdem die Unit nicht starten konnte. systemd versucht es nicht von selbst noch einmal.`,
    },
    'not-reloaded': {
      title: (unit, machine) => `Die Unit \`${unit}\` auf \`${machine}\` wurde geändert, nachdem systemd sie gelesen hat`,
      text: (path) => `systemd ignoriert deine Änderung an \`${path}\`, bis es seine Unit-Dateien neu lädt.`,
    },
    changed: {
      title: (unit, machine) => `\`${unit}\` auf \`${machine}\` läuft noch mit den alten Einstellungen`,
      text: (path) => `\`${path}\` wurde nach dem Start geändert, und das Programm beobachtet diese Datei nicht.`,
    },
    'cgroup-driver': {
      title: (_unit, machine) => `Kubelet und containerd auf \`${machine}\` verwenden verschiedene cgroup-Treiber`,
      text: (path) => `Das Kubelet fragt containerd nur beim Start nach dem Treiber aus \`${path}\`. Starte das Kubelet neu.`,
    },
    copied: {
      title: (unit, program) => `Die Unit \`${unit}\` führt \`${program}\` aus`,
      text: (path, program) =>
        `\`${path}\` hat dasselbe \`ExecStart\` wie die Unit \`${program}\`. Diese Zeile bestimmt das Programm, nicht der Name der Datei.`,
    },
    'not-copied': {
      title: (source) => `Du hast \`${source}\` nur auf der Workstation geändert`,
      text: (path, machine) => `\`${machine}\` hat eine eigene Kopie, \`${path}\`, und die ist noch die alte Version.`,
    },
  },
  notRestarted: {
    title: (machine) => `Hast du das Kubelet auf \`${machine}\` neu gestartet?`,
    text: 'Du hast sein Paket installiert, aber ein laufendes Kubelet behält seine Version bis zum Neustart.',
  },
  failed: {
    title: 'Der Befehl ist fehlgeschlagen',
    reasons: {
      'no-command': (name) => `Die Shell kennt keinen Befehl \`${name}\`. Prüfe die Schreibweise und auf welcher Maschine du bist.`,
      usage: (name) => `Dieser Befehl kennt keinen Unterbefehl und kein Flag namens \`${name}\`.`,
      'not-found': (name) => `\`${name}\` wurde nicht gefunden.`,
      exists: (name) =>
        `\`${name}\` existiert schon, und dieser Befehl ändert kein vorhandenes Objekt. Bearbeite es, oder lösche es zuerst, falls es dein früherer Versuch ist.`,
      'closed-port': (port) =>
        `Am lokalen Port ${port} lauscht nichts. Prüfe, ob der Server oder Proxy noch läuft und welchen Port er nutzt.`,
      unreachable: () => 'Der Server war nicht verfügbar, oder die Zeit ist abgelaufen.',
      forbidden: () => 'Der Server hat die Anfrage abgelehnt.',
      invalid: () => 'Das Objekt ist ungültig.',
      'no-kind': (name) =>
        `kubectl hat \`${name}\` als Ressourcentyp gelesen und keinen solchen Typ gefunden. Falls es ein Name ist, muss sein Typ davor stehen, etwa \`TYP/NAME\`.`,
      'no-flag': (name) => `Der Fehler nennt das Flag \`--${name}\`, das dein Befehl nicht setzt.`,
      'no-file-flag': () => 'Vor dem Dateinamen eines Manifests muss `-f` stehen.',
      'no-dashes': () => 'Vor dem Befehl, den der Container ausführen soll, muss `--` stehen.',
      'no-name': () => 'In deinem Befehl fehlt der Name des Objekts.',
      'many-names': (name) =>
        `kubectl hat ${name} Wörter als Namen gelesen, erwartet aber nur einen. Jeder Wert braucht sein Flag, und mit Leerzeichen auch Anführungszeichen.`,
      'no-pair': () => 'Schreibe Schlüssel und Wert als `key=value`, ohne Leerzeichen.',
      'no-effect': () => 'Ein Taint hat die Form `key=value:Effekt`. Sein Effekt ist `NoSchedule`, `PreferNoSchedule` oder `NoExecute`.',
      'no-account': () => 'Gib den ServiceAccount mit seinem Namespace an: `--serviceaccount=NAMESPACE:NAME`.',
      'no-container': (name) => `Der Pod hat keinen Container namens \`${name}\`. \`kubectl describe\` zeigt seine Container.`,
      'no-revision': (name) => `Es gibt keine Revision ${name}. \`kubectl rollout history\` zeigt die aktuellen Nummern.`,
      'no-namespace': (name) => `Den Namespace \`${name}\` gibt es nicht. Prüfe den Namen, oder erstelle ihn zuerst.`,
      'no-folder': (name) => `Den Ordner für \`${name}\` gibt es auf dieser Maschine nicht. \`mkdir -p\` erstellt einen Ordner.`,
      'no-machine': (name) => `Es gibt keine Maschine namens \`${name}\`.`,
      'no-host': (name) =>
        `Der Pod konnte \`${name}\` nicht auflösen. Entweder gibt es den Namen nicht, oder der Pod erreicht das DNS nicht. Ein Service in einem anderen Namespace heißt \`SERVICE.NAMESPACE\`.`,
      'outside-pod': (name) => `Diese Maschine konnte \`${name}\` nicht auflösen. Die Namen von Services funktionieren nur in Pods.`,
      'on-node': (name) =>
        `Du hast das auf der Workstation ausgeführt, und dort gibt es \`${name}\` nicht. Auf die Maschinen des Clusters kommst du mit \`ssh\`.`,
      'no-certificates': () =>
        'etcdctl konnte sich nicht verbinden. Prüfe `--endpoints`, `--cacert`, `--cert` und `--key` oder deren Variablen in dieser Shell.',
      kustomization: () => '`-f` liest einfache Manifeste. Für eine Kustomization brauchst du `-k` mit ihrem Ordner.',
      yaml: (name) => `Das YAML hat bei Zeile ${name} einen Syntaxfehler. Prüfe Einrückung, Doppelpunkte und Klammern.`,
      json: () =>
        'Die Eingabe ist nicht das erwartete JSON. Prüfe Klammern und doppelte Anführungszeichen. Auf der Kommandozeile gehört das Ganze in einfache Anführungszeichen.',
      'no-field': (name) => `Diese Art von Objekt hat kein Feld \`${name}\`. Prüfe die Schreibweise und die Einrückung.`,
      'no-version': (name) => `Der Cluster kennt in dieser \`apiVersion\` kein \`${name}\`. \`kubectl api-resources\` zeigt beides.`,
      'field-type': (name) =>
        `\`${name}\` hat den falschen Typ. Prüfe, ob dort eine Liste, eine Map, eine Zahl oder ein String stehen muss.`,
      required: (name) => `Das Objekt braucht das Feld \`${name}\`.`,
      immutable: () => 'Du wolltest ein Feld ändern, das sich nach dem Erstellen des Objekts nicht mehr bearbeiten lässt.',
      conflict: () => 'Das Objekt hat sich geändert, seit deine Kopie gelesen wurde. Deine `resourceVersion` ist veraltet.',
      schedule: () => 'Der Zeitplan ist ungültig. Er braucht fünf Felder in dieser Reihenfolge: Minute, Stunde, Tag, Monat und Wochentag.',
      quantity: () => 'Eine Mengenangabe ist ungültig. Schreibe CPU wie `250m` und Speicher wie `64Mi` oder `1Gi`.',
      value: (name) => `Der Wert von \`${name}\` ist nicht erlaubt.`,
      'no-record': (name) =>
        `Diese Maschine konnte \`${name}\` nicht auflösen. Um eine Host-Regel zu testen, sende die Anfrage an eine Adresse, und gib den Namen im Header \`Host\` an.`,
      refused: (name) =>
        `Auf Port ${name} hat nichts die Verbindung angenommen. Oft sind Adresse oder Port falsch, der Server läuft nicht, oder ein Service ist ganz neu oder hat keinen bereiten Pod.`,
      'other-ca': () =>
        'Eine Seite vertraut dem Zertifikat der anderen nicht. Die CA-Datei und die Zertifikate müssen zur selben CA gehören.',
      variable: (name) =>
        `\`${name}\` ist in dieser Shell gesetzt, und etcdctl akzeptiert nicht zusätzlich das Flag. Ändere stattdessen die Variable.`,
      'no-id': (name) =>
        `\`${name}\` ist keine ID, die dieser Befehl kennt. Kopiere eine aktuelle ID aus der Liste. Ein Name funktioniert hier nicht.`,
      'no-package': (name) =>
        `Die Paketlisten dieser Maschine enthalten keine Version \`${name}\`. \`apt-cache madison\` zeigt die genauen Versionen. Fehlt die ganze Minor-Version, prüfe das Repository und führe \`apt-get update\` aus.`,
      'other-name': () => 'Die URL nennt ein anderes Objekt als die Datei.',
      'no-path': () => 'Unter diesem Pfad hat der API-Server nichts. Prüfe API-Gruppe, Namespace, den Plural des Typs und den Namen.',
      'no-type': (kind) => `\`kubectl create ${kind}\` braucht vor dem Namen einen Typ, etwa \`secret generic\` oder \`service nodeport\`.`,
      'no-selector': (name) => `kubectl hat \`${name}\` als Namen gelesen. Setze \`-l\` davor, um Objekte per Label auszuwählen.`,
      'no-objects': () => 'Dein Befehl sagt nicht, für welche Objekte er gilt. Ergänze einen Namen, einen Selektor mit `-l` oder `--all`.',
      'kind-as-name': (name) => `kubectl hat \`${name}\` als Namen gelesen. Dieser Befehl erwartet nur den Namen oder \`${name}/NAME\`.`,
      base64: () => 'Dieses Feld erwartet Base64, und dein Wert ist kein gültiges Base64. Kodiere ihn zuerst.',
      'no-manifest': () => 'Die Eingabe enthält kein Manifest. Stammt sie von kubectl, braucht jener Befehl `-o yaml`.',
      'run-file': () => '`kubectl run` liest keine Manifeste. Verwende für eine Datei `kubectl apply -f`.',
      number: (flag) => `\`${flag}\` erwartet eine ganze Zahl ohne Einheit oder anderen Text.`,
      'port-range': (port) => `${port} kann kein NodePort sein. Der Standardbereich reicht von 30000 bis 32767.`,
      'port-taken': (port) => `Ein Service belegt schon den NodePort ${port}. \`kubectl get services -A\` zeigt, welcher.`,
      'node-port': (port) =>
        `\`localhost\` ist deine Workstation, und die ist kein Node. Ein NodePort wie ${port} ist auf den Nodes offen.`,
      choice: (value) => `\`${value}\` gehört nicht zu den Werten, die der Fehler für dieses Feld nennt. Groß- und Kleinschreibung zählt.`,
      compacted: () => 'Diese Revision ist zu alt: etcd hat sie schon kompaktiert.',
      future: () => 'Diese Revision ist höher als die aktuelle von etcd.',
      'no-admin': () =>
        'kubeadm konnte auf dieser Maschine keine Admin-Kubeconfig laden. Führe das auf einem funktionierenden Control-Plane-Node aus.',
      'no-token': () => 'Dieser Befehl erwartet ein Token oder seine ID. `kubeadm token list` zeigt sie.',
      paused: () => 'Das Deployment ist pausiert. Zuerst kommt `kubectl rollout resume`.',
      'no-program': (name) => `Der Container hat kein Programm namens \`${name}\`.`,
      'no-unit': (name) =>
        `Bei kubeadm ist \`${name}\` ein statischer Pod, kein systemd-Dienst. Das Kubelet führt ihn aus, solange sein Manifest in \`/etc/kubernetes/manifests\` liegt.`,
      'no-user': (name) => `\`--user\` erwartet einen Eintrag deiner Kubeconfig, und dort heißt keiner \`${name}\`.`,
      'no-member': () => 'Kein Member hat diese ID. `etcdctl member list` zeigt die IDs in der ersten Spalte.',
      'plain-http': () => 'Dieser Server verwendet TLS, also muss seine URL mit `https://` beginnen.',
      'no-port': (host) => `In der Adresse \`${host}\` fehlt der Port. Der API-Server lauscht auf 6443.`,
      'other-key': () => 'Der private Schlüssel gehört nicht zum Client-Zertifikat.',
      'no-scale': () =>
        '`kubectl scale` funktioniert nicht mit dieser Art von Objekt, sondern mit Deployments, ReplicaSets und StatefulSets.',
      'fixed-pod': () =>
        'Dieses Feld kannst du in einem bestehenden Pod weder bearbeiten noch patchen. Die Meldung nennt die wenigen Felder, bei denen das geht.',
      indentation: (path) =>
        `Diese Art von Objekt hat kein \`${path}\`. Prüfe die Einrückung des Schlüssels und unter welches Feld er gehört.`,
      'no-method': () =>
        'Diese URL erlaubt diese HTTP-Methode nicht. Prüfe, womit der Pfad endet: mit einem Typ, einem Objektnamen oder einer Subressource wie `/scale`, die sich nicht löschen lässt.',
      'media-type': () =>
        'Der Header `Content-Type` fehlt oder ist falsch. Ein Patch braucht einen Typ wie `application/merge-patch+json`, ein ganzes Objekt `application/json`.',
      'no-source': (name) =>
        `Die Quelle \`${name}\` wurde nicht gefunden. Prüfe Pfad und Maschine, und ob du die Datei schon verschoben hast.`,
      'short-version': (name) =>
        `\`${name}\` ist keine Paketversion. apt braucht das Suffix, etwa \`-1.1\`, und kein \`v\` davor. \`apt-cache madison\` zeigt die genauen Versionen.`,
      'set-up': () =>
        'kubeadm hat auf der Maschine Spuren eines früheren Laufs gefunden. Ist es die richtige Maschine und willst du neu anfangen, führe dort `kubeadm reset` aus.',
      'patch-file': () => 'Diese Datei ist ein Patch und kein ganzes Manifest. `kubectl patch` liest sie mit `--patch-file`.',
      'patch-type': () => 'Dieses Objekt akzeptiert diese Art von Patch nicht. Verwende für eine Custom Resource `--type=merge`.',
      unverified: () =>
        'Der Server hat geantwortet, aber die Prüfung seines Zertifikats schlug fehl. Prüfe, ob Kubeconfig oder CA-Datei zu diesem Cluster gehören, sowie Namen und Laufzeit des Zertifikats.',
      'no-discovery': () => '`kubeadm join` braucht die Adresse des API-Servers, ein Token und den Hash der CA.',
      'no-shared-keys': () => 'Dieser Maschine fehlen die CA-Dateien des Clusters. Mit `--certificate-key` lädt kubeadm sie herunter.',
      'in-script': (name) => `Das Skript wollte \`${name}\` ausführen, aber das ist dort kein Befehl. Prüfe den Inhalt der Datei.`,
      'no-ssh': (name) =>
        `ssh hat \`${name}\` nicht erreicht. Prüfe, ob die Maschine ausgeschaltet, eingefroren oder vom Netzwerk getrennt ist.`,
      'no-value': () => '`etcdctl put` erwartet Schlüssel und Wert als zwei Argumente, getrennt durch ein Leerzeichen.',
      preflight: () =>
        'Ein Preflight-Check von kubeadm ist fehlgeschlagen. Jede `[ERROR]`-Zeile nennt etwas, das du auf der Maschine beheben musst.',
      'on-worker': () => 'Dieser Unterbefehl ist für Control-Plane-Nodes. Ein Worker-Node verwendet `kubeadm upgrade node`.',
      'no-page': () => 'Der Server hat geantwortet, hat aber nichts unter dieser URL. Prüfe Pfad, Host und Port.',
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
