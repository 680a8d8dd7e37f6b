/** The German translation of ../en/drill-findings.ts. */
import type { Catalogue } from '../catalogue.ts';
import { counted } from '../counted.ts';

export const drillFindings: Catalogue['drillFindings'] = {
  onlyPod: {
    summary: (name) => `Dort läuft der einzige Pod von \`${name}\``,
    cause: (name, machine) =>
      `Der einzige Pod von \`${name}\` lief auf \`${machine}\`. Kubernetes ersetzt ihn erst, wenn seine Toleration abläuft, standardmäßig 300 s, nachdem der Node als NotReady markiert wurde.`,
    cure: 'Betreibe mindestens zwei Replikas und verteile sie mit `topologySpreadConstraints` auf die Nodes.',
  },
  allPods: {
    summary: (name, _machine, _detail, count) => `Dort laufen alle ${count} Pods von \`${name}\``,
    cause: (name, machine, _detail, count) =>
      `Alle ${count} Pods von \`${name}\` liefen auf \`${machine}\`. Kubernetes ersetzt sie erst, wenn ihre Toleration abläuft, standardmäßig 300 s, nachdem ihr Node als NotReady markiert wurde.`,
    cure: 'Verteile die Replikas mit `topologySpreadConstraints` oder Pod-Anti-Affinity auf Nodes und Zonen.',
  },
  onlyPodWithDisk: {
    summary: (name) => `Der einzige Pod von \`${name}\` hat ein ReadWriteOnce-Volume`,
    cause: (name) =>
      `\`${name}\` fällt aus, bis der einzige Pod ersetzt ist. Eine zweite Replika auf einem anderen Node könnte nicht starten, weil nur ein Node das ReadWriteOnce-Volume nutzen kann.`,
    cure: 'Betreibe ein StatefulSet, dessen Member je ein Volume haben und ihre Daten replizieren. Oder nutze ein ReadWriteMany-Volume, wenn die Anwendung ihre Dateien teilen kann.',
  },
  onlyNode: {
    summary: (name) => `Das DaemonSet \`${name}\` läuft nirgendwo sonst`,
    cause: (name, machine) =>
      `Alle Pods des DaemonSets \`${name}\` liefen auf \`${machine}\`, und der Pod eines DaemonSets wechselt nicht auf einen anderen Node.`,
    cure: 'Füge einen Node hinzu, der zum Node-Selector und zu den Tolerations des DaemonSets passt.',
  },
  pinned: {
    summary: (name) => `Ein Node-Selector hält \`${name}\` auf einem Node`,
    cause: (name, _machine, detail) =>
      `Der Node-Selector oder die Node-Affinity von \`${name}\` (\`${detail}\`) passt nur zu einem Node. Weitere Replikas würden deshalb mit ihm ausfallen.`,
    cure: 'Gib weiteren Nodes dieses Label oder entferne den Selector. Betreibe dann mindestens zwei Replikas auf verschiedenen Nodes.',
  },
  onlyIngressController: {
    summary: 'Dort läuft der einzige Ingress-Controller',
    cause: (name, machine) =>
      `Alle Pods des Ingress-Controllers \`${name}\` liefen auf \`${machine}\`. Ohne sie funktioniert kein Ingress.`,
    cure: 'Betreibe mindestens zwei Replikas des Ingress-Controllers auf verschiedenen Nodes.',
  },
  onlyDns: {
    summary: 'Dort laufen alle CoreDNS-Pods',
    cause: (_name, machine) =>
      `Alle CoreDNS-Pods liefen auf \`${machine}\`. Andere Pods können die Namen von Services deshalb nicht auflösen.`,
    cure: 'Betreibe mindestens zwei CoreDNS-Pods auf verschiedenen Nodes. `kubectl rollout restart deployment coredns -n kube-system` verteilt sie neu.',
  },
  someLookupsFail: {
    summary: 'Einige DNS-Anfragen schlagen fehl, bis der Node NotReady ist',
    cause: (_name, machine) => `Der CoreDNS-Pod auf \`${machine}\` erhält weiter Anfragen, bis sein Node als NotReady markiert ist.`,
    cure: 'Eine kurze Verzögerung ist normal, denn Resolver wiederholen eine Anfrage nach einem Timeout.',
  },
  untilNotReady: {
    summary: 'Einige Besuche schlagen fehl, bis der Node NotReady ist',
    cause: (_name, machine) =>
      `Die Pods auf \`${machine}\` erhalten weiter Anfragen, bis ihr Node als NotReady markiert ist. Erst dann werden sie aus den Endpoints entfernt.`,
    cure: 'Lass Clients oder einen Proxy fehlgeschlagene Anfragen wiederholen.',
  },
  evictionWait: {
    summary: 'Die Pods werden erst nach ihrer Räumung ersetzt',
    cause: (name, machine) =>
      `Die Pods von \`${name}\` auf \`${machine}\` werden erst ersetzt, wenn ihre Toleration abläuft, standardmäßig 300 s, nachdem ihr Node als NotReady markiert wurde.`,
    cure: 'Betreibe genug Replikas, um die Last auch beim Ausfall eines Nodes zu tragen, oder senke `tolerationSeconds` für den Taint `node.kubernetes.io/unreachable`.',
  },
  notEvicted: {
    summary: (name) => `Der verlorene Pod von \`${name}\` wird nicht geräumt`,
    cause: (name, machine) =>
      `Der Pod von \`${name}\` auf \`${machine}\` wurde nicht geräumt und deshalb nicht ersetzt. Entweder toleriert er einen unerreichbaren Node, oder Kubernetes hält Räumungen zurück, weil zu viele Nodes ausgefallen sind.`,
    cure: 'Prüfe die `tolerations` des Pods und betreibe Replikas auf anderen Nodes und in anderen Zonen.',
  },
  localVolume: {
    summary: (name) => `\`${name}\` braucht ein Volume auf diesem Node`,
    cause: (name, machine) =>
      `Der Pod von \`${name}\` braucht ein Volume, das nur \`${machine}\` erreicht. Der Scheduler kann den Ersatz deshalb keinem anderen Node zuweisen.`,
    cure: 'Lege die Daten auf replizierten Speicher, den jeder Node erreicht. Betreibe dann zwei Replikas auf verschiedenen Nodes.',
  },
  zonalVolume: {
    summary: (name) => `\`${name}\` braucht eine Festplatte in dieser Zone`,
    cause: (name) =>
      `Der Pod von \`${name}\` braucht eine Festplatte, die in ihrer Zone bleibt, und kein verbliebener Node dort kann den Ersatz ausführen.`,
    cure: 'Halte in jeder Zone einen Node in Reserve, oder betreibe Member in mehreren Zonen, die ihre Daten replizieren.',
  },
  diskAttached: {
    summary: (name) => `Die Festplatte von \`${name}\` bleibt am verlorenen Node`,
    cause: (name, machine) =>
      `Der Ersatz-Pod von \`${name}\` kann nicht starten, weil seine Festplatte noch an \`${machine}\` hängt. Dort bleibt sie, solange der alte Pod Terminating ist.`,
    cure: 'Wenn du sicher bist, dass ein Node aus ist, gib ihm den Taint `node.kubernetes.io/out-of-service`. Um den Ausfall zu vermeiden, betreibe ein StatefulSet, dessen Member je eine Festplatte haben und ihre Daten replizieren.',
  },
  antiAffinity: {
    summary: (name) => `Anti-Affinity lässt keinen Node für einen neuen Pod von \`${name}\` übrig`,
    cause: (name) => `Eine verpflichtende Pod-Anti-Affinity hält den Ersatz-Pod von \`${name}\` von den übrigen Nodes fern.`,
    cure: 'Füge einen Reserve-Node hinzu oder verwende `preferred` statt `required` für die Anti-Affinity.',
  },
  noCapacity: {
    summary: (name) => `Die anderen Nodes haben keinen Platz für \`${name}\``,
    cause: (name) => `Die übrigen Nodes haben nicht genug freie Kapazität für den Ersatz-Pod von \`${name}\`.`,
    cure: 'Halte die Kapazität eines Nodes frei: Füge einen Node hinzu oder senke die Requests der Pods.',
  },
  strictSpread: {
    summary: (name) => `Ein Spread-Constraint lässt keinen Node für \`${name}\` übrig`,
    cause: (name) => `Ein Topology-Spread-Constraint hält den Ersatz-Pod von \`${name}\` von den übrigen Nodes fern.`,
    cure: 'Setze im Constraint `nodeTaintsPolicy: Honor` oder `whenUnsatisfiable: ScheduleAnyway`, oder füge einen Node hinzu.',
  },
  nodeSelector: {
    summary: (name) => `Ein Node-Selector lässt keinen Node für \`${name}\` übrig`,
    cause: (name, _machine, detail) =>
      `Der Node-Selector oder die Node-Affinity des Ersatz-Pods von \`${name}\` (\`${detail}\`) passt zu keinem Node, der ihn ausführen kann.`,
    cure: 'Gib weiteren Nodes dieses Label, in mehr als einer Zone, oder verwende stattdessen eine Node-Affinity mit `preferred`.',
  },
  nodeName: {
    summary: (name) => `\`${name}\` ist an diesen Node gebunden`,
    cause: (name, machine) =>
      `Die Pods von \`${name}\` haben \`nodeName: ${machine}\`. Ihre Ersatz-Pods umgehen deshalb den Scheduler und warten auf denselben Node.`,
    cure: 'Entferne `nodeName` aus dem Pod-Template, und lass den Scheduler den Node wählen.',
  },
  noOtherNode: {
    summary: (name) => `Kein anderer Node kann \`${name}\` ausführen`,
    cause: (name) => `Keiner der übrigen Nodes kann den Ersatz-Pod von \`${name}\` ausführen.`,
    cure: 'Füge einen Worker-Node hinzu. Hat der Pod einen Node-Selector, Affinity oder Tolerations, muss der Node dazu passen.',
  },
  notReplaced: {
    summary: (name) => `\`${name}\` erhält keinen funktionierenden Ersatz`,
    cause: (name) => `Der verlorene Pod von \`${name}\` hat keinen funktionierenden Ersatz.`,
    cure: 'Sorge dafür, dass ein neuer Pod auch ohne diese Maschine erstellt und bereit werden kann.',
  },
  stuckTerminating: {
    summary: (name) => `Der StatefulSet-Pod \`${name}\` bleibt Terminating`,
    cause: (name, machine) =>
      `Der StatefulSet-Pod \`${name}\` bleibt Terminating, weil das Kubelet auf \`${machine}\` sein Ende nicht bestätigen kann. Ein StatefulSet betreibt nie zwei Pods mit demselben Namen.`,
    cure: 'Wenn ein Node sicher aus ist, gib ihm den Taint `node.kubernetes.io/out-of-service` oder lösche den Node. Damit der Dienst bis dahin erreichbar bleibt, brauchst du Member auf anderen Nodes, die ihre Daten replizieren.',
  },
  barePod: {
    summary: (name) => `Nichts ersetzt den Pod \`${name}\``,
    cause: (name) => `Der Pod \`${name}\` hat keinen Controller und wird deshalb nicht ersetzt.`,
    cure: 'Betreibe ihn mit einem Deployment oder StatefulSet.',
  },
  barePodBlocks: {
    summary: (name) => `Der Pod \`${name}\` hat keinen Controller`,
    cause: (name, machine) =>
      `kubectl weigert sich, \`${machine}\` zu leeren, weil der Pod \`${name}\` keinen Controller hat, der ihn ersetzen würde.`,
    cure: 'Betreibe ihn mit einem Deployment oder StatefulSet. `--force` würde ihn endgültig löschen.',
  },
  budget: {
    summary: (name, _machine, detail) => `Ein PodDisruptionBudget mit \`${detail}\` verbietet die Räumung von \`${name}\``,
    cause: (name, machine, detail) =>
      `Ein PodDisruptionBudget mit \`${detail}\` verbietet es, den Pod von \`${name}\` auf \`${machine}\` zu räumen.`,
    cure: 'Betreibe mehr Replikas, als das Budget verlangt, mit Platz auf anderen Nodes, oder erlaube mit `maxUnavailable: 1` eine Unterbrechung.',
  },
  emptyBudget: {
    summary: (name) => `Ein unvollständiges PodDisruptionBudget verbietet die Räumung von \`${name}\``,
    cause: (name, _machine, detail) =>
      `Das PodDisruptionBudget \`${detail}\` hat weder \`minAvailable\` noch \`maxUnavailable\`. Es erlaubt deshalb nicht, einen Pod von \`${name}\` zu räumen.`,
    cure: 'Setze im Budget `maxUnavailable: 1`.',
  },
  twoBudgets: {
    summary: (name) => `Mehrere PodDisruptionBudgets wählen \`${name}\` aus`,
    cause: (name, _machine, detail) =>
      `Der API-Server räumt den Pod von \`${name}\` nicht, weil ihn mehr als ein PodDisruptionBudget auswählt: \`${detail}\`.`,
    cure: 'Ändere die Selectors so, dass jeder Pod nur ein Budget hat.',
  },
  slowTermination: {
    summary: (name) => `Der Pod \`${name}\` bleibt Terminating`,
    cause: (name) => `Der Pod \`${name}\` wurde geräumt, ist aber noch da, und der Drain wartet auf ihn.`,
    cure: 'Prüfe seine Finalizer, seinen `preStop`-Hook und `terminationGracePeriodSeconds`, und ob das Kubelet des Nodes läuft.',
  },
  drainFailed: {
    summary: 'kubectl kann den Node nicht leeren',
    cause: (_name, machine, detail) => `kubectl kann \`${machine}\` nicht leeren: \`${detail}\``,
    cure: 'Behebe, was die Meldung nennt, und teste dann erneut.',
  },
  onlyPodEvicted: {
    summary: (name) => `Der Drain räumt den einzigen Pod von \`${name}\``,
    cause: (name) =>
      `Der Drain räumt den einzigen Pod von \`${name}\`, bevor sein Ersatz bereit ist. Der Ausfall dauert so lange wie der Start eines neuen Pods.`,
    cure: 'Betreibe mindestens zwei Replikas auf verschiedenen Nodes und lege ein PodDisruptionBudget mit `maxUnavailable: 1` an.',
  },
  evictedTogether: {
    summary: (name) => `\`${name}\` hat bis zum Ersatz keinen bereiten Pod`,
    cause: (name) =>
      `Der Drain räumt alle Pods von \`${name}\`, bevor ein Ersatz bereit ist. Der Ausfall dauert so lange wie der Start eines neuen Pods.`,
    cure: 'Betreibe mindestens zwei Replikas auf verschiedenen Nodes und lege ein PodDisruptionBudget mit `maxUnavailable: 1` an.',
  },
  drainedInTurn: {
    summary: (name) => `\`${name}\` verliert den letzten Pod, bevor ein Ersatz bereit ist`,
    cause: (name) =>
      `Ein späterer Drain räumt die letzten bereiten Pods von \`${name}\`, weil die früheren Ersatz-Pods noch nicht bereit sind oder auf demselben Node laufen.`,
    cure: 'Füge ein PodDisruptionBudget mit `maxUnavailable: 1` hinzu, damit jede Räumung auf den vorigen Ersatz wartet.',
  },
  wideBudget: {
    summary: (name, _machine, detail) => `Das PodDisruptionBudget \`${detail}\` schützt \`${name}\` nicht`,
    cause: (name, _machine, detail) =>
      `Das PodDisruptionBudget \`${detail}\` schützt \`${name}\` nicht, weil es auch Pods anderer Workloads zählt. Deshalb werden alle Pods von \`${name}\` geräumt, bevor ein Ersatz bereit ist.`,
    cure: 'Schränke den Selector des Budgets auf diesen Workload ein.',
  },
  uncountedPod: {
    summary: (name, _machine, detail) => `Das PodDisruptionBudget \`${detail}\` kann den Pod \`${name}\` nicht zählen`,
    cause: (name, _machine, detail) =>
      `Das PodDisruptionBudget \`${detail}\` wählt auch den Pod \`${name}\` aus, dessen Owner keine Replika-Zahl hat, wie ein Job oder ein DaemonSet. Kubernetes kann das Budget deshalb nicht berechnen und erlaubt keine Räumung.`,
    cure: (name, _machine, detail) =>
      `Schränke den Selector von \`${detail}\` ein oder ändere die Labels im Pod-Template des Owners, damit das Budget \`${name}\` nicht mehr auswählt.`,
  },
  onePodService: {
    summary: (name, _machine, detail) => `Der Service \`${name}\` wählt nur den Pod \`${detail}\` aus`,
    cause: (name, _machine, detail) =>
      `Der Service \`${name}\` wählt nur einen Pod aus, \`${detail}\`. Er fällt deshalb mit diesem Pod aus, obwohl die anderen weiterlaufen.`,
    cure: (name) =>
      `Mehr Replikas helfen nicht. Lass \`${name}\` ein Label auswählen, das bei einem Failover zu einem anderen Pod wechselt, oder alle Pods, wenn jeder antworten kann.`,
  },
  slowStart: {
    summary: (name) => `Der neue Pod von \`${name}\` wird nur langsam bereit`,
    cause: (name, _machine, _detail, count) => `Der Ersatz für den geräumten Pod von \`${name}\` braucht ${count} s, bis er bereit ist.`,
    cure: 'Verkürze das Beenden, den Start oder die Wartezeiten der Probes, und halte mit einem PodDisruptionBudget andere Replikas verfügbar.',
  },
  abruptHandover: {
    summary: 'Einige Besuche schlagen fehl, während Pods ersetzt werden',
    cause: 'Einige Anfragen erreichen einen Pod, der schon gestoppt ist, oder einen neuen, der noch nicht antwortet.',
    cure: 'Füge eine Readiness-Probe hinzu und einen `preStop`-Hook, der einige Sekunden wartet.',
  },
  targetFails: {
    summary: (name) => `Besuche bei \`${name}\` schlagen dadurch fehl`,
    cause: (name, machine) => `Besuche bei \`${name}\` schlagen ohne \`${machine}\` fehl.`,
    cure: 'Betreibe seine Pods und alles, was sie brauchen, auf mehr als einer Maschine.',
  },
  displaced: {
    summary: (name) => `\`${name}\` hat keinen bereiten Pod, obwohl nicht alle Pods auf der Maschine liefen`,
    cause: (name, machine) =>
      `Zeitweise war kein Pod von \`${name}\` bereit, obwohl nicht alle auf \`${machine}\` liefen. Die Pods wurden verdrängt, oder ihre Probes schlugen fehl.`,
    cure: 'Prüfe Priorität und Probes der Pods, und halte die Kapazität eines Nodes frei.',
  },
  onlyLoadBalancer: {
    summary: 'Das ist der einzige Load Balancer der API',
    cause: (_name, machine) =>
      `Ohne \`${machine}\` hat die API keinen Load Balancer. kubectl und die Worker-Nodes erreichen deshalb keinen API-Server.`,
    cure: 'Betreibe zwei Load Balancer mit einer gemeinsamen virtuellen IP, etwa mit keepalived, oder verwende kube-vip auf den Control-Plane-Nodes.',
  },
  quorumLost: {
    summary: 'etcd verliert sein Quorum',
    cause: (_name, machine, _detail, count, total) =>
      `Ohne \`${machine}\` hat etcd noch ${count} von ${total} Membern. Das ist keine Mehrheit, also kann etcd keine Schreibvorgänge committen.`,
    cure: 'Betreibe drei oder fünf etcd-Member, jedes auf einer eigenen Maschine und in einer eigenen Zone.',
  },
  onlyApiServer: {
    summary: 'Dort läuft der einzige API-Server',
    cause: (_name, machine) =>
      `Der einzige aktive API-Server lief auf \`${machine}\`. Laufende Pods laufen weiter, aber nichts kann geändert oder ersetzt werden.`,
    cure: 'Betreibe drei Control-Plane-Nodes hinter einem Load Balancer.',
  },
  endpointIsNode: {
    summary: 'Clients verbinden sich mit der Adresse dieses Nodes',
    cause: (_name, machine, detail) =>
      `Clients erreichen die API unter \`${detail}\`, der Adresse von \`${machine}\`. Die anderen API-Server können sie deshalb nicht nutzen.`,
    cure: 'Richte `controlPlaneEndpoint` und die Kubeconfigs auf einen Load Balancer oder eine virtuelle IP.',
  },
  onlyComponent: {
    summary: (name) => `Kein anderer \`${name}\` übernimmt`,
    cause: (name, machine) => `Ohne \`${machine}\` ist kein \`${name}\` aktiv. Verlorene Pods werden deshalb nicht ersetzt.`,
    cure: (name) => `Betreibe \`${name}\` mit Leader Election auf jedem Control-Plane-Node.`,
  },
  webhookDown: {
    summary: (name) => `Der Admission-Webhook \`${name}\` ist ausgefallen`,
    cause: (name) => `Der API-Server kann den Admission-Webhook \`${name}\` nicht aufrufen und lehnt die Anfragen ab, die dieser prüft.`,
    cure: 'Betreibe einen funktionierenden Webhook auf mehreren Nodes und nimm seinen eigenen Namespace mit einem `namespaceSelector` aus, oder setze `failurePolicy: Ignore`.',
  },
  apiFails: {
    summary: 'Schreibvorgänge an der API schlagen weiter fehl',
    cause: (_name, machine, detail) => `Ohne \`${machine}\` schlagen Schreibvorgänge an der API fehl: \`${detail}\``,
    cure: 'Prüfe, ob der Load Balancer alle API-Server kennt und ihren Zustand prüft, und ob jeder API-Server ein funktionierendes etcd-Member erreicht.',
  },
  leaderElection: {
    summary: (_name, _machine, detail) => `Für \`${detail}\` muss ein neuer Leader gewählt werden`,
    cause: (_name, machine, detail) =>
      `\`${machine}\` war der Leader für \`${detail}\`. Diese Arbeit ruht, bis eine andere Instanz gewählt ist. Anfragen und Watches, die noch an die Maschine gehen, hängen bis zu ihrem Timeout.`,
    cure: 'Eine kurze Pause ist normal. Lass Clients ihre Anfragen wiederholen.',
  },
  addressMoves: {
    summary: 'Die virtuelle IP der API wechselt auf eine andere Maschine',
    cause: (_name, machine) =>
      `\`${machine}\` hielt die virtuelle IP der API. Anfragen schlagen fehl, bis eine andere Maschine sie übernommen hat.`,
    cure: 'Eine kurze Pause ist normal. Lass Clients ihre Anfragen wiederholen.',
  },
  failover: {
    summary: 'Einige API-Anfragen schlagen fehl, bis der Ausfall erkannt ist',
    cause: (_name, machine) =>
      `Anfragen und Watches an \`${machine}\` schlagen fehl, bis ein Health Check oder ein Timeout den Ausfall zeigt. Ein Kubelet, das damit verbunden war, erfährt 45\u00a0s lang nichts von neuen Pods.`,
    cure: 'Eine kurze Pause ist normal. Lass Clients ihre Anfragen wiederholen und den Load Balancer häufig prüfen.',
  },
  unaffected: {
    summary: 'Nichts, was gemessen wurde, fällt ohne diese Maschine aus',
  },
  drained: {
    summary: 'Die Pods ziehen ohne Ausfall auf andere Nodes um',
  },
  nothingToEvict: {
    summary: 'Dort gibt es keine Pods zu räumen',
  },
  othersServe: {
    summary: 'Es gibt immer einen bereiten Pod',
  },
  untouched: {
    summary: 'Kein Versuch hat einen seiner Pods getroffen',
  },
  notTried: {
    summary: 'Kein Versuch hat ihn gemessen.',
  },
  notRunning: {
    summary: 'Er hat schon vor dem ersten Versuch keinen bereiten Pod.',
  },
  noMatchingNode: {
    summary: 'Kein Node passt zu seinem Node-Selector und seinen Tolerations.',
  },
  noReplicas: {
    summary: 'Er ist auf null skaliert.',
  },
  partlyReady: {
    summary: (_name, _machine, _detail, count, total) => `Schon vor den Versuchen sind nur ${count} von ${total} Pods bereit.`,
  },
  autoscaled: {
    summary: (_name, _machine, _detail, count, total) =>
      `Er wurde mit ${counted(count, 'Pod', 'Pods')} getestet. Das Minimum seines Autoscalers ist ${total}.`,
  },
  blocksDrain: {
    summary: (_name, machine) => `Er blockiert den Drain von \`${machine}\`.`,
  },
  staysShort: {
    summary: (_name, _machine, _detail, count, total) => `Er bleibt bei ${count} von ${total} Pods.`,
  },
  belowBudget: {
    summary: (_name, _machine, _detail, count, total) => `Er fällt auf ${count} der ${total} Pods, die sein PodDisruptionBudget verlangt.`,
  },
  majorityLost: {
    summary: (_name, _machine, _detail, count, total) =>
      `Er fällt auf ${count} von ${total} Pods. Wenn seine Member eine Mehrheit brauchen, ist das ein Ausfall.`,
  },
  dataLost: {
    summary: (_name, _machine, detail) => `Ein Ersatz-Pod startet ohne die Dateien in \`${detail}\`, denn das ist ein \`emptyDir\`-Volume.`,
  },
  volumeMoved: {
    summary:
      'Sein ReadWriteOnce-Volume hat den toten Node von selbst verlassen. Eine Festplatte bleibt dort meist hängen, bis jemand eingreift.',
  },
  podsRefused: {
    summary: (name) => `Solange er keinen Pod hat, lehnt der API-Server neue Pods ab, weil er den Webhook \`${name}\` nicht erreicht.`,
  },
  namedOutage: {
    summary: (name, _machine, _detail, count) => `Er nennt den Service \`${name}\`, der ${count} s lang ausgefallen war.`,
  },
  namedDown: {
    summary: (name) => `Er nennt den Service \`${name}\`, der ausgefallen bleibt.`,
  },
  hostPathData: {
    summary: (_name, _machine, detail) =>
      `Seine Daten in \`${detail}\` bleiben auf dem Node zurück, denn das ist ein \`hostPath\`-Volume. Einem Ersatz oder einer Replika auf einem anderen Node fehlen sie.`,
  },
  unreadyTraffic: {
    summary: (_name, _machine, detail) =>
      `Sein Service \`${detail}\` hat \`publishNotReadyAddresses: true\`. Anfragen gehen deshalb weiter an Pods, die nicht bereit sind, auch auf einem ausgefallenen Node. Entferne das Feld, wenn Clients solche Pods nicht erreichen müssen.`,
  },
  idleSpreadRule: {
    summary:
      'Eine seiner Anti-Affinity- oder Verteilungsregeln wählt keinen Pod aus und trennt deshalb nichts. Prüfe ihren `labelSelector`.',
  },
  localTraffic: {
    summary: (_name, _machine, detail) =>
      `Sein Service \`${detail}\` hat \`internalTrafficPolicy: Local\`. Clients auf einem Node ohne einen seiner Pods erhalten deshalb keine Antwort. Das misst der Test nicht.`,
  },
  quickStart: {
    summary: (_name, _machine, _detail, count) =>
      `Er hat vielleicht nur überlebt, weil Pods hier schnell starten. Kein PodDisruptionBudget schützt ihn, ein Start von mehr als ${count} s könnte also ein Ausfall sein.`,
  },
  unprobedStart: {
    summary:
      'Er hat vielleicht nur überlebt, weil Pods hier schnell starten. Ohne Readiness-Probe zählt sein PodDisruptionBudget auch einen Pod, der noch nicht antwortet.',
  },
  externalTraffic: {
    summary:
      'Seine `externalTrafficPolicy: Local` wurde nicht getestet, weil die Besucher aus dem Cluster kommen. Ein Node ohne bereiten Pod verwirft Anfragen von außen.',
  },
  idleBudget: {
    summary: 'Es wählt keinen Pod aus und schützt deshalb nichts. Prüfe Selector und Namespace.',
  },
  budgetOfJob: {
    summary: (name, _machine, detail) =>
      `Es wählt auch die Pods des ${detail}s \`${name}\` aus. Diese kann es nicht zählen und erlaubt keine Räumung, solange es einen gibt. Schränke den Selector ein.`,
  },
  jobNotTried: {
    summary: 'Er wurde nicht getestet, weil Jobs kein Ergebnis erhalten.',
  },
  jobWithoutRetry: {
    summary:
      'Er wurde nicht getestet, weil Jobs kein Ergebnis erhalten. Mit `backoffLimit: 0` lässt eine Räumung oder ein verlorener Node einen Lauf endgültig scheitern.',
  },
  externalName: {
    summary: 'Das ist ein ExternalName-Service, der keine Pods hat.',
  },
  noSelector: {
    summary: 'Er hat keinen Selector, also gehören keine Pods zu ihm.',
  },
  noTcpPort: {
    summary: 'Er hat keinen TCP-Port, und Besucher verwenden nur TCP.',
  },
  scaledToZero: {
    summary: 'Sein Workload ist auf null skaliert.',
  },
  isolated: {
    summary: (_name, _machine, detail) => `Eine NetworkPolicy sperrt Besucher aus: \`${detail}\`.`,
  },
  notVisitable: {
    summary: (_name, _machine, detail) => `Dorthin können keine Besucher geschickt werden: \`${detail}\``,
  },
  failsAlready: {
    summary: (_name, _machine, detail) => `Besuche schlagen schon vor dem ersten Versuch fehl: \`${detail}\`.`,
  },
  policyIgnored: {
    summary: (_name, _machine, detail) =>
      `Die Besucher umgehen seine NetworkPolicies (\`${detail}\`). Wen diese zulassen, wird deshalb nicht getestet.`,
  },
  otherPort: {
    summary: (_name, _machine, detail, count) =>
      `Die Besucher verwenden Port ${count}, weil der erste Port nicht funktioniert: \`${detail}\`.`,
  },
  pathFails: {
    summary: (name, _machine, detail) => `Besuche von \`${name}\` schlagen schon vor dem ersten Versuch fehl: \`${detail}\`.`,
  },
  peerService: {
    summary: 'Er listet absichtlich auch nicht bereite Pods. Deshalb gilt er nur als ausgefallen, wenn keiner seiner Pods bereit ist.',
  },
  dnsUnmeasured: {
    summary: (_name, _machine, detail) =>
      `Die Namensauflösung wird nicht gemessen, weil sie schon vor dem ersten Versuch fehlschlägt: \`${detail}\`.`,
  },
};
