/**
 * Facts about the lab's programs, for code that must not load their declarations: the page, live.js, apt and a machine's boot.
 * `npm run programs` generates this file. To change it, edit a declaration, as described in src/os/shell/declaration.ts.
 */
import type { FlagNames } from '#stdlib';

/** The programs in a node's shell. */
export const NODE_PROGRAM_NAMES = `[ aa-status add-apt-repository adduser apk apparmor_parser apparmor_status apt apt-add-repository
    apt-cache apt-get apt-key apt-mark arch arp awk base64 basename bash bc benchmark bridge calicoctl
    cat cfssl cfssljson chgrp chmod chown chpasswd chroot cilium cksum clear cmp column comm conntrack
    cp crictl ctr curl cut date dd df diff dig dirname dmesg download dpkg du echo edit egrep env
    envsubst etcdctl etcdutl expand expr factor fallocate false file find fold free getent git gpg grep
    groupadd groupdel groups gunzip gzip halt hd head helm hexdump host hostname hostnamectl htpasswd id
    ifconfig install iostat ip iptables iptables-restore iptables-save ipvsadm join journalctl jq k kill
    killall kubeadm kubectl less ln logname ls lsb_release lscpu lsmod lsof man md5sum mkdir mkswap
    mktemp modprobe more mount mountpoint mpstat mv nano nc ncat netcat netstat nft nice nl nohup nproc
    nslookup od openssl pager passwd paste pgrep pidof pidstat ping pkill poweroff printenv printf ps
    pwd readlink realpath reboot reset rev rm rmdir rmmod route scp sed seq service setsid sh sha1sum
    sha256sum sha512sum shuf shutdown sleep socat sort split ss ssh ssh-add ssh-agent ssh-copy-id
    ssh-keygen ssh-keyscan sshpass stat stdbuf strings stty su sudo swapoff swapon sync sysctl systemctl
    tac tail tar tcpdump tee telnet test time timedatectl timeout top touch tput tr traceroute tree true
    truncate tty ufw umount uname unexpand uniq unlink unzip uptime useradd userdel usermod vi vim
    vmstat w watch wc wget whereis which whoami xargs xxd yes yq zcat`;

export const PROGRAMS_BY_PACKAGE: Readonly<Record<string, readonly string[]>> = {
  'apache2-utils': ['htpasswd'],
  apparmor: ['aa-status', 'apparmor_parser', 'apparmor_status'],
  apt: ['apt', 'apt-cache', 'apt-get', 'apt-key', 'apt-mark'],
  bash: ['bash'],
  bc: ['bc'],
  binutils: ['strings'],
  bsdextrautils: ['column', 'hd', 'hexdump'],
  conntrack: ['conntrack'],
  coreutils: ['cat', 'chmod', 'cp', 'cut', 'head', 'install', 'ln', 'ls', 'mkdir', 'mv', 'rm', 'sha256sum', 'sort', 'tail', 'tee'],
  'cri-tools': ['crictl'],
  curl: ['curl'],
  diffutils: ['cmp', 'diff'],
  dnsutils: ['dig', 'host', 'nslookup'],
  dpkg: ['dpkg'],
  'etcd-client': ['etcdctl', 'etcdutl'],
  file: ['file'],
  findutils: ['find', 'xargs'],
  'gettext-base': ['envsubst'],
  git: ['git'],
  'golang-cfssl': ['cfssl', 'cfssljson'],
  gpg: ['gpg'],
  grep: ['egrep', 'grep'],
  gzip: ['gunzip', 'gzip', 'zcat'],
  iproute2: ['bridge', 'ip', 'ss'],
  iptables: ['iptables', 'iptables-restore', 'iptables-save'],
  'iputils-ping': ['ping'],
  ipvsadm: ['ipvsadm'],
  jq: ['jq'],
  kmod: ['lsmod', 'modprobe', 'rmmod'],
  kubeadm: ['kubeadm'],
  kubectl: ['k', 'kubectl'],
  less: ['less'],
  'lsb-release': ['lsb_release'],
  lsof: ['lsof'],
  'man-db': ['man'],
  mawk: ['awk'],
  nano: ['nano'],
  'net-tools': ['arp', 'ifconfig', 'netstat', 'route'],
  'netcat-openbsd': ['nc', 'ncat', 'netcat'],
  nftables: ['nft'],
  'openssh-client': ['scp', 'ssh', 'ssh-add', 'ssh-agent', 'ssh-copy-id', 'ssh-keygen', 'ssh-keyscan'],
  openssl: ['openssl'],
  procps: ['free', 'kill', 'pgrep', 'pkill', 'ps', 'sysctl', 'top', 'uptime', 'vmstat', 'w', 'watch'],
  psmisc: ['killall'],
  sed: ['sed'],
  socat: ['socat'],
  'software-properties-common': ['add-apt-repository', 'apt-add-repository'],
  sshpass: ['sshpass'],
  sudo: ['sudo'],
  sysstat: ['iostat', 'mpstat', 'pidstat'],
  systemd: ['journalctl', 'systemctl'],
  tar: ['tar'],
  tcpdump: ['tcpdump'],
  telnet: ['telnet'],
  traceroute: ['traceroute'],
  tree: ['tree'],
  ufw: ['ufw'],
  unzip: ['unzip'],
  'util-linux': ['mount', 'umount'],
  vim: ['vi', 'vim'],
  wget: ['wget'],
  xxd: ['xxd'],
  yq: ['yq'],
};

