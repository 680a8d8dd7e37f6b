/** The German translation of ../en/drill-remedies.ts. */
import type { Catalogue } from '../catalogue.ts';

export const drillRemedies: Catalogue['drillRemedies'] = {
  addReplica: 'Betreibe mindestens zwei Replikas.',
  raiseMinimum: (name, detail) => `Setze \`${detail}\` im Autoscaler \`${name}\`, der die Zahl der Replikas bestimmt.`,
  mayBeSingleton: 'Prüfe vorher, ob zwei Pods gleichzeitig laufen dürfen, denn `strategy: Recreate` spricht oft dagegen.',
  separateData: (_name, detail) =>
    `Replikas teilen die Dateien in \`${detail}\` nicht. Daten dort muss die Anwendung also selbst replizieren.`,
  keepOneReplica: 'Kann sie das nicht, bleib bei einer Replika und lege die Daten auf Netzwerkspeicher, den jeder Node einbinden kann.',
  commonData: 'Die Replikas nutzen dasselbe Volume. Die Anwendung muss ihre Dateien also teilen können.',
  possibleData: 'Wenn der Pod Daten hält, etwa als Datenbank, teilen Replikas sie nicht.',
  ownVolumes:
    'Weitere Replikas können das Volume nicht von anderen Nodes aus nutzen. Betreibe ein StatefulSet, dessen Member je ein eigenes Volume haben und ihre Daten replizieren, oder nutze ein ReadWriteMany-Volume, wenn die Anwendung ihre Dateien teilen kann.',
  readyReplicas: 'Behebe, was die anderen Replikas daran hindert, bereit zu werden.',
  addController: 'Betreibe ihn mit einem Deployment oder StatefulSet mit zwei Replikas.',
  addDaemonNode: 'Füge einen Node hinzu, der zum Node-Selector und zu den Tolerations des DaemonSets passt.',
  spread: (_name, detail) => `Verteile die Pods mit \`topologySpreadConstraints\` und \`nodeTaintsPolicy: Honor\` über \`${detail}\`.`,
  correctSpread: 'Korrigiere den `labelSelector` des Spread-Constraints, der nicht zu den eigenen Pods passt.',
  requireSpread: (_name, detail) => `Die Regel zur Verteilung über \`${detail}\` ist nur eine Präferenz. Mach sie verpflichtend.`,
  lowerSkew: (_name, detail) => `Setze im Spread-Constraint für \`${detail}\` \`maxSkew: 1\`.`,
  reschedule: (_name, detail) =>
    `Die Verteilungsregel braucht nutzbare Nodes mit weiteren Werten für \`${detail}\` und gilt nur für neue Pods. Stelle solche Nodes bereit und starte dann den Workload neu.`,
  relaxPodAffinity:
    'Die verpflichtende Pod-Affinity hält die Pods zusammen. Ersetze sie durch eine Regel, mit der sie sich verteilen können.',
  rescheduleDns:
    '`kubectl rollout restart deployment coredns -n kube-system` verteilt die CoreDNS-Pods neu. Sie brauchen mindestens zwei Nodes, die sie ausführen können.',
  addBudget: 'Lege ein PodDisruptionBudget mit `maxUnavailable: 1` an, das nur diese Pods auswählt.',
  correctBudget: (name) =>
    `Das PodDisruptionBudget \`${name}\` wählt keinen Pod aus. Ist es für diese Pods gedacht, korrigiere Selector oder Namespace, sonst lege eines an. Verwende in beiden Fällen \`maxUnavailable: 1\`.`,
  changeBudget: (name, detail) => `Ersetze im PodDisruptionBudget \`${name}\` \`${detail}\` durch \`maxUnavailable: 1\`.`,
  narrowBudget: (name, detail) =>
    `Schränke den Selector des PodDisruptionBudgets \`${name}\` auf diesen Workload ein und ersetze \`${detail}\` durch \`maxUnavailable: 1\`. Erst dann können die anderen Workloads eigene erhalten, denn ein Pod mit zwei Budgets lässt sich nicht räumen.`,
  oneBudget: (_name, detail) => `Ändere die Selectors von \`${detail}\` so, dass jeder Pod nur ein PodDisruptionBudget hat.`,
  completeBudget: 'Setze im Budget `maxUnavailable: 1`. Ein Drain darf dann den einzigen Pod räumen.',
  readyForBudget:
    'Das Budget erlaubt eine Räumung, sobald seine Pods bereit sind, und kann so bleiben. Füge einen Node hinzu, der den wartenden Pod ausführen kann, oder behebe, was ihn sonst daran hindert, bereit zu werden.',
  acceptOutage: 'Wenn es bei einem Pod bleiben muss, lösche das Budget und nimm bei jedem Drain einen Ausfall in Kauf.',
  threeMembers: 'Eine Mehrheit übersteht den Verlust eines Members erst ab drei Membern, und diese müssen ihre Daten selbst replizieren.',
  widenSelector: 'Ändere den Node-Selector oder die Node-Affinity so, dass mehr Nodes in mehreren Zonen passen, oder entferne die Regel.',
  removeNodeName: 'Entferne `nodeName` aus dem Pod-Template.',
  moveHostPath: (_name, detail) =>
    `Verschiebe zuerst die Daten in \`${detail}\` aus dem \`hostPath\` auf Speicher, den andere Nodes erreichen, sonst startet der Pod ohne sie.`,
  moveVolume: 'Lege die Daten auf Speicher, den andere Nodes erreichen, damit der Pod dort ersetzt werden kann.',
  outOfService:
    'Wenn du sicher bist, dass ein Node aus ist, gib ihm den Taint `node.kubernetes.io/out-of-service`, damit seine Pods ersetzt werden.',
  spareInZone: 'Halte in jeder Zone einen Node in Reserve.',
  spareZone: 'Füge einen Node in einer weiteren Zone hinzu oder verwende `preferred` statt `required` für die Anti-Affinity.',
  awaitReturn: 'Sorge dafür, dass die anderen Pods die Last tragen können, bis die verlorenen Nodes zurück sind.',
  spareReplicas: 'Sorge dafür, dass die anderen Pods die Last bis dahin tragen können.',
  limitToleration:
    'Entferne die Toleration, die zu `node.kubernetes.io/unreachable` passt, oder gib ihr `effect: NoExecute` und `tolerationSeconds`.',
  lowerToleration: 'Um die Wartezeit zu verkürzen, senke `tolerationSeconds` für den Taint `node.kubernetes.io/unreachable`.',
  spreadDependencies: 'Sorge dafür, dass nichts, wovon die Pods abhängen, diese Maschine braucht.',
  shortenStart: 'Verkürze das Beenden, den Start oder die Wartezeiten der Probes.',
  addProbe: 'Füge eine Readiness-Probe hinzu.',
  addPause: 'Lass die Pods in einem `preStop`-Hook einige Sekunden warten.',
  longerPause: 'Prüfe, ob der `preStop`-Hook wartet, bis keine Anfragen mehr kommen, und ob ein Pod erst bereit ist, wenn er antwortet.',
  removeMinDomains: 'Entferne `minDomains` aus dem Constraint.',
  honorTaints: 'Setze im Constraint `nodeTaintsPolicy: Honor`, damit verlorene und geleerte Nodes nicht zählen.',
  scheduleAnyway: 'Setze im Constraint `whenUnsatisfiable: ScheduleAnyway`.',
  repairApiServers: 'Bring den API-Server auf jedem Control-Plane-Node zum Laufen, und verteile diese Nodes auf verschiedene Zonen.',
  repairEtcd: 'Ein etcd-Member war schon vor dem Versuch ausgefallen. Repariere oder ersetze es.',
  keepWebhook: (name) => `Der Webhook braucht jederzeit einen bereiten Pod von \`${name}\`.`,
  exemptNamespace: 'Nimm den eigenen Namespace des Webhooks mit einem `namespaceSelector` aus.',
  ignoreWebhook: 'Oder setze `failurePolicy: Ignore`, wenn Anfragen ungeprüft durchgehen dürfen.',
};
