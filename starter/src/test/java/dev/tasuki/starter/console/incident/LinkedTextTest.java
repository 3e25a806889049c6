package dev.tasuki.starter.console.incident;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.ZoneId;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LinkedTextTest {
  private static final ZoneId TOKYO = ZoneId.of("Asia/Tokyo");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          See https://grafana.example/d/x?a=1&b=2#top.  | ben   | https://grafana.example/d/x?a=1&b=2#top
          (http://a.example/x), <https://b.example>     | ben   | http://a.example/x https://b.example
          詳細はhttps://a.example/xを参照                | ben   | https://a.example/x
          https://a.example/"onclick=alert(1)           | ben   | https://a.example/
          https://a.example/?from=2026-11-22T03:00:00Z  | ben   | https://a.example/?from=2026-11-22T03:00:00Z
          javascript:alert(1) ftp://a.example http:///x | ben   | ''
          A log says https://a.example                  | run:x | ''
          """)
  void onlyTheWebAddressesOfUsersAreLinksAndNothingIsLost(String text, String by, String links) {
    List<LinkedText> pieces = LinkedText.of(text, by, TOKYO);
    assertThat(
            pieces.stream()
                .filter(LinkedText::link)
                .map(LinkedText::text)
                .collect(Collectors.joining(" ")))
        .isEqualTo(links);
    assertThat(pieces.stream().map(LinkedText::text).collect(Collectors.joining())).isEqualTo(text);
  }
}
