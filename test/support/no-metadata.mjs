/** No test asks a cloud's metadata service for credentials, unless it names a mock of its own. */
process.env.AWS_EC2_METADATA_DISABLED = 'true';
