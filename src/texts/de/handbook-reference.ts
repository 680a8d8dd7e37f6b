/** The German translation of ../en/handbook-reference.ts. */
import type { Translated } from '../handbook-pages.ts';
import type { english } from '../en/handbook-reference.ts';

export const translation: Translated<typeof english> = {
  kubectl: {
    title: 'kubectl',
    sections: {
      basics: [
        'Grundlagen',
        'Die meisten Befehle haben die Form `kubectl VERB TYP NAME`. Die URL des API-Servers und deine Zugangsdaten liest `kubectl` aus `~/.kube/config`. Die Beispiele nutzen ein Deployment `web` und einen Pod `hello`.',
        {
          pairs: [
            ['`-n kube-system`, `-A`', 'Einen anderen Namespace verwenden, oder alle.'],
            ['`-o wide`, `-o yaml`', 'Mehr Spalten ausgeben, oder das ganze Objekt.'],
            ['`-l app=web`', 'Objekte nach Label auswählen.'],
            ['`--watch`', 'Änderungen ausgeben, bis du Strg+C drückst.'],
            ['`--dry-run=client -o yaml`', 'Ein Manifest ausgeben, statt das Objekt zu erstellen.'],
            ['`-v=6`', 'Jede HTTP-Anfrage anzeigen.'],
          ],
        },
      ],
      change: [
        'Erstellen und ändern',
        {
          pairs: [
            ['`kubectl run hello --image=nginx:1.27`', 'Einen einzelnen Pod erstellen.'],
            ['`kubectl create deployment web --image=nginx:1.27`', 'Ein Deployment erstellen.'],
            ['`kubectl scale deployment web --replicas=3`', 'Die Anzahl der Pods ändern.'],
            ['`kubectl expose deployment web --port=80`', 'Einen Service für die Pods erstellen.'],
            ['`kubectl set image deployment/web nginx=nginx:1.28`', 'Ein Rolling Update starten.'],
            ['`kubectl rollout undo deployment/web`', 'Zur vorigen Version zurückkehren.'],
            ['`kubectl apply -f guestbook/`', 'Objekte aus Manifesten erstellen oder aktualisieren.'],
          ],
        },
      ],
      look: [
        'Untersuchen und Fehler finden',
        {
          pairs: [
            ['`kubectl get pods -o wide`', 'Pods mit Status, IP-Adresse und Node auflisten.'],
            ['`kubectl describe pod hello`', 'Details und die letzten Events anzeigen. Fang hier an, wenn ein Pod nicht läuft.'],
            ['`kubectl logs hello`', 'Die Ausgabe eines Containers anzeigen. Nach einem Absturz hilft `--previous`.'],
            ['`kubectl exec hello -- ls /`', 'Einen Befehl im Container ausführen.'],
            ['`kubectl events`', 'Die Events des Namespace auflisten.'],
            ['`kubectl explain pod.spec`', 'Die Felder eines Objekts erklären.'],
            ['`kubectl auth can-i create pods`', 'Eine Berechtigung prüfen.'],
          ],
        },
      ],
      nodes: [
        'Pods löschen und Nodes warten',
        {
          pairs: [
            ['`kubectl delete pod hello`', 'Einen Pod löschen.'],
            ['`kubectl cordon worker-1`', 'Einen Node für neue Pods sperren.'],
            [
              '`kubectl drain worker-1 --ignore-daemonsets`',
              'Den Node sperren und seine Pods räumen. Hat ein Pod ein `emptyDir`-Volume, ergänze `--delete-emptydir-data`.',
            ],
            ['`kubectl uncordon worker-1`', 'Den Node wieder freigeben.'],
          ],
        },
      ],
    },
  },
  map: {
    title: 'Die Karte lesen',
    sections: {
      cluster: [
        'Die Cluster-Szene',
        'Jede Szene zeigt den aktuellen Zustand des Clusters. In der Cluster-Szene ist jeder große Kasten eine Maschine, und die Kästen darin sind ihre Komponenten. Wähle etwas aus, um zu sehen, was es tut, oder um eine Störung auszulösen. Mit ihrem Power-Button schaltest du eine Maschine aus und ein.',
        {
          pairs: [
            ['Symbol und Farbton', 'Die Art der Komponente. Über ihren Zustand sagen sie nichts.'],
            [
              'Eine Krone',
              'Die Instanz, die gerade zuständig ist: der etcd-Leader oder der Scheduler oder Controller-Manager, der die Lease hält.',
            ],
            ['Grün', 'Ein Pod, der bereit ist.'],
            ['Gelb, rot oder schraffiert', 'Eine Störung oder ein Ausfall. Ein Wort sagt immer, was los ist.'],
            ['Eine graue Maschine', 'Sie ist ausgeschaltet.'],
            [
              'aktiv · 14 s',
              'Diese Instanz hält die Lease. Sie läuft in 14 Sekunden ab, wenn sie nicht erneuert wird. Die anderen Instanzen sind im Standby.',
            ],
            ['Term 2', 'Der Raft-Term. Er steigt mit jeder Wahl.'],
            [
              'Zahlen in etcd',
              'Die Indizes der neuesten Einträge im Raft-Log dieses Members. Einem Member im Rückstand fehlen die letzten.',
            ],
            ['Linien', 'Die Verbindungen, über die Anfragen zu den API-Servern und von dort zu etcd gehen.'],
            [
              'Das Band',
              'Ein etcd-Cluster, mit einem Sitz für jedes stimmberechtigte Member. Eine getrennte Verbindung oder eine Partition unterbricht das Band.',
            ],
            [
              'noch aktiv',
              'Diese Instanz hat ihre Lease verloren, arbeitet aber noch bis zu 10 Sekunden weiter. Ihr Rand ist gestrichelt.',
            ],
          ],
        },
      ],
      node: [
        'Die Node-Szene',
        'Die Node-Szene zeigt das Innere eines Nodes. Du öffnest sie im Menü „Mehr“ über der Szene. Folge ihr vom Kubelet über das CRI zur Container-Runtime und dann zu Sandbox, Containern, Probes und Volumes jedes Pods. Wähle einen Container aus, um im Zustandsdiagramm seine Phase zu sehen.',
      ],
      service: [
        'Die Service-Szene',
        'Die Service-Szene folgt dem Traffic vom Client zur ClusterIP und über die Regeln eines Nodes zu den Pods. Vergleiche die Regeln mit dem EndpointSlice. Zeigt eine Regel auf einen Pod, der dort nicht mehr steht, ist sie als veraltet markiert.',
      ],
      replay: [
        'Replays',
        'Nach einem kubectl-Befehl, der etwas ändert, zeigt „Abspielen“ in der Leiste des Terminals Satz für Satz auf der Karte, was er ausgelöst hat.',
        '„Alle Stationen“ öffnet ein Sequenzdiagramm, ebenso „Alle Nachrichten“ im Replay einer Wahl. Jede Komponente hat eine Spur, die Zeit läuft nach unten, und jeder Pfeil ist eine tatsächlich gesendete Nachricht. Mit den Pfeiltasten links und rechts gehst du es Schritt für Schritt durch.',
      ],
    },
  },
};