/** The programs by their `inText`. */
export const NAMES_IN_TEXT = {
  program: `awk base64 bash cat chmod chown clear cp curl df diff dig dmesg dpkg du echo egrep env envsubst gpg
    grep gunzip gzip hostname htpasswd ifconfig iptables iptables-save jq kill killall ln ls lsmod lsof
    md5sum mkdir modprobe mv nano nc netstat nohup nslookup ping pkill printenv printf ps psql pwd rm
    rmdir scp sed seq sh sha256sum sleep ss ssh ssh-keygen su sudo swapoff tail tar tcpdump tee telnet
    touch tr traceroute umount uname unzip uptime useradd usermod vi vim wc wget which whoami xargs yq`,
  tool: `apk apt apt-cache apt-get apt-key apt-mark ctr docker git helm k kubeadm kubectl kustomize minikube
    openssl podman`,
  word: `cut date dd find free head host id install ip less man more mount mysql sort stat test time timeout
    top tree watch`,
} as const;

/** The programs that change nothing. */
export const READING_PROGRAM_NAMES = `[ apt-cache awk base64 cat clear column cut date df diff dig dmesg dpkg du echo env file find free
    getent grep head hexdump hostname id iostat ip iptables-save journalctl jq less ls lsmod man more
    mpstat netstat nl nslookup pidstat ping printenv printf ps pwd seq sleep sort ss ssh stat strings
    tail test top tr tree true uname uniq uptime vmstat w watch wc wget which whoami xxd yq`;

/** The flags that are Boolean or have a shorthand. Any other flag can be read without knowing it. */
export interface ProgramFlags {
  readonly general: FlagNames;
  /** The flags that mean something else after a subcommand. */
  readonly after?: Readonly<Record<string, FlagNames>>;
}

