/** The default configuration file, which every machine has. `openssl req` reads it unless -config is given. */
export const OPENSSL_CONFIG = '/etc/ssl/openssl.cnf';

export const OPENSSL_CONFIG_TEXT = `[ req ]
default_bits = 2048
x509_extensions = v3_ca

[ v3_ca ]
subjectKeyIdentifier = hash
authorityKeyIdentifier = keyid
basicConstraints = critical, CA:true

[ v3_req ]
basicConstraints = CA:false
keyUsage = digitalSignature, nonRepudiation, keyEncipherment
`;
