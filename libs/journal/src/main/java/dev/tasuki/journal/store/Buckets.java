package dev.tasuki.journal.store;

import dev.tasuki.configuration.EvidenceSettings.Bucket;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.journal.aws.AwsHttp;
import java.net.URI;
import java.time.Duration;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;

/** Makes the clients of S3. */
final class Buckets {
  private Buckets() {}

  static S3Client client(Bucket at, Secrets secrets, Outbound outbound, Duration attempt) {
    S3ClientBuilder client =
        S3Client.builder()
            .region(Region.of(at.region()))
            .httpClientBuilder(AwsHttp.builder(outbound))
            .overrideConfiguration(calls -> calls.apiCallAttemptTimeout(attempt));
    at.endpoint().ifPresent(url -> client.endpointOverride(URI.create(url)).forcePathStyle(true));
    at.accessKeyId()
        .ifPresentOrElse(
            id ->
                client.credentialsProvider(() ->
                    AwsBasicCredentials.create(
                        secrets.find(id), secrets.find(at.secretAccessKey().orElseThrow()))),
            () -> client.credentialsProvider(AwsHttp.defaultCredentials(outbound)));
    return client.build();
  }
}
