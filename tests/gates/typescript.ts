/** Vitest reads a CommonJS import through a Proxy at each use, which slows down the gates that visit every node. This file reads it once. */
import ts from 'typescript';

export default ts;
