package dev.tasuki.configuration.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.Loaded;
import dev.tasuki.configuration.secret.Secrets;
import java.io.IOException;
import java.net.PasswordAuthentication;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class OutboundTest {
  private static final URI SLACK = URI.create("https://slack.example/api/");

  @TempDir Path folder;

  private Loaded read(String section, Map<String, String> variables) throws IOException {
    Path file = Files.writeString(folder.resolve("tasuki.yml"), "outbound: " + section + "\n");
    return ConfigurationReader.read(file, new TreeMap<>(variables));
  }

  private Outbound of(String section, Map<String, String> variables) throws IOException {
    return Outbound.of(
        read(section, variables).configuration().orElseThrow().outbound(), Secrets.of(variables));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          *                    | https://slack.example        | true
          example.com          | https://example.com          | true
          example.com          | https://A.B.Example.com.     | true
          example.com          | https://badexample.com       | false
          .example.com         | https://example.com          | true
          *.example.com        | http://a_b.example.com:81    | true
          example.com:8443     | https://a.example.com:8443   | true
          example.com:8443     | https://a.example.com        | false
          example.com:443      | wss://example.com            | true
          a.test, b.test c.test| http://c.test                | true
          <local>,,b.test      | http://b.test                | true
          10.0.0.0/8           | https://10.100.0.1           | true
          172.16.0.0/12        | https://172.32.0.1           | false
          10.0.0.0/8           | https://10.example.com       | false
          10.1.2.3             | https://10.1.2.3:6443        | true
          10.1.2.3             | https://110.1.2.3            | false
          10.1.2.3:80          | https://10.1.2.3             | false
          0.0.0.0/0            | https://[2001:db8::1]        | false
          2001:db8::/32        | https://[2001:db8::1]        | true
          2001:db8::1          | https://[2001:db8:0::1]      | true
          [2001:db8::1]:8443   | https://[2001:db8::1]:8443   | true
          """)
  void noProxyHasItsUsualForms(String list, URI url, boolean direct) {
    Outbound outbound = Outbound.of(Map.of("https_proxy", "proxy.test:3128", "no_proxy", list));
    assertThat(outbound.proxyFor(url).isEmpty()).isEqualTo(direct);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"localhost", "a.localhost", "127.8.0.1", "[::1]", "169.254.7.7", "[fd00:ec2::7]"})
  void aProxyGetsNoAddressThatItWouldTakeForItsOwn(String host) throws IOException {
    assertThat(of("{ proxy: 'http://proxy.test:3128' }", Map.of()).proxyFor(host, 80)).isEmpty();
  }

  @Test
  void theFileWinsOverTheVariablesAndDoesNotGiveTheirLoginToAnotherProxy() throws IOException {
    Map<String, String> variables =
        Map.of("HTTPS_PROXY", "http://aiko:hunter2@old.test:8080", "NO_PROXY", "slack.example");
    Outbound written = of("{ proxy: 'http://new.test:3128/', no-proxy: [] }", variables);
    assertThat(written.proxyFor(SLACK)).contains(new HttpProxy("new.test", 3128));
    assertThat(written.proxyLogin()).isEmpty();
    assertThat(of("{}", variables).proxyFor(SLACK)).isEmpty();
    assertThat(of("{ proxy: none }", variables).proxyFor("other.example", 443)).isEmpty();
  }

  @Test
  void theLoginOfAVariableIsDecodedAndStaysOutOfTheConfiguration() throws IOException {
    Map<String, String> variables =
        Map.of("HTTPS_PROXY", "http://corp%5Caiko:p%40ss+w@rd:100%@proxy.test:8080");
    Outbound outbound = of("{}", variables);
    PasswordAuthentication login = outbound.proxyLogin().orElseThrow();
    assertThat(login.getUserName()).isEqualTo("corp\\aiko");
    assertThat(new String(login.getPassword())).isEqualTo("p@ss+w@rd:100%");
    assertThat(outbound.settings().toString()).doesNotContain("aiko", "100%");
    assertThat(outbound.way(SLACK).english()).isEqualTo("through the proxy http://proxy.test:8080");
  }

  @Test
  void aVariableThatNamesNoHttpProxyFailsOnlyWhatWouldNeedIt() throws IOException {
    Outbound outbound = of("{}", Map.of("HTTPS_PROXY", "socks5://aiko:hunter2@proxy.test:1080"));
    assertThat(outbound.proxyFor("localhost", 7233)).isEmpty();
    assertThatThrownBy(() -> outbound.proxyFor(SLACK))
        .hasMessageContaining("HTTPS_PROXY names no HTTP proxy")
        .hasMessageNotContaining("hunter2");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          { proxy: "http://aiko:hunter2@proxy.test" }    | has a login in it          | ログイン情報
          { proxy: "socks5://proxy.test:1080" }          | address of an HTTP proxy   | HTTP プロキシのアドレス
          { no-proxy: [10.0.0.0/40] }                    | entry of no-proxy          | no-proxy に指定できません
          { proxy-user: aiko }                           | proxy-password             | proxy-password
          { proxy-user: aiko, proxy-password: hunter2 }  | no reference to a secret   | proxy-password
          """)
  void aWrongSettingIsExplainedWithoutThePassword(String section, String english, String japanese)
      throws IOException {
    Loaded loaded = read(section, Map.of());
    assertThat(loaded.configuration()).isEmpty();
    assertThat(loaded.text()).contains(english).doesNotContain("hunter2");
    assertThat(loaded.text(Locale.JAPANESE)).contains(japanese);
  }
}
