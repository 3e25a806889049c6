package dev.tasuki.diagnosis.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.tasuki.diagnosis.errors.ErrorTable;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class LogDigestTest {
  private static final Instant START = Instant.parse("2027-01-05T03:00:00Z");

  private final LogDigest digest = new LogDigest(ErrorTable.shipped());

  private void write(int second, String lines) {
    lines.lines().forEach(line -> digest.add(new LogLine(START.plusSeconds(second), line)));
  }

  private List<LogEvent> errors() {
    return digest.events().stream().filter(event -> event.level() != LogLevel.INFO).toList();
  }

  private List<LogEvent> failedRequests() {
    return digest.events().stream()
        .filter(event -> event.answers().filter(one -> one.status() >= 400).isPresent())
        .toList();
  }

  /** Each case is a log, and then what its one error says. */
  static Stream<Named<String>> entries() throws IOException {
    return Stream.of(
            Files.readString(Path.of("src/test/resources/log-entries.txt")).split("(?m)^==== ", -1))
        .skip(1)
        .map(one ->
            Named.of(one.lines().findFirst().orElseThrow(), one.substring(one.indexOf('\n') + 1)));
  }

  @ParameterizedTest
  @MethodSource("entries")
  void anEntryIsOneEventWithItsRootError(String entry) {
    String[] parts = entry.split("(?m)^=> ", -1);
    write(0, parts[0]);
    write(10, parts[0]);

    assertThat(errors())
        .extracting(LogEvent::text, LogEvent::count)
        .containsExactly(tuple(parts[1].strip(), 2L));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      commentCharacter = '%',
      quoteCharacter = '`',
      textBlock =
          """
          10.0.0.1 - - [05/Jan/2027:03:00:00 +0000] "GET /orders/17?x=1 HTTP/1.1" 502 157 "-" "curl"
          INFO:     10.0.0.1:53122 - "GET /orders/17 HTTP/1.1" 502 Bad Gateway
          10.0.0.1:41234 [05/Jan/2027:03:00:00.123] web api/s1 0/0/-1/-1/3 502 217 - - SC-- 1/1/0/0/3 0/0 "GET /orders/17 HTTP/1.1"
          [GIN] 2027/01/05 - 03:00:00 | 502 |  1.2ms | 10.0.0.1 | GET      "/orders/17"
          GET /orders/17 502 3.102 ms - 12
          {"level":30,"req":{"method":"GET","url":"/orders/17"},"res":{"statusCode":502},"msg":"request completed"}
          {"request":"GET /orders/17 HTTP/2.0","status":"502"}
          level=info method=GET path=/orders/17 status=502 took=3ms
          """)
  void aFailedRequestIsFoundInEachAccessLog(String line) {
    write(0, line);

    assertThat(failedRequests())
        .extracting(event -> event.answers().orElseThrow())
        .containsExactly(new LogEvent.Answers("GET /orders/*", 502, 0, 0, 0));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      commentCharacter = '%',
      quoteCharacter = '`',
      textBlock =
          """
          {"level":"error","logger":"http.log.access","msg":"handled request","request":{"proto":"HTTP/1.1","method":"GET","uri":"/a","headers":{"User-Agent":["curl"]}},"duration":2.5,"status":%d}
          2027/01/05 03:00:00.123\tERROR\thttp.log.access.log0\thandled request\t{"request": {"proto": "HTTP/1.1", "method": "GET", "uri": "/a"}, "duration": 2.5, "status": %d}
          {"DownstreamStatus":%d,"Duration":2500000000,"RequestMethod":"GET","RequestPath":"/a","level":"info","msg":""}
          10.0.0.1 - - [05/Jan/2027:03:00:00 +0000] "GET /a HTTP/1.1" %d 11 "-" "-" 63 "web@file" "http://web:80" 2500ms
          10.0.0.1:41234 [05/Jan/2027:03:00:00.123] web api/s1 0/0/1/2499/2500 %d 217 - - ---- 1/1/0/0/3 0/0 "GET /a HTTP/1.1"
          [2027-01-05T03:00:00.310Z] "GET /a HTTP/1.1" %d - 154 0 2500 2499 "10.0.35.28" "curl" "cc21d9b0" "web" "10.0.2.1:80"
          level=error msg="Request Completed" method=GET path=/a status=%d duration=2.5s
          2027/01/05 03:00:00 ERROR request method=GET path=/a status=%d latency=2.5s
          """)
  void anAccessLineHasADurationAndIsNoErrorAtAnyLevel(String form) {
    Stream.of(500, 200, 200).forEach(status -> write(0, form.replace("%d", status.toString())));

    assertThat(errors()).isEmpty();
    assertThat(failedRequests()).hasSize(1);
    assertThat(kept(LogEvent.Role.SLOW))
        .extracting(LogEvent::text, event -> event.slowness().orElseThrow().seconds())
        .containsExactly(tuple("GET /a", 2.5));
  }

  @Test
  void refusedInputAndProbesAreNoFailedRequestsButARouteThatStopsWorkingIs() {
    for (int second = 0; second < 120; second += 5) {
      write(
          second,
          "\"GET /wp-login.php HTTP/1.1\" 404 1\n\"GET /ready HTTP/1.1\" 503 1\n\"POST /signup HTTP/1.1\" "
              + (second < 60 ? 201 : 409));
      write(second, "\"GET /account HTTP/1.1\" " + (second < 60 ? 200 : 401));
    }

    assertThat(failedRequests())
        .extracting(LogEvent::since, event -> event.answers().orElseThrow().route())
        .containsExactly(tuple(START.plusSeconds(60), "GET /account"));
  }

  @Test
  void anErrorHasSurgedOnlyIfItsRateHasRisen() {
    for (int second = 0; second < 3_000; second++) {
      write(second, second % 20 == 0 ? "ERROR coupon " + second + " is not valid" : "INFO served");
      if (second % 600 == 5 || second >= 2_900) {
        write(second, "ERROR stock of item " + second + " is unknown");
      }
    }

    assertThat(errors())
        .extracting(LogEvent::surged, LogEvent::since, LogEvent::count)
        .containsExactly(tuple(false, START, 150L), tuple(true, START.plusSeconds(2_900), 100L));
  }

  @Test
  void theCauseSurvivesAFloodOfOtherErrorsAndWhatIsKeptIsBounded() {
    Random random = new Random(62);
    for (int line = 0; line < 5_000; line++) {
      write(
          line,
          line % 100 == 0
              ? "ERROR write: no space left on device"
              : "ERROR user "
                  + random
                      .ints(12, 'a', 'z')
                      .mapToObj(Character::toString)
                      .collect(Collectors.joining())
                  + " is unknown");
    }

    assertThat(digest.events())
        .hasSizeLessThan(30)
        .anyMatch(event -> event.text().contains("no space left") && event.count() == 50);
  }

  private Stream<LogEvent> kept(LogEvent.Role role) {
    return digest.eventsOfAllRoles().stream().filter(event -> event.role() == role);
  }

  @Test
  void theLastLinesAndRepeatedRemarksAreKeptWithoutTheDataOfRows() {
    for (int second = 0; second < 50; second++) {
      write(second, "db:5432 - no response");
    }
    write(
        50,
        "ERROR:  duplicate key\nDETAIL:  Key (name)=(Sato) exists.\nGiving up.\nSee the manual.");

    assertThat(kept(LogEvent.Role.LAST_LINE).map(LogEvent::text))
        .hasSize(20)
        .endsWith("ERROR:  duplicate key", "Giving up.", "See the manual.");
    assertThat(kept(LogEvent.Role.REMARK))
        .extracting(LogEvent::text, LogEvent::count, LogEvent::since)
        .contains(tuple("db:5432 - no response", 50L, START));
  }

  @Test
  void theTellingPartOfALongLineSurvives() {
    write(
        0,
        "[Tue Jan 05 03:00:00.577632 2027] [php:error] [pid 14:tid 14] [client 10.0.0.8:52510] PHP Fatal error:  Uncaught Error: Class \"Cart\" not found in /srv/a.php:2\\nStack trace:"
            + "\\n#0 /srv/index.php(17): require()".repeat(30));
    write(5, "ERROR " + "item ".repeat(2_000) + "failed: shelf not found " + "item ".repeat(2_000));

    assertThat(errors())
        .hasSize(2)
        .allMatch(event -> TellingPart.of(event.text(), 240).contains(" not found "));
  }

  @Test
  void noSecretIsKeptWhereverItStands() {
    write(0, "-----BEGIN PRIVATE KEY-----\nMIIEvQIBADANBgkq\n-----END PRIVATE KEY-----");
    write(
        1,
        "{\"level\":\"error\",\"msg\":\""
            + "x ".repeat(280)
            + "redis://:hunter2hunter2@cache\",\"password\":\"hunter2\"}");
    write(2, "\"GET /reset?token=hunter2 HTTP/1.1\" 500 1");

    assertThat(Json.write(digest.eventsOfAllRoles()))
        .doesNotContain("hunter2", "MIIEvQ")
        .contains("/reset");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"{", "{\"a\":", "a=\"", "a=\\", "at ", "GET /", "[", "\tFile \"", "Error", "1/"})
  void aLongLineOfFragmentsIsKeptShort(String fragment) {
    write(0, "ERROR first\n" + fragment.repeat(20_000));

    assertThat(digest.events()).isNotEmpty().allMatch(event -> event.whole().length() < 1_300);
  }
}
