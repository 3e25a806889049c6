package dev.tasuki.activities.aws;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import dev.tasuki.activities.dispatch.LoopbackServer;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.targets.Account;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.runbook.iam.LeastRights;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AccountCheckupTest {
  @AutoClose private final LoopbackServer sts = new LoopbackServer(this::serve);
  private int status = 200;
  private volatile boolean silent;
  private String account = "123456789012";

  private TasukiConfiguration empty;

  @BeforeEach
  void configure(@TempDir Path folder) throws IOException {
    empty =
        ConfigurationReader.read(
                Files.writeString(folder.resolve("tasuki.yml"), "{}"), new TreeMap<>())
            .configuration()
            .orElseThrow();
  }

  private void serve(HttpExchange exchange) throws IOException {
    if (silent) {
      return;
    }
    String answer =
        status == 200
            ? """
            <GetCallerIdentityResponse xmlns="https://sts.amazonaws.com/doc/2011-06-15/">
            <GetCallerIdentityResult><Arn>arn:aws:iam::%s:user/tasuki</Arn>
            <Account>%s</Account></GetCallerIdentityResult></GetCallerIdentityResponse>\
            """
                .formatted(account, account)
            : """
            <ErrorResponse><Error><Code>InvalidClientTokenId</Code>
            <Message>The security token is invalid</Message></Error></ErrorResponse>\
            """;
    LoopbackServer.answer(exchange, status, "text/xml", answer);
  }

  private Diagnosis look() {
    Account shop = AwsQueryServer.shop(Optional.of(sts.url()));
    try (ConfiguredAccounts accounts = AwsQueryServer.clients(shop)) {
      return new AccountCheckup(
              shop, accounts, () -> new LeastRights(empty, shop, List.of()), Locale.ENGLISH)
          .look()
          .getFirst();
    }
  }

  @Test
  void credentialsOfTheConfiguredAccountAreWell() {
    assertThat(look().wrong()).isFalse();
    assertThat(look().line()).contains("arn:aws:iam::123456789012:user/tasuki");
  }

  @Test
  void credentialsOfAnotherAccountAreToldWithBoth() {
    account = "210987654321";
    assertThat(look().wrong()).isTrue();
    assertThat(look().line()).contains("in account 210987654321", "tasuki.yml says 123456789012");
  }

  @Test
  void credentialsThatAwsRefusesOrNobodyWhoAnswersAreTold() {
    status = 403;
    assertThat(look().line()).contains("cannot be used: AWS answered 403 InvalidClientTokenId");
    sts.close();
    assertThat(look().line()).contains("cannot be used: nothing could be sent");
  }

  @Test
  void aTimeoutIsNotBlamedOnTheCredentials() {
    silent = true;
    Diagnosis found = look();
    assertThat(found.timedOut()).isTrue();
    assertThat(found.line()).contains("timed out").doesNotContain("cannot be used");
  }
}
