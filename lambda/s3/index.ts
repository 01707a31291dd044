/** The handlers of the S3 constructs. They share one bundle, because most of it is the S3 client. */
export { handler as bucketEmptier } from './emptier';
export { handler as bucketFolder } from './folder';
export { handler as bucketObject } from './object';
