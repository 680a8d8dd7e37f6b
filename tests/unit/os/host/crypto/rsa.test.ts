/** RSA keys beside those on P-256: what openssl made is read, and what is made here holds together. */
import { createCrypto, seededRandom } from '#host';
import { describe, expect, it } from 'vitest';

const crypto = createCrypto(seededRandom('rsa'));

/** Made by openssl 3: a request for /CN=jane/O=dev, and a certificate that signed itself. */
const REQUEST = `-----BEGIN CERTIFICATE REQUEST-----
MIICYjCCAUoCAQAwHTENMAsGA1UEAwwEamFuZTEMMAoGA1UECgwDZGV2MIIBIjAN
BgkqhkiG9w0BAQEFAAOCAQ8AMIIBCgKCAQEAqKRAIEVaBzYU9q3EP+kfgDINw5CH
eDN7lZeFBwC5TeWaFw9nQtenLlBFmieoon0Z5BTuo5MX5vvwFX/e8eN6n0Cr+8td
6DwU+TrTtj7L9F2KB4NI7nHmLOe6oBFLnX0nc6u0sKdlxPMfcuvRvKg9C0mPTxnX
Kdoko0sO67fzzLKDfemar6gok/ytlJmogW9yVe1H3+r9sIZRRBFVnkbKhDb+6CQM
nBTwHqBn4YPGg4jGPplpmu1CP6+XM/tX6W/ZH/WdADeEmcVFJ8OvHOn3EIdtU+Ko
7RO0bMxVbvBwW0wQkxYxBCLfmiwJo7UWQap3tMbCEyrX38T+jZ12Ifba0QIDAQAB
oAAwDQYJKoZIhvcNAQELBQADggEBAFTv1optUqptXykLcRpRK1otjJZtoTiAGswX
DWToA00tbEUw9v49a9U0C2Kd4jlm8af7jp5mTczAmAjZJXpmIqqp13EtQUA7crAs
05ypeSnH631TSlgc67moA+XjOU/SQrAfLB4JGiZ6CCnPPB0CCb9YKnWYdQ2L6Fsh
UsxwzCXXnvuBFk6pfL+pTK38LpUhUtrVDszQGM9ujkfYiTL97kRlemZMd/01dKY8
YBs0jfm7XdiTwLSpxlEmvOHFTX4vqhAr5nbCtIOrwVPqt9CAhsgCHHqL7eod6gN7
wy0AUloh052cab5JJ08PkyW8GPzV3UbzD5brXX/5cztno9Cadfw=
-----END CERTIFICATE REQUEST-----`;
const CERTIFICATE = `-----BEGIN CERTIFICATE-----
MIIDWzCCAkOgAwIBAgIUSP/xpAb6V56bSJWuEVHruwg+0q4wDQYJKoZIhvcNAQEL
BQAwMTELMAkGA1UEBhMCREUxDDAKBgNVBAoMA0xhYjEUMBIGA1UEAwwLd2ViLmV4
YW1wbGUwHhcNMjYxMjE4MTg0MjM2WhcNMjcwMTE3MTg0MjM2WjAxMQswCQYDVQQG
EwJERTEMMAoGA1UECgwDTGFiMRQwEgYDVQQDDAt3ZWIuZXhhbXBsZTCCASIwDQYJ
KoZIhvcNAQEBBQADggEPADCCAQoCggEBAKoNkyzQhE6OzcYbPfY4uBmk4LYel0UT
IrItj6TS5G2ruiold2su4eu7D593yKqxSJHsf7EgYy2AVN1dPaK9grF07r5O/KFU
897ecziJt+4HlPy2IuopjBAkVsN/cJwZny2T1wTfOeNWpo9QcMGAvk7/d71d+5gd
MhnpwDjBoRi4Sfne0fPiu6lB32yBA97SOL2ktrGDgEPv4t74MksSo28ebq8gMpbB
4Ux0y0tJByVlkqq5c+zjZI+/yAfExs1qFS14NYcHFa98vML8AydLncqcT7JHYY/g
fQa5jCHMPMXtT4ck5cJ4TI/rLYBiNxGQvWoxgOUzXxt4xN9oDYclw78CAwEAAaNr
MGkwHQYDVR0OBBYEFKueTwPJxJiJYB+M+BHCfZwQawjjMB8GA1UdIwQYMBaAFKue
TwPJxJiJYB+M+BHCfZwQawjjMA8GA1UdEwEB/wQFMAMBAf8wFgYDVR0RBA8wDYIL
d2ViLmV4YW1wbGUwDQYJKoZIhvcNAQELBQADggEBAEyYFuUNvbdsOXuOz1DnE54a
SlQZYlR/H10OjfmwdRDzvOef5IndLfTl+95ES0WB7iYPEf7VEnYmHw+FYQ3nE58l
BcNTx2SQyVGIVAiwX/PdPN9aRxKqnHoxnqnJ1hi9hB+0lZXtOmNxrWA1wYGVSZbw
7hs+cRClosgjhK7NUvGxivdV2zVb6PDLlo71PN1GPf/qbYXWnOuZ2TD54azSteOv
q7hYzN65SPjCxUt3Bu2smjutuhaiO7GyCyuXv3eUzmBuKU3WK71g4MOHIkXmCObE
xRJuID7HNYHi587mbF3xor+SQzJTV23h9jH6eL9dPMO3HFpa62+gUnW4xfs7+Q8=
-----END CERTIFICATE-----`;

