package dev.tasuki.aws;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import dev.tasuki.activity.LoopbackServer;
import dev.tasuki.checkup.Diagnosis;
import dev.tasuki.configuration.TasukiConfiguration.Account;
import java.io.IOException;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class AccountCheckupTest {
  @AutoClose private final LoopbackServer sts = new LoopbackServer(this::serve);
  private int status = 200;
  private String account = "123456789012";

  private void serve(HttpExchange exchange) throws IOException {
    String answer =
        status == 200
            ? """
                        <GetCallerIdentityResponse xmlns="https://sts.amazonaws.com/doc/2011-06-15/">
                        <GetCallerIdentityResult><Arn>arn:aws:iam::%s:user/tasuki</Arn>
                        <Account>%s</Account></GetCallerIdentityResult></GetCallerIdentityResponse>"""
                .formatted(account, account)
            : """
                        <ErrorResponse><Error><Code>InvalidClientTokenId</Code>
                        <Message>The security token is invalid</Message></Error></ErrorResponse>""";
    LoopbackServer.answer(exchange, status, "text/xml", answer);
  }

  private Diagnosis look() {
    Account shop = FakeAws.shop(Optional.of(sts.url()));
    try (ConfiguredAccounts accounts = FakeAws.clients(shop)) {
      return new AccountCheckup(shop, accounts, Locale.ENGLISH).look().getFirst();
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
}
