/** The German translation of ../en/files.ts. */
import type { Catalogue } from '../catalogue.ts';
import { decimal } from './decimal.ts';
import { counted } from '../counted.ts';

const into = (folder: string): string => (folder === '~' ? 'in dein Home-Verzeichnis' : `nach ${folder}`);
const inside = (folder: string): string => (folder === '~' ? 'im Home-Verzeichnis' : `in ${folder}`);

export const files: Catalogue['files'] = {
  title: 'Home-Verzeichnis',
  back: 'Alle Dateien',
  toEditor: 'Editor',
  empty: 'Dieser Ordner ist leer.',
  hint: 'Zieh Dateien, Ordner oder ein ZIP-Archiv irgendwo auf die Seite.',
  inLesson:
    'Dieser Cluster wird nicht gespeichert, ein Neuladen löscht also seine Dateien. Wenn du die Lektion oder Aufgabe verlässt, kommen sie zu „Gerettete Dateien“.',
  notListed: (reason) => `Die Dateien konnten nicht aufgelistet werden: ${reason}`,
  showMore: (count) => `Mehr anzeigen (noch ${count})`,
  actionsFor: (name) => `Aktionen für ${name}`,
  size: (amount, unit) => `${decimal(amount)} ${unit}`,
  link: 'Link',
  uploadFiles: 'Dateien hochladen',
  uploadFolder: 'Ordner hochladen',
  newFile: 'Neue Datei',
  newFolder: 'Neuer Ordner',
  download: 'Herunterladen',
  downloadZip: 'Als ZIP herunterladen',
  rename: 'Umbenennen',
  delete: 'Löschen',
  create: 'Erstellen',
  newFileIn: (folder) => `Neue Datei ${inside(folder)}`,
  newFolderIn: (folder) => `Neuer Ordner ${inside(folder)}`,
  renameTitle: (path) => `${path} umbenennen`,
  deleteTitle: (path) => `${path} löschen?`,
  deleteFolder: 'Der gesamte Inhalt des Ordners wird mit gelöscht.',
  steps: {
    upload: (folder) => `Upload ${into(folder)}`,
    create: (path) => `${path} erstellen`,
    delete: (path) => `${path} löschen`,
  },
  created: (path) => `${path} wurde erstellt.`,
  renamed: (path) => `In ${path} umbenannt.`,
  deleted: (path) => `${path} wurde gelöscht.`,
  outsideHome: 'Gib einen Namen oder einen Pfad innerhalb des Home-Verzeichnisses ein.',
  dropHere: (folder) => `Loslassen, um ${into(folder)} hochzuladen`,
  noDrop: 'In dieses Lab kannst du keine Dateien hochladen.',
  notStarted: 'Die Maschine ist noch nicht gestartet. Versuch es gleich noch einmal.',
  otherCluster: 'Inzwischen ist ein anderer Cluster geöffnet.',
  uploading: 'Wird hochgeladen …',
  uploadedOne: (path) => `${path} wurde hochgeladen.`,
  uploaded: (count, folder) =>
    count === 0 ? 'Der Upload enthielt keine neuen Dateien.' : `${counted(count, 'Datei', 'Dateien')} ${into(folder)} hochgeladen.`,
  notUploaded: (reason) => `Es wurde nichts hochgeladen. ${reason}`,
  replaceTitle: (count) => (count === 1 ? 'Vorhandene Datei ersetzen?' : `${count} vorhandene Dateien ersetzen?`),
  andMore: (count) => `und ${count} weitere`,
  replace: 'Ersetzen',
  skip: 'Vorhandene überspringen',
  tooLarge: (path, mebibytes) =>
    `${path} ist zu groß. Ein Upload darf insgesamt ${mebibytes} MiB umfassen; bei einem ZIP-Archiv zählt die entpackte Größe.`,
  tooMany: (count) => `Ein Upload darf höchstens ${count} Dateien und Ordner enthalten.`,
  refusals: {
    ENOENT: (path) => `${path} existiert nicht.`,
    EEXIST: (path) => `${path} existiert bereits.`,
    EISDIR: (path) => `${path} ist ein Ordner, deshalb kann keine Datei so heißen.`,
    ENOTDIR: (path) => `${path} ist eine Datei, deshalb kann kein Ordner so heißen.`,
    EINVAL: (path) => `${path} ist kein gültiges Ziel.`,
    ENAMETOOLONG: (path) => `Der Pfad ${path} ist zu lang.`,
    ENOSPC: () => 'Die Festplatte ist voll.',
    EROFS: () => 'Die Festplatte ist schreibgeschützt.',
    OUTSIDE: (path) => `Der Eintrag ${path} würde außerhalb seines Ordners gespeichert.`,
    LINK: (path) => `${path} ist ein symbolischer Link oder führt über einen. Uploads erstellen keine Links und folgen ihnen nicht.`,
    DUPLICATE: (path) => `Der Upload enthält zwei Dateien mit dem Namen ${path}.`,
    ZIP_DAMAGED: (path) => `${path} ist beschädigt oder kein ZIP-Archiv.`,
    ZIP_ENCRYPTED: (path) => `${path} ist mit einem Passwort geschützt. Entpacke das Archiv auf deinem Gerät und lade den Ordner hoch.`,
    ZIP_METHOD: (path) =>
      `${path} nutzt ein Kompressionsverfahren, das das Lab nicht lesen kann. Entpacke das Archiv auf deinem Gerät und lade den Ordner hoch.`,
  },
};
