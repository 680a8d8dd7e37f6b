/** The German translation of ../en/replay.ts. */
import type { Catalogue } from '../catalogue.ts';
import { decimal } from './decimal.ts';
import { counted } from '../counted.ts';
import { statusText } from '../en/replay.ts';

type Tally = Parameters<Catalogue['replay']['election']['stored']>[2];

const words = (label: string, title: string, caption: string): { label: string; title: string; caption: string } => ({
  label,
  title,
  caption,
});
// eslint-disable-next-line no-restricted-globals -- the list is for the user, and no cluster depends on it
const list = (names: readonly string[]): string => new Intl.ListFormat('de').format(names);
const seconds = (ms: number): string => decimal(Number((ms / 1_000).toFixed(2)));
const share = ({ agreed, voters, hasQuorum }: Tally): string => `${agreed} von ${voters}, ${hasQuorum ? 'ein Quorum' : 'noch kein Quorum'}`;

const causes = {
  off: (leader: string) => `${leader} hat keinen Strom mehr.`,
  stopped: (leader: string) => `etcd auf ${leader} läuft nicht mehr.`,
  cutOff: (leader: string) => `${leader} ist von den anderen Membern getrennt.`,
  leader: (leader: string) => `Die Heartbeats von ${leader} kommen nicht mehr an.`,
};

