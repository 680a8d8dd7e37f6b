/** Was die Seite zu ihrer Adresse sagt: Werte, die sie nicht versteht, und was sie nicht ändern können. */
import type { Catalogue } from '../catalogue.ts';

export const address: Catalogue['address'] = {
  refused: (name, value, wanted, instead) => `${name}=${value} in der Adresse passt nicht. Erwartet: ${wanted}. Es gilt ${instead}.`,
  wanted: {
    wholeNumber: (least, most) => `eine ganze Zahl von ${least} bis ${most}`,
    number: (least, most) => `eine Zahl von ${least} bis ${most}`,
    choice: (choices) => `eines von ${choices}`,
    flag: 'ja oder nein (1 oder 0)',
    names: 'eine Liste von Namen',
    lines: (most) => `Text in base64url mit höchstens ${most} Zeichen`,
    clusterName: 'ein Name aus höchstens 63 Kleinbuchstaben, Ziffern und Bindestrichen',
  },
  instead: {
    shape: 'der Wert des gespeicherten Clusters oder die Vorgabe',
    looks: 'die Einstellung dieses Geräts',
    language: 'die Sprache des Browsers',
    nothing: 'nichts',
  },
  noPanel: (names, there) => `panels=${names} in der Adresse: So eine Ansicht gibt es nicht (es gibt ${there}).`,
  otherShape: (kept, opened) =>
    `Die Adresse verlangt eine andere Form, als der gespeicherte Cluster „${kept}“ hat. Dies ist „${opened}“; „${kept}“ bleibt erhalten.`,
  noName: (cluster) => `Neben „${cluster}“ gibt es zu viele Cluster. Nenne einen anderen (cluster=…).`,
  notRun: (cluster) =>
    `Die Befehle in der Adresse liefen nicht: Der Cluster „${cluster}“ war schon in Gebrauch. Ein neuer Name (cluster=…) gibt einen frischen.`,
  notDone: (reason) => `Was die Adresse verlangt, ging nicht: ${reason}`,
};
