/**
 * The NAME and SYNOPSIS sections of each manual page. Each line has the command names, a summary and the arguments. The arguments are
 * omitted if BusyBox's usage or `--help` provides them.
 */

export interface Summary {
  readonly section: string;
  readonly about: string;
  readonly operands: string | undefined;
}

const COMMANDS = `
arch; print the machine's architecture
awk; process text by patterns and fields
base64; encode or decode base64
basename; print the last part of a path
bash sh; run commands and scripts; [-c COMMANDS | FILE] [ARG]...
bc; calculate with arbitrary precision
benchmark; measure etcd's speed
cat; print files
chgrp; change the group of files
chmod; change the permissions of files
chown; change the owner of files
cksum md5sum sha1sum sha256sum sha512sum; print the checksums of files; [FILE]...
clear; clear the screen
cmp; find the first byte in which two files differ
column; align text in columns; [FILE]...
comm; list the lines that two sorted files do and don't share
cp; copy files
crictl; inspect a node's containers, pods and images
curl; send an HTTP request; URL...
cut; print some fields or characters of each line
date; print a date and time
dd; copy blocks of data
df; show the free space of file systems
diff; show the lines in which files differ
dig; query a DNS server; [@SERVER] NAME [TYPE] [+short]
dirname; print a path without its last part
dmesg; print the kernel's messages
download; save files from the lab to your computer; PATH...
dpkg; query the installed packages; [PACKAGE]...
du; show how much space files use
echo; print the arguments; [-neE] [TEXT]...
edit; open a file in the page's editor; FILE
env; print the environment, or run a command in another one
envsubst; replace environment variables in text; [VARIABLES]
etcdctl; read, write and manage etcd
etcdutl; work on etcd's snapshots and data files
expand; replace tabs with spaces
expr; evaluate an expression
factor; print prime factors
false; exit with 1
find; search a directory tree
fold; wrap long lines
free; show memory and swap usage
getent; look up a host, a user or a group; DATABASE [KEY]...
grep egrep; print the lines that match a pattern; PATTERN [FILE]...
git; clone a repository; clone URL [DIRECTORY]
groupadd groupdel; add or delete a group; GROUP
groups; list a user's groups
gunzip zcat; decompress files
gzip; compress files
hd hexdump od xxd; print the bytes of a file as numbers
head; print the first lines of files
helm; install and manage charts
host nslookup; look up a name in DNS; NAME [SERVER]
hostname; print or set the hostname
hostnamectl; show or permanently set the hostname; [status | set-hostname NAME]
id; print user and group IDs
install; copy files and set their permissions; SOURCE... DEST
join; combine the lines of two files by a field; FILE1 FILE2
journalctl; read the logs of systemd's units
jq; query and transform JSON; [-rjcnseSRafC] [--arg NAME VALUE] FILTER [FILE]...
kill; send a signal to processes
killall pkill; send a signal to processes by name
kubeadm; create, join and upgrade a cluster
kubectl k; control a Kubernetes cluster
kustomize; build manifests from a kustomization
less more pager; read text page by page
ln; create links
logname whoami; print the user's name
lscpu; describe the CPUs
ls; list files
man; read a manual page, or search the summaries with -k; [SECTION] PAGE...
minikube; manage the lab's nodes and add-ons
mkdir; create directories
mktemp; create a file or directory with a unique name
mongosh; connect to MongoDB; [--host HOST] [--port PORT] [--eval STATEMENT] [DATABASE]
mountpoint; check whether something is mounted on a directory
mv; move or rename files
mysql; connect to MySQL; [-h HOST] [-P PORT] [-u USER] [-pPASSWORD] [-e STATEMENT] [DATABASE]
nano; edit text; [FILE]
nc ncat netcat; open or accept a network connection; [HOST] PORT
nice; run a command with another priority
nl; number lines
nohup; run a command that ignores SIGHUP
nproc; print the number of CPUs
openssl; create and inspect keys and certificates; x509|req|genrsa|genpkey|verify|s_client|rand|dgst [OPTION]...
paste; print the lines of files side by side
pgrep pidof; find processes by name
printenv; print environment variables
printf; print formatted text
ps; list processes; [aux | -ef]
psql; connect to PostgreSQL; [-h HOST] [-p PORT] [-U USER] [-c STATEMENT] [DATABASE]
pwd; print the current directory
readlink; print a link's target
realpath; print an absolute path without links
redis-cli; connect to Redis; [-h HOST] [-p PORT] [-a PASSWORD] [COMMAND]...
reset; restore the terminal's settings
rev; reverse each line
rm unlink; delete files
rmdir; delete empty directories
scp; copy files between machines; [-r] [HOST:]SOURCE... [HOST:]DEST
sed; edit a stream of text; SCRIPT [FILE]...
seq; print a range of numbers
setsid; run a command in a new session
shuf; shuffle lines
sleep; wait for a number of seconds
sort; sort lines; [FILE]...
split; split a file into several
socat; relay a TCP port; TCP-LISTEN:PORT,fork TCP:HOST:PORT
ssh-add; add keys to the agent; [-dDlLq] [FILE]...
ssh-agent; hold keys for ssh; [-k | -s | COMMAND]
ssh-copy-id; authorize a key on another machine; [-i FILE] [USER@]HOST
ssh-keygen; create a key for ssh; [-lqy] [-t TYPE] [-b BITS] [-f FILE] [-C COMMENT] [-N ''] [-F HOST] [-R HOST]
ssh-keyscan; print the host keys of machines; HOST...
ssh; log in to another machine; [-nqtT] [USER@]HOST [COMMAND]...
stat; print a file's size, permissions and times
stdbuf; run a command with other buffering; COMMAND [ARG]...
strings; print the text in a binary file
stty; print or change the terminal's settings
su; run a shell as another user
sync; write pending changes to the disk
systemctl; control systemd's units and the machine
tac; print lines in reverse order
tail; print the last lines of files
tar; create, list or extract an archive; -c|-t|-x [-f ARCHIVE] [FILE]...
tee; copy the input to files and to the output
telnet; open a TCP connection
test [; check files, strings and numbers; EXPRESSION
time; measure how long a command takes
timedatectl; show the machine's clock
timeout; stop a command after some time
top; show the processes' CPU and memory usage
touch; create files or update their times
tput; query or control the terminal; CAPABILITY [ARG]...
tr; replace or delete characters
traceroute; show the route to a host; HOST
true; exit with 0
truncate; set the size of files
tty; print the terminal's name
uname; print the kernel's name and version
unexpand; replace spaces with tabs
uniq; drop or count repeated lines
unzip; extract a zip archive; [-qon] ARCHIVE [-d DIRECTORY]
useradd userdel usermod; add, delete or change a user; USER
uptime; show the time since the last boot
vim vi; edit text; [FILE]
watch; run a command repeatedly
wc; count lines, words and bytes
wget; download over HTTP; URL...
which whereis; find a command's file; COMMAND...
xargs; run a command with arguments from the input
yes; print a line endlessly
yq; query and edit YAML`;

