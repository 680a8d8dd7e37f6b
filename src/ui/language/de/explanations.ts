/** Was jedes Ding ist und mit wem es spricht, in einem Satz: für alle, die Kubernetes noch nie gesehen haben. */
import type { Catalogue } from '../catalogue.ts';

const balancer = 'Eine Adresse für alle API-Server: Er gibt jede Verbindung an einen weiter, der bereit ist.';

export const explanations: Catalogue['explanations'] = {
  components: {
    'kube-apiserver':
      'Die eine Tür zum Cluster: kubectl, Controller, Scheduler und Kubelets fragen alle hier, und nur er liest und schreibt etcd.',
    'kube-scheduler':
      'Entscheidet, auf welchem Node ein neuer Pod läuft, und schreibt den Namen des Nodes in den Pod. Selbst startet er nichts.',
    'cloud-controller-manager':
      'Führt die Controller aus, die mit der Cloud sprechen: Sie bestellen Load Balancer und Routen, geben neuen Nodes Labels und löschen einen Node, dessen Maschine weg ist.',
    'lab-cloud':
      'Die simulierte Cloud, kein Teil von Kubernetes: Sie kennt die Maschinen und betreibt Routen und die Load Balancer der Services.',
    'kube-controller-manager':
      'Viele kleine Schleifen: Jede vergleicht, was gewünscht ist, mit dem, was da ist, und verlangt vom API-Server den Unterschied.',
    etcd: 'Das Gedächtnis des Clusters: Nur API-Server lesen und schreiben es, und seine Mitglieder geben einander jeden Schreibvorgang weiter.',
    kubelet:
      'Der Agent seines Nodes: Das Kubelet fragt den API-Server, welche Pods hierher gehören, lässt sie starten und meldet, wie es ihnen geht.',
    containerd: 'Die Container-Runtime: Sie holt Images und startet und beendet Container, wie das Kubelet es ihr sagt.',
    'kube-proxy':
      'Schreibt die Regeln, nach denen sein Node die Pods hinter einem Service findet. Durch kube-proxy selbst fließt kein Verkehr.',
    'load-balancer': balancer,
    coredns: 'Beantwortet Namen: Ein Pod fragt hier nach der Adresse eines Service.',
    'kube-flannel': 'Das Pod-Netz: Es lässt Pods auf allen Nodes einander über ihre Adressen erreichen.',
  },
  machines: {
    'control-plane':
      'Eine Maschine, die den Cluster steuert: API-Server, Scheduler, Controller und, wo etcd mit darauf liegt (stacked), ein Mitglied von etcd.',
    etcd: 'Eine Maschine nur für ein Mitglied von etcd. Mit ihr sprechen nur API-Server.',
    worker: 'Eine Maschine, auf der deine Pods laufen; ihr Kubelet fragt die API-Server, welche.',
    'load-balancer': balancer,
    workstation: 'Deine Maschine: Das Terminal ist ihre Shell. kubectl spricht von hier über den Load Balancer mit den API-Servern.',
  },
  links: {
    station: 'Hier geht entlang, was kubectl fragt, auf dem Weg zu einem API-Server.',
    backend: 'Der Load Balancer gibt Verbindungen an diesen API-Server weiter und fragt jede Sekunde, ob er bereit ist.',
    worker: 'Kubelet und kube-proxy fragen hier über den Load Balancer die API-Server.',
    raft: 'Zwei Mitglieder von etcd: Der Leader sendet jeden Schreibvorgang und seinen Herzschlag, der Follower bestätigt.',
    store: 'Der API-Server liest und schreibt dieses Mitglied von etcd.',
    kubelet: 'Der API-Server fragt hier das Kubelet nach Logs und exec.',
    pods: 'Pods auf dem einen Node sprechen hier mit Pods auf dem anderen.',
    nothing: 'Diese beiden haben einander wenig zu sagen.',
  },
  about: {
    cloud: 'Maschinen, Routen, Load Balancer',
    door: 'um einen API-Server zu erreichen',
    asks: 'fragt, meldet',
    stores: 'liest, schreibt',
    watches: 'beobachtet, schreibt',
    raft: 'Raft: gibt Geschriebenes weiter',
    containers: 'startet und beendet Container',
    connections: 'gibt Verbindungen weiter',
  },
  kinds: {
    Pod: 'Ein oder mehrere Container, die zusammen auf einem Node laufen, mit einer Adresse.',
    Deployment: 'Hält so viele gleiche Pods am Laufen und ersetzt sie Schritt für Schritt, wenn sich ihre Vorlage ändert.',
    ReplicaSet: 'Hält so viele Pods einer Version am Laufen. Ein Deployment macht eines für jede Version.',
    StatefulSet: 'Hält Pods mit festen Namen und eigenem Speicher, die der Reihe nach starten und enden.',
    DaemonSet: 'Hält einen Pod auf jedem Node, auf dem er laufen darf.',
    Job: 'Lässt Pods laufen, bis ihre Arbeit getan ist.',
    CronJob: 'Macht zu den Zeiten seines Plans einen Job.',
    Service: 'Ein Name und eine Adresse für die bereiten Pods, die sein Selector findet.',
    EndpointSlice: 'Die Adressen der Pods hinter einem Service; kube-proxy macht daraus seine Regeln.',
    Endpoints: 'Die Adressen der Pods hinter einem Service, in der älteren Form.',
    Ingress: 'Sagt, welcher Host und Pfad zu welchem Service führt. Ein Ingress-Controller muss danach handeln.',
    NetworkPolicy: 'Sagt, welche Pods mit welchen sprechen dürfen. Das Netz muss es durchsetzen.',
    ConfigMap: 'Einstellungen, die Pods als Dateien oder Variablen lesen.',
    Secret: 'Wie eine ConfigMap, für das, was nicht alle lesen dürfen. Die Werte sind Base64, und das ist keine Verschlüsselung.',
    PersistentVolumeClaim: 'Verlangt Speicher, der Pods überlebt.',
    PersistentVolume: 'Ein Stück Speicher, gebunden an den Claim, der danach verlangt hat.',
    StorageClass: 'Sagt, wie Speicher für Claims entsteht.',
    Namespace: 'Ein Raum für Namen: Was darin ist, steht getrennt von anderem und verschwindet mit ihm.',
    Node: 'Eine Maschine, wie der Cluster sie kennt: gemeldet vom Kubelet, beobachtet vom Node-Controller.',
    ServiceAccount: 'Wer ein Pod ist, wenn er den API-Server fragt.',
    Role: 'Was in einem Namespace getan werden darf. Von wem, sagt ein RoleBinding.',
    ClusterRole: 'Was im ganzen Cluster getan werden darf. Von wem, sagt ein Binding.',
    RoleBinding: 'Gibt Benutzern, Gruppen oder ServiceAccounts eine Rolle, in einem Namespace.',
    ClusterRoleBinding: 'Gibt Benutzern, Gruppen oder ServiceAccounts eine Rolle, überall.',
    Event: 'Was eine Komponente getan hat oder nicht tun konnte. Nach einer Stunde verschwinden Events.',
    Lease: 'Sagt, wer führt, und bis wann, falls nichts mehr kommt; jeder Node erneuert eine, um zu zeigen, dass er lebt.',
    HorizontalPodAutoscaler: 'Ändert die Zahl der Pods nach dem, was sie verbrauchen.',
    ResourceQuota: 'Wie viel die Objekte eines Namespace zusammen verbrauchen dürfen.',
    LimitRange: 'Was ein Container eines Namespace verlangt, wenn er nichts sagt, und wie viel er darf.',
    PodDisruptionBudget: 'Wie viele Pods bleiben müssen, während Nodes geleert werden.',
    CustomResourceDefinition: 'Bringt dem API-Server eine neue Art von Objekt bei.',
  },
};
