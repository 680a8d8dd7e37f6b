/** The hashes are those that OpenSSL makes of the password "secret". */
import { expect, test } from 'vitest';
import { createCrypto, seededRandom } from '#host';
import { checkPassword } from '../../../../../src/os/host/crypto/htpasswd.ts';

const check = (file: string, login: string) => checkPassword(createCrypto(seededRandom('htpasswd')), file, `Basic ${btoa(login)}`);

test.each(['$apr1$salt$VEpBc9VHGUKwI9.yg13Iu0', '{SHA}5en6G6MezRroT3XKqkdPOmY/BfQ=', '{PLAIN}secret'])(
  '%s accepts only its password',
  (hash) => {
    expect(check(`ada:${hash}\n`, 'ada:secret')).toEqual({ user: 'ada' });
    expect(check(`ada:${hash}\n`, 'ada:wrong').problem).toBe('user "ada": password mismatch');
  },
);

test("an unknown user is refused, even with another user's password", () => {
  expect(check('ada:{PLAIN}secret\n', 'ad:secret')).toMatchObject({ isUnknownUser: true, problem: 'user "ad" was not found' });
});
