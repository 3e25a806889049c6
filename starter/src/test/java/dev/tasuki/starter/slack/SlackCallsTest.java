package dev.tasuki.starter.slack;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SlackCallsTest {
  @ParameterizedTest
  @CsvSource({
    "https://hooks.slack.com/actions/1,true",
    "http://127.0.0.1:80/respond/1,true",
    "http://hooks.slack.com/a,false",
    "https://hooks.slack.com.example/a,false",
    "https://hooks.slack.com@example.com/,false",
    "http://127.0.0.1:8080/,false",
    "'',false"
  })
  void answersGoOnlyToSlack(String url, boolean allowed) {
    assertThat(SlackCalls.allowed(url, URI.create("http://127.0.0.1:80/api/"))).isEqualTo(allowed);
  }
}
