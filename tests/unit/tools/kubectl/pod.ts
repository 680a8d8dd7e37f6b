export const pod = (name: string, labels: Record<string, string> = { run: name }) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, namespace: 'default', labels },
});