const ADMINISTRATION = `
apk apt apt-get; install and upgrade packages; COMMAND [PACKAGE]...
add-apt-repository apt-add-repository; add a source for apt; [-y] [-n] [-r] LINE
apt-key; trust a repository's signing key; add FILE
lsb_release; print the distribution's name and version; [-acdirs]
apt-cache; find packages and list their versions; search|show|madison|policy PACKAGE
apt-mark; keep packages at their version; hold|unhold|showhold [PACKAGE]...
gpg; turn a signing key into a keyring for apt; --dearmor [--yes] [-o FILE] [FILE]
arp; list the network neighbors
bridge; show the links of network bridges; link
chroot; run a command with another root directory
aa-status apparmor_status; list the loaded AppArmor profiles
apparmor_parser; load, replace or remove AppArmor profiles; [-a|-r|-R] [FILE]...
conntrack; list tracked connections; -L
containerd; run a node's containers; --version | config default
ctr; containerd's own client; [-n NAMESPACE] containers|tasks|images list, images pull|rm IMAGE, run IMAGE ID [COMMAND]
fallocate; reserve space for a file; -l SIZE FILE
halt poweroff; shut the machine down and switch it off
ifconfig; show network interfaces
ip; show and change addresses, links and routes; address|link|route [ARG]...
iptables; list and change the packet filter's rules; [-t TABLE] -L|-S|-A|-I|-D|-F [CHAIN] [RULE]
iptables-restore; load saved iptables rules; [-n] [FILE]
iptables-save; print all iptables rules; [-t TABLE]
ipvsadm; list IPVS services; -Ln
kube-proxy; write a node's rules for Services; --version
kubelet; run a node's pods
lsmod; list the loaded kernel modules
lsof; list the sockets of processes; -i [:PORT]
mkswap; prepare a swap file; FILE
modprobe; load or unload a kernel module; MODULE
mount; list the mounted file systems; [-t TYPE]
netstat ss; list sockets; [-tulpn]
nft; list nftables rules; list ruleset
ping; check whether a host answers
reboot; shut the machine down and boot it again
rmmod; unload a kernel module; MODULE
route; list and change routes; [-n] [add|del TARGET]
node-network; keep the routes to other nodes' pods; --kubeconfig FILE [--node-name NAME]
sshd; accept ssh logins; [-Det]
haproxy; balance connections among servers; [-c] [-v] -f FILE
keepalived; move a virtual IP between machines; [-t] [-f FILE]
runc containerd-shim-runc-v2; start containers for containerd; --version
service; control a systemd unit; UNIT start|stop|restart|status
shutdown; schedule a poweroff or a reboot
sudo; run a command as root; [-i] [-u USER] [COMMAND]...
swapoff; turn swap off; [FILE]...
iostat; report how busy the disk is; [INTERVAL [COUNT]]
pidstat; report which processes write to the disk; [INTERVAL [COUNT]]
swapon; list swap or turn it on; [FILE]...
sysctl; read or set kernel parameters; [KEY[=VALUE]]...
tcpdump; capture packets, which the lab doesn't simulate
umount; unmount a file system`;

