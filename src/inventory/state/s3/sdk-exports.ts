/** The parts of AWS's SDK that are used. Only their types are imported from here; `createSdk` loads the code. */
export {
  DeleteObjectCommand,
  GetObjectCommand,
  ListObjectsV2Command,
  PutObjectCommand,
  S3Client,
  type S3ClientConfig,
} from '@aws-sdk/client-s3';
export { fromIni } from '@aws-sdk/credential-provider-ini';
export { defaultProvider } from '@aws-sdk/credential-provider-node';
export { externalDataInterceptor, parseKnownFiles } from '@smithy/core/config';
export { HttpResponse, buildQueryString, type HttpRequest } from '@smithy/core/protocols';
