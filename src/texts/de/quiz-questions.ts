/** The German translation of ../en/quiz-questions.ts. */
import type { english } from '../en/quiz-questions.ts';

export const translation: typeof english = {
  clients: {
    ask: 'Wie verwalten `kubectl` und eine Web-UI einen Cluster?',
    choices: {
      etcd: 'Beide lesen und schreiben Schlüssel in etcd',
      kubelet: 'Beide schicken Befehle an das Kubelet jedes Nodes',
      rest: 'Beide rufen die REST-API des API-Servers auf',
      wrapper: 'Die Web-UI startet `kubectl`, und das nutzt SSH',
    },
    why: 'CLI, Web-UI und deine eigenen Skripte sind Clients derselben REST-API. Der API-Server prüft ihre Anfragen auf dieselbe Weise.',
  },
  'request-stages': {
    ask: 'In welcher Reihenfolge prüft der API-Server eine Anfrage, die einen Pod erstellt?',
    choices: {
      'authz-authn-admission': 'Autorisierung, Authentifizierung, Admission Control',
      'authn-authz-admission': 'Authentifizierung, Autorisierung, Admission Control',
      'admission-authn-authz': 'Admission Control, Authentifizierung, Autorisierung',
      'authn-admission-authz': 'Authentifizierung, Admission Control, Autorisierung',
    },
    why: 'Die Authentifizierung stellt fest, wer du bist. Die Autorisierung prüft deine Berechtigungen. Danach kann Admission Control das Objekt vor dem Speichern ändern oder ablehnen.',
  },
  'etcd-client': {
    ask: 'Welche Kubernetes-Komponenten verbinden sich mit etcd?',
    choices: {
      apiserver: 'Nur der API-Server',
      scheduler: 'Der API-Server und der Scheduler',
      'control-plane': 'Alle Komponenten der Control Plane',
      controllers: 'Nur der Controller-Manager',
    },
    why: 'Scheduler, Controller und Kubelets lesen und ändern den Cluster-Zustand über den API-Server, der jede Anfrage prüft.',
  },
  'scheduler-job': {
    ask: 'Der Scheduler hat für einen neuen Pod einen Node gewählt. Was tut er als Nächstes?',
    choices: {
      calls: 'Er schickt den Pod an das Kubelet dieses Nodes',
      starts: 'Er weist die Container-Runtime an, das Image zu laden',
      writes: 'Er schreibt den Namen des Nodes in etcd',
      binds: 'Er schickt ein Binding an den API-Server',
    },
    why: 'Das Binding setzt `spec.nodeName` im Pod. Das Kubelet dieses Nodes beobachtet den API-Server, sieht den Pod und startet ihn.',
  },
  'deleted-pod': {
    ask: 'Du löschst einen der drei Pods eines Deployments. Welche Komponente erstellt den Ersatz?',
    choices: {
      kubelet: 'Das Kubelet auf dem Node des gelöschten Pods',
      replicaset: 'Der ReplicaSet-Controller',
      scheduler: 'Der Scheduler',
      apiserver: 'Der API-Server',
    },
    why: 'Der ReplicaSet-Controller ist ein Control Loop im Controller-Manager. Der Soll-Zustand sind drei Pods, der Ist-Zustand zwei, also erstellt er einen.',
  },
  'etcd-contents': {
    ask: 'Was davon wird **nicht** in etcd gespeichert?',
    choices: {
      subnet: 'Das Pod-Subnetz jedes Nodes',
      configmap: 'Die Einstellungen in einer ConfigMap',
      status: 'Der Status eines laufenden Datenbank-Pods',
      rows: 'Die Datensätze deiner Anwendung',
    },
    why: 'etcd enthält den Cluster-Zustand: API-Objekte mit Spec und Status. Anwendungsdaten liegen in Volumes oder externen Diensten und brauchen ein eigenes Backup.',
  },
  'secret-storage': {
    ask: 'Wie wird der Wert eines Secrets standardmäßig in etcd gespeichert?',
    choices: {
      unencrypted: 'Unverschlüsselt: Wer Zugriff auf etcd hat, kann ihn lesen',
      encrypted: 'Verschlüsselt mit dem Schlüssel der Cluster-CA',
      hashed: 'Als Hash, sodass ihn niemand wiederherstellen kann',
      absent: 'Gar nicht, denn der Wert bleibt auf den Nodes',
    },
    why: 'Die API zeigt den Wert in Base64. Das ist eine Kodierung, keine Verschlüsselung. Um ihn in etcd zu schützen, musst du Encryption at Rest einschalten.',
  },
  'control-plane-node': {
    ask: 'Welche Node-Komponenten laufen in einem kubeadm-Cluster auch auf einem Control-Plane-Node?',
    choices: {
      none: 'Keine, denn Node-Komponenten laufen nur auf Worker-Nodes',
      kubelet: 'Das Kubelet, aber keine Container-Runtime',
      all: 'Kubelet, kube-proxy und eine Container-Runtime',
      proxy: 'kube-proxy, aber kein Kubelet',
    },
    why: 'Ein Control-Plane-Node ist ein Node wie jeder andere. Sein Kubelet und seine Container-Runtime führen die Komponenten der Control Plane als statische Pods aus.',
  },
  raft: {
    ask: 'Wozu nutzt etcd Raft?',
    choices: {
      encryption: 'Um den Traffic zwischen den Membern zu verschlüsseln',
      consensus: 'Um sich auf die Reihenfolge der Schreibvorgänge zu einigen',
      sharding: 'Um die Schlüssel auf die Member aufzuteilen',
      backup: 'Um regelmäßig Backups anzulegen',
    },
    why: 'Raft ist ein Konsensalgorithmus. Der Leader repliziert jeden Schreibvorgang an die Follower. Sobald die Mehrheit ihn gespeichert hat, ist er committed. Jedes Member hat alle Schlüssel.',
  },
  'leader-fails': {
    ask: 'Beim Leader eines etcd-Clusters mit drei Membern fällt der Strom aus. Was passiert?',
    choices: {
      apiserver: 'Der API-Server bestimmt einen neuen Leader',
      readonly: 'etcd ist nur lesbar, bis der Leader zurückkommt',
      restore: 'Du musst einen Snapshot wiederherstellen',
      election: 'Die beiden Follower wählen einen neuen Leader',
    },
    why: 'Die Follower bekommen keine Heartbeats mehr und starten eine Leader Election. Zwei von drei Membern sind ein Quorum, also klappen Schreibvorgänge nach Sekunden wieder.',
  },
  'five-members': {
    ask: 'Ein etcd-Cluster hat fünf Member. Wie viele dürfen ausfallen, ohne dass Schreibvorgänge scheitern?',
    choices: { one: 'Eins', two: 'Zwei', three: 'Drei', four: 'Vier' },
    why: 'Ein Schreibvorgang braucht ein Quorum, also mehr als die Hälfte aller Member. Bei fünf sind das drei, also dürfen zwei ausfallen.',
  },
  'no-quorum': {
    ask: 'etcd hat sein Quorum verloren. Was funktioniert noch?',
    choices: {
      pods: 'Laufende Pods beantworten weiter Anfragen',
      scale: 'Du kannst ein Deployment skalieren',
      schedule: 'Der Scheduler weist wartende Pods zu',
      replace: 'Die Pods eines ausgefallenen Nodes werden ersetzt',
    },
    why: 'Laufende Container und bestehende Service-Regeln brauchen die Control Plane nicht. Skalieren, Zuweisen und Ersetzen brauchen dagegen einen Schreibvorgang in etcd.',
  },
  'all-active': {
    ask: 'Ein Cluster hat drei Control-Plane-Nodes. Welche Komponente ist auf allen dreien gleichzeitig aktiv?',
    choices: {
      scheduler: 'kube-scheduler',
      controllers: 'kube-controller-manager',
      apiserver: 'kube-apiserver',
      cloud: 'cloud-controller-manager',
    },
    why: 'Jeder API-Server bearbeitet Anfragen. Die anderen drei nutzen Leader Election, also ist je eine Instanz aktiv. Kurse verkürzen das oft zu „Nur ein Control-Plane-Node ist aktiv“.',
  },
  'stacked-failure': {
    ask: 'In der Stacked-Topologie fällt einer von drei Control-Plane-Nodes aus. Was verliert der Cluster?',
    choices: {
      both: 'Einen API-Server und ein etcd-Member',
      apiserver: 'Einen API-Server, aber kein etcd-Member',
      data: 'Ein Drittel der Schlüssel in etcd',
      quorum: 'Sein Quorum, bis der Node zurückkommt',
    },
    why: 'Stacked etcd läuft auf den Control-Plane-Nodes, also fällt beides zusammen aus. Die anderen zwei Member haben alle Daten und sind noch ein Quorum.',
  },
  'external-hosts': {
    ask: 'Wie viele Hosts braucht mit kubeadm eine hochverfügbare Control Plane mit externem etcd, etcd eingerechnet?',
    choices: { two: 'Mindestens zwei', three: 'Mindestens drei', six: 'Mindestens sechs', nine: 'Mindestens neun' },
    why: 'Die kubeadm-Doku verlangt drei Control-Plane-Nodes und drei etcd-Hosts. Das sind doppelt so viele wie in der Stacked-Topologie, aber ein Ausfall trifft nur eine der beiden Gruppen.',
  },
  'runtime-interface': {
    ask: 'Über welche Schnittstelle startet das Kubelet einen Container?',
    choices: {
      cni: 'Über das Container Network Interface (CNI)',
      csi: 'Über das Container Storage Interface (CSI)',
      cri: 'Über das Container Runtime Interface (CRI)',
      docker: 'Über die Docker Engine API',
    },
    why: 'Das Kubelet ruft eine Container-Runtime wie containerd über das CRI auf. Die Runtime richtet dann mit einem CNI-Plugin das Netzwerk des Pods ein.',
  },
  'container-restart': {
    ask: 'In einem Pod mit `restartPolicy: Always` stürzt ein Container ab. Welche Komponente entscheidet, ihn neu zu starten?',
    choices: { kubelet: 'Das Kubelet', replicaset: 'Der ReplicaSet-Controller', scheduler: 'Der Scheduler', proxy: 'kube-proxy' },
    why: 'Das Kubelet startet den Container im selben Pod auf demselben Node neu. Die Control Plane braucht es dafür nicht.',
  },
  'unreachable-node': {
    ask: 'Bei einem Worker-Node fällt der Strom aus. Was passiert standardmäßig mit den Pods eines Deployments auf diesem Node?',
    choices: {
      moved: 'Sie ziehen auf einen anderen Node um und behalten ihre Namen',
      seconds: 'Sie werden ersetzt, sobald der Node `NotReady` ist',
      never: 'Sie bleiben, bis du den Node löschst',
      minutes: 'Sie werden nach etwa sechs Minuten ersetzt',
    },
    why: 'Nach etwa 50 Sekunden ist der Node `NotReady`. Seine Pods tolerieren das weitere fünf Minuten. Dann werden sie geräumt, und das ReplicaSet erstellt neue.',
  },
  'kube-proxy-job': {
    ask: 'Was tut kube-proxy in seinem Standardmodus unter Linux?',
    choices: {
      forwards: 'Er nimmt jede Service-Verbindung an und reicht die Bytes weiter',
      rules: 'Er schreibt die Regeln, die Service-Traffic zu Pods leiten',
      addresses: 'Er gibt jedem neuen Pod eine IP-Adresse',
      names: 'Er löst Service-Namen in Cluster-IPs auf',
    },
    why: 'kube-proxy beobachtet Services und EndpointSlices und aktualisiert die iptables-Regeln des Nodes. Die Pakete leitet der Kernel weiter, auch wenn kube-proxy ausfällt.',
  },
  'no-dns': {
    ask: 'Alle CoreDNS-Pods sind ausgefallen. Was funktioniert für deine Pods nicht mehr?',
    choices: {
      names: 'Einen Service über seinen Namen erreichen',
      'cluster-ip': 'Einen Service über seine Cluster-IP erreichen',
      'pod-ip': 'Einen anderen Pod über seine IP-Adresse erreichen',
      start: 'Neue Container starten',
    },
    why: 'Das Cluster-DNS übersetzt nur Namen in IP-Adressen. Das Pod-Netzwerk und die Service-Regeln funktionieren auch ohne DNS.',
  },
  'add-on': {
    ask: 'Was davon ist ein Add-on und keine Kernkomponente?',
    choices: {
      controllers: 'kube-controller-manager',
      kubelet: 'kubelet',
      'metrics-server': 'metrics-server',
      scheduler: 'kube-scheduler',
    },
    why: 'Monitoring, Logging, ein Dashboard und sogar DNS sind Add-ons, die als gewöhnliche Pods laufen. Ohne metrics-server schlägt `kubectl top` fehl.',
  },
  'cloud-load-balancer': {
    ask: 'Du erstellst in einer Cloud einen Service vom Typ `LoadBalancer`. Welche Komponente fordert den Load Balancer beim Anbieter an?',
    choices: {
      proxy: 'kube-proxy auf jedem Node',
      apiserver: 'Der API-Server',
      ingress: 'Der Ingress-Controller des Clusters',
      cloud: 'Der Cloud-Controller-Manager',
    },
    why: 'Der Cloud-Controller-Manager ruft die API des Anbieters für Load Balancer, Routen und Nodes auf. Ohne einen solchen Controller bleibt die externe IP `<pending>`.',
  },
};
