/** The German translation of ../en/explanations.ts. */
import type { Catalogue } from '../catalogue.ts';

const balancer = 'Gibt allen API-Servern eine gemeinsame IP-Adresse und leitet jede Verbindung an einen weiter, den er für gesund hält.';

export const explanations: Catalogue['explanations'] = {
  components: {
    'kube-apiserver':
      'Stellt die Kubernetes-API für kubectl, die Controller, den Scheduler und die Kubelets bereit. Als einzige Komponente spricht er mit etcd.',
    'kube-scheduler': 'Wählt für jeden neuen Pod einen Node und speichert die Wahl in dessen Spec. Selbst startet er nichts.',
    'cloud-controller-manager':
      'Führt die Controller aus, die die Cloud-API aufrufen. Sie erstellen Load Balancer und Routen, geben neuen Nodes Labels und löschen Nodes, deren Maschinen nicht mehr existieren.',
    'lab-cloud': 'Der simulierte Cloud-Provider, der nicht zu Kubernetes gehört. Er verwaltet Maschinen, Routen und Load Balancer.',
    'kube-controller-manager': 'Führt die Controller aus. Jeder ist ein Control Loop, der den Ist-Zustand an den Soll-Zustand angleicht.',
    etcd: 'Der replizierte Key-Value-Store mit dem Zustand des Clusters. Als einzige Komponenten sprechen API-Server mit ihm.',
    kubelet:
      'Der Agent des Nodes. Das Kubelet beobachtet, welche Pods diesem Node zugewiesen sind, startet sie über die Container-Runtime und meldet ihren Status.',
    containerd: 'Die Container-Runtime. Sie lädt Images herunter und startet und stoppt Container für das Kubelet.',
    'kube-proxy': 'Schreibt die Regeln, die Service-Traffic von diesem Node zu Pods leiten. Durch kube-proxy selbst fließt kein Traffic.',
    'load-balancer': balancer,
    haproxy: 'Ein Load Balancer. Er prüft seine Backends und leitet jede Verbindung an eines weiter, das bereit ist.',
    keepalived:
      'Hält eine virtuelle IP auf einer von mehreren Maschinen. Sendet diese keine VRRP-Advertisements mehr, übernimmt eine andere die Adresse.',
    'kube-vip': 'Hält eine virtuelle IP auf dem Control-Plane-Node, der die Lease hält.',
    coredns: 'Der DNS-Server des Clusters. Er löst Service-Namen in IP-Adressen auf.',
    'kube-flannel': 'Das Add-on für das Pod-Netzwerk. Damit erreichen sich Pods auf allen Nodes über ihre IP-Adressen.',
  },
  machines: {
    'control-plane':
      'Ein Control-Plane-Node. Hier laufen API-Server, Scheduler und Controller-Manager, in der Stacked-Topologie auch ein etcd-Member.',
    etcd: 'Ein eigener Host für ein etcd-Member. Seine einzigen Clients sind die API-Server.',
    worker: 'Ein Worker-Node. Er führt die Pods aus, die der Scheduler ihm zuweist.',
    'load-balancer': balancer,
    host: 'Eine Maschine, die nur mit Shell, ssh, systemd und apt gestartet ist. Melde dich mit ssh an, um Komponenten zu installieren.',
    workstation: 'Dein Rechner, auf dem das Terminal läuft. Er ist kein Node. kubectl erreicht die API-Server über den Load Balancer.',
  },
  links: {
    station: 'Überträgt die Anfragen von kubectl auf dem Weg zu einem API-Server.',
    backend: 'Der Load Balancer leitet Verbindungen an diesen API-Server weiter und prüft alle zwei Sekunden, ob er bereit ist.',
    spare: 'Überträgt gerade keine API-Anfragen, weil sich die Clients mit einer anderen Maschine verbinden.',
    worker: 'Kubelet und kube-proxy erreichen die API-Server über den Load Balancer.',
    raft: 'Verbindet zwei etcd-Member. Der Leader sendet Schreibvorgänge und Heartbeats, die Follower bestätigen sie.',
    store: 'Der API-Server liest und schreibt über dieses etcd-Member.',
    kubelet: 'Der API-Server verbindet sich für Logs und exec mit dem Kubelet.',
    pods: 'Überträgt den Traffic zwischen den Pods dieser beiden Nodes.',
    nothing: 'Diese beiden Maschinen kommunizieren kaum.',
  },
  about: {
    cloud: 'Maschinen, Routen, Load Balancer',
    door: 'um einen API-Server zu erreichen',
    asks: 'beobachtet, meldet den Status',
    stores: 'liest, schreibt',
    watches: 'beobachtet, schreibt',
    raft: 'Raft: repliziert Schreibvorgänge',
    containers: 'startet und stoppt Container',
    connections: 'leitet Verbindungen weiter',
  },
  kinds: {
    Pod: 'Ein oder mehrere Container, die auf einem Node laufen und sich IP-Adresse und Volumes teilen.',
    Deployment: 'Hält eine bestimmte Zahl gleicher Pods am Laufen und rollt Änderungen am Pod-Template aus.',
    ReplicaSet: 'Hält eine bestimmte Zahl von Replikas am Laufen. Ein Deployment erstellt eines pro Revision.',
    StatefulSet: 'Betreibt Pods mit festen Namen und eigenem Speicher und startet und stoppt sie der Reihe nach.',
    DaemonSet: 'Betreibt einen Pod auf jedem geeigneten Node.',
    Job: 'Führt Pods aus, bis ihre Aufgabe erledigt ist.',
    CronJob: 'Erstellt Jobs nach einem Zeitplan.',
    Service: 'Ein fester Name und eine feste IP-Adresse für die bereiten Pods, die zu seinem Selector passen.',
    EndpointSlice: 'Listet die IP-Adressen der Pods eines Service auf. kube-proxy erzeugt daraus seine Regeln.',
    Endpoints: 'Listet die IP-Adressen der Pods eines Service auf. EndpointSlices haben es abgelöst.',
    Ingress: 'Leitet HTTP-Traffic nach Host und Pfad an Services. Dafür ist ein Ingress-Controller nötig.',
    NetworkPolicy: 'Legt fest, welcher Traffic zu und von Pods erlaubt ist. Das Netzwerk-Plugin setzt das durch.',
    ConfigMap: 'Konfiguration, die Pods als Dateien oder Umgebungsvariablen lesen.',
    Secret: 'Wie eine ConfigMap, aber für vertrauliche Daten. Die Werte sind Base64-kodiert, und das ist keine Verschlüsselung.',
    PersistentVolumeClaim: 'Fordert Speicher an, der Pods überdauert.',
    PersistentVolume: 'Speicher, der an einen Claim gebunden werden kann.',
    StorageClass: 'Legt fest, wie Volumes für Claims bereitgestellt werden.',
    VolumeAttachment: 'Beauftragt einen Storage-Treiber, eine Festplatte an einen Node anzuhängen, und hält das Ergebnis fest.',
    Namespace: 'Ein Gültigkeitsbereich für Namen. Er isoliert keinen Traffic. Wird er gelöscht, werden auch seine Objekte gelöscht.',
    Node: 'Eine Maschine im Cluster. Ihr Kubelet meldet ihren Status, und der Node-Controller überwacht sie.',
    ServiceAccount: 'Die Identität, mit der ein Pod den API-Server aufruft.',
    Role: 'Berechtigungen in einem Namespace. Ein RoleBinding vergibt sie.',
    ClusterRole:
      'Eine Sammlung von Berechtigungen. Ein RoleBinding vergibt sie in einem Namespace, ein ClusterRoleBinding im ganzen Cluster.',
    RoleBinding: 'Gibt Benutzern, Gruppen oder ServiceAccounts eine Rolle, in einem Namespace.',
    ClusterRoleBinding: 'Gibt Benutzern, Gruppen oder ServiceAccounts eine ClusterRole im ganzen Cluster.',
    Event: 'Was eine Komponente getan hat oder nicht tun konnte. Nach einer Stunde verschwinden Events.',
    Lease: 'Eine Sperre, die abläuft, wenn sie nicht erneuert wird. Leases dienen der Leader Election und als Heartbeats der Nodes.',
    HorizontalPodAutoscaler: 'Skaliert einen Workload anhand von Metriken wie der CPU-Auslastung.',
    ResourceQuota: 'Begrenzt die Ressourcen, die ein Namespace insgesamt nutzen darf.',
    LimitRange: 'Legt Vorgaben und Grenzen für Requests und Limits in einem Namespace fest.',
    PodDisruptionBudget: 'Begrenzt, wie viele Pods gleichzeitig geräumt werden dürfen, etwa beim Leeren eines Nodes.',
    CustomResourceDefinition: 'Erweitert die API um einen neuen Ressourcentyp.',
  },
};
