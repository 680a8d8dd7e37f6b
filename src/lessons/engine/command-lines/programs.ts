/**
 * The subcommands, shorthands and Boolean flags needed to parse the lessons' commands. They duplicate each program's own definitions,
 * which are bundled with code that the page doesn't load. A test keeps the kubectl entry in sync with kubectl's definitions.
 */
import { declareFlags, type FlagSpec } from '#stdlib';

export interface Grammar {
  readonly flags: readonly FlagSpec[];
  /** Flags by subcommand, which take precedence over the program's general flags. */
  readonly flagsAfter?: ReadonlyMap<string, readonly FlagSpec[]>;
  readonly verbs: readonly string[];
  /** The subcommands that have subcommands of their own. */
  readonly groups: readonly string[];
}

export const namesIn = (text: string): string[] => text.match(/\S+/g) ?? [];

const grammar = (bool: string, string = '', verbs = '', groups = ''): Grammar => ({
  flags: declareFlags({ bool, string }),
  verbs: namesIn(`${verbs} ${groups}`),
  groups: namesIn(groups),
});

const KUBECTL = grammar(
  `all all-containers all-namespaces,A all-pods attach client command current delete-emptydir-data disable-eviction embed-certs expose force
   force-conflicts help,h ignore-daemonsets ignore-not-found insecure-skip-tls-verify list local minify no-headers now overwrite quiet,q
   recursive,R rm save-config server-side show-kind show-labels show-managed-fields stdin,i timestamps tty,t wait watch,w watch-only`,
  'container,c env,e filename,f kustomize,k label-columns,L namespace,n output,o patch,p replicas,r selector,l server,s v,v',
  `get describe create apply delete edit patch replace run expose scale autoscale label annotate taint drain cordon uncordon logs exec cp
   attach debug top wait explain events diff proxy port-forward kustomize version api-resources api-versions cluster-info`,
  'set rollout config auth certificate',
);

export const GRAMMARS: ReadonlyMap<string, Grammar> = new Map(
  Object.entries({
    kubectl: {
      ...KUBECTL,
      flags: [...KUBECTL.flags, { name: 'dry-run', type: 'string' as const, bare: 'client' }],
      flagsAfter: new Map([
        ['logs', declareFlags({ bool: 'follow,f previous,p prefix' })],
        ['run', declareFlags({ string: 'labels,l' })],
        ['expose', declareFlags({ string: 'labels,l' })],
        ['set', declareFlags({ string: 'containers,c' })],
        ['proxy', declareFlags({ string: 'port,p' })],
        ['config', declareFlags({ bool: 'raw flatten' })],
      ]),
    },
    helm: grammar(
      'all,a all-namespaces,A atomic create-namespace debug dry-run help,h install,i reset-values reuse-values versions wait',
      'namespace,n output,o values,f',
      'install upgrade uninstall rollback history list status template lint version',
      'repo show get search',
    ),
    etcdctl: grammar(
      'cluster count-only from-key help,h keys-only learner physical prefix prev-kv print-value-only',
      'write-out,w',
      'get put del watch txn compaction defrag move-leader version',
      'member endpoint snapshot alarm lease',
    ),
    etcdutl: grammar('help,h mark-compacted skip-hash-check', 'write-out,w', 'defrag', 'snapshot'),
    kubeadm: grammar(
      'control-plane dry-run force,f help,h print-join-command upload-certs yes,y',
      'output,o v,v',
      'init join reset version',
      'upgrade token certs config',
    ),
    crictl: grammar('all,a help,h latest,l quiet,q', 'output,o', 'ps pods images logs inspect inspectp pull run runp start stop rm exec'),
    systemctl: grammar(
      'all,a full,l help,h no-pager now quiet,q',
      'lines,n',
      'start stop restart enable disable status cat show is-active is-enabled daemon-reload',
    ),
    journalctl: grammar('boot,b catalog,x follow,f no-pager pager-end,e reverse,r', 'grep,g lines,n output,o priority,p unit,u'),
    'apt-get': grammar('allow-change-held-packages allow-downgrades quiet,q yes,y', '', 'update install upgrade remove list show'),
    'apt-mark': grammar('', '', 'hold unhold showhold'),
    'apt-cache': grammar('', '', 'madison policy show search'),
    curl: grammar(
      'fail,f head,I include,i insecure,k location,L show-error,S silent,s verbose,v',
      'data,d header,H max-time,m output,o request,X write-out,w',
    ),
    wget: grammar('quiet,q server-response,S spider', 'output-document,O timeout,T'),
    openssl: grammar(''),
    base64: grammar('decode,d', 'wrap,w'),
    head: grammar('', 'bytes,c lines,n'),
    tail: grammar('follow,f', 'bytes,c lines,n'),
    grep: grammar(
      'count,c extended-regexp,E fixed-strings,F ignore-case,i invert-match,v line-number,n only-matching,o quiet,q recursive,r word-regexp,w',
      'after-context,A before-context,B context,C max-count,m regexp,e',
    ),
  }),
);

export const PROGRAM_ALIASES: ReadonlyMap<string, string> = new Map(
  Object.entries({ k: 'kubectl', apt: 'apt-get', '.': 'source', bash: 'sh' }),
);

/** The programs that change nothing. READING_VERBS lists the subcommands that change nothing. */
export const READING_PROGRAMS = namesIn(`cat ls pwd cd clear man less more head tail grep awk cut sort uniq wc tr column jq yq base64 echo
  printf find diff which history sleep date hostname whoami id env printenv ps ss ip df free nslookup dig ping wget journalctl iptables-save
  apt-cache dpkg watch seq test [ true exit logout ssh alias stat tree du uname uptime dmesg lsmod netstat getent strings hexdump xxd nl type jobs
  top iostat pidstat`);
export const READING_VERBS =
  namesIn(`get describe logs top explain events diff wait kustomize version api-resources api-versions cluster-info
  history status can-i whoami view get-contexts current-context list show search template lint watch endpoint plan check-expiration ps pods
  images inspect inspectp cat is-active is-enabled showhold`);
