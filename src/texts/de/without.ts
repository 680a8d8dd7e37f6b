/** The German translation of ../en/without.ts. */
import type { Catalogue } from '../catalogue.ts';

const balancer = 'kubectl und die Worker-Nodes erreichen den API-Server nicht mehr, und diese Nodes werden NotReady. Pods laufen weiter.';

export const without: Catalogue['without'] = {
  member: {
    only: 'Das ist das einzige etcd-Member, also antwortet der API-Server nicht mehr. Pods laufen weiter.',
    noQuorum: (together, members, quorum) =>
      `etcd hat das Quorum schon verloren: Es braucht ${quorum} von ${members} Membern und hat ${together}. Bis das Quorum zurück ist, schlagen Schreibvorgänge fehl. Pods laufen weiter.`,
    tooFew: (left, members, quorum) =>
      `Dann ${left === 1 ? 'bleibt' : 'bleiben'} ${left} von ${members} Membern. Das Quorum ist ${quorum}, also schlagen Schreibvorgänge fehl. Pods laufen weiter.`,
    leader: (left) =>
      `Die anderen ${left} Member wählen in etwa 2\u00a0s einen neuen Leader. Bis dahin können Schreibvorgänge in einen Timeout laufen. Deine Pods sind nicht betroffen.`,
    stacked: 'Mit dem stacked etcd von kubeadm antwortet auch der API-Server dieses Nodes nicht mehr, und hier gehaltene Leases laufen ab.',
    follower: (left, members, mayGo) =>
      `Es blieben dann ${left} von ${members} Membern. ${mayGo === 0 ? 'Beim nächsten Ausfall geht das Quorum verloren' : `etcd kann noch ${mayGo} verlieren`}.`,
  },
  components: {
    apiserver: (others) =>
      `kubectl funktioniert weiter, kann aber hängen, bis der Load Balancer es bemerkt. Dann nutzt er nur ${others === 1 ? 'den anderen API-Server' : `die anderen ${others} API-Server`}.`,
    onlyApiserver: 'Kein anderer API-Server ist verfügbar, also schlagen alle API-Anfragen fehl. Pods laufen weiter.',
    displaced: 'Ein Failover ist nicht nötig, denn eine andere Instanz hält die Lease bereits.',
    'kube-scheduler': {
      active:
        'Eine Standby-Instanz übernimmt nach etwa 15\u00a0s, nach geordnetem Stoppen früher. Bis dahin bleiben neue Pods Pending. Laufende Pods sind nicht betroffen.',
      standby: 'Es ändert sich nichts, denn diese Instanz ist im Standby.',
      only: 'Es gibt keine Standby-Instanz, also bleiben neue Pods Pending, bis er zurück ist. Laufende Pods sind nicht betroffen.',
    },
    'cloud-controller-manager': {
      active: 'Eine Standby-Instanz übernimmt, wenn die Lease nach etwa 15\u00a0s abläuft. Load Balancer funktionieren weiter.',
      standby: 'Es ändert sich nichts, denn diese Instanz ist im Standby.',
      only: 'Es gibt keine Standby-Instanz, also bekommen neue Services keinen Load Balancer, und neue Nodes behalten ihren Taint. Bestehende funktionieren weiter.',
    },
    'lab-cloud':
      'Anfragen an die Cloud-API schlagen fehl. Bestehende Load Balancer funktionieren weiter, erkennen aber keine ausgefallenen Nodes.',
    'kube-controller-manager': {
      active:
        'Eine Standby-Instanz übernimmt, wenn die Lease nach etwa 15\u00a0s abläuft. Bis dahin wird nichts ersetzt, skaliert oder ausgerollt.',
      standby: 'Es ändert sich nichts, denn diese Instanz ist im Standby.',
      only: 'Es gibt keine Standby-Instanz, also wird nichts ersetzt, skaliert oder ausgerollt, bis er zurück ist.',
    },
    kubelet:
      'Container laufen weiter, werden aber nicht neu gestartet. Der Node wird nach etwa 50\u00a0s NotReady, und 5 Minuten später werden seine Pods geräumt.',
    kubeletOfEtcd: 'etcd läuft weiter, wird nach einem Absturz aber nicht neu gestartet.',
    containerd: 'Container laufen weiter. Das Kubelet kann keine starten oder stoppen und meldet den Node als NotReady.',
    'kube-proxy': 'Die Service-Regeln des Nodes funktionieren weiter, veralten aber, sobald sich Pods ändern.',
    haproxy:
      'Diese Maschine leitet keine Verbindungen mehr weiter. Hält sie die virtuelle IP, wechselt diese nur, wenn ein Health-Check den Ausfall bemerkt.',
  },
  machines: {
    plane: 'Der Load Balancer überspringt diesen API-Server nach etwa 10\u00a0s, und Standby-Instanzen übernehmen die Leases dieses Nodes.',
    onlyPlane: 'Kein anderer API-Server ist verfügbar. kubectl schlägt fehl, und Pods werden weder eingeplant noch ersetzt.',
    worker:
      'Der Node wird nach etwa 50\u00a0s NotReady. 5 Minuten später werden seine Pods geräumt, und ihre Controller ersetzen sie auf anderen Nodes.',
    unnoticed:
      'Solange die Control Plane nicht arbeitet, wird der Node nicht als NotReady markiert. Seine Pods werden nicht ersetzt, und Services leiten weiter Traffic zu ihnen.',
    onlyWorker: 'Seine Pods fallen aus, und es gibt keinen anderen Worker-Node für den Ersatz.',
    'load-balancer': balancer,
    idleBalancer: 'kubectl ist nicht betroffen, weil es sich nicht über diese Maschine verbindet.',
    virtualIp: 'Eine andere Maschine übernimmt die virtuelle IP, und Clients müssen sich neu verbinden.',
    workstation: 'Deine Shells werden geschlossen. Der Cluster ist nicht betroffen.',
  },
  pods: {
    ReplicaSet: 'Sein ReplicaSet erstellt sofort Ersatz, mit neuem Namen und neuer IP-Adresse, auf einem passenden Node.',
    ReplicationController: 'Sein ReplicationController erstellt sofort Ersatz, mit neuem Namen und neuer IP-Adresse.',
    DaemonSet: 'Sein DaemonSet erstellt Ersatz auf demselben Node.',
    StatefulSet: 'Sein StatefulSet erstellt Ersatz mit demselben Namen und Speicher.',
    Job: 'Sein Job erstellt Ersatz, solange er nicht abgeschlossen ist.',
    Node: 'Das ist ein statischer Pod. Er läuft weiter, und das Kubelet erstellt seinen Mirror-Pod in der API neu.',
    nobody: 'Dieser Pod gehört keinem Controller und wird deshalb nicht ersetzt.',
  },
  links: {
    spare: 'Vorerst ändert sich nichts. Die Verbindung wird erst gebraucht, wenn die Clients auf diesen Weg wechseln.',
    station: 'kubectl kann sich nicht verbinden. Der Cluster ist nicht betroffen.',
    backend: (others) =>
      others > 0
        ? `Nach drei fehlgeschlagenen Health-Checks, also etwa 10\u00a0s, schickt der Load Balancer Anfragen nur noch an ${others === 1 ? 'den anderen' : `die anderen ${others}`} API-Server.`
        : 'Der Load Balancer erreicht keinen API-Server mehr, also schlägt kubectl fehl.',
    worker:
      'Das Kubelet erreicht den API-Server nicht mehr. Der Node wird nach etwa 50\u00a0s NotReady, und 5 Minuten später werden seine Pods geräumt.',
    followerLost: (reached, members) =>
      `Der Follower verliert den Kontakt zum Leader und fällt zurück. Der Leader erreicht noch ${reached} von ${members} Membern, also gelingen Schreibvorgänge weiter.`,
    leaderLost: 'Der Leader verliert seine Mehrheit und tritt zurück. Die anderen wählen in etwa 2\u00a0s einen neuen.',
    quorumLost: (together, members) =>
      `Nur noch ${together} von ${members} Membern ${together === 1 ? 'ist' : 'sind'} verbunden. etcd verliert das Quorum, und Schreibvorgänge schlagen fehl.`,
    besideLeader: 'Beide Member erreichen weiter den Leader. Solange er nicht ausfällt, ändert sich nichts.',
    store: 'Manche Anfragen hängen, bis dieser API-Server es bemerkt. Dann nutzt er nur noch die anderen etcd-Member.',
    onlyStore: 'Dieser API-Server erreicht etcd nicht mehr und ist deshalb nicht mehr bereit.',
    kubelet: 'kubectl logs und exec schlagen für Pods auf diesem Node fehl. Alles andere funktioniert weiter.',
    pods: 'Pods auf dem einen Node erreichen die Pods auf dem anderen nicht.',
    nothing: 'Du wirst keine Auswirkung bemerken.',
  },
};
