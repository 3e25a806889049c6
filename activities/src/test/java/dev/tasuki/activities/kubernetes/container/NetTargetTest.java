package dev.tasuki.activities.kubernetes.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NetTargetTest {
  @Test
  void aTargetIsOnlyEverAnArgumentOfTheScript() {
    assertThat(NetTarget.of("dns://api.shop.svc").argv()).endsWith("dns", "api.shop.svc");
    assertThat(NetTarget.of("tcp://10.0.0.7:5432").argv()).endsWith("tcp", "10.0.0.7", "5432");
    assertThat(NetTarget.of("tls://api:443").argv()).endsWith("tls", "api", "443");
    assertThat(NetTarget.of("http://api:8080/up").argv())
        .endsWith("web", "http://api:8080/up")
        .startsWith(NetTarget.of("dns://db").argv().subList(0, 4).toArray(String[]::new));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "api.shop.svc",
        "dns://-version",
        "dns://api shop",
        "dns://api;id",
        "dns://api\nid",
        "tcp://db",
        "tcp://db:0",
        "tcp://db:65536",
        "tcp://-e:80",
        "tls://db:443/path",
        "http://user:word@api/",
        "http://api:99999/",
        "http://api/?q=$(id)",
        "http://api/`id`",
        "file:///etc/passwd",
        "https://API.example.com/"
      })
  void whatIsNoTargetIsRefused(String text) {
    assertThatThrownBy(() -> NetTarget.of(text))
        .hasMessageContaining("nothing that can be reached");
  }
}
