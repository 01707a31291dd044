/**
 * The functions behind the constructs for S3: one bundle, since most of it is the client that all of them
 * use.
 */
export { handler as bucketEmptier } from './emptier';
export { handler as bucketFolder } from './folder';
export { handler as bucketObject } from './object';
