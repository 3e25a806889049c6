package dev.tasuki.starter.console;

import com.google.common.io.Resources;
import dev.tasuki.configuration.console.ConsoleLinks;
import dev.tasuki.values.json.Json;
import io.micronaut.http.HttpHeaders;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The style sheet, the script and the icon. They need no session. */
@Controller(ConsoleLinks.ROOT + "/assets")
@ConsoleOn
public final class AssetRoutes {
  private static final String STYLE =
      Stream.of("base.css", "parts.css", "pages.css")
          .map(AssetRoutes::read)
          .collect(Collectors.joining());
  private static final String SCRIPT = read("console.js");
  private static final String ICON = read("icon.svg");

  /** In their addresses, so that browsers may keep them for good. */
  public static final String VERSION = Json.digest(List.of(STYLE, SCRIPT, ICON)).substring(7, 19);

  @Get("/console.css")
  HttpResponse<?> style(HttpRequest<?> request) {
    return asset(request, "text/css", STYLE);
  }

  @Get("/console.js")
  HttpResponse<?> script(HttpRequest<?> request) {
    return asset(request, "text/javascript", SCRIPT);
  }

  @Get("/icon.svg")
  HttpResponse<?> icon(HttpRequest<?> request) {
    return asset(request, "image/svg+xml", ICON);
  }

  /** A page that was opened before an upgrade asks for the version of that time. */
  private static HttpResponse<?> asset(HttpRequest<?> request, String type, String text) {
    boolean own = VERSION.equals(request.getParameters().get("v"));
    return HttpResponse.ok(text.getBytes(StandardCharsets.UTF_8))
        .contentType(type + "; charset=utf-8")
        .header(
            HttpHeaders.CACHE_CONTROL, own ? "public, max-age=31536000, immutable" : "no-store");
  }

  private static String read(String name) {
    try {
      return Resources.toString(
          Resources.getResource(AssetRoutes.class, name), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
