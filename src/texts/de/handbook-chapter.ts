/** The German translation of ../en/handbook-chapter.ts. */
import type { Translated } from '../handbook-pages.ts';
import type { english } from '../en/handbook-chapter.ts';

export const translation: Translated<typeof english> = {
  cluster: {
    title: 'Der Cluster',
    sections: {
      parts: [
        'Control Plane und Nodes',
        'Ein Kubernetes-Cluster ist eine Gruppe von Maschinen, den **Nodes**, die deine Anwendungen in Containern ausführen. Die **Control Plane** verwaltet den Cluster. Jede ihrer Komponenten hat eine Aufgabe: Der API-Server bearbeitet Anfragen, etcd speichert den Zustand, der Scheduler wählt Nodes, und die Controller setzen Änderungen um.',
        {
          figure: 'components',
          caption:
            'Die Komponenten eines Clusters. Benutzer und Komponenten verbinden sich mit dem API-Server, und nur er verbindet sich mit etcd.',
        },
      ],
      nodes: [
        'Zwei Arten von Nodes',
        'Auf einem **Control-Plane-Node** laufen die Komponenten der Control Plane, auf einem **Worker-Node** deine Workloads. Ein Cluster hat eine Control Plane, auch wenn sich mehrere Nodes diese Aufgabe teilen.',
        'Mit kubeadm, dem Standard-Tool zum Einrichten, laufen auch auf Control-Plane-Nodes eine Container-Runtime, das Kubelet und kube-proxy. Denn die Komponenten der Control Plane laufen selbst in Pods.',
        {
          course: 'Ein Cluster hat einen oder mehrere Control-Plane-Nodes. Worker-Nodes sind optional.',
          exact:
            'Pods brauchen einen Node, aber das kann ein Control-Plane-Node sein. kubeadm hält gewöhnliche Pods mit einem Taint davon fern. Entfernst du ihn, ist eine einzige Maschine ein vollständiger Cluster. In Produktion nutzt man eigene Worker-Nodes.',
        },
      ],
      access: [
        'Drei Zugänge',
        'Du verwaltest einen Cluster mit Anfragen an den API-Server. Dafür gibt es drei Wege:',
        {
          list: [
            'Ein **Kommandozeilen-Tool** (CLI), meist `kubectl`',
            'Eine **Web-UI**, etwa ein Dashboard',
            'Die **API** selbst, mit `curl` oder eigenem Code',
          ],
        },
        'Alle drei nutzen dieselbe **REST-API**. Jedes Objekt hat eine URL, etwa `/api/v1/namespaces/default/pods/web`. `GET` liest es, `PUT` und `PATCH` ändern es, und `DELETE` löscht es. Ein `POST` an die Liste erstellt ein neues.',
      ],
      state: [
        'Soll-Zustand und Ist-Zustand',
        'Kubernetes ist **deklarativ**: Du beschreibst das Ergebnis, oft in einem YAML-Manifest, und der Cluster ermittelt die Schritte. Die `spec` eines Objekts enthält deinen **Soll-Zustand** (desired state). Sein `status` enthält den **Ist-Zustand** (current state), wie ihn die Komponenten zuletzt gemeldet haben.',
        'Wenn `kubectl` also `created` ausgibt, läuft deine Anwendung vielleicht noch nicht. Dein Soll-Zustand ist gespeichert, und die Komponenten arbeiten darauf hin. Auf dieselbe Weise beheben sie später Ausfälle. Das heißt **Self-Healing**.',
      ],
    },
  },
  'control-plane': {
    title: 'Die Control Plane',
    sections: {
      'api-server': [
        'API-Server',
        'Der API-Server (`kube-apiserver`) nimmt jede Anfrage an, von Benutzern wie von anderen Komponenten. Er liest den aktuellen Zustand aus etcd, führt die Anfrage aus und speichert das Ergebnis in etcd. Ein Schreibvorgang hat fünf Phasen:',
        {
          steps: [
            'Die **Authentifizierung** stellt per Zertifikat oder Token fest, wer du bist.',
            'Die **Autorisierung** prüft deine Berechtigungen, meist mit rollenbasierter Zugriffskontrolle (RBAC).',
            '**Admission Control** kann das Objekt ändern oder ablehnen.',
            'Die **Validierung** prüft jedes Feld. Danach darf Admission Control ein letztes Mal ablehnen.',
            'Das Objekt wird in etcd gespeichert. Hat es inzwischen jemand geändert, scheitert ein Update mit der alten `resourceVersion` an einem Konflikt.',
          ],
        },
        '**Nur der API-Server spricht mit etcd.** Die anderen Komponenten öffnen bei ihm einen **Watch** und bekommen so jede Änderung geschickt. Der API-Server hat keinen eigenen Zustand, deshalb kannst du mehrere betreiben.',
        {
          course: 'Der API-Server liest für jede Anfrage den Cluster-Zustand aus etcd.',
          exact:
            'Watches und viele Listen beantwortet er aus einem Cache im Arbeitsspeicher, der etcd folgt. Jeder Schreibvorgang geht aber an etcd.',
        },
      ],
      scheduler: [
        'Scheduler',
        'Der Scheduler (`kube-scheduler`) weist Pods einem Node zu. Er wartet auf Pods ohne Node und bearbeitet jeden in drei Schritten:',
        {
          steps: [
            '**Filtern:** Er schließt Nodes aus, die nicht passen, etwa wegen Resource Requests, eines Node-Selectors oder eines Taints.',
            '**Bewerten:** Er vergibt Punkte an die übrigen Nodes und wählt den besten.',
            '**Binden:** Er setzt über den API-Server `spec.nodeName` im Pod.',
          ],
        },
        'Der Scheduler startet nie einen Container. Das tut das Kubelet des gewählten Nodes. Passt kein Node, bleibt der Pod `Pending`, außer der Scheduler kann Pods mit niedrigerer Priorität räumen (Preemption).',
      ],
      controllers: [
        'Controller-Manager',
        'Der Controller-Manager (`kube-controller-manager`) führt Dutzende **Controller** in einem Prozess aus. Jeder ist ein **Control Loop**, der den Ist-Zustand an den Soll-Zustand angleicht.',
        {
          pairs: [
            [
              'Deployment-Controller',
              'Erstellt für jede Version des Pod-Templates ein ReplicaSet und skaliert die ReplicaSets bei einem Rolling Update.',
            ],
            ['ReplicaSet-Controller', 'Erstellt oder löscht Pods, bis ihre Anzahl `replicas` entspricht.'],
            ['Node-Controller', 'Bemerkt, wenn sich ein Node nicht mehr meldet, und markiert ihn als unerreichbar.'],
            ['EndpointSlice-Controller', 'Listet die Pods hinter jedem Service auf.'],
          ],
        },
        'Controller rufen einander nicht auf. Einer schreibt ein Objekt, und der nächste sieht es über seinen Watch.',
      ],
      cloud: [
        'Cloud-Controller-Manager',
        'Der Cloud-Controller-Manager (`cloud-controller-manager`) führt die Controller aus, die die API eines Cloud-Anbieters brauchen. Ein Cluster außerhalb einer Cloud hat meist keinen.',
        {
          pairs: [
            ['Nodes', 'Er trägt Zone und IP-Adressen jeder Maschine ein und löscht das Node-Objekt, wenn es die Maschine nicht mehr gibt.'],
            ['Routen', 'Er richtet das Netzwerk des Anbieters so ein, dass sich Pods auf verschiedenen Nodes erreichen.'],
            ['Load Balancer', 'Er erstellt einen für jeden Service vom Typ `LoadBalancer`.'],
          ],
        },
        {
          course: 'Der Cloud-Controller-Manager verwaltet auch Volumes.',
          exact: 'Das übernehmen heute eigene Treiber für das Container Storage Interface (CSI).',
        },
      ],
    },
  },
  etcd: {
    title: 'etcd und Raft',
    sections: {
      contents: [
        'Was etcd speichert',
        'etcd ist ein verteilter **Key-Value-Store**, der den Cluster-Zustand enthält. Es ist ein eigenes Open-Source-Projekt und in Go geschrieben. Jedes API-Objekt ist ein Schlüssel, etwa `/registry/pods/default/web`.',
        'Dazu gehört auch Konfiguration: **ConfigMaps**, **Secrets** und die **Subnetze**, aus denen die Pods jedes Nodes ihre IP-Adressen bekommen.',
        'etcd enthält **keine Anwendungsdaten**. Die Datensätze deiner Datenbank, deine Images und deine Logs liegen in Volumes, Registrys und Dateien auf den Nodes. Ein Backup von etcd enthält sie nicht.',
        {
          course: 'etcd speichert den Cluster-Zustand und außerdem Subnetze, ConfigMaps und Secrets.',
          exact:
            'Das alles sind gewöhnliche API-Objekte oder Felder. Das Subnetz eines Nodes ist `spec.podCIDR` in seinem Node-Objekt. Secrets sind nur verschlüsselt, wenn du **Encryption at Rest** einschaltest. Das Base64 in der API ist bloß eine Kodierung.',
        },
      ],
      raft: [
        'Leader und Follower',
        'Ein etcd-Cluster hat meist drei oder fünf **Member**, jedes mit einer vollständigen Kopie der Daten. Konsistent bleiben sie mit **Raft**, einem **Konsensalgorithmus**. Ein Member ist der **Leader**, die anderen sind **Follower**.',
        {
          figure: 'raft',
          caption:
            'Ein Schreibvorgang ist committed, sobald ihn die Mehrheit auf der Festplatte hat. Hier genügen der Leader und ein Follower.',
        },
        'Ein Client kann sich mit jedem Member verbinden. Ein Follower leitet Schreibvorgänge an den Leader weiter, der ihre Reihenfolge festlegt.',
      ],
      election: [
        'Leader Election',
        'Fällt der Leader aus, wählen die anderen einen neuen:',
        {
          steps: [
            'Die **Heartbeats** des Leaders, normalerweise einer alle 100 ms, bleiben aus.',
            'Nach einem zufälligen Timeout von standardmäßig ein bis zwei Sekunden wird ein Follower zum **Kandidaten** und bittet in einem neuen **Term** um Stimmen.',
            'Jedes Member stimmt pro Term einmal ab, und nur für einen Kandidaten, dessen Log mindestens so aktuell ist wie sein eigenes.',
            'Der Kandidat mit der Mehrheit wird Leader. Bekommt keiner die Mehrheit, wählen die Member erneut.',
          ],
        },
        'Was committed ist, geht nicht verloren. Ein Schreibvorgang, der zum alten Leader unterwegs war, kann in einen Timeout laufen, und der Client muss ihn wiederholen. Der alte Leader kehrt als Follower zurück.',
      ],
      quorum: [
        'Quorum',
        'Ein **Quorum** ist mehr als die Hälfte aller Member, die ausgefallenen mitgezählt. Zwei Gruppen können nie beide eines haben, und das verhindert Split Brain. Eine gerade Anzahl verkraftet nicht mehr Ausfälle als die ungerade darunter.',
        {
          table: [
            ['Member', 'Quorum', 'Mögliche Ausfälle'],
            ['1', '1', '0'],
            ['2', '2', '0'],
            ['3', '2', '1'],
            ['4', '3', '1'],
            ['5', '3', '2'],
          ],
        },
        'Ohne Quorum kann etcd weder schreiben noch linearisierbar lesen, also scheitern die meisten `kubectl`-Befehle. Laufende Pods laufen weiter, aber Kubernetes kann keine zuweisen, skalieren oder ersetzen.',
      ],
      operations: [
        'Verlauf und Backups',
        'Jede Änderung bekommt eine neue **Revision**, und etcd behält die älteren Werte. Die **Compaction** verwirft sie. Der API-Server fordert sie standardmäßig alle fünf Minuten an.',
        'Replikation ist kein Backup, denn ein versehentliches Löschen erreicht jedes Member. Sichere mit `etcdctl snapshot save` und stelle mit `etcdutl snapshot restore` wieder her. Auf einem kubeadm-Node braucht `etcdctl` die Flags `--cacert`, `--cert` und `--key` mit Dateien aus `/etc/kubernetes/pki/etcd`.',
      ],
    },
  },
  availability: {
    title: 'Hochverfügbarkeit',
    sections: {
      replicas: [
        'Mehrere Control-Plane-Nodes',
        'Fällt der einzige Control-Plane-Node aus, laufen die Pods weiter. Du kannst aber nichts mehr ändern, und der Cluster ersetzt keine verlorenen Pods. Mehrere Control-Plane-Nodes, meist drei, sorgen für **Hochverfügbarkeit** (High Availability, HA).',
        'Clients und Worker-Nodes erreichen die API-Server über einen **Load Balancer**. Einen ausgefallenen Node bemerkt er meist erst nach etwa 10 Sekunden, und bis dahin hängen oder scheitern manche Anfragen. Auch er muss hochverfügbar sein, sonst ist er ein Single Point of Failure.',
      ],
      active: [
        'Welche Replika ist aktiv?',
        {
          course:
            'Nur ein Control-Plane-Node ist aktiv, die anderen bleiben synchron. Fragt ein Kursquiz danach, erwartet es diese Antwort.',
          exact: 'Jede Komponente entscheidet das für sich. Die aktiven Instanzen können also auf verschiedenen Nodes laufen.',
        },
        {
          pairs: [
            ['API-Server', 'Alle Instanzen bearbeiten gleichzeitig Anfragen.'],
            [
              'Scheduler und Controller-Manager',
              'Beide nutzen **Leader Election**. Eine Instanz hält eine Lease und erledigt die Arbeit. Erneuert sie die Lease 15 Sekunden lang nicht, übernimmt eine Standby-Instanz. Läuft der alte Holder nach einem Hänger weiter, arbeitet er noch etwa 10 Sekunden und beendet sich dann.',
            ],
            ['etcd', 'Alle Member speichern die Daten. Raft wählt einen Leader, der die Schreibvorgänge ordnet.'],
          ],
        },
      ],
      stacked: [
        'Stacked-Topologie',
        'In der **Stacked**-Topologie läuft etcd auf den Control-Plane-Nodes. Sie ist der Standard von kubeadm, und für HA genügen drei Maschinen. Der Nachteil: etcd-Member fallen mit ihrem Node aus. Ein Ausfall kostet dich einen API-Server und ein Member zugleich.',
        {
          figure: 'stacked',
          caption: 'Stacked etcd. Jeder API-Server nutzt das Member auf seinem Node, und die Member replizieren mit Raft.',
        },
      ],
      external: [
        'Externe Topologie',
        'In der **externen** Topologie hat etcd eigene Hosts. Das senkt das Risiko, denn der Ausfall eines Control-Plane-Nodes trifft etcd nicht. Es erhöht aber die Kosten: Du brauchst doppelt so viele Maschinen und musst etcd selbst einrichten.',
        { figure: 'external', caption: 'Externes etcd. Jeder API-Server kann jedes Member nutzen.' },
      ],
    },
  },
  nodes: {
    title: 'Nodes und Netzwerk',
    sections: {
      kubelet: [
        'Kubelet',
        'Das Kubelet ist der Agent auf jedem Node. Es beobachtet beim API-Server, welche Pods seinem Node zugewiesen sind, führt sie aus und meldet ihren Status.',
        'Beendet sich ein Container, startet es ihn neu, sofern die `restartPolicy` des Pods das vorsieht. Es führt auch die Probes aus. Scheitert die **Liveness-Probe**, wird der Container neu gestartet. Scheitert die **Readiness-Probe**, bekommt der Pod keinen Service-Traffic.',
        'Außerdem startet das Kubelet **statische Pods** aus den Dateien in `/etc/kubernetes/manifests`. So startet kubeadm die Control Plane, bevor es einen API-Server gibt.',
      ],
      runtime: [
        'Container-Runtime',
        'Ein **Pod** besteht aus einem oder mehreren Containern, die Netzwerk und Volumes teilen. Das Kubelet führt sie nicht selbst aus. Es ruft über das Container Runtime Interface (**CRI**) eine **Container-Runtime** wie containerd oder CRI-O auf.',
        {
          steps: [
            'Die Runtime erstellt die **Sandbox** des Pods.',
            'Sie ruft ein **CNI**-Plugin auf, das der Sandbox eine IP-Adresse gibt.',
            'Sie lädt die Images und startet die Container.',
          ],
        },
        {
          course: 'Docker ist eine der Container-Runtimes.',
          exact:
            'Die Docker Engine implementiert das CRI nicht. Seit Kubernetes 1.24 braucht sie den separaten Adapter cri-dockerd. Mit Docker gebaute Images laufen mit jeder Runtime.',
        },
      ],
      'kube-proxy': [
        'kube-proxy und Services',
        'Pods kommen und gehen, und mit ihnen ihre IP-Adressen. Ein **Service** gibt den Pods, die zu seinem Selector passen, eine feste Adresse: die **ClusterIP**. Seine **EndpointSlices** listen diese Pods auf und vermerken, ob sie bereit sind.',
        'kube-proxy läuft auf jedem Node und beobachtet beide Arten von Objekten. Er pflegt die Regeln, die Service-Traffic zu Pods leiten, standardmäßig mit iptables.',
        {
          course: 'kube-proxy leitet den Traffic an die Pods weiter.',
          exact:
            'Er schreibt nur die Regeln, die Pakete leitet der Kernel weiter. Stoppt kube-proxy, wirken die Regeln weiter, veralten aber. Manche Netzwerk-Plugins ersetzen kube-proxy.',
        },
      ],
      network: [
        'Vier Arten von Traffic',
        {
          pairs: [
            ['Container zu Container', 'Die Container eines Pods erreichen einander über `localhost`.'],
            ['Pod zu Pod', 'Jeder Pod hat eine eigene IP-Adresse und erreicht jeden anderen, sofern keine NetworkPolicy es verbietet.'],
            ['Pod zu Service', 'Eine Regel auf dem Node des Clients ersetzt die ClusterIP durch die IP-Adresse eines bereiten Pods.'],
            [
              'Von außen zum Service',
              'Der Traffic kommt über einen Service vom Typ `NodePort` oder `LoadBalancer` herein, oder über einen Ingress oder die Gateway API.',
            ],
          ],
        },
      ],
      failure: [
        'Wenn ein Node ausfällt',
        {
          steps: [
            'Das Kubelet erneuert die Lease seines Nodes nicht mehr. Normalerweise tut es das alle 10 Sekunden.',
            'Nach 50 Sekunden (vor Kubernetes 1.32 nach 40) markiert der Node-Controller den Node als unerreichbar. `kubectl` zeigt `NotReady`.',
            'Pods tolerieren das standardmäßig fünf Minuten lang. Dann werden sie geräumt (**Eviction**).',
            'ReplicaSets und Jobs erstellen Ersatz auf anderen Nodes, aber ein StatefulSet wartet, bis sein alter Pod verschwunden ist. Ein Pod zieht nie um, und ein Pod ohne Controller wird nicht ersetzt.',
          ],
        },
      ],
    },
  },
  'add-ons': {
    title: 'Add-ons',
    sections: {
      dns: [
        'DNS und das Pod-Netzwerk',
        'Ein **Add-on** liefert eine Cluster-Funktion, die nicht in den Kernkomponenten steckt. Es läuft in gewöhnlichen Pods, oft im Namespace `kube-system`.',
        'DNS ist ein Add-on, meist CoreDNS. Es löst einen Service-Namen wie `web.default.svc.cluster.local` in die ClusterIP auf. Fällt es aus, funktionieren Namen nicht mehr, IP-Adressen aber schon.',
        {
          course: 'Add-ons sind optionale Extras.',
          exact:
            'Zwei davon brauchst du. Ohne Netzwerk-Plugin bleiben die Nodes `NotReady`. Ohne DNS finden die meisten Anwendungen einander nicht.',
        },
      ],
      dashboard: [
        'Dashboard',
        'Ein Dashboard ist ein Add-on mit einer Web-UI. Es ist ein API-Client wie jeder andere. Das ursprüngliche Projekt Kubernetes Dashboard ist archiviert, und die Doku empfiehlt heute Headlamp.',
      ],
      monitoring: [
        'Monitoring',
        'Monitoring ist ein Add-on. metrics-server sammelt von den Kubelets den aktuellen CPU- und Speicherverbrauch, für `kubectl top` und Autoscaling. Für einen Verlauf brauchst du ein System wie Prometheus.',
      ],
      logging: [
        'Logging',
        '`kubectl logs` liest Dateien auf dem Node des Pods, und die werden mit dem Pod gelöscht. Clusterweites Logging ist ein Add-on: Ein Agent auf jedem Node kopiert die Logs in einen zentralen Speicher.',
      ],
    },
  },
};
