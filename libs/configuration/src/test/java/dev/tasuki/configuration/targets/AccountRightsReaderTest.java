package dev.tasuki.configuration.targets;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.Loaded;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AccountRightsReaderTest {
  @TempDir Path folder;

  private Loaded read(String more) throws IOException {
    String text =
        "accounts: { shop: { id: \"123456789012\", regions: [eu-west-1], %s } }".formatted(more);
    return ConfigurationReader.read(
        Files.writeString(folder.resolve("tasuki.yml"), text), new TreeMap<>());
  }

  private Account account(String more) throws IOException {
    return read(more).configuration().orElseThrow().accounts().firstEntry().getValue();
  }

  @Test
  void anAccountWithoutRolesIsChangedWithinTheDefaultLimits() throws IOException {
    assertThat(account("").changeable()).isTrue();
    assertThat(account("").limits()).isEqualTo(AccountLimits.DEFAULT);
  }

  @Test
  void rolesAndLimitsAreRead() throws IOException {
    Account shop =
        account(
            """
            read: { role: "arn:aws:iam::123456789012:role/ops/r", external-id: "env:X" }, \
            targets-per-run: 7, protected-tags: { "保護": true }, break-glass: [admin-*], \
            buckets: [shop-*], principals: [app-*]\
            """);

    assertThat(shop.changeable()).isFalse();
    assertThat(shop.read().orElseThrow().path()).isEqualTo("/ops/");
    assertThat(shop.limits())
        .isEqualTo(
            new AccountLimits(
                50,
                7,
                false,
                new TreeMap<>(Map.of("保護", "true")),
                List.of("admin-*"),
                List.of(),
                List.of(),
                List.of(),
                List.of("shop-*"),
                List.of("app-*")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          read: { role: "arn:aws:iam::210987654321:role/r" } | is not in the account shop
          change: { role: "arn:aws-cn:iam::123456789012:role/r" } | begin with arn:aws:iam
          read: { role: "arn:aws:iam::123456789012:role/r" }, change: { role: "arn:aws:iam::123456789012:role/R" } | the role that reads
          read: { role: "arn:aws:iam::123456789012:role/r", external-id: plain } | no reference to a secret
          targets-per-step: 0 | no number of targets
          break-glass: ["arn:aws:iam::123456789012:role/r"] | without ARN and path
          buckets: ["s3://shop"] | no name of a bucket
          protected-tags: { tier: [a, b] } | has one value
          protected-tags: { "tier*": a } | no key of a tag
          """)
  void mistakesAreRefused(String written, String told) throws IOException {
    assertThat(read(written).configuration()).isEmpty();
    assertThat(read(written).text(Locale.ENGLISH)).contains(told);
  }
}
