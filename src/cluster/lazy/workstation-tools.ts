/** The workstation loads these tools when one of them is first typed. */
export { benchmark, etcdctl } from '#etcdctl';
export { commonTools, ssh, sudo } from '#node-tools';
