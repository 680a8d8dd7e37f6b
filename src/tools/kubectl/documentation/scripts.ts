/** The shell scripts that the examples' containers run. Their messages, file names and delays match what the tutorials describe. */

const SCRIPTS: Readonly<Record<string, string>> = {
  'become-unhealthy': `
# The probe finds its file only during the first 30 seconds.
file=/tmp/healthy
touch $file
(sleep 30 && rm $file) &
sleep 630`,

  'count-seconds': `
# Log a numbered line every second.
line=0
while date "+$line: %a %b %e %T %Z %Y" && sleep 1; do
  line=$((line + 1))
done`,

  'drain-nginx': `
# Ask nginx to finish its open requests and then exit.
exec nginx -s quit`,

  'exit-with-message': `
# The kubelet copies this file into the pod's status when the container exits.
exec > /dev/termination-log
sleep 10
echo 'Sleep expired'`,

  greet: `
printf '%s\\n' "$(date)" 'Hello from the Kubernetes cluster'`,

  'leave-message': `
# A hook's output isn't in the container's log, so write to a file.
echo 'Hello from the postStart handler' > /usr/share/message`,

  'log-machine-id': `
# Both files are on the node.
read -r id < /etc/machine-id
echo "$id" > /var/log/machine-id.log`,

  'prepare-page': `
# Pods in this lab can't reach the Internet, so write a page instead of downloading one.
echo '<h1>The init container wrote this page before nginx started.</h1>' > /work-dir/index.html`,

  'print-pod-files': `
# The kubelet updates these files when you change the pod's labels or annotations.
cd /etc/podinfo
while awk '{ print }' labels annotations; do sleep 5; done`,

  'print-pod-variables': `
# The kubelet sets these variables once, when it starts the container.
while printf '%s\\n' "$MY_NODE_NAME" "$MY_POD_NAME" "$MY_POD_NAMESPACE" "$MY_POD_IP" "$MY_POD_SERVICE_ACCOUNT"; do
  sleep 10
done`,

  'share-page': `
# The other container mounts the same volume, and serves this file.
echo 'Hello from the debian container' > /pod-data/index.html`,
};

/** Returns the command that runs a script. */
export function scriptCommand(name: string): string[] {
  const script = SCRIPTS[name];
  if (script === undefined) throw new Error(`unknown script "${name}"`);
  return ['/bin/sh', '-c', `${script.trimStart()}\n`];
}