export const replay: Catalogue['replay'] = {
  player: {
    label: 'Wiedergabe',
    back: 'Zurück zum Cluster',
    backToLesson: 'Zurück zur Lektion',
    recordedAt: (time, isPaused) => `Aufgezeichnet um ${time} · der Cluster ${isPaused ? 'ist angehalten' : 'läuft'}`,
    recordings: 'Aufzeichnungen',
    kinds: { election: 'Leader-Wahl', request: 'Anfrage' },
    messages: 'Nachrichten',
    caption: 'Erklärung',
    position: (number, all) => `${number} von ${all}`,
    time: (ms) => decimal(ms < 100 ? `${Number(ms.toFixed(1))} ms` : `${(ms / 1_000).toFixed(ms < 10_000 ? 3 : 1)} s`),
    route: (from, to, isLost = false) => `von ${from} an ${to}${isLost ? ', nicht zugestellt' : ''}`,
    notDelivered: 'nicht zugestellt',
    machines: (machines) => `${machines} Member`,
    raw: 'Rohdaten:',
    help: 'Gestrichelte Pfeile kommen noch. Klicke auf einen Pfeil, um dorthin zu springen. Die Zeilen haben gleiche Abstände; die echten Zeiten stehen links.',
    previous: 'Vorige',
    play: 'Abspielen',
    pause: 'Pause',
    next: 'Nächste',
    speed: 'Tempo der Wiedergabe',
    perMessage: (each) => `${each} s pro Nachricht`,
    waiting: {
      election: 'Die Leader-Wahl wird aufgezeichnet. Danach öffnet sich die Wiedergabe.',
      request: 'Die Anfrage wird aufgezeichnet. Die Wiedergabe öffnet sich, sobald der Cluster reagiert hat.',
    },
    example: (command) => `Ein Beispiel wird aufgezeichnet: \`${command}\``,
    resumeTime: 'Die Zeit ist angehalten. Setze sie fort, damit es weitergeht.',
    none: {
      election:
        'Bisher wurde keine Leader-Wahl aufgezeichnet. Schalte in einem Cluster mit mindestens drei etcd-Membern den Leader aus, um eine auszulösen.',
      request: 'Bisher wurde keine Anfrage aufgezeichnet. Führe einen kubectl-Befehl aus und öffne die Wiedergabe dann erneut.',
    },
    exampleFailed: (reason) => `Das Beispiel ist fehlgeschlagen: ${reason}`,
    showNow: 'Jetzt anzeigen',
    runExample: 'Beispiel ausführen',
    replayRequest: 'Schritt für Schritt ansehen',
    cancel: 'Abbrechen',
    close: 'Schließen',
  },
  lanes: {
    client: 'Client',
    balancer: 'Load Balancer',
    apiServer: 'API-Server',
    extension: 'Extension-Server',
    etcd: 'etcd',
    leader: 'etcd-Leader',
    followers: 'etcd-Follower',
    controllers: 'Controller',
    scheduler: 'Scheduler',
    kubelet: 'Kubelet',
    runtime: 'containerd',
  },
  election: {
    titleWon: (ms) =>
      `Ein neuer Leader in ${ms < 100 ? `${Math.max(1, Math.round(ms))} ms` : `${decimal((ms / 1_000).toFixed(1))} Sekunden`}`,
    titleOpen: 'Eine Wahl ohne Gewinner',
    phases: {
      silence: 'Kein Heartbeat',
      handover: 'Übergabe',
      preVote: 'Pre-Vote',
      vote: 'Wahl',
      append: 'Append',
      write: 'Erster Schreibvorgang',
    },
    roles: {
      leader: 'Leader',
      follower: 'Follower',
      preCandidate: 'Pre-Candidate',
      candidate: 'Kandidat',
      off: 'ausgeschaltet',
      stopped: 'läuft nicht',
      cutOff: 'getrennt',
      unreachable: 'unerreichbar',
    },
    notes: { timeout: 'Timeout läuft ab', candidate: 'wird Kandidat', leader: 'wird Leader' },
    noHeartbeat: 'kein Heartbeat',
    lost: (members) => (members.length > 0 ? `Bei ${list(members)} kommt die Nachricht nicht an.` : ''),
    ignored: (members) =>
      `Von ${list(members)} kommt keine Antwort: Ein Member, das kürzlich von einem Leader gehört hat, ignoriert die Anfrage.`,
    lastHeartbeat: (leader, term) =>
      words(
        'Letzter Heartbeat',
        `Noch ist ${leader} der Leader`,
        `Der Leader von Term ${term} sendet Heartbeats an seine Follower. Jeder Heartbeat setzt deren Election-Timer zurück.`,
      ),
    silence: (leader, cause, timeoutMs) =>
      words(
        'Kein Heartbeat',
        'Die Heartbeats bleiben aus',
        `${causes[cause](leader)} Jeder Follower wartet sein Election-Timeout ab, eine zufällige Zeit zwischen ${seconds(timeoutMs)} und ${seconds(2 * timeoutMs)}\u00a0s, damit nicht alle gleichzeitig kandidieren.`,
      ),
    handover: (leader, target) =>
      words(
        'Timeout jetzt',
        `${leader} übergibt die Leader-Rolle`,
        `Der Leader fordert ${target} auf, sofort eine Wahl zu starten. So muss der Cluster kein Timeout abwarten.`,
      ),
    stepDown: (leader) =>
      words(
        'tritt zurück',
        `${leader} tritt zurück`,
        'Das Member hat ein ganzes Election-Timeout lang kein Quorum erreicht und gibt deshalb die Leader-Rolle auf.',
      ),
    preVote: (member, term) =>
      words(
        'Pre-Vote-Anfrage',
        `${member} prüft seine Chancen`,
        `Das Member hört keinen Leader und fragt, ob die anderen es in Term ${term} wählen würden. Ein Pre-Vote ändert den Term nicht.`,
      ),
    retries: (ms) =>
      words(
        'versucht es weiter',
        'Kein Pre-Vote kommt an',
        `Die Anfragen wiederholen sich nach jedem Election-Timeout, in dieser Aufzeichnung ${Math.round(ms / 1_000)}\u00a0s lang. Ohne Quorum kann kein Member Leader werden.`,
      ),
    preVoteGranted: (voter, candidate, tally) =>
      words(
        'Pre-Vote erteilt',
        `${voter} würde zustimmen`,
        `Dieses Member hat auch keinen Leader, und das Log auf ${candidate} ist mindestens so aktuell wie sein eigenes. Mit ${candidate} sind das ${share(tally)}.`,
      ),
    preVoteRefused: (voter, candidate) =>
      words(
        'Pre-Vote abgelehnt',
        `${voter} würde nicht zustimmen`,
        `Ein Member lehnt ab, wenn sein Log aktueller ist als das auf ${candidate} oder wenn es diesen Term schon erreicht hat.`,
      ),
    vote: (candidate, term) =>
      words(
        `Wahlanfrage, Term ${term}`,
        `${candidate} startet die Wahl`,
        `Das Member wird Kandidat, beginnt Term ${term}, stimmt für sich selbst und bittet die anderen um ihre Stimmen.`,
      ),
    voteGranted: (voter, candidate, tally) =>
      words('Stimme erteilt', `${voter} stimmt für ${candidate}`, `Jedes Member hat eine Stimme pro Term. Das sind ${share(tally)}.`),
    voteRefused: (voter, candidate) =>
      words(
        'Stimme verweigert',
        `${voter} stimmt nicht für ${candidate}`,
        'Ein Member lehnt ab, wenn es in diesem Term schon abgestimmt hat oder wenn sein Log aktueller ist als das des Kandidaten.',
      ),
    won: (voter, leader, term, tally) =>
      words(
        'Stimme erteilt',
        `${leader} gewinnt die Wahl`,
        `Das Member auf ${voter} stimmt zu. Mit der eigenen Stimme sind das ${share(tally)}. ${leader} ist jetzt Leader von Term ${term}.`,
      ),
    appendEmpty: (leader, term, others) =>
      words(
        others > 0 ? `Append: ${others + 1} Einträge` : 'Append: leerer Eintrag',
        `${leader} gibt seinen Term bekannt`,
        `Ein neuer Leader repliziert zuerst einen leeren Log-Eintrag für Term ${term}. Mit ihm werden auch alle früheren Einträge committed.${others > 0 ? ` Diese Nachricht enthält außerdem ${counted(others, 'weiteren Eintrag', 'weitere Einträge')}.` : ''}`,
      ),
    appendRefused: (follower) =>
      words(
        'Append abgelehnt',
        `Das Log auf ${follower} passt noch nicht`,
        'Dem Follower fehlt der vorherige Eintrag. Der Leader versucht es ab einer früheren Stelle seines Logs erneut.',
      ),
    stored: (follower, index, tally) =>
      words(
        `Auf ${tally.agreed} von ${tally.voters} gespeichert`,
        `${follower} hat Eintrag ${index} gespeichert`,
        `Das Member antwortet erst, wenn der Eintrag auf seiner Festplatte ist. Das sind ${share(tally)}${tally.hasQuorum ? ', also ist der Eintrag committed' : ''}.`,
      ),
    heartbeat: (leader, term) =>
      words(
        `Heartbeat, Term ${term}`,
        'Die Heartbeats sind zurück',
        `Jetzt sendet ${leader} die Heartbeats. Sie verhindern, dass die Follower eine neue Wahl starten.`,
      ),
    heartbeatReply: (follower) =>
      words('Heartbeat-Antwort', `${follower} antwortet`, 'An diesen Antworten erkennt der Leader, dass er noch ein Quorum erreicht.'),
    write: (client, member, hasWaited) =>
      words(
        'Schreiben',
        hasWaited ? 'Ein Schreibvorgang muss warten' : `Der ${client} schreibt`,
        hasWaited
          ? `Der ${client} sendet einen Schreibvorgang an das Member auf ${member}. etcd kann ihn erst committen, wenn es einen Leader gibt.`
          : `Die Anfrage geht an das Member auf ${member}. Sie ist der erste Schreibvorgang seit der Wahl.`,
      ),
    forward: (follower, leader) =>
      words(
        'Weiterleiten',
        `${follower} leitet den Schreibvorgang weiter`,
        `Nur der Leader darf Einträge an das Log anhängen. Deshalb geht die Anfrage an ${leader}.`,
      ),
    appendWrite: (leader, index) =>
      words(
        'Append: die Änderung',
        `${leader} repliziert die Änderung`,
        `Der Leader hängt sie als Eintrag ${index} an sein Log an und sendet sie an seine Follower.`,
      ),
    written: (client) =>
      words(
        'Schreiben gelingt',
        'etcd nimmt wieder Änderungen an',
        `Ein Quorum hat die Änderung gespeichert, also bekommt der ${client} seine Antwort.`,
      ),
  },
  request: {
    phases: { request: 'Anfrage', apiServer: 'API-Server', etcd: 'etcd', controllers: 'Controller', scheduler: 'Scheduler', node: 'Node' },
    unanswered: (program) =>
      words(
        'Keine Antwort',
        'Kein API-Server hat diesen Befehl bearbeitet',
        `${program} hat keine Anfrage gesendet oder keinen API-Server erreicht.`,
      ),
    send: (program, method, path, others) =>
      words(
        `${method}-Anfrage`,
        `${program} sendet eine HTTP-Anfrage`,
        `Aus dem Befehl wird ein REST-Aufruf: \`${method} ${path}\`.${others > 0 ? ` Die Wiedergabe lässt ${counted(others, 'weitere Anfrage', 'weitere Anfragen')} aus.` : ''}`,
      ),
    balance: { label: 'Weiterleiten', title: 'Der Load Balancer wählt einen API-Server' },
    aggregate: { label: 'Weiterleiten', title: 'Ein anderer Server stellt diese API bereit' },
    extension: { label: 'Antwort', title: 'Der Extension-API-Server antwortet' },
    read: { label: 'Lesen', title: 'Der API-Server liest aus etcd' },
    transaction: (member) =>
      words(
        'Transaktion',
        'Der API-Server schreibt in etcd',
        `Er sendet die Änderung an das etcd-Member auf ${member}. Keine andere Komponente spricht mit etcd.`,
      ),
    forward: { label: 'Weiterleiten', title: 'Ein Follower leitet die Änderung weiter' },
    append: (index) => ({ label: `Append: Eintrag ${index}`, title: 'Der Leader hängt die Änderung an sein Log an' }),
    stored: (followers) =>
      words(
        'Gespeichert',
        'Die Follower speichern den Eintrag',
        `etcd auf ${list(followers)} schreibt den Eintrag auf die Festplatte und bestätigt ihn dann.`,
      ),
    commit: (revision) => ({ label: `Revision ${revision}`, title: 'Die Änderung ist committed' }),
    respond: (program, code, isStored) =>
      words(
        statusText(code),
        code < 400 ? `${program} bekommt seine Antwort` : 'Die Anfrage schlägt fehl',
        code < 400 && isStored
          ? 'Die Antwort bedeutet, dass die Änderung in etcd gespeichert ist. Andere Komponenten reagieren erst danach.'
          : `Der API-Server antwortet mit \`${statusText(code)}\`.`,
      ),
    reconcile: (controller, object) => ({ label: `Watch: ${object.split('/').at(-1)}`, title: `Der ${controller} reagiert` }),
    write: (verb, resource) => ({ label: `${verb} ${resource}`, title: 'Der Controller schreibt über den API-Server' }),
    schedule: { label: 'Watch: neuer Pod', title: 'Der Scheduler sucht einen Node' },
    bind: { label: 'Binding', title: 'Der Pod wird an seinen Node gebunden' },
    sync: (node) => ({ label: 'Watch: Pod zugewiesen', title: `Das Kubelet auf ${node} übernimmt` }),
    runtime: {
      RunPodSandbox: 'Der Pod bekommt seine Sandbox',
      PullImage: 'Die Runtime lädt das Image',
      StartContainer: 'Der Container startet',
    },
    status: { label: 'Pod-Status', title: 'Das Kubelet meldet den Status' },
  },
};
