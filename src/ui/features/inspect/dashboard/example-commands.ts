/** Example commands that an empty list suggests for creating its first object. */
import { namespaceFlag, type Resource } from './resources.ts';

const LINES: Readonly<Record<string, string>> = {
  Pod: 'kubectl run web --image=nginx',
  Deployment: 'kubectl create deployment web --image=nginx --replicas=2',
  Job: 'kubectl create job hello --image=busybox -- date',
  CronJob: 'kubectl create cronjob hello --image=busybox --schedule="*/5 * * * *" -- date',
  Service: 'kubectl create service clusterip web --tcp=80',
  Ingress: 'kubectl create ingress web --rule="example.com/*=web:80"',
  ConfigMap: 'kubectl create configmap settings --from-literal=colour=blue',
  Secret: 'kubectl create secret generic door --from-literal=code=1234',
  PodDisruptionBudget: 'kubectl create poddisruptionbudget web --selector=app=web --min-available=1',
  ResourceQuota: 'kubectl create quota small --hard=pods=10',
  PriorityClass: 'kubectl create priorityclass high --value=1000',
  HorizontalPodAutoscaler: 'kubectl autoscale deployment web --min=1 --max=5',
  Role: 'kubectl create role reader --verb=get,list,watch --resource=pods',
  RoleBinding: 'kubectl create rolebinding reader --role=reader --serviceaccount=default:default',
};

/** Returns the example for the given namespace, or undefined if the kind has none. */
export function exampleCommandFor(resource: Resource, namespace: string): string | undefined {
  const line = LINES[resource.kind];
  const flag = namespaceFlag(resource, namespace || 'default');
  // The flag must come before `--`, which starts the container's arguments.
  return line && (line.includes(' -- ') ? line.replace(' -- ', `${flag} -- `) : `${line}${flag}`);
}
