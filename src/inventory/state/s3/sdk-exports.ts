/** The parts of AWS's SDK that are used. Only their types are imported from here; `createSdk` loads the code. */
export {
  DeleteObjectCommand,
  GetObjectCommand,
  ListObjectsV2Command,
  PutObjectCommand,
  S3Client,
  type S3ClientConfig,
} from '@aws-sdk/client-s3';
export { fromHttp } from '@aws-sdk/credential-provider-http';
export { fromIni } from '@aws-sdk/credential-provider-ini';
export { fromTokenFile } from '@aws-sdk/credential-provider-web-identity';
export { externalDataInterceptor } from '@smithy/core/config';
export { HttpResponse, buildQueryString, type HttpRequest } from '@smithy/core/protocols';
export { fromInstanceMetadata } from '@smithy/credential-provider-imds';
