/** Webhooks, and a server that answers their AdmissionReviews. */
import type { MutatingWebhook } from '#api';
import type { KubeObject } from '#apimachinery';
import { fakeServer, response, type FakeServer } from '../lab/http.ts';

export interface Review {
  readonly apiVersion: string;
  readonly request: { readonly uid: string; readonly object: KubeObject | null };
}

/** Builds a webhook for every write, with the path `/NAME`. */
export const webhook = (name: string, more: object = {}): MutatingWebhook =>
  ({
    name,
    clientConfig: { url: `https://10.0.0.5/${name}` },
    admissionReviewVersions: ['v1'],
    rules: [{ operations: ['*'], apiGroups: ['*'], apiVersions: ['*'], resources: ['*'] }],
    ...more,
  }) as MutatingWebhook;

export const patchOf = (...operations: object[]): object => ({ patchType: 'JSONPatch', patch: btoa(JSON.stringify(operations)) });

/** Allows every write, unless `decide` returns other fields for the response. `envelope` overrides those of the AdmissionReview. */
export function webhookServer(decide: (name: string, review: Review) => object, envelope: object = {}): FakeServer {
  return fakeServer(({ path, body }) => {
    const review = JSON.parse(body as string) as Review;
    const decision = { uid: review.request.uid, allowed: true, ...decide(path.slice(1).split('?')[0]!, review) };
    return response(200, JSON.stringify({ apiVersion: review.apiVersion, kind: 'AdmissionReview', response: decision, ...envelope }));
  });
}