export const FLAGS_BY_PROGRAM: Readonly<Record<string, ProgramFlags>> = {
  'apt-cache': {
    general: {
      bool: `all-versions,a allow-change-held-packages allow-downgrades allow-insecure-repositories
    allow-releaseinfo-change allow-remove-essential allow-unauthenticated assume-no assume-yes
    auto-remove autoremove download-only,d dry-run error-on fix-broken,f fix-missing,m force-yes help,h
    ignore-hold ignore-missing install-recommends install-suggests installed just-print no-act
    no-install-recommends no-install-suggests no-remove no-upgrade only-upgrade purge quiet,q recon,s
    reinstall show-progress show-upgraded,u silent simulate upgradable upgradeable verbose-versions,V
    version,v with-new-pkgs yes,y`,
      string: `option,o target-release,t`,
    },
  },
  'apt-get': {
    general: {
      bool: `all-versions,a allow-change-held-packages allow-downgrades allow-insecure-repositories
    allow-releaseinfo-change allow-remove-essential allow-unauthenticated assume-no assume-yes
    auto-remove autoremove download-only,d dry-run error-on fix-broken,f fix-missing,m force-yes help,h
    ignore-hold ignore-missing install-recommends install-suggests installed just-print no-act
    no-install-recommends no-install-suggests no-remove no-upgrade only-upgrade purge quiet,q recon,s
    reinstall show-progress show-upgraded,u silent simulate upgradable upgradeable verbose-versions,V
    version,v with-new-pkgs yes,y`,
      string: `option,o target-release,t`,
    },
  },
  'apt-mark': {
    general: {
      bool: `all-versions,a allow-change-held-packages allow-downgrades allow-insecure-repositories
    allow-releaseinfo-change allow-remove-essential allow-unauthenticated assume-no assume-yes
    auto-remove autoremove download-only,d dry-run error-on fix-broken,f fix-missing,m force-yes help,h
    ignore-hold ignore-missing install-recommends install-suggests installed just-print no-act
    no-install-recommends no-install-suggests no-remove no-upgrade only-upgrade purge quiet,q recon,s
    reinstall show-progress show-upgraded,u silent simulate upgradable upgradeable verbose-versions,V
    version,v with-new-pkgs yes,y`,
      string: `option,o target-release,t`,
    },
  },
  base64: { general: { bool: `decode,d ignore-garbage,i`, string: `wrap,w` } },
  crictl: {
    general: {
      bool: `all,a digests force,f help,h interactive,i latest,l no-trunc quiet,q resolve-image-path,r tty,t
    verbose,v`,
      string: `last,n output,o pod,p state,s`,
    },
    after: {
      exec: { bool: `sync,s` },
      logs: { bool: `follow,f previous,p timestamps,t`, string: `stream,s tail,n` },
      rmi: { bool: `prune,q` },
      stats: { string: `seconds,s` },
      stop: { string: `timeout,t` },
    },
  },
  curl: {
    general: {
      bool: `append,a compressed create-dirs disable,q fail,f fail-with-body get,G globoff,g head,I http1
    include,i insecure,k ipv4,4 list-only,l location,L no-buffer,N no-progress-meter progress-bar
    remote-name,O remote-name-all retry-all-errors retry-connrefused show-error,S silent,s tlsv1
    use-ascii,B verbose,v version,V`,
      string: `cert,E cookie,b data,d dump-header,D header,H max-time,m output,o referer,e request,X user,u
    user-agent,A write-out,w`,
    },
  },
  etcdctl: {
    general: {
      bool: `auto-compact auto-defrag cluster count-only debug detail from-key help,h hex ignore-lease
    ignore-value insecure-discovery insecure-skip-tls-verify insecure-transport interactive,i keys
    keys-only learner listen,l no-password once physical prefix prev-kv print-value-only progress-notify
    range stream`,
      string: `discovery-srv,d write-out,w`,
    },
    after: { check: { string: `prefix` } },
  },
  etcdutl: { general: { bool: `help,h mark-compacted skip-hash-check`, string: `write-out,w` } },
  grep: {
    general: {
      bool: `I,I R,R basic-regexp,G byte-offset,b color colour count,c extended-regexp,E files-with-matches,l
    files-without-match,L fixed-strings,F ignore-case,i invert-match,v line-buffered line-number,n
    line-regexp,x no-filename,h no-group-separator no-messages,s null,Z null-data,z only-matching,o
    perl-regexp,P quiet,q recursive,r silent text,a with-filename,H word-regexp,w y,y`,
      string: `after-context,A before-context,B context,C file,f max-count,m regexp,e`,
    },
  },
  head: { general: { bool: `quiet,q silent verbose,v zero-terminated,z`, string: `bytes,c lines,n` } },
  helm: {
    general: {
      bool: `all,a all-namespaces,A allow-deprecated-repos cleanup-on-fail create-namespace debug
    dependency-update deployed devel disable-openapi-validation dry-run enable-dns fail-on-no-result
    failed force-conflicts force-replace force-update generate-name,g help,h hide-notes hide-secret
    ignore-not-found include-crds insecure-skip-tls-verify install,i is-upgrade json keep-history
    kube-insecure-skip-tls-verify logs no-headers no-hooks pass-credentials password-stdin pending
    plain-http prov quiet release-name render-subchart-notes replace reset-then-reuse-values
    reset-values reuse-values reverse,r rollback-on-failure server-side short,q sign skip-crds
    skip-refresh skip-schema-validation skip-tests strict superseded take-ownership uninstalled
    uninstalling untar verify wait wait-for-jobs with-subcharts`,
      string: `destination,d labels,l max,m namespace,n output,o show-only,s starter,p values,f`,
    },
    after: {
      list: { bool: `date,d`, string: `filter,f selector,l` },
      package: { bool: `dependency-update,u` },
      rollback: { string: `server-side` },
      search: { bool: `regexp,r versions,l` },
      template: { string: `api-versions,a` },
      upgrade: { string: `server-side` },
    },
  },
  journalctl: {
    general: {
      bool: `D,D F,F M,M N,N after-cursor all,a boot,b c,c case-sensitive catalog,x cursor cursor-file directory
    disk-usage dmesg,k dump-catalog facility field fields file flush follow,f force full,l header help,h
    i,i image interval lines,n list-boots list-catalog machine merge,m namespace no-full no-hostname
    no-pager no-tail output-fields pager-end,e quiet,q relinquish-var reverse,r root rotate setup-keys
    show-cursor smart-relinquish-var sync system update-catalog user user-unit utc verify verify-key
    version`,
      string: `grep,g identifier,t output,o priority,p since,S unit,u until,U`,
    },
  },
  kubeadm: {
    general: {
      bool: `allow-deprecated-api allow-experimental-api allow-experimental-upgrades allow-missing-template-keys
    allow-release-candidate-upgrades certificate-renewal cleanup-tmp-dir control-plane
    discovery-token-unsafe-skip-ca-verification dry-run etcd-upgrade force,f help,h print-config
    print-join-command print-manifest show-managed-fields skip-certificate-key-print skip-token-print
    upload-certs yes,y`,
      string: `context-lines,c output,o v,v`,
    },
  },
  kubectl: {
    general: {
      bool: `all all-containers all-namespaces,A all-pods allow-missing-template-keys append-hash
    append-server-path arguments-only as-current-user attach cached client command containers
    create-annotation current delete-emptydir-data disable-compression disable-eviction disable-filter
    edit embed-certs enable-alpha-plugins enable-helm exec-provide-cluster-info expose flatten force
    force-conflicts global-default helm-debug help,h ignore-daemonsets ignore-errors ignore-not-found
    insecure-skip-tls-verify insecure-skip-tls-verify-backend keep-annotations keep-init-containers
    keep-labels keep-liveness keep-readiness keep-startup leave-stdin-open list local
    match-server-version merge minify name-only namespaced network no-headers no-preserve now
    openapi-patch output-patch output-watch-events overwrite prefix previous,p privileged prune quiet,q
    raw recursive,R remove-extra-permissions remove-extra-subjects replace resolve rm same-node
    save-config server-print server-side set-raw-bytes share-processes show-capacity show-events
    show-kind show-labels show-managed-fields show-secrets show-swap stdin,i sum timestamps tty,t
    use-protocol-buffers wait warnings-as-errors watch,w watch-only windows-line-endings`,
      string: `container,c env,e filename,f kustomize,k label-columns,L namespace,n output,o replicas,r selector,l
    server,s unix-socket,u v,v www-prefix,P`,
    },
    after: {
      create: { string: `raw` },
      expose: { string: `labels,l` },
      run: { string: `labels,l` },
      set: { string: `containers,c prefix` },
      get: { string: `raw` },
      delete: { bool: `interactive,i`, string: `raw` },
      logs: { bool: `follow,f` },
      proxy: { string: `port,p www,w` },
      patch: { string: `patch,p` },
      replace: { string: `raw` },
      kuberc: { string: `command` },
    },
  },
  systemctl: {
    general: {
      bool: `after all,a before dry-run fail failed force,f full,l global help,h i,i marked no-ask-password
    no-block no-legend no-pager no-reload no-wall now plain quiet,q recursive,r reverse runtime
    show-transaction,T show-types system user value version wait with-dependencies`,
      string: `P,P host,H lines,n machine,M output,o property,p signal,s type,t`,
    },
  },
  tail: { general: { bool: `F,F follow,f quiet,q retry silent verbose,v zero-terminated,z`, string: `bytes,c lines,n sleep-interval,s` } },
  wget: {
    general: {
      bool: `4,4 continue,c https-only no-check-certificate no-clobber no-verbose quiet,q server-response,S
    show-progress spider timestamping,N`,
      string: `Y,Y directory-prefix,P input-file,i n,n output-document,O timeout,T tries,t user-agent,U`,
    },
  },
};
