export const labels = { app: 'x' };
export const template = (spec: object = {}) => ({ metadata: { labels }, spec: { containers: [{ name: 'c', image: 'nginx' }], ...spec } });
export const workload = (spec: object = {}) => ({ spec: { selector: { matchLabels: labels }, template: template(), ...spec } });
export const text = (value: string) => `intstr.IntOrString{Type:1, IntVal:0, StrVal:"${value}"}`;

export const quantity = (value: number, scale: number, shown: string, format = 'DecimalSI') =>
  `resource.Quantity{i:resource.int64Amount{value:${value}, scale:${scale}}, d:resource.infDecAmount{Dec:(*inf.Dec)(nil)}, s:"${shown}", Format:"${format}"}`;
