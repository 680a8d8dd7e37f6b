/** Der Verkehr der Anwendungen: auf der Karte, beim Pod und als Stationen einer Anfrage. */
import type { Catalogue } from '../catalogue.ts';

export const traffic: Catalogue['traffic'] = {
  graph: 'Wer ruft wen',
  calls: 'ruft auf',
  fail: (count) => `${count} ${count === 1 ? 'scheitert' : 'scheitern'}`,
  failed: 'gescheitert',
  failing: 'Aufrufe, die scheitern',
  noAnswer: 'keine Antwort',
  refusedBy: 'abgewiesen von NetworkPolicy',
  callsOut: 'Wen er aufruft',
  callsIn: (part) => `Von wem ${part} aufgerufen wird`,
  pods: (ready, all) => (all === 0 ? 'kein Pod' : `${ready}/${all} bereit`),
  more: (count) => `und ${count} mehr`,
  notDrawn: (count) => `Ausgelassene Pfeile: ${count}. Wähle einen Pod, um seine zu sehen.`,
  hops: {
    fetched: (url, code) => `Fragt nach ${url} und bekommt ${code ? `die Antwort ${code}` : 'keine Antwort'}.`,
    balanced: (service, node) => `Der Load Balancer der Cloud für ${service} leitet die Verbindung zu ${node}.`,
    noNode: (service) => `✕ Der Load Balancer der Cloud für ${service} hat keinen gesunden Node oder lässt diesen Absender nicht zu.`,
    forwarded: (service, pod) => `Die Regel, die kube-proxy für ${service} geschrieben hat, lenkt die Verbindung zu ${pod}.`,
    hostPort: (pod) => `Die Regel, die das Netzwerk-Plugin für einen hostPort geschrieben hat, lenkt die Verbindung zu ${pod}.`,
    noEndpoint: (service) => `✕ Die Regel, die kube-proxy für ${service} geschrieben hat, hat für diese Verbindung keinen Endpoint.`,
    refused: (policies) => `⊘ Das Paket erreicht den Pod nicht: abgewiesen von NetworkPolicy ${policies}.`,
    taken: 'Nimmt die Anfrage an.',
    untold: 'Kein Service und kein Pod weiß von dieser Anfrage.',
    called: (caller, asked, answer) => `Von ${caller} als ${asked} aufgerufen. Antwortet: ${answer}`,
    failed: (caller, asked, answer) => `✕ Der Aufruf von ${caller} an ${asked} scheitert: ${answer}`,
  },
};
