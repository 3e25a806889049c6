package dev.tasuki.starter.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

final class ApiAuthenticationTest {
  @Test
  void aClientMayCallExactlyTheRoutesThatTheManualLists() throws IOException {
    String page = Files.readString(Path.of("../docs/reference/api.md"));
    String table = page.substring(page.indexOf("## What a client"), page.indexOf("## Call-backs"));
    List<String> open = new ArrayList<>();
    String path = "";
    for (String line :
        Files.readAllLines(Path.of("src/main/resources/dev/tasuki/starter/api/openapi.yml"))) {
      String key = line.strip().replace(":", "");
      if (line.startsWith("  /")) {
        path =
            key.replace("{id}", "ID")
                .replace("{log}", "LOG")
                .replace("{name}", "NAME")
                .replace("{file}", "FILE");
      } else if (path.startsWith("/api")
          && ApiAuthentication.isForClients(key.toUpperCase(Locale.ROOT), path)) {
        open.add(key.toUpperCase(Locale.ROOT) + " " + path);
      }
    }

    assertThat(Pattern.compile("(GET|POST) [^`]+").matcher(table).results().map(it -> it.group()))
        .contains("GET /api/v1/runs/ID/output/LOG")
        .containsExactlyInAnyOrderElementsOf(open);
  }

  @Test
  void aTokenOverPlainHttpIsTakenOnlyFromThisMachine() throws UnknownHostException {
    InetAddress elsewhere = InetAddress.getByAddress(new byte[] {(byte) 192, 0, 2, 7});
    assertThat(ApiAuthentication.keptPrivate(false, elsewhere)).isFalse();
    assertThat(ApiAuthentication.keptPrivate(true, elsewhere)).isTrue();
    assertThat(ApiAuthentication.keptPrivate(false, InetAddress.getLoopbackAddress())).isTrue();
  }
}
