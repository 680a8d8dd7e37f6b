/** Command lines that get as far as opening a file, which a line with random arguments rarely does. `%` stands for the file. */

const linesOf = (text: string): string[] => text.trim().split('\n');

export const SHELL_FORMS = linesOf(`
{ echo x; } >>%
while read -r x; do break; done <% <good
exec >>%; echo x
exec 2>>%; missing; eval fi
set -x; { echo x; } 2>>%
echo x 1<>%
echo %/*
PATH=% missing
%
sed -i s/a/b/ %
sed 'w %' good
awk '{ print > "%" }' good
cp good %
install good %
dd if=good of=%
tee -a % <good
tar -cf % good
tar -xf %
tar -c good | tar -x -C %
split good %/part
mktemp -p %
`);

export const WORKSTATION_FILE_OPTIONS = linesOf(`
kubectl apply -f %
kubectl apply -k %
echo 'configMapGenerator: [{name: a}]' >kustomization.yaml; kubectl kustomize -o %
kubectl get nodes --kubeconfig %
kubectl get nodes --cache-dir %
kubectl get nodes --certificate-authority %
kubectl get nodes --client-certificate % --client-key %
kubectl get nodes -o go-template-file=%
kubectl get nodes -o custom-columns-file=%
kubectl get nodes >>%
kubectl config set-context x --kubeconfig %
kubectl config set-cluster x --embed-certs --certificate-authority % --kubeconfig other
kubectl create configmap x --dry-run=client --from-file %
kubectl create configmap x --dry-run=client --from-env-file %
kubectl create secret tls x --cert % --key %
kubectl patch configmap config --patch-file %
kubectl cp busybox:/etc/passwd %
kubectl cp % busybox:/config/a
kubectl logs -n kube-system etcd-control-plane >>%
kubectl exec busybox -- echo x >>%
kubectl cluster-info dump --namespaces default --output-directory %
ssh worker-1 echo x >>%
scp worker-1:/etc/passwd %
scp % worker-1:/none/file
helm create %
helm lint %
helm template /tmp/chart -f %
helm template /tmp/chart --set-file a=%
helm template /tmp/chart --output-dir %
helm package /tmp/chart -d %
helm repo list --repository-config %
helm repo index %
helm list --kubeconfig %
openssl x509 -in %
openssl rsa -in /tmp/key -out %
openssl req -new -subj /CN=x -key %
openssl req -new -key /tmp/key -config %
openssl req -x509 -subj /CN=x -key /tmp/key -out %
openssl verify -CAfile % %
curl -k https://control-plane:6443/livez -o %
curl --cacert % https://control-plane:6443/livez
curl -k --cert % https://control-plane:6443/livez
wget --no-check-certificate https://control-plane:6443/livez -O %
jq -n --slurpfile a % .
diff <(echo a) %
`);

const ETCDCTL = 'p=/etc/kubernetes/pki/etcd; etcdctl --cacert $p/ca.crt --cert $p/server.crt --key $p/server.key';

export const NODE_FILE_OPTIONS = linesOf(`
${ETCDCTL} snapshot save %
${ETCDCTL} --command-timeout 100ms --cacert % get x
${ETCDCTL} --key % get x
${ETCDCTL} snapshot save db; etcdutl snapshot restore db --data-dir %
etcdutl snapshot status %
kubeadm config validate --config %
kubeadm config print init-defaults >old; kubeadm config migrate --old-config old --new-config %
kubeadm token list --kubeconfig %
kubeadm certs check-expiration --config %
crictl --config % ps
crictl runp %
journalctl -n 5 >>%
sysctl -p %
dpkg -i %
`);
