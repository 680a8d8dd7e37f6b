/** This declaration is separate from main.ts, so that the benchmarks compile without @ngrok/webernetes. */
interface Window {
  measureWebernetes(nodes: number, pods: number, requests: number): Promise<Record<string, number>>;
}