describe('RSA', () => {
  it('reads a request that openssl made, and refuses it with another name', () => {
    const { subject } = crypto.certificateRequestFromPem(REQUEST);
    expect(subject).toEqual({
      commonName: 'jane',
      organizations: ['dev'],
      attributes: [
        ['CN', 'jane'],
        ['O', 'dev'],
      ],
    });
    const der = Uint8Array.from(atob(REQUEST.replace(/-----.*-----|\s/g, '')), (char) => char.charCodeAt(0));
    const at = der.findIndex((_, start) => String.fromCharCode(...der.subarray(start, start + 4)) === 'jane');
    der[at] = 'J'.charCodeAt(0);
    const forged = `-----BEGIN CERTIFICATE REQUEST-----\n${btoa(String.fromCharCode(...der))}\n-----END CERTIFICATE REQUEST-----\n`;
    expect(() => crypto.certificateRequestFromPem(forged)).toThrow('crypto/rsa: verification error');
  });

  it('checks the signature of a certificate that openssl made', () => {
    const [certificate] = crypto.certificatesFromPem(CERTIFICATE);
    expect(certificate).toMatchObject({ subject: { commonName: 'web.example' }, dnsNames: ['web.example'] });
    expect(crypto.isSignedBy(certificate!, certificate!)).toBe(true);
  });

  it('makes keys whose certificates and signatures are good, and that outlive their PEM', () => {
    const key = crypto.generateRsaKey(1024);
    const authority = crypto.generateKey();
    const template = { subject: { commonName: 'jane', organizations: [] }, notBeforeMs: 0, notAfterMs: 1e12 };
    const request = crypto.certificateRequestFromPem(crypto.certificateRequestToPem(template, key));
    expect(request.publicKey).toEqual(key.publicKey);
    const ca = crypto.issueCertificate({ ...template, isCa: true }, authority.publicKey, authority);
    expect(crypto.isSignedBy(crypto.issueCertificate(template, request.publicKey, authority, ca), ca)).toBe(true);
    const again = crypto.keyFromPem(crypto.keyToPem(key));
    const message = new TextEncoder().encode('hello');
    expect(crypto.verify(key.publicKey, crypto.sign(again, message), message)).toBe(true);
    expect(crypto.verify(key.publicKey, crypto.sign(again, message), message.subarray(1))).toBe(false);
    expect(crypto.publicKeyFromPem(crypto.publicKeyToPem(key.publicKey))).toEqual(key.publicKey);
  });
});
