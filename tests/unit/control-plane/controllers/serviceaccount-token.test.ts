import { expect, it } from 'vitest';
import type { Secret, ServiceAccount } from '#api';
import { filledSecret } from '../../../../src/control-plane/controllers/serviceaccount-token.ts';

it('a service account token is signed once, and its other fields are kept right', () => {
  const secret = { metadata: { name: 's', namespace: 'n' } } as Secret;
  const account = { metadata: { name: 'a', uid: 'u' } } as ServiceAccount;
  const filled = filledSecret(secret, account, 'CA', () => 'signed')!;
  expect(filled.data).toEqual({ 'ca.crt': btoa('CA'), namespace: btoa('n'), token: btoa('signed') });
  expect(filledSecret(filled, account, 'CA', () => 'again')).toBeUndefined();
  expect(filledSecret(filled, account, 'new CA', () => 'again')!.data).toMatchObject({ 'ca.crt': btoa('new CA'), token: btoa('signed') });
});
