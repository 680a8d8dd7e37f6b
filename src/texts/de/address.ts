/** The German translation of ../en/address.ts. */
import type { Catalogue } from '../catalogue.ts';

export const address: Catalogue['address'] = {
  refused: (name, value, wanted, instead) => `${name}=${value} in der URL ist ungültig. Erwartet: ${wanted}. Es gilt ${instead}.`,
  wanted: {
    wholeNumber: (least, most) => `eine ganze Zahl von ${least} bis ${most}`,
    number: (least, most) => `eine Zahl von ${least} bis ${most}`,
    choice: (choices) => `eines von ${choices}`,
    flag: 'ja oder nein (1 oder 0)',
    hostNames: 'eine Liste freier Hostnamen (Kleinbuchstaben, Ziffern und Bindestriche)',
    names: 'eine Liste von Namen',
    lines: (most) => `Text in base64url mit höchstens ${most} Zeichen`,
    title: (most) => `ein Titel mit höchstens ${most} Zeichen`,
    clusterName: 'ein Name aus höchstens 63 Kleinbuchstaben, Ziffern und Bindestrichen',
  },
  instead: {
    shape: 'der Wert des gespeicherten Clusters oder die Vorgabe',
    looks: 'die Einstellung dieses Geräts',
    language: 'die Sprache des Browsers',
    nothing: 'kein Wert',
    variant: 'die nächste Variante der Aufgabe',
  },
  taskAndLesson: 'Die URL nennt eine Aufgabe und eine Lektion. Das Lab öffnet die Aufgabe.',
  keepsRemoved:
    'Jeder Cluster verhält sich jetzt wie sein Release. Lösche deshalb keepsRemoved aus der URL. Wenn du etwas brauchst, das Kubernetes nach 1.33 entfernt hat, ergänze kubernetesVersion=1.33.',
  noPanel: (names, there) => `panels=${names} in der URL nennt eine unbekannte Ansicht. Es gibt ${there}.`,
  otherShape: (kept, opened) =>
    `Die Topologie oder Version in der URL passt nicht zu deinem gespeicherten Cluster „${kept}“, deshalb hat das Lab „${opened}“ geöffnet. „${kept}“ bleibt unverändert.`,
  noName: (cluster) => `Zu viele Cluster sind nach „${cluster}“ benannt. Wähle mit cluster=… in der URL einen anderen Namen.`,
  notRun: 'Diese Seite hat Setup-Befehle. Sie wurden nicht ausgeführt, weil dein Cluster schon Arbeit von dir enthalten kann.',
  reviewRun: 'Befehle ansehen',
  notDone: (reason) => `Die Parameter der URL ließen sich nicht anwenden: ${reason}`,
};
