package dev.tasuki.journal.store;

import dev.tasuki.protocol.doctor.Checkup;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;

/**
 * Whether the payload store's bucket can be written, read and listed. A problem leaves a process
 * ready: all replicas would have it at once, and users have to be able to pause and abort.
 */
final class BucketCheckup implements Checkup {
  static final String PART = "evidence.s3";

  /** S3 charges for each request, and health asks every few seconds. */
  private static final Duration BETWEEN_PROBES = Duration.ofMinutes(1);

  private static final String PROBES = "health";

  private final PayloadBucket bucket;
  private final InstantSource clock;
  private final Locale language;
  private volatile Instant goodUntil = Instant.MIN;

  BucketCheckup(PayloadBucket bucket, InstantSource clock, Locale language) {
    this.bucket = bucket;
    this.clock = clock;
    this.language = language;
  }

  @Override
  public String part() {
    return PART;
  }

  @Override
  public List<Diagnosis> look() {
    if (clock.instant().isAfter(goodUntil)) {
      try {
        bucket.writePatiently(PROBES + "/probe", new byte[0]);
        var _ = bucket.read(PROBES + "/probe");
        var _ = bucket.list(PROBES);
        goodUntil = clock.instant().plus(BETWEEN_PROBES);
      } catch (IOException e) {
        String why = CauseText.message(e).in(language);
        return List.of(
            Diagnosis.degraded(
                PART,
                Text.of("checkup.bucket.failed", bucket.place(), why).in(language),
                Text.of("checkup.bucket.failed.fix").in(language)));
      }
    }
    return List.of(
        Diagnosis.good(PART, Text.of("checkup.bucket.good", bucket.place()).in(language)));
  }
}
