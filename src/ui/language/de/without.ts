/** Was folgt, wenn ein Teil des Clusters ausfällt: gesagt, bevor man ihn kaputt macht. */
import type { Catalogue } from '../catalogue.ts';

const balancer = 'kubectl und die Worker-Nodes verlieren den API-Server, und die Worker werden NotReady. Pods laufen weiter.';

export const without: Catalogue['without'] = {
  member: {
    only: 'Es ist das einzige Mitglied von etcd: Der API-Server antwortet nicht mehr. Pods laufen weiter.',
    noQuorum: (together, members, quorum) =>
      `Schon jetzt fehlt das Quorum: ${together} von ${members} Mitgliedern ${together === 1 ? 'arbeitet' : 'arbeiten'} zusammen, nötig sind ${quorum}. Nichts kann geändert werden, bis ein weiteres zurück ist. Pods laufen weiter.`,
    tooFew: (left, members, quorum) =>
      `${left} von ${members} Mitgliedern ${left === 1 ? 'bliebe' : 'blieben'} übrig, weniger als die ${quorum} eines Quorums: Nichts kann mehr geändert werden. Pods laufen weiter.`,
    leader: (left) => `Die anderen ${left} wählen binnen etwa 2\u00a0s einen neuen Leader. Deine Pods merken nichts.`,
    follower: (left, members, mayGo) =>
      `Die anderen ${left} von ${members} machen weiter; von ihnen darf ${mayGo === 0 ? 'dann keines mehr' : `noch ${mayGo}`} ausfallen.`,
  },
  components: {
    apiserver: (others) =>
      `Der Load Balancer schickt Anfragen an ${others === 1 ? 'den anderen API-Server' : `die anderen ${others} API-Server`}: kubectl arbeitet weiter.`,
    onlyApiserver: 'Kein anderer API-Server antwortet: Nichts kann gelesen oder geändert werden. Pods laufen weiter.',
    'kube-scheduler': {
      active:
        'Sobald seine Lease abgelaufen ist, nach etwa 15\u00a0s, übernimmt ein anderer. Bis dahin bleiben neue Pods Pending; laufende merken nichts.',
      standby: 'Nichts: Er steht nur bereit, ein anderer handelt.',
      only: 'Es gibt keinen anderen: Neue Pods bleiben Pending, bis er zurück ist. Laufende merken nichts.',
    },
    'cloud-controller-manager': {
      active: 'Sobald seine Lease abgelaufen ist, nach etwa 15\u00a0s, übernimmt ein anderer. Load Balancer arbeiten weiter.',
      standby: 'Nichts: Er steht nur bereit, ein anderer handelt.',
      only: 'Es gibt keinen anderen: Neue Services bekommen keinen Load Balancer, neue Nodes behalten ihren Taint. Was da ist, arbeitet weiter.',
    },
    'lab-cloud': 'Bei der Cloud lässt sich nichts bestellen. Ihre Load Balancer arbeiten weiter, bemerken aber keinen toten Node.',
    'kube-controller-manager': {
      active:
        'Sobald seine Lease abgelaufen ist, nach etwa 15\u00a0s, übernimmt ein anderer. Bis dahin wird nichts ersetzt, skaliert oder ausgerollt.',
      standby: 'Nichts: Er steht nur bereit, ein anderer handelt.',
      only: 'Es gibt keinen anderen: Nichts wird ersetzt, skaliert oder ausgerollt, bis er zurück ist.',
    },
    kubelet:
      'Seine Container laufen weiter, und niemand sieht nach ihnen. Nach etwa 50\u00a0s gilt der Node als verloren, 5 Minuten später werden seine Pods ersetzt.',
    kubeletOfEtcd: 'etcd läuft weiter, und niemand startet es neu, falls es endet.',
    containerd: 'Laufende Container machen weiter. Das Kubelet kann keinen starten oder beenden und meldet seinen Node als nicht bereit.',
    'kube-proxy': 'Die Regeln bleiben, wie sie sind, und veralten, während Pods kommen und gehen.',
    'load-balancer': balancer,
  },
  machines: {
    plane: 'Der Load Balancer lässt ihren API-Server aus; ihre Leases übernehmen andere.',
    onlyPlane: 'Kein anderer API-Server antwortet: kubectl bekommt keine Antwort, und nichts wird eingeplant oder repariert.',
    worker: 'Nach etwa 50\u00a0s gilt ihr Node als verloren, 5 Minuten später entstehen ihre Pods anderswo neu.',
    onlyWorker: 'Ihre Pods enden, und es gibt keinen anderen Worker, auf dem sie neu entstehen könnten.',
    'load-balancer': balancer,
    workstation: 'Deine Shells enden; der Cluster merkt nichts.',
  },
  pods: {
    ReplicaSet: 'Sein ReplicaSet macht sofort einen neuen, mit anderem Namen und anderer Adresse, auf irgendeinem passenden Node.',
    ReplicationController: 'Sein ReplicationController macht sofort einen neuen, mit anderem Namen und anderer Adresse.',
    DaemonSet: 'Sein DaemonSet macht einen neuen auf demselben Node.',
    StatefulSet: 'Sein StatefulSet macht einen neuen mit demselben Namen und demselben Speicher.',
    Job: 'Sein Job macht einen neuen, bis die Arbeit getan ist.',
    Node: 'Er ist ein statischer Pod: Er gehört dem Kubelet, das ihn gleich wieder anzeigt und weiterlaufen lässt.',
    nobody: 'Niemand außer dir hat ihn gemacht, also macht niemand einen neuen.',
  },
  links: {
    station: 'kubectl bekommt keine Antwort. Der Cluster merkt nichts.',
    backend: (others) =>
      others > 0
        ? `Nach zwei vergeblichen Fragen lässt der Load Balancer diesen API-Server aus; ${others === 1 ? 'der andere antwortet' : `die anderen ${others} antworten`}.`
        : 'Der Load Balancer erreicht keinen API-Server mehr: kubectl bekommt keine Antwort.',
    worker:
      'Das Kubelet dort erreicht keinen API-Server mehr: Nach etwa 50\u00a0s ist der Node NotReady, 5 Minuten später entstehen seine Pods anderswo neu.',
    followerLost: (reached, members) =>
      `Die beiden hören einander nicht mehr, und der Follower bleibt zurück. Der Leader erreicht noch ${reached} von ${members} Mitgliedern: Schreiben geht weiter.`,
    leaderLost: 'Der Leader erreicht zu wenige andere und tritt zurück. Die anderen wählen binnen etwa 2\u00a0s einen neuen.',
    quorumLost: (together, members) =>
      `Nur noch ${together} von ${members} Mitgliedern ${together === 1 ? 'kann' : 'können'} zusammenarbeiten: kein Quorum, und nichts kann mehr geändert werden.`,
    besideLeader: 'Die beiden hören einander nicht mehr. Beide hören den Leader, also ändert sich nichts, solange er lebt.',
    store: 'Dieser API-Server fragt die anderen Mitglieder von etcd.',
    onlyStore: 'Dieser API-Server erreicht kein Mitglied von etcd mehr und ist nicht mehr bereit.',
    kubelet: 'kubectl logs und exec erreichen die Pods dort nicht. Alles andere geht weiter.',
    pods: 'Pods auf dem einen erreichen Pods auf dem anderen nicht.',
    nothing: 'Nichts, was du merken würdest.',
  },
};
