/** The API server loads protobuf on first use, because only real clients send it or ask for it. */
export { decodeProtobuf, encodeProtobuf } from '#api';
