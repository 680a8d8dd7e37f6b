/** Die Seite des Dashboards mit den Kurven. */
import type { Catalogue } from '../catalogue.ts';

export const monitoring: Catalogue['monitoring'] = {
  span: 'Gezeigte Zeit',
  minutes: (count) => `${count} Min.`,
  about: (minutes) => `die letzten ${minutes} Minuten, alle Kurven auf einer Uhr`,
  decimal: ',',
  scale: (from, to) => `${from} bis ${to}`,
  was: (now, peak) => `${now}, war ${peak}`,
  gap: 'keine Daten',
  leads: 'führt',
  follows: 'führt nicht',
  notYet: 'Keine Messwerte in dieser Zeit. Eine Rate braucht zwei Scrapes.',
  asking: 'Prometheus wird gefragt …',
  paused: 'Die Zeit ist angehalten. Prometheus antwortet, wenn es weitergeht.',
  silent: 'keine rechtzeitige Antwort',
  unanswered: (reason) => `Prometheus lässt sich über den API-Server nicht fragen (${reason}).`,
  kept: (clock) => `Das sind die Kurven von ${clock}. Was es inzwischen misst, wird nachgetragen.`,
  cursor: 'Zeitmarke',
  now: 'Zurück zu jetzt',
  marks: 'Störungen und Wahlen',
  noMarks: 'Keine in dieser Zeit.',
  alerts: 'Alarme',
  noAlerts: 'Keiner ist pending oder firing.',
  alertStates: 'Ein Alarm ist pending, bis seine Bedingung lange genug gilt. Dann ist er firing.',
  since: (clock) => `seit ${clock}`,
  targets: 'Targets',
  targetsUp: (up, all) => `${up} von ${all} haben auf den letzten Scrape geantwortet.`,
  same: 'Dasselbe als Abfrage',
  change: 'Abwandeln',
  own: 'Deine eigene Abfrage (PromQL)',
  run: 'Ausführen',
  result: 'Deine Abfrage',
  more: (count) => `Nicht gezeichnete Reihen: ${count}. Wähle nach Labels aus oder fasse sie mit sum by (…) zusammen.`,
  logs: (from, to) => `Logs von ${from} bis ${to}`,
  logsSince: (from) => `Logs seit ${from}`,
  choose: 'Klicke auf eine Kurve oder Marke, um die Minute um sie herum zu lesen.',
  charts: {
    leader: {
      title: 'Führt etcd',
      note: 'immer nur einer',
      reading:
        'Ein Balken zeigt, wer geführt hat. Ohne Leader lässt sich nichts schreiben. Eine Wahl zwischen zwei Scrapes hinterlässt keine Lücke.',
    },
    disk: {
      title: 'Auf Platte schreiben',
      note: 'langsamstes 1 %',
      reading:
        '99 von 100 Schreibvorgängen ins Log von etcd waren in der letzten Minute schneller. Jede Änderung des Clusters wartet darauf: Eine gute Platte bleibt unter 10 ms. Hier zeigt sich auch ein ausgelasteter Rechner.',
    },
    requests: {
      title: 'API-Anfragen',
      note: 'pro Sekunde',
      reading:
        'Was jeder API-Server beantwortet hat. Still ist es nie: Kubelets und Controller erneuern ihre Leases. Fällt ein Server aus, bekommen die anderen seinen Anteil.',
    },
    pods: {
      title: 'Pods',
      note: 'nach Phase',
      reading:
        'Ein kurzer Anstieg von Pending ist ein Rollout. Bleibt er, passen Pods nirgends hin oder können nicht starten. Ein Pod, der immer wieder abstürzt, zählt als Running.',
    },
    cpu: {
      title: 'CPU',
      note: 'genutzt',
      reading: 'Der Anteil der Zeit, in dem die Kerne der Maschine zu tun hatten. Der Scheduler schaut nicht darauf: Er zählt Requests.',
    },
    memory: {
      title: 'Speicher',
      note: 'genutzt',
      reading:
        'Der Anteil des Speichers der Maschine, der nicht verfügbar ist. Nahe 100 % verdrängt das Kubelet Pods. Eine Lücke heißt: Die Maschine wurde nicht gemessen.',
    },
  },
};
