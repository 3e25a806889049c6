package dev.tasuki.activities.aws;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import dev.tasuki.activities.dispatch.LoopbackServer;
import dev.tasuki.activities.handler.Proven;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.targets.Account;
import dev.tasuki.configuration.targets.AccountRole;
import dev.tasuki.runs.start.RunReference;
import java.io.IOException;
import java.net.IDN;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;

class RoleSessionsTest {
  private static final RunReference RUN =
      new RunReference("node-replace:prod-a:7f3ak29q5d", "0193c2aa-1b2c3d4e", "node-replace");

  @AutoClose private final LoopbackServer sts = new LoopbackServer(this::serve);
  private final Account shop = AwsQueryServer.shop(Optional.of(sts.url()));
  private final AtomicInteger assumed = new AtomicInteger();
  private final AtomicReference<Instant> now =
      new AtomicReference<>(Instant.parse("2026-11-22T08:00:00Z"));

  @AutoClose
  private final ConfiguredAccounts accounts =
      new ConfiguredAccounts(
          new TreeMap<>(Map.of("shop", shop)), _ -> "own", Outbound.UNSET, now::get);

  /** The token of a session is its end. */
  private void serve(HttpExchange exchange) throws IOException {
    Instant end = now.get().plus(Duration.ofHours(1));
    LoopbackServer.answer(
        exchange,
        200,
        "text/xml",
        """
        <AssumeRoleResponse><AssumeRoleResult><Credentials><AccessKeyId>key%d</AccessKeyId>
        <SecretAccessKey>s</SecretAccessKey><SessionToken>%s</SessionToken>
        <Expiration>%s</Expiration></Credentials></AssumeRoleResult></AssumeRoleResponse>\
        """
            .formatted(assumed.incrementAndGet(), end, end));
  }

  private AwsSessionCredentials session() {
    AccountRole role =
        new AccountRole(
            "arn:aws:iam::123456789012:role/r", Optional.empty(), true, AccountRole.Narrowing.NONE);
    return (AwsSessionCredentials) accounts.outsideRuns(shop, Optional.of(role));
  }

  @Test
  void overWeeksNoSessionIsUsedInItsLastMinutes() {
    for (int week = 0; week < 3; week++) {
      for (int minute = 0; minute < 200; minute++) {
        assertThat(Instant.parse(session().sessionToken()))
            .isAfter(now.get().plus(Duration.ofMinutes(9)));
        now.set(now.get().plus(Duration.ofMinutes(1)));
      }
      now.set(now.get().plus(Duration.ofDays(7)));
    }
    assertThat(assumed).hasValue(3 * 4);
  }

  @Test
  void manyRequestsAtOnceShareASessionUntilAwsCallsItExpired() {
    assertThat(IntStream.range(0, 1_000).parallel().mapToObj(_ -> session().accessKeyId()))
        .containsOnly("key1");

    accounts.expired(session());

    assertThat(session().accessKeyId()).isEqualTo("key2");
  }

  private static String approvedBy(String... people) {
    return SessionNames.of(
            RUN,
            new Proven(
                false,
                "ichiro",
                List.of(people),
                Optional.empty(),
                Optional.empty(),
                Optional.empty()))
        .source();
  }

  @Test
  void aSessionNamesItsRunAndWhoApprovedOrAsked() {
    assertThat(SessionNames.of(RUN, new Proven(false, "alert:main")))
        .isEqualTo(
            new SessionNames("node-replace.prod-a.7f3ak29q5d@1b2c3d4e", "requested-by=alert.main"));
    assertThat(approvedBy("aiko", "ken")).isEqualTo("approved-by=aiko+ken");
    assertThat(IDN.toUnicode(approvedBy("山田太郎").substring("approved-by=".length())))
        .isEqualTo("山田太郎");
  }

  @Test
  void anyNameFitsAndStaysDistinct() {
    assertThat(
            Stream.of(
                    "山".repeat(90),
                    "川".repeat(90),
                    "a".repeat(62) + "b",
                    "a".repeat(63),
                    "a..b",
                    "x y\n")
                .map(RoleSessionsTest::approvedBy))
        .doesNotHaveDuplicates()
        .allMatch(name -> name.matches("[\\w+=,.@-]{2,64}"));
  }
}
