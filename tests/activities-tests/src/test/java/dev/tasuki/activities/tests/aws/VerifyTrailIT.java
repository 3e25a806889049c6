package dev.tasuki.activities.tests.aws;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.primitives.Bytes;
import dev.tasuki.activities.aws.action.AwsSteps;
import dev.tasuki.activities.aws.action.trail.VerifyTrailHandler;
import dev.tasuki.activities.aws.call.AwsError;
import dev.tasuki.catalogue.aws.VerifyTrail;
import dev.tasuki.catalogue.aws.VerifyTrail.Output;
import dev.tasuki.sandbox.aws.FakeAwsSetup;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** On moto's S3, through the real SDK. */
final class VerifyTrailIT {
  private static final Instant NEXT_WEEK = Instant.parse("2026-01-11T00:00:00Z");

  @AutoClose private static AccountUnderTest account;
  private DeliveredTrail trail;

  @BeforeAll
  static void start(@TempDir Path folder) throws IOException {
    account = new AccountUnderTest(FakeAwsSetup.beforeMoto(), folder, AccountUnderTest.ROLES);
  }

  @BeforeEach
  void deliver() throws GeneralSecurityException {
    account.aws.reset();
    trail = new DeliveredTrail(account.aws);
  }

  @Test
  void twoTrailsInOneFolderAreValid() throws GeneralSecurityException {
    trail.deliver("second");

    Output found = verify(NEXT_WEEK);

    assertThat(found.problems()).isEmpty();
    assertThat(found.verdict()).isEqualTo("valid");
    assertThat(found.summary().english()).contains("up to 2026-01-05T00:00:00Z", "(6)");
    assertThat(found.expiresEarly()).isFalse();
  }

  static Stream<Arguments> tamperings() {
    return Stream.of(
        tampering(
            "was altered", it -> it.put(it.log(1), DeliveredTrail.gzip("{\"Records\":[]}"), "")),
        tampering("was altered", it -> it.put(it.log(1), "no gzip".getBytes(UTF_8), "")),
        tampering(
            "was altered",
            it ->
                it.put(
                    it.log(1),
                    Bytes.concat(
                        DeliveredTrail.gzip(it.content(it.log(1))), DeliveredTrail.gzip("more")),
                    "")),
        tampering("main-3.json.gz is missing", it -> it.delete(it.log(3))),
        tampering(
            "No valid digest names the log planted",
            it -> it.put(DeliveredTrail.LOGS + "planted.json.gz", DeliveredTrail.gzip("{}"), "")),
        tampering("T080131Z.json.gz is missing", it -> it.delete(it.digest(1))),
        tampering(
            "covers 2026-01-04T16:01:31Z to 2026-01-05T00:00:00Z",
            it -> List.of(it.digest(3), it.log(3)).forEach(it::delete)),
        tampering(
            "covers 2026-01-04T00:01:31Z to 2026-01-04T16:01:31Z",
            it -> List.of(it.digest(1), it.digest(2), it.log(1), it.log(2)).forEach(it::delete)),
        tampering(
            "no valid signature",
            it ->
                it.put(
                    it.digest(1),
                    DeliveredTrail.gzip(it.content(it.digest(1)).replace("main-1", "main-9")),
                    it.signature(1))),
        tampering(
            "no valid signature",
            it -> it.put(it.digest(1), DeliveredTrail.gzip(it.content(it.digest(1))), "")),
        tampering(
            "no valid signature",
            it ->
                it.put(
                    it.digest(1), DeliveredTrail.gzip(it.content(it.digest(2))), it.signature(2))),
        tampering(
            "no valid signature", it -> it.put(it.digest(1), DeliveredTrail.gzip(""), "no hex")));
  }

  private static Arguments tampering(String named, Consumer<DeliveredTrail> change) {
    return Arguments.of(named, change);
  }

  @ParameterizedTest(name = "{index}: {0}")
  @MethodSource("tamperings")
  void eachKindOfTamperingIsNamed(String named, Consumer<DeliveredTrail> change) {
    change.accept(trail);

    Output found = verify(NEXT_WEEK);

    assertThat(found.verdict()).isEqualTo("invalid");
    assertThat(found.summary().english()).contains(named);
  }

  @Test
  void aWholeChainByAnotherKeyIsInvalid() throws GeneralSecurityException {
    trail.signWithANewKey();
    trail.deliver("main");

    assertThat(verify(NEXT_WEEK).problems())
        .filteredOn(problem -> problem.contains("no valid signature"))
        .hasSize(3);
  }

  @Test
  void hoursThatAreNotSignedYetAreNeitherAGapNorValid() {
    trail.delete(trail.digest(3));

    assertThat(verify(Instant.parse("2026-01-04T17:30:00Z")).verdict()).isEqualTo("incomplete");
  }

  @Test
  void aDayWithoutDigestsIsUnsigned() {
    IntStream.range(0, 4).mapToObj(trail::digest).forEach(trail::delete);

    assertThat(verify(NEXT_WEEK).verdict()).isEqualTo("unsigned");
  }

  @Test
  void aFileThatMayNotBeReadIsNotCalledAltered() {
    account.aws.play("faults: [{ operation: 's3:GetObject', fault: denied, skip: 5 }]");

    assertThatThrownBy(() -> verify(NEXT_WEEK))
        .isInstanceOf(AwsError.class)
        .hasMessageContaining("not authorized");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          true  | Status: Enabled, Filter: { Prefix: AWSLogs/ }, Expiration: { Days: 90 }
          true  | Status: Enabled, Filter: { Prefix: AWSLogs/123456789012/CloudTrail-Digest/ }, Expiration: { Days: 364 }
          true  | Status: Enabled, Filter: { Prefix: "" }, Expiration: { Date: "2026-03-01T00:00:00Z" }
          false | Status: Enabled, Filter: { Prefix: "" }, Expiration: { Days: 365 }
          false | Status: Disabled, Filter: { Prefix: "" }, Expiration: { Days: 1 }
          false | Status: Enabled, Filter: { Prefix: athena/ }, Expiration: { Days: 1 }
          false | Status: Enabled, Filter: { Tag: { Key: temporary, Value: "yes" } }, Expiration: { Days: 1 }
          false | Status: Enabled, Filter: { Prefix: "" }, Transitions: [{ Days: 30, StorageClass: GLACIER }]
          """)
  void onlyARuleThatExpiresTheseFilesTooEarlyCounts(boolean early, String rule) {
    account.aws.call(
        "s3:PutBucketLifecycleConfiguration",
        "{ Bucket: %s, LifecycleConfiguration: { Rules: [{ ID: tidy, %s }] } }"
            .formatted(trail.bucket, rule));

    assertThat(verify(NEXT_WEEK).expiresEarly()).isEqualTo(early);
  }

  private Output verify(Instant now) {
    return new VerifyTrailHandler(new AwsSteps(account.calls, InstantSource.fixed(now)))
        .read(new VerifyTrail.Input(trail.bucket, DeliveredTrail.LOGS, 365), account.step());
  }
}
