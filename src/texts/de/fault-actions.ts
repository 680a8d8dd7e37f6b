/** The German translation of ../en/fault-actions.ts. */
import type { Catalogue } from '../catalogue.ts';

export const faultActions: Catalogue['faultActions'] = {
  'power-off': { title: 'Ausschalten', does: 'Trennt sofort den Strom. Daten, die noch nicht auf der Festplatte sind, gehen verloren.' },
  'power-on': { title: 'Einschalten', does: 'Startet die Maschine von ihrer Festplatte.' },
  'cut-all-power': {
    title: 'Stromausfall auf allen Maschinen',
    does: 'Die Maschinen verlieren ihren Arbeitsspeicher und booten von ihren Festplatten. etcd behält seine Daten, und Container starten neu.',
  },
  'freeze-machine': { title: 'Einfrieren', does: 'Friert jeden Prozess ein (SIGSTOP).' },
  'thaw-machine': { title: 'Auftauen', does: 'Lässt jeden Prozess weiterlaufen (SIGCONT).' },
  kill: { title: 'Hart beenden', does: 'Beendet den Prozess sofort (SIGKILL). Das Kubelet oder systemd startet ihn neu.' },
  stop: { title: 'Stoppen', does: 'Beendet den Prozess geordnet (SIGTERM).' },
  start: { title: 'Starten', does: 'Startet den Prozess wieder.' },
  freeze: { title: 'Einfrieren', does: 'Friert den Prozess ein (SIGSTOP).' },
  thaw: { title: 'Auftauen', does: 'Lässt den Prozess weiterlaufen (SIGCONT).' },
  isolate: {
    title: 'Maschine isolieren',
    does: 'Trennt ihre Verbindungen zu allen anderen Maschinen, in beide Richtungen. Ihre Prozesse laufen weiter.',
  },
  'cut-link': { title: 'Trennen', does: 'Verwirft alle Pakete in beide Richtungen.' },
  'cut-one-way': {
    title: 'Ausgehenden Traffic blockieren',
    does: 'Verwirft jedes Paket, das diese Maschine sendet. Sie empfängt weiter Pakete.',
  },
  'cut-link-one-way': {
    title: 'Einseitig trennen',
    does: 'Verwirft Pakete von der ersten Maschine zur zweiten. Die Gegenrichtung funktioniert weiter.',
  },
  'slow-links': { title: 'Latenz erhöhen', does: 'Jedes Paket braucht 300 ms länger, in beide Richtungen.' },
  'lossy-links': { title: 'Pakete verwerfen', does: 'Verwirft 30 % der Pakete. TCP sendet sie erneut.' },
  'restore-network': { title: 'Netzwerk wiederherstellen', does: 'Behebt alle Störungen ihrer Verbindungen.' },
  'slow-disk': { title: 'Festplatte verlangsamen', does: 'Jeder Schreibvorgang dauert viel länger. Das verzögert die Commits von etcd.' },
  'full-disk': { title: 'Festplatte füllen', does: 'Jeder Schreibvorgang scheitert: no space left on device.' },
  'read-only-disk': { title: 'Festplatte schreibschützen', does: 'Jeder Schreibvorgang scheitert: read-only file system.' },
  'damaged-disk': {
    title: 'Logdateien beschädigen',
    does: 'Macht das Ende jeder Logdatei unlesbar. etcd bemerkt das beim nächsten Start.',
  },
  'repair-disk': { title: 'Festplatte reparieren', does: 'Behebt die Störung der Festplatte.' },
  'skew-clock': {
    title: 'Uhr verstellen',
    does: 'Stellt die Uhr dieser Maschine bis zum nächsten Start 400 Tage vor. Sie lehnt Zertifikate und Tokens als abgelaufen ab.',
  },
  'correct-clock': { title: 'Uhr richtig stellen', does: 'Die Maschine zeigt wieder dieselbe Zeit wie die anderen.' },
  'expire-control-plane-certificates': {
    title: 'Control-Plane-Zertifikate ablaufen lassen',
    does: 'Die Zertifikate der Control Plane und deiner kubeconfig laufen ab, wie nach einem Jahr ohne Upgrade. Die Kubelets haben ihre selbst erneuert. ssh funktioniert weiter, du kannst die übrigen also mit kubeadm erneuern.',
  },
  'expire-certificates': {
    title: 'Zertifikate ablaufen lassen (auch Kubelets)',
    does: 'Die Zertifikate der Control Plane, der Kubelets und deiner kubeconfig laufen ab, wie in einem Cluster, der monatelang aus war. ssh funktioniert weiter, du kannst sie also mit kubeadm erneuern. Jeder Node braucht außerdem eine neue kubelet.conf.',
  },
  'renew-certificates': {
    title: 'Zertifikate erneuern',
    does: 'Erneuert sie auf allen Maschinen und startet die statischen Pods und die Kubelets neu.',
  },
  'noisy-client': {
    title: 'API mit Anfragen überfluten',
    does: 'Startet eine Anwendung, die große ConfigMaps schneller abfragt, als ein API-Server antworten kann.',
  },
  'remove-noisy-client': { title: 'Anfrageflut beenden', does: 'Löscht den Namespace noisy-client mit seinem gesamten Inhalt.' },
};
