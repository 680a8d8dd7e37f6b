import { describe, expect, it } from 'vitest';
import { isGlobalUnicast } from '../../../../../src/control-plane/apiserver/proxy/location.ts';

describe('links of a proxied page', () => {
  it('knows addresses that are nobody else', () => {
    const addresses = ['10.244.0.3', '127.0.0.1', '0.0.0.0', '169.254.1.1', '224.0.0.1', '', '::1'];
    expect(addresses.filter(isGlobalUnicast)).toEqual(['10.244.0.3']);
  });
});
