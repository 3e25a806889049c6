package dev.tasuki.starter.run.listing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RunSearchTest {
  @ParameterizedTest
  @CsvSource({
    "web-1, WEB-1, true",
    "web-1.example.com, web-1, true",
    "Pod/web-1, web-1, true",
    "10.0.0.1:22, 10.0.0.1, true",
    "web-10, web-1, false",
    "old-web-1, web-1, false",
    "10.0.0.11, 10.0.0.1, false",
    "web-1, web.1, false"
  })
  void aNameIsFoundByAWholePart(String name, String word, boolean found) {
    assertThat(RunSearch.has(List.of(name), word)).isEqualTo(found);
  }
}
