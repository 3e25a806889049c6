package dev.tasuki.activities.aws.action.trail;

import com.google.common.collect.Comparators;
import dev.tasuki.activities.aws.action.AwsStep;
import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.security.PublicKey;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Checks the digests of one day, the time that they cover, and the logs that they name. */
final class DayVerification {
  /** A digest is delivered about an hour after the hour that it covers. */
  private static final Duration DELIVERY = Duration.ofHours(3);

  private final AwsStep step;
  private final String bucket;
  private final TrailDay day;
  private final List<Text> problems = new ArrayList<>();

  /**
   * What was found.
   *
   * @param logs how many are valid
   * @param until the end of the time that is signed
   */
  record Result(int logs, Instant until, List<Text> problems) {}

  private DayVerification(AwsStep step, String bucket, TrailDay day) {
    this.step = step;
    this.bucket = bucket;
    this.day = day;
  }

  /** Empty if there is no digest. */
  static Optional<Result> of(AwsStep step, String bucket, TrailDay day) {
    return new DayVerification(step, bucket, day).verify();
  }

  private Optional<Result> verify() {
    // The last hour of a day is signed on the next.
    SortedSet<String> keys = new TreeSet<>(list(day.digests()).keySet());
    keys.addAll(list(day.next().digests()).keySet());
    if (keys.isEmpty()) {
      return Optional.empty();
    }
    List<SignedDigest> digests = verifyDigests(keys);
    Map<String, List<SignedDigest>> chains =
        digests.stream()
            .collect(Collectors.groupingBy(SignedDigest::chain, TreeMap::new, Collectors.toList()));
    Instant until =
        chains.values().stream()
            .map(this::checkCoverage)
            .min(Comparator.naturalOrder())
            .orElseGet(() -> checkCoverage(List.of()));
    int logs = verifyLogs(digests, until);
    return Optional.of(new Result(logs, until, problems.stream().distinct().toList()));
  }

  private List<SignedDigest> verifyDigests(SortedSet<String> keys) {
    Map<String, PublicKey> publicKeys = publicKeys();
    List<SignedDigest> digests = new ArrayList<>();
    for (String key : keys) {
      Optional<SignedDigest> digest =
          SignedDigest.verified(TrailFile.read(step, bucket, key), publicKeys);
      digest.ifPresent(digests::add);
      if (digest.isEmpty() && key.startsWith(day.digests())) {
        problems.add(Text.of("digest.forged", name(key)));
      }
      digest
          .map(SignedDigest::previous)
          .filter(previous -> previous.startsWith(day.digests()) && !keys.contains(previous))
          .ifPresent(previous -> problems.add(Text.of("digest.missing", name(previous))));
    }
    return digests;
  }

  /**
   * Lists the keys up to the present, because CloudTrail signs a late digest with the key that is
   * current at delivery.
   */
  private Map<String, PublicKey> publicKeys() {
    AwsCall call =
        AwsCall.of(
            "cloudtrail",
            "ListPublicKeys",
            Map.of("startTime", day.start().toString(), "endTime", step.now().toString()));
    Map<String, PublicKey> keys = new TreeMap<>();
    for (AwsAnswer key : step.readAll(call.inRegion(day.region())).items("publicKeyList")) {
      keys.put(
          key.text("fingerprint"),
          SignedDigest.publicKey(Base64.getDecoder().decode(key.text("value"))));
    }
    return keys;
  }

  /** Notes the gaps of one chain, and returns how far into the day it reaches. */
  private Instant checkCoverage(List<SignedDigest> chain) {
    Instant end = day.next().start();
    Instant covered = day.start();
    for (SignedDigest digest :
        chain.stream().sorted(Comparator.comparing(SignedDigest::start)).toList()) {
      noteGap(covered, Comparators.min(digest.start(), end));
      covered = Comparators.max(covered, digest.end());
    }
    noteGap(
        covered, Comparators.min(step.now().minus(DELIVERY).truncatedTo(ChronoUnit.MINUTES), end));
    return Comparators.min(covered, end);
  }

  private void noteGap(Instant from, Instant to) {
    if (from.isBefore(to)) {
      problems.add(Text.of("digest.gap", from, to));
    }
  }

  private int verifyLogs(List<SignedDigest> digests, Instant until) {
    SortedMap<String, Instant> present = list(day.logs());
    SortedMap<String, String> signed = new TreeMap<>();
    digests.forEach(digest -> signed.putAll(digest.logs()));
    signed.keySet().removeIf(key -> !key.startsWith(day.logs()));
    int valid = 0;
    for (Map.Entry<String, String> log : signed.entrySet()) {
      if (!present.containsKey(log.getKey())) {
        problems.add(Text.of("digest.missing", name(log.getKey())));
      } else if (TrailFile.read(step, bucket, log.getKey()).hasHash(log.getValue())) {
        valid++;
      } else {
        problems.add(Text.of("digest.altered", name(log.getKey())));
      }
    }
    boolean digestsAreDue = step.now().isAfter(day.next().start().plus(DELIVERY));
    present.forEach((key, written) -> {
      if (!signed.containsKey(key) && (digestsAreDue || written.isBefore(until))) {
        problems.add(Text.of("digest.unlisted", name(key)));
      }
    });
    return valid;
  }

  /** When each file of a folder was written. */
  private SortedMap<String, Instant> list(String folder) {
    SortedMap<String, Instant> files = new TreeMap<>();
    step.readAll(AwsCall.of("s3", "ListObjectsV2", Map.of("bucket", bucket, "prefix", folder)))
        .items("contents")
        .forEach(file -> files.put(file.text("key"), Instant.parse(file.text("lastModified"))));
    files.remove(folder);
    return files;
  }

  private static String name(String key) {
    return ShortText.of(key.substring(key.lastIndexOf('/') + 1).replaceAll("\\p{C}", "?"), 200);
  }
}