const BUILTINS = `
source .; run a file's commands in this shell; FILE [ARG]...
:; do nothing and succeed
alias; define or list aliases; [NAME[=VALUE]]...
bg; resume a job in the background; [JOB]
break; leave a loop; [N]
builtin; run a builtin instead of a function; NAME [ARG]...
caller; print where a function was called
cd; change the current directory; [DIR | -]
command; run or locate a command, ignoring functions; [-v] NAME [ARG]...
compgen; list completions; [OPTION]... [WORD]
complete compopt; set how Tab completes a command; [OPTION]... NAME...
continue; start a loop's next round; [N]
declare typeset; set variables and their attributes; [-aAiprx] [NAME[=VALUE]]...
dirs; list the directory stack
disown; remove a job from the shell's list; [JOB]
enable; enable builtins; [NAME]...
eval; run the arguments as a command; [ARG]...
exec; replace the shell, or redirect its streams; [COMMAND [ARG]...]
exit logout; leave the shell; [CODE]
export; pass variables to the commands that follow; [NAME[=VALUE]]...
fg; resume a job in the foreground; [JOB]
getopts; read a script's next option; LETTERS NAME [ARG]...
hash; list the remembered paths of commands
help; list the builtins
history; list earlier commands; [N]
jobs; list the shell's jobs; [-p]
let; evaluate arithmetic; EXPRESSION...
local; define a function's own variables; NAME[=VALUE]...
mapfile readarray; read lines into an array; [-t] [ARRAY]
popd; return to the directory on top of the stack
pushd; change the directory and remember the current one; DIR
read; read a line into variables; [-r] [-p PROMPT] [NAME]...
readonly; protect variables from changes; NAME[=VALUE]...
return; leave a function; [CODE]
set; set shell options and positional parameters; [-eux] [-o OPTION] [--] [ARG]...
shift; drop the first positional parameters; [N]
shopt; set bash's own options; [-s | -u] [OPTION]...
times; print the shell's CPU time
trap; run a command on a signal or on exit; [COMMAND SIGNAL...]
type; show what a command name stands for; [-t] NAME...
ulimit; print resource limits; [OPTION]
umask; print or set the mask for the permissions of new files; [MODE]
unalias; remove aliases; NAME...
unset; remove variables or functions; [-f] NAME...
wait; wait for jobs to finish; [PID | JOB]...`;

function readTable(table: string, section: string): [string, Summary][] {
  return table
    .trim()
    .split('\n')
    .flatMap((line) => {
      const [names = '', about = '', operands] = line.split('; ');
      return names.split(' ').map((name): [string, Summary] => [name, { section, about, operands }]);
    });
}

export const allSummaries = (): ReadonlyMap<string, Summary> =>
  new Map([...readTable(COMMANDS + BUILTINS, '1'), ...readTable(ADMINISTRATION, '8')]);
